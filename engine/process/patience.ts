import { Reneged, SimulationError, shown } from '../errors.ts'
import type { EventHandle } from '../time/event-list.ts'
import type { Scheduler } from '../time/scheduler.ts'
import type { Process } from './process.ts'

/**
 * A time limit on whatever a process does next: when it is up, `Reneged` is thrown where the process waits. It spans
 * several waits; for a single queue use the `patience` of `acquire`. Made by `sim.patience`.
 *
 * @example
 * using patience = sim.patience(2)
 * using lease = yield* server.acquire()
 * patience.end() // now served: no limit any more
 */
export class Patience implements Disposable {
  private readonly scheduler: Scheduler
  private readonly process: Process<unknown>
  private handle: EventHandle | undefined = undefined

  constructor(scheduler: Scheduler, process: Process<unknown>, duration: number) {
    this.scheduler = scheduler
    this.process = process
    this.renew(duration)
  }

  /** Restarts the timer: the time is up `duration` seconds from now. */
  renew(duration: number): void {
    if (!(duration >= 0 && typeof duration === 'number'))
      throw new SimulationError(`patience = ${shown(duration)}: expected a number of seconds >= 0.`)
    this.end()
    if (duration === Infinity) return
    // Late in the instant: what ends at the end of its patience has ended in time.
    const runOut = (): void => {
      this.handle = undefined
      this.process.throwNow(new Reneged(`process "${this.process.name}"`, duration))
    }
    this.handle = this.scheduler.timeOut(duration, runOut)
  }

  /** Lifts the limit. */
  end(): void {
    if (this.handle !== undefined) this.scheduler.cancel(this.handle)
    this.handle = undefined
  }

  /** Lifts the limit, at the end of a `using` block. */
  [Symbol.dispose](): void {
    this.end()
  }
}
