import type { ProcessBody, Simulation, Tally, TimeWeighted } from '../../../engine/index.ts'
import { losesManager, type Settings } from './parameters.ts'

/** Metrics: orphans (server handles of crashed clients), time to free them, and whether only some writes persist. */
export interface Left {
  readonly orphans: TimeWeighted
  readonly delay: Tally
  readonly halfDone: Tally
}

/** A client that crashes before one of its steps, and the cleanup that follows. */
export class Client {
  private readonly sim: Simulation
  private readonly p: Settings
  private readonly left: Left
  /** Steps until it dies. */
  private steps: number
  private diedAt: number | undefined = undefined
  /** When each handle was acquired, by server number. */
  private readonly handles = new Map<number, number>()
  /** Servers that have freed its handle and keep what they have written. */
  private written = 0
  /** Number of servers that have voted, in server order. */
  private votes = 0
  /** Whether its transaction manager has logged the commit. */
  private isCommitted = false
  /** Whether a surviving manager carries out the remaining steps. */
  private isManaged = false

  /** @param steps number of steps that it completes before it crashes */
  constructor(sim: Simulation, p: Settings, left: Left, steps: number) {
    this.sim = sim
    this.p = p
    this.left = left
    this.steps = steps
  }

  /** @param work time that it works between writing and ending, s */
  *run(work: number): ProcessBody {
    const { sim, p, handles } = this
    for (let server = 0; server < p.servers; server++) {
      if (!(yield* this.step(p.call))) return
      handles.set(server, sim.now)
    }
    yield* sim.delay(work)
    if (p.cleanup === 'transactions') {
      if (!(yield* this.step(p.call))) return
      // From here on its manager asks for votes, decides and ends, whether or not the client still lives.
      this.isManaged = !losesManager(p)
      for (; this.votes < p.servers; this.votes++) if (!(yield* this.step(p.call))) return
      if (!(yield* this.step(0))) return
      this.isCommitted = true
    }
    for (const server of handles.keys()) {
      if (!(yield* this.step(p.call))) return
      this.free(server)
    }
  }

  /** @returns false if the client has crashed instead and been cleaned up */
  private *step(time: number): ProcessBody<boolean> {
    if (this.steps-- === 0) {
      this.diedAt = this.sim.now
      this.noteOrphans(this.handles.size)
    }
    const goesOn = this.diedAt === undefined || this.isManaged
    yield* goesOn ? this.sim.delay(time) : this.cleanUp()
    return goesOn
  }

  private *cleanUp(): ProcessBody {
    const { sim, p, handles } = this
    switch (p.cleanup) {
      case 'time-outs':
        return this.expire(() => p.misses * p.timeout)
      case 'leases':
        return this.expire((since) => p.lease - ((sim.now - since) % p.renewal))
      case 'breadcrumbs':
        // A sweep looks for breadcrumbs of crashed clients periodically and after each reboot.
        yield* sim.delay(p.fails === 'computer' ? p.repair : p.sweep - (sim.now % p.sweep))
        return yield* this.tell(true)
      case 'transactions':
        yield* sim.delay(losesManager(p) ? Math.min(p.detection, p.repair) : p.detection)
        if (losesManager(p)) {
          // Servers that have not voted abort on their own; the others block until the manager is back and has read its
          // log.
          for (const server of handles.keys()) if (server >= this.votes) this.free(server, false)
          yield* sim.until(this.diedAt! + p.repair)
        }
        yield* this.tell(this.isCommitted)
    }
  }

  /** Each server frees a handle by itself, after a time. */
  private expire(after: (since: number) => number): void {
    for (const [server, since] of this.handles) this.sim.schedule(after(since), () => this.free(server))
  }

  /** Tells the servers one by one to free their handles, and whether their writes persist. */
  private *tell(stays: boolean): ProcessBody {
    for (const server of this.handles.keys()) {
      yield* this.sim.delay(this.p.call)
      this.free(server, stays)
    }
  }

  private free(server: number, stays = true): void {
    this.handles.delete(server)
    if (stays) this.written++
    if (this.diedAt !== undefined) this.noteOrphans(-1)
  }

  /** Adds to the number of orphaned handles, and records the outcome once this client has none left. */
  private noteOrphans(more: number): void {
    const { left, written } = this
    left.orphans.add(more)
    if (this.handles.size > 0) return
    left.delay.record(this.sim.now - this.diedAt!)
    left.halfDone.record(written > 0 && written < this.p.servers ? 1 : 0)
  }
}
