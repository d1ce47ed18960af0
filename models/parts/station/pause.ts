import type { Simulation } from '../../../engine/index.ts'

/** A job at a server, as a pause sees it. */
interface Visit {
  readonly isWorking: boolean
  /** The slot of the event that ends its work. */
  slot: number
  goOn(left: number, paused: number): void
}

/** The work of a station while a fault pauses it. Jobs keep their servers, and go on where they have stopped. */
export class Pause {
  private readonly sim: Simulation
  /** When each job was stopped, and the time that its work still needed, s. */
  private readonly stopped = new Map<Visit, { readonly at: number; readonly left: number }>()

  constructor(sim: Simulation) {
    this.sim = sim
  }

  /** Stops a job, if it waits for the end of its work. */
  stop(visit: Visit): void {
    if (!visit.isWorking) return
    const { now, scheduler } = this.sim
    this.stopped.set(visit, { at: now, left: scheduler.events.timeOf(visit.slot) - now })
    scheduler.events.cancelSlot(visit.slot)
    visit.slot = -1
  }

  /**
   * A job is cancelled.
   * @returns whether it had been stopped
   */
  forget(visit: Visit): boolean {
    return this.stopped.delete(visit)
  }

  end(): void {
    for (const [visit, { at, left }] of this.stopped) visit.goOn(left, this.sim.now - at)
  }
}
