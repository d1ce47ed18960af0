import { shown, SimulationError } from '../errors.ts'
import type { Order } from './order.ts'

/** An object as the target of events: cheaper than one closure per event if the object outlives them. */
export interface Arrival {
  /** Called when the event occurs. */
  arrive(): void
  /** What the event needs first, such as the body of the process that it resumes: read ahead, so that the processor has fetched it in time. */
  readonly processBody?: object
}

/** What an event runs when it occurs. */
export type Action = (() => void) | Arrival

/** Does what an event is for. */
export function perform(action: Action): void {
  if (typeof action === 'function') return action()
  // The array keeps V8 from inlining the method into the run loop, and is optimised away: see docs/decisions/0003.
  const arrive = [action.arrive][0]
  if (arrive === undefined) refuseAction(action)
  arrive.call(action)
}

/** @throws SimulationError that says what an action is */
export function refuseAction(action: unknown, method = 'sim.schedule'): never {
  throw new SimulationError(`${method}, action = ${shown(action)}: expected a callback function.`)
}

/**
 * Names one pending event for `cancel`. A number, so that scheduling allocates nothing. Once the event has run or was
 * cancelled, the handle cancels nothing.
 */
export type EventHandle = number & { readonly __event?: never }

/** The future event list: pending events in the total order (time, key). */
export interface FutureEventList {
  /** Events that are pending and not cancelled. */
  readonly size: number
  /** Events taken so far. */
  readonly taken: number
  /** Time of the event taken last, or the time given to `advance`, seconds. */
  readonly now: number
  /** Key of the event that `take` returned last: order class and insertion number, see order.ts. */
  readonly key: number
  /**
   * Adds an event; its key is made here, from the order class and the number of insertions.
   * @param time seconds, finite, at or after `now`
   * @returns its slot: a small integer, which another event may get once this one has run or was cancelled
   */
  insert(time: number, order: Order, action: Action): number
  /** Like `insert`, for an event at `now`. */
  insertNow(order: Order, action: Action): number
  /** A unique handle for the event that was inserted last. */
  handle(slot: number): EventHandle
  /** Removes a pending event; false when it has run or was cancelled before. */
  cancel(handle: EventHandle): boolean
  /** Removes an event that is known to be pending. */
  cancelSlot(slot: number): void
  /** Takes the first event at or before `limit` and makes its time `now`; undefined when there is none. */
  take(limit: number): Action | undefined
  /** When an event that is known to be pending is due, seconds. */
  timeOf(slot: number): number
  /** Time of the first pending event, Infinity when there is none. */
  peekTime(): number
  /** Moves `now` forward to a time at or before the first pending event. */
  advance(time: number): void
}

/** An alarm as the event list sees it. */
export interface AlarmEntry {
  /** When it is due or was due last, seconds. */
  readonly time: number
  readonly order: Order
  readonly action: Action
  /** Whether it is pending as its own entry. */
  isLinked: boolean
  /** Its insertion number, while it is linked. */
  insertion: number
  /** The next of the near alarms. */
  next: AlarmEntry | undefined
  readonly line: LineEnd | undefined
  /** The alarm before it in its line. */
  ahead: AlarmEntry | undefined
  /** The alarm after it in its line. */
  behind: AlarmEntry | undefined
}

/** A line of alarms as the event list sees it. */
export interface LineEnd {
  last: AlarmEntry | undefined
}

/** Where a stretch of the run loop ends, and what hashes its events. */
export interface RunBounds {
  /** Time of the last event, at the latest, seconds. */
  readonly limit: number
  /** Number of the last event. An event may lower it. */
  readonly last: number
  /** Gets the time of each event, and the lowest 32 bits of its key. */
  readonly hash: { add(time: number, tag: number): void } | undefined
}

/** A list in which what is scheduled again and again, one event at a time, can keep its slot or be an `Alarm`. */
export interface KeepingEventList extends FutureEventList {
  /** Slot of the event taken last, or -1. The scheduler also sets it: see `Scheduler.skipsTo`. */
  takenSlot: number
  /**
   * Takes, hashes and performs events.
   * @returns false when no event is left before the time limit
   */
  run(bounds: RunBounds): boolean
  /**
   * Counts an event of the class `normal` as inserted and taken, if it would be the very next one.
   * @returns its key; -1, and nothing happens, if the list cannot tell that at once
   */
  takeAtOnce(time: number): number
  /**
   * Adds an alarm at its `time` as its own entry. `take` then returns its action.
   * @returns false, and nothing happens, if it has to be inserted as an ordinary event
   */
  linkAlarm(alarm: AlarmEntry): boolean
  /** Removes an alarm that is linked. */
  cancelAlarm(alarm: AlarmEntry): void
  /** A slot for all events of an action. */
  keepSlot(action: Action): number
  /** Adds the next event of a slot that is kept. */
  insertKept(time: number, order: Order, slot: number): void
  /** The same for an event at `now`. */
  insertKeptNow(order: Order, slot: number): void
  /**
   * Removes the pending event of a slot that is kept.
   * @returns the slot to go on with: the old one may have to wait until the list comes across what was removed
   */
  cancelKept(slot: number): number
  /** Gives back a slot that was kept and has no event pending. */
  free(slot: number): void
  /** The action that keeps a slot, undefined when none does. */
  keeper(slot: number): Action | undefined
  /** All actions that keep a slot. */
  kept(): Action[]
}
