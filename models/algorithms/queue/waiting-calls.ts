/**
 * Queues for parts that manage waiting jobs without a `Resource` of the engine. `line.ts` is first in, first out, and
 * `ranked-line.ts` is ordered by a policy. This file has a priority queue from which any call can leave. None takes
 * simulated time or keeps statistics.
 * @module
 */
import { getOrInsert } from '../../framework/values/maps.ts'

interface Place<T> {
  readonly call: T
  /** Number in the order of arrival. */
  readonly turn: number
  readonly lane: Lane<T>
  older: Place<T> | undefined
  newer: Place<T> | undefined
}

/** The calls of one priority and group, in order of arrival; never empty. */
interface Lane<T> {
  readonly name: string
  readonly priority: number
  oldest: Place<T> | undefined
  newest: Place<T> | undefined
}

/** A queue by priority from which any call can leave, and in which groups of calls can be skipped. */
export class WaitingCalls<T> {
  private readonly lanes = new Map<string, Lane<T>>()
  private readonly places = new Map<T, Place<T>>()
  private arrivals = 0

  get length(): number {
    return this.places.size
  }

  /**
   * @param priority lower is more urgent
   * @param group calls of one group are eligible together: see `next`
   */
  add(call: T, priority: number, group = ''): void {
    const name = `${priority} ${group}`
    const lane = getOrInsert(this.lanes, name, () => ({ name, priority, oldest: undefined, newest: undefined }))
    const place = { call, turn: this.arrivals++, lane, older: lane.newest, newer: undefined }
    if (lane.newest === undefined) lane.oldest = place
    else lane.newest.newer = place
    lane.newest = place
    this.places.set(call, place)
  }

  /** Does nothing if the call is not waiting. */
  remove(call: T): void {
    const place = this.places.get(call)
    if (place === undefined) return
    this.places.delete(call)
    const { lane, older, newer } = place
    if (older === undefined) lane.oldest = newer
    else older.newer = newer
    if (newer === undefined) lane.newest = older
    else newer.older = older
    if (lane.oldest === undefined) this.lanes.delete(lane.name)
  }

  /** The oldest or the newest of the most urgent calls that are eligible. */
  next(end: 'oldest' | 'newest' = 'oldest', isEligible?: (call: T) => boolean): T | undefined {
    const sign = end === 'oldest' ? 1 : -1
    let best: Place<T> | undefined
    for (const lane of this.lanes.values()) {
      const place = lane[end]!
      const isBetter = best === undefined || order(place, best, sign) < 0
      if (isBetter && (isEligible?.(place.call) ?? true)) best = place
    }
    return best?.call
  }

  /** The call that has to make room for one of this priority: the newest of the least urgent, if it is less urgent. */
  displacedBy(priority: number): T | undefined {
    let worst: Place<T> | undefined
    for (const { newest } of this.lanes.values())
      if (worst === undefined || order(newest!, worst, 1) > 0) worst = newest
    return worst !== undefined && worst.lane.priority > priority ? worst.call : undefined
  }
}

/**
 * Negative if `a` is served before `b`.
 * @param sign of the order of arrival: 1 for FIFO, -1 for LIFO
 */
const order = <T>(a: Place<T>, b: Place<T>, sign: number): number =>
  a.lane.priority - b.lane.priority || sign * (a.turn - b.turn)
