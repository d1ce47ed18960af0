import type { Scheduler } from '../time/scheduler.ts'
import { WaitList } from './wait-list.ts'
import { settled, type Waitable } from './waitable.ts'

/**
 * Lets processes pass while it is open and blocks them while it is closed, like a traffic light. Created by `sim.gate`;
 * `yield* gate` passes it.
 */
export class Gate implements Waitable<void> {
  readonly name: string
  private readonly scheduler: Scheduler
  private readonly waits: WaitList
  private opened: boolean

  constructor(scheduler: Scheduler, name: string, opened: boolean) {
    this.scheduler = scheduler
    this.name = name
    this.waits = new WaitList(scheduler, `gate "${name}"`)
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
    return this.opened ? settled(undefined) : this.waits.wait()
  }

  /** Opens the gate: all current waiters pass in FIFO order, later in this instant, even if it closes again first. */
  open(): void {
    this.opened = true
    this.scheduler.tells()
    this.waits.wakeAll(undefined)
  }

  /** Closes the gate to later arrivals. */
  close(): void {
    this.opened = false
  }
}
