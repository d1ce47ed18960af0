import { SimulationError } from '../errors.ts'
import type { Scheduler } from './scheduler.ts'

/** Events between two checks for a livelock. */
const LOOK_INTERVAL = 1 << 20
/** Consecutive checks without progress of the clock that count as a livelock: eight million events. */
const LIVELOCK_LOOKS = 8

/** Events between two calls of the observer: a few milliseconds of real time in most models. */
const ONLOOKER_INTERVAL = 1 << 12

/**
 * Detects a livelock: the clock stands still while events go on. The run loop calls `look` to check for one, about once
 * in a million events. An optional observer is called more often, at fixed event counts, so that it is deterministic.
 */
export class ClockWatch {
  /**
   * Number of the event after which to look. The first look comes early, before V8 has compiled the run loop: code that
   * runs in it for the first time later would have it compiled again.
   */
  nextLook = 1000
  private readonly scheduler: Scheduler
  private lookedAt = NaN
  /** Looks in a row that found the clock where it was. */
  private looks = 0
  /** Number of the event after which the next look for a livelock is due. */
  private due = 1000
  private observer: (() => void) | undefined = undefined

  constructor(scheduler: Scheduler) {
    this.scheduler = scheduler
  }

  /** Sets the observer, which is called between events, once in a few thousand. */
  lookOn(look: () => void): void {
    this.observer = look
  }

  /**
   * @param executed events so far
   * @returns `nextLook`
   * @throws SimulationError when the clock has not moved for millions of events
   */
  look(now: number, executed: number): number {
    const { observer } = this
    if (observer === undefined) return (this.nextLook = this.lookForLivelock(now, executed))
    if (executed >= this.due) this.due = this.lookForLivelock(now, executed)
    observer()
    return (this.nextLook = Math.min(this.due, executed + ONLOOKER_INTERVAL))
  }

  /** @returns number of the event after which to look again */
  private lookForLivelock(now: number, executed: number): number {
    this.looks = now === this.lookedAt ? this.looks + 1 : 0
    this.lookedAt = now
    if (this.looks < LIVELOCK_LOOKS) return executed + LOOK_INTERVAL
    const latest = this.scheduler.ranLast
    const who = latest === undefined ? '' : ` Process "${latest.name}" ran last: does it wait for 0 s in a loop?`
    const events = this.looks * LOOK_INTERVAL
    throw new SimulationError(`The clock is stuck at t=${now} s: ${events} events have run at this instant.${who}`)
  }
}
