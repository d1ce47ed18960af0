import type { Scheduler } from '../time/scheduler.ts'
import { Order } from '../time/order.ts'
import type { Owner, Waiter } from './waitable.ts'

/** Waits for somebody else: no process, so it takes a slot of the event list only while an event of its own is pending. */
export abstract class DelegateWaiter implements Waiter {
  arrival: unknown = undefined
  slot = -1

  abstract readonly owner: Owner | undefined
  abstract readonly scheduler: Scheduler
  abstract wake(value: unknown): void
  abstract fail(error: unknown): void

  arriveAt(time: number): void {
    this.slot = this.scheduler.events.insert(time, Order.normal, this)
  }

  arriveNow(): void {
    this.slot = this.scheduler.events.insertNow(Order.normal, this)
  }

  cancelArrival(): void {
    this.scheduler.events.cancelSlot(this.slot)
  }

  arrive(): void {
    this.wake(this.arrival)
  }
}
