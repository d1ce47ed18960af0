import { ProcessFailed, SimulationError } from '../errors.ts'
import type { Begun, EndListener } from '../process/end-listener.ts'
import type { Owner, ProcessBody, Waiter } from '../process/waitable.ts'
import type { Arrival } from '../time/event-list.ts'
import type { Scheduler } from '../time/scheduler.ts'
import { Order } from '../time/order.ts'
import { ORDINARY, Request, type AcquireOptions, type Servers } from './request.ts'

/**
 * A visit to a resource as a class to extend: queueing and service in one object, one wait and one event. Use it in
 * models with millions of visits; otherwise use `serve`. It cannot be preempted.
 *
 * If started by `sim.begin`, it is its own waiter.
 */
export abstract class Stint<T> extends Request implements Arrival, Waiter, Begun<T> {
  listener: EndListener<T> | undefined = undefined
  /** Event slot of the end of its work, or of its refusal if it is its own waiter; -1 if there is none. */
  slot = -1

  constructor(resource: Servers, options: AcquireOptions = ORDINARY) {
    super(resource, options)
  }

  /** The service begins: how long the work takes, seconds, >= 0 and finite. */
  protected abstract begin(): number

  /**
   * Called when the work is done. The server stays held unless it is released here.
   * @returns the result of the wait
   */
  protected abstract finish(): T

  /**
   * Called when the visit is cancelled, in the queue or in service.
   * @param hadServer whether it was in service; the server is released afterwards
   */
  protected abstract givenUp(hadServer: boolean): void

  /** The waitable; like every wait, it can be used only once. */
  get wait(): ProcessBody<T> {
    return this as unknown as ProcessBody<T>
  }

  /** Whether it stands in the queue. */
  protected get isQueued(): boolean {
    return !this.told && !this.holding && this.slot < 0
  }

  /** Ends the wait before it has joined the queue. */
  protected refuse(waiter: Waiter, value: T): void {
    this.told = true
    waiter.arrival = value
    waiter.arriveNow()
  }

  override grant(): void {
    const { scheduler } = this.resource.sim
    this.endPatience()
    this.since = scheduler.events.now
    this.holding = true
    this.slot = scheduler.insert(this.begin(), this)
  }

  arrive(): void {
    this.slot = -1
    if (this.told === true) this.wake(this.value)
    else this.workDone()
  }

  /** Ends the visit when the work is done; a subclass may continue it instead. */
  protected workDone(): void {
    this.waiter!.wake(this.finish())
  }

  /** Gives the visit up, in the queue or in service. */
  override detach(waiter: Waiter): void {
    const { slot, told } = this
    if (told || slot < 0) {
      super.detach(waiter)
      if (!told) this.givenUp(false)
      return
    }
    this.slot = -1
    const { resource, since } = this
    resource.sim.scheduler.events.cancelSlot(slot)
    if (since === resource.sim.now) resource.unheard(this)
    this.givenUp(true)
    this.release()
  }

  override revoke(): void {
    throw new SimulationError(
      `Resource "${this.resource.name}" at t=${this.resource.sim.now} s preempts a Stint: expected a discipline ` +
        'other than preemptive.',
    )
  }

  /** What it waits for, for reports. */
  override describe(): string {
    return this.slot < 0 ? super.describe() : `work at resource "${this.resource.name}"`
  }

  override beginFor(listener: EndListener<T> | undefined): Begun<T> {
    this.listener = listener
    this.begun = true
    this.attach(this)
    return this
  }

  cancel(): void {
    if (this.done) return
    this.done = true
    this.detach(this)
    this.listener?.ended(undefined)
  }

  get owner(): Owner | undefined {
    return undefined
  }

  get scheduler(): Scheduler {
    return this.resource.sim.scheduler
  }

  /** What it returns, as its own waiter. */
  get arrival(): unknown {
    return this.value
  }

  set arrival(value: unknown) {
    this.value = value
  }

  arriveAt(time: number): void {
    this.slot = this.scheduler.insertAt(time, this, Order.normal)
  }

  arriveNow(): void {
    this.slot = this.scheduler.insertNow(this)
  }

  cancelArrival(): void {
    this.scheduler.events.cancelSlot(this.slot)
  }

  wake(value: unknown): void {
    this.done = true
    if (this.listener !== undefined) this.listener.ended(value as T)
  }

  fail(error: unknown): void {
    this.done = true
    throw new ProcessFailed(this.describe(), this.scheduler.now, error)
  }
}
