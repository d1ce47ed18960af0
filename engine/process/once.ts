import { Interrupted, ProcessFailed, SimulationError } from '../errors.ts'
import type { Scheduler } from '../time/scheduler.ts'
import { WaitList } from './wait-list.ts'
import { settled, type Waitable } from './waitable.ts'

const PENDING = 0
const TRIGGERED = 1
const PROCESSED = 2

/**
 * A one-shot event with a value or an error, like a promise: waiting for it afterwards returns immediately. Created by
 * `sim.once`.
 */
export class Once<T = void> implements Waitable<T> {
  readonly name: string
  private readonly scheduler: Scheduler
  private readonly waits: WaitList
  private readonly endOf: { readonly name: string } | undefined
  private state = PENDING
  private failed = false
  private result: unknown = undefined

  /** @param endOf the process whose end it represents, if any */
  constructor(scheduler: Scheduler, name: string, endOf?: { readonly name: string }) {
    this.scheduler = scheduler
    this.waits = new WaitList(scheduler, name, endOf)
    this.name = name
    this.endOf = endOf
  }

  /** True from the moment it succeeded or failed. */
  get triggered(): boolean {
    return this.state !== PENDING
  }

  /** True once the waiters have been resumed: from then on a wait returns immediately. */
  get happened(): boolean {
    return this.state === PROCESSED
  }

  /** The value it succeeded with; undefined before that, or if it failed. */
  get value(): T | undefined {
    return this.state === PROCESSED && !this.failed ? (this.result as T) : undefined
  }

  /** True while there are waiters. */
  get hasWaiters(): boolean {
    return this.waits.size > 0
  }

  /** Lets `yield*` wait until it has happened. */
  [Symbol.iterator](): Generator<Waitable<unknown>, T, unknown> {
    if (this.state !== PROCESSED) return this.waits.wait()
    if (this.failed) throw this.result
    return settled(this.result as T)
  }

  /** Triggers it: all waiters resume in a later event of this instant, in order of arrival. */
  succeed(value: T): void {
    this.trigger(false, value)
  }

  /** Makes it fail: the error is thrown in all waiters. */
  fail(error: unknown): void {
    this.trigger(true, error)
  }

  /** Like `succeed`, for one that has no waiters yet: it has happened at once, without an event. */
  settle(value: T): void {
    this.state = PROCESSED
    this.result = value
  }

  /** Marks it as failed already, without an event. */
  settleFailed(error: unknown): void {
    this.state = PROCESSED
    this.failed = true
    this.result = error
  }

  /** Makes it succeed `delay` seconds from now, unless it is triggered earlier. */
  succeedAfter(delay: number, value: T): void {
    this.scheduler.schedule(delay, () => {
      if (this.state !== PENDING) return
      this.result = value
      this.process()
    })
  }

  private trigger(failed: boolean, result: unknown): void {
    if (this.state !== PENDING)
      throw new SimulationError(`${this.name} has already happened: it can succeed or fail only once.`)
    this.state = TRIGGERED
    this.scheduler.tells()
    this.failed = failed
    this.result = result
    this.scheduler.schedule(0, () => this.process())
  }

  private process(): void {
    this.state = PROCESSED
    if (this.failed && this.waits.size === 0) this.reportFailure()
    else this.waits.resumeAll(this.failed, this.result)
  }

  /**
   * A failure that nobody hears of must not pass in silence. That of a process gets here if its waiters have left
   * within the same instant; an interrupt is then dropped, as it is when it comes too late for a process.
   */
  private reportFailure(): void {
    const { endOf, result } = this
    if (endOf === undefined || result instanceof ProcessFailed) throw result
    if (!(result instanceof Interrupted)) throw new ProcessFailed(endOf.name, this.scheduler.now, result)
  }
}
