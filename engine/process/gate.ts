import type { Scheduler } from '../time/scheduler.ts'
import { ListedWait, settled, WaitList } from './wait-list.ts'
import type { Waitable } from './waitable.ts'

/**
 * Lets processes pass while it is open and blocks them while it is closed, like a traffic light. Created by `sim.gate`;
 * `yield* gate` passes it.
 */
export class Gate implements Waitable<void> {
  readonly name: string
  private readonly scheduler: Scheduler
  private readonly waits = new WaitList()
  private opened: boolean

  constructor(scheduler: Scheduler, name: string, opened: boolean) {
    this.scheduler = scheduler
    this.name = name
    this.opened = opened
  }

  get isOpen(): boolean {
    return this.opened
  }

  /** Number of processes waiting at the gate. */
  get waiting(): number {
    return this.waits.size
  }

  /** Lets `yield*` wait until the gate is open. */
  [Symbol.iterator](): Generator<Waitable<unknown>, void, unknown> {
    if (this.opened) return settled(false, undefined)
    return new ListedWait<void>(this.scheduler, this.waits, `gate "${this.name}"`)[Symbol.iterator]()
  }

  /** Opens the gate: all current waiters pass in FIFO order, later in this instant, even if it closes again first. */
  open(): void {
    this.opened = true
    this.scheduler.tells()
    this.waits.wakeAll(this.scheduler, undefined)
  }

  /** Closes the gate to later arrivals. */
  close(): void {
    this.opened = false
  }
}
