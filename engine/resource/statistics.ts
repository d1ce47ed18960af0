import type { Clock } from '../monitor/clock.ts'
import type { TimeWeighted } from '../monitor/time-weighted.ts'
import type { WaitTally } from '../monitor/wait-tally.ts'
import type { Simulation } from '../simulation.ts'

/** A request that waits, or has waited. */
interface Waits {
  /** Start of the wait, seconds. */
  readonly since: number
}

/** The statistics that a resource updates at every request. */
export class Statistics {
  /** Busy servers over time. */
  readonly busy: TimeWeighted
  /** Servers present, over time. */
  readonly staffed: TimeWeighted
  /** Requests that wait, over time. */
  readonly queue: TimeWeighted
  /** Time from request to grant, seconds, of requests granted. */
  readonly wait: WaitTally

  private readonly clock: Clock

  constructor(sim: Simulation, name: string) {
    this.clock = sim.scheduler.events
    this.busy = sim.timeWeighted(`${name}.busy`)
    this.staffed = sim.timeWeighted(`${name}.staffed`)
    this.queue = sim.timeWeighted(`${name}.queue`)
    this.wait = sim.waits(`${name}.wait`)
    this.busy.jobs = { started: this.wait, servers: this.staffed }
    this.queue.jobs = {}
  }

  /**
   * Records that released servers pass directly to a waiting request.
   * @param left servers in use between the release and the grant
   * @param queue length of the queue afterwards
   */
  handedOver(to: Waits, left: number, queue: number): void {
    this.busy.dip(left)
    this.queue.set(queue)
    this.waited(to)
  }

  /** Records the wait of a granted request. */
  waited(one: Waits): void {
    this.wait.record(this.clock.now - one.since)
  }
}
