import { checkPatience, SimulationError } from '../errors.ts'
import type { Arrival } from '../time/event-list.ts'
import { afterTimeOut } from '../time/later.ts'
import { Order } from '../time/order.ts'
import type { Scheduler } from '../time/scheduler.ts'
import { cancelPart, isWaitable, refuseWaitable, type Spawn, undo } from './condition.ts'
import type { Process } from './process.ts'
import { checkWorld, DelegateWaiter, isSingle, type Owner, Wait, type Waitable, type Waiter } from './waitable.ts'

/** What `sim.within` returns when the time is up. */
export const timedOut: unique symbol = Symbol('timedOut')

/** A wait with a time-out, made by `sim.within`. It is the event of its time-out. */
export class Within extends Wait implements Arrival {
  readonly scheduler: Scheduler
  waiter: Waiter | undefined = undefined
  private readonly duration: number
  private readonly waitable: Waitable<unknown>
  private readonly spawn: Spawn
  private delegate: Delegate | undefined = undefined
  /** The wait that is limited. */
  private wait: Wait | undefined = undefined
  /** The process that runs the waitable, if that is a generator. */
  private process: Process<unknown> | undefined = undefined
  /** Slot of the time-out; -1 while none is pending. */
  private slot = -1

  constructor(scheduler: Scheduler, duration: number, waitable: Waitable<unknown>, spawn: Spawn) {
    super()
    if (!(duration >= 0 && typeof duration === 'number')) checkPatience('sim.within', duration, 'duration')
    if (!isWaitable(waitable)) refuseWaitable('sim.within, second argument', waitable)
    this.scheduler = scheduler
    this.duration = duration
    this.waitable = waitable
    this.spawn = spawn
  }

  override next(value: unknown): this {
    if (this.begun === true) return Wait.over(this, value)
    this.begun = true
    const { waitable } = this
    // A put or get that is served at once needs no time-out, so it may skip its event. Any other wait must not.
    if ((waitable as Partial<Wait>).endsNow === undefined) this.scheduler.skipNone()
    const iterator = waitable[Symbol.iterator]()
    if (!isSingle(iterator)) this.process = this.spawn(iterator)
    const first = (this.process?.[Symbol.iterator]() ?? iterator).next()
    if (first.done === true) return Wait.over(this, first.value)
    this.wait = first.value as unknown as Wait
    return this
  }

  attach(waiter: Waiter): void {
    if (!this.begun) throw new SimulationError('sim.within(...) needs yield*, with the star.')
    checkWorld(waiter, this.scheduler, 'a time-out')
    this.waiter = waiter
    const wait = this.wait!
    wait.attach((this.delegate = new Delegate(this)))
    if (this.duration === Infinity || wait.endsNow?.() === true) return
    const { events } = this.scheduler
    // Late in its instant: what ends exactly at the time-out has ended in time.
    this.slot = events.insert(afterTimeOut(events.now, this.duration), Order.late, this)
  }

  detach(): void {
    const { delegate } = this
    // A `finally` block of the cancelled process may cause a second call.
    this.delegate = undefined
    if (delegate === undefined) return
    this.cancelTimeOut()
    this.wait!.detach(delegate)
    if (this.process !== undefined) cancelPart(this.process)
  }

  override undo(): void {
    if (this.delegate?.hasEnded) undo(this.wait, this.delegate.arrival)
  }

  arrive(): void {
    this.slot = -1
    this.detach()
    this.waiter!.wake(timedOut)
  }

  cancelTimeOut(): void {
    if (this.slot >= 0) this.scheduler.events.cancelSlot(this.slot)
    this.slot = -1
  }

  override get awaited(): { readonly name: string } | undefined {
    return this.wait?.awaited
  }

  describe(): string {
    const what = this.wait!.describe(this.delegate!)
    return this.duration === Infinity ? what : `${what}, for at most ${this.duration} s`
  }
}

/** Waits on behalf of the waiter of a `Within`. */
class Delegate extends DelegateWaiter {
  /** Whether the wait has ended in time. Its result is then in `arrival`. */
  hasEnded = false
  private readonly within: Within

  constructor(within: Within) {
    super()
    this.within = within
  }

  get owner(): Owner | undefined {
    return this.within.waiter!.owner
  }

  get scheduler(): Scheduler {
    return this.within.scheduler
  }

  get mayLose(): boolean {
    return this.within.waiter!.mayLose === true
  }

  wake(value: unknown): void {
    this.hasEnded = true
    this.arrival = value
    this.within.cancelTimeOut()
    this.within.waiter!.wake(value)
  }

  fail(error: unknown): void {
    this.within.cancelTimeOut()
    this.within.waiter!.fail(error)
  }
}
