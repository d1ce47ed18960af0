import { requireNumber } from '../errors.ts'
import { later } from '../time/later.ts'
import type { Scheduler } from '../time/scheduler.ts'
import { checkWorld, Wait, type Waitable, type Waiter } from './waitable.ts'

/** What `yield*` is told when a sleep is over. */
const OVER: IteratorReturnResult<undefined> = { done: true, value: undefined }

/**
 * Waits for a span of simulated time, counted from when the wait begins. Made by `sim.delay`; serves once, and may be
 * used again by the kernel from then on.
 */
export class Delay implements Waitable<void> {
  duration = NaN
  /** Whether its wait has begun. From then on `Sleep.delay` may reuse this object. */
  begun = true
  private readonly sleep: Sleep

  constructor(sleep: Sleep) {
    this.sleep = sleep
  }

  [Symbol.iterator](): Generator<Waitable<unknown>, void, unknown> {
    if (this.begun === true) throw new TypeError('A delay can be waited for only once: create a new one each time')
    this.begun = true
    // Structurally an iterator whose results are the object itself; `yield*` needs no more.
    return this.sleep.begin(this.duration) as unknown as Generator<Waitable<unknown>, void, unknown>
  }
}

/**
 * The wait of all delays, one object a simulation: a sleeping process holds nothing but the slot of its event. That works
 * because `yield*` begins a wait in one go: from `Symbol.iterator` to `attach` nothing else happens.
 */
export class Sleep extends Wait<void> {
  private readonly scheduler: Scheduler
  private duration = NaN
  /** When the wait that begins will end, seconds. */
  private end = NaN
  private spare: Delay

  constructor(scheduler: Scheduler) {
    super()
    this.scheduler = scheduler
    this.spare = new Delay(this)
  }

  /**
   * Something to wait for.
   * @param duration seconds, >= 0 and finite
   * @throws SimulationError otherwise: here and not when the wait begins, so that the stack shows the line that is wrong
   */
  delay(duration: number): Delay {
    if (!(duration >= 0 && Number.isFinite(duration))) this.refuse(duration)
    let { spare } = this
    // The last `Delay` is reused to save an allocation, unless its wait has yet to begin.
    if (spare.begun === false) spare = this.spare = new Delay(this)
    spare.begun = false
    spare.duration = duration
    return spare
  }

  private refuse(duration: number): void {
    requireNumber(true, 'sim.delay', 'duration', duration, 'a finite number of seconds >= 0')
    this.scheduler.checkDelay(duration)
  }

  /** A wait of that many seconds begins. */
  begin(duration: number): this {
    this.duration = duration
    this.begun = false
    return this
  }

  override next(_value: unknown): this {
    // The first call begins the wait of a process, every other one ends that of some process.
    if (this.begun === true) return OVER as unknown as this
    this.begun = true
    const { scheduler } = this
    this.end = later(scheduler.events.now, this.duration)
    return scheduler.skipsTo(this.end) ? (OVER as unknown as this) : this
  }

  attach(waiter: Waiter): void {
    if (waiter.scheduler !== this.scheduler) checkWorld(waiter, this.scheduler, `a delay of ${this.duration} s`)
    waiter.arriveAt(this.end)
  }

  detach(waiter: Waiter): void {
    waiter.cancelArrival()
  }

  describe(waiter: Waiter): string {
    return `delay until t=${this.scheduler.events.timeOf(waiter.slot)} s`
  }
}

/** Waits until the clock shows a time. Made by `sim.until`. */
export class Until extends Wait<void> {
  private readonly scheduler: Scheduler
  private readonly time: number

  constructor(scheduler: Scheduler, time: number) {
    super()
    requireNumber(Number.isFinite(time), 'sim.until', 'time', time, 'a finite number of seconds')
    this.scheduler = scheduler
    this.time = time
  }

  attach(waiter: Waiter): void {
    checkWorld(waiter, this.scheduler, this.describe())
    waiter.arriveAt(Math.max(this.time, this.scheduler.now))
    waiter.arrival = undefined
  }

  detach(waiter: Waiter): void {
    waiter.cancelArrival()
  }

  describe(): string {
    return `t=${this.time} s`
  }
}
