import {
  type Action,
  type AlarmEntry,
  type EventHandle,
  type KeepingEventList,
  type LineEnd,
  refuseAction,
} from './event-list.ts'
import { later } from './later.ts'
import type { Order } from './order.ts'
import type { Scheduler } from './scheduler.ts'

/**
 * An event that its owner keeps and sets again and again, such as the end of a core's time slice or a client's next
 * request. It is pending at most once. Its event is like one of `sim.schedule`, but is cheaper and needs no handle.
 * Create it with `sim.alarm`.
 *
 * @example
 * const sim = new Simulation({ seed: 'idle' })
 * const idle = sim.alarm(() => console.log(`idle at ${sim.now} s`))
 * for (const time of [0, 3, 4]) sim.scheduleAt(time, () => idle.after(5))
 * sim.run() // idle at 9 s
 */
export class Alarm implements AlarmEntry {
  /** @internal */
  time = NaN
  /** @internal */
  isLinked = false
  /** @internal */
  insertion = 0
  /** @internal */
  next: AlarmEntry | undefined = undefined
  /** @internal */
  ahead: AlarmEntry | undefined = undefined
  /** @internal */
  behind: AlarmEntry | undefined = undefined
  /** @internal */
  readonly line: LineEnd | undefined
  /** @internal */
  readonly order: Order
  /** @internal */
  readonly action: Action
  /** Whether its last event was an ordinary one, and the handle of that. */
  private isOrdinary = false
  private handle: EventHandle = NaN
  private readonly scheduler: Scheduler
  private readonly events: KeepingEventList

  /** @internal */
  constructor(scheduler: Scheduler, action: Action, order: Order, line?: LineEnd) {
    if (typeof action !== 'function' && typeof action?.arrive !== 'function') refuseAction(action, 'sim.alarm')
    this.line = line
    this.order = order
    this.action = action
    this.scheduler = scheduler
    this.events = scheduler.events
  }

  /**
   * Sets the alarm to `delay` seconds from now. If it is already set, that event is cancelled.
   * @param delay seconds, >= 0 and finite
   * @throws SimulationError when the delay is negative, NaN or infinite
   */
  after(delay: number): void {
    if (!(delay >= 0 && Number.isFinite(delay))) this.scheduler.checkDelay(delay)
    this.cancel()
    this.time = later(this.events.now, delay)
    this.set()
  }

  /**
   * Like `after`, at an exact absolute time.
   * @param time seconds, >= now and finite
   * @throws SimulationError when the time is in the past, NaN or infinite
   */
  at(time: number): void {
    if (!(time >= this.events.now && Number.isFinite(time))) this.scheduler.checkTime(time)
    this.cancel()
    this.time = time
    this.set()
  }

  /** Cancels its event; false if the alarm is not set. */
  cancel(): boolean {
    if (this.isLinked === false)
      return this.isOrdinary === true && this.time >= this.events.now && this.events.cancel(this.handle)
    this.events.cancelAlarm(this)
    return true
  }

  private set(): void {
    const { events } = this
    this.scheduler.tells()
    this.isLinked = events.linkAlarm(this)
    this.isOrdinary = this.isLinked === false
    if (this.isOrdinary === true) this.insert()
  }

  private insert(): void {
    const { events, time, order, action } = this
    this.handle = events.handle(
      time === events.now ? events.insertNow(order, action) : events.insert(time, order, action),
    )
  }
}

/**
 * Creates alarms that are mostly due in the order in which they are set, such as time-outs of one length. They behave
 * like any alarm, but wait in a FIFO queue, where setting and cancelling take a few steps however many are pending.
 * Create it with `sim.alarmLine`.
 */
export class AlarmLine implements LineEnd {
  /** @internal The last alarm of the queue. */
  last: AlarmEntry | undefined = undefined
  private readonly scheduler: Scheduler
  private readonly order: Order

  /** @internal */
  constructor(scheduler: Scheduler, order: Order) {
    this.scheduler = scheduler
    this.order = order
  }

  /** A new alarm of this line, which is not yet set. */
  alarm(action: Action): Alarm {
    return new Alarm(this.scheduler, action, this.order, this)
  }
}
