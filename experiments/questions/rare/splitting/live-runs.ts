import type { PathRun } from './path-run.ts'

/** The simulations that stand at states, so that going on needs no replay, within a limit of memory. */
export class LiveRuns<State> {
  private readonly held = new Map<State, { readonly run: PathRun; readonly bytes: number }>()
  private readonly emptyBytes: number
  private free: number

  /** @param memory for all, bytes @param emptyBytes the size of a simulation without events */
  constructor(memory: number, emptyBytes: number) {
    this.free = memory
    this.emptyBytes = emptyBytes
  }

  /** @returns false if there is no room */
  add(state: State, run: PathRun): boolean {
    const { pending, monitors, inspectable, executed } = run.sim
    // A rough size, but the same on every machine, so that the cost in events is too.
    const bytes =
      this.emptyBytes + 1000 * (pending + monitors.length + inspectable.length) + Math.min(100 * executed, 4e6)
    if (bytes > this.free) return false
    this.free -= bytes
    this.held.set(state, { run, bytes })
    return true
  }

  at(state: State): PathRun | undefined {
    return this.held.get(state)?.run
  }

  /** Hands over the simulation at a state, if there is one. */
  take(state: State): PathRun | undefined {
    const held = this.held.get(state)
    if (held === undefined) return undefined
    this.held.delete(state)
    this.free += held.bytes
    return held.run
  }

  close(): void {
    for (const state of this.held.keys()) this.take(state)!.close()
  }
}
