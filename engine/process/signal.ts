import type { Scheduler } from '../time/scheduler.ts'
import { WaitList } from './wait-list.ts'
import type { Waitable } from './waitable.ts'

/** A repeatable broadcast: `fire` wakes all processes waiting at that moment. Created by `sim.signal`. */
export class Signal<T = void> implements Waitable<T> {
  readonly name: string
  private readonly scheduler: Scheduler
  private readonly waits: WaitList

  constructor(scheduler: Scheduler, name: string) {
    this.scheduler = scheduler
    this.name = name
    this.waits = new WaitList(scheduler, `signal "${name}"`)
  }

  /** Number of waiting processes. */
  get waiting(): number {
    return this.waits.size
  }

  /** Lets `yield*` wait until the signal is fired next. */
  [Symbol.iterator](): Generator<Waitable<unknown>, T, unknown> {
    return this.waits.wait()
  }

  /** Wakes all current waiters, in FIFO order, later in this instant; later arrivals wait for the next firing. */
  fire(value: T): void {
    this.scheduler.tells()
    this.waits.wakeAll(value)
  }
}
