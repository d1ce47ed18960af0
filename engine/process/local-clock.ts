import { requireNumber } from '../errors.ts'
import { checkOptions } from '../options.ts'
import type { Simulation } from '../simulation.ts'
import type { EventHandle } from '../time/event-list.ts'
import { CallbackWait } from './callback-wait.ts'
import { checkWorld, type Waitable } from './waitable.ts'

/** Options of a local clock. */
export interface LocalClockOptions {
  /** Initial offset from simulated time, seconds; negative: behind. Default 0. */
  ahead?: number
  /** Drift, in seconds gained per second, > -1; negative: it runs slow. Default 0. */
  drift?: number
}

/**
 * The clock of one machine, with an offset and a drift relative to simulated time.
 *
 * @example
 * const clock = new LocalClock(sim, { ahead: 0.02, drift: 1e-5 })
 * yield* clock.until(10) // it shows 10 s, some 20 ms early
 */
export class LocalClock {
  readonly drift: number
  private readonly sim: Simulation
  /** How far it was ahead when it was last adjusted, and when that was, seconds. */
  private aheadThen: number
  private adjustedAt: number
  /** For each who waits, what moves its event to the time that holds after an adjustment. */
  private readonly waits = new Set<() => void>()

  constructor(sim: Simulation, given: LocalClockOptions = {}) {
    const { ahead = 0, drift = 0 } = checkOptions('LocalClock', given, { ahead: true, drift: true })
    requireNumber(Number.isFinite(ahead), 'LocalClock', 'ahead', ahead, 'a finite number of seconds')
    const runs = drift > -1 && drift < Infinity
    requireNumber(runs, 'LocalClock', 'drift', drift, 'seconds gained per second, a finite number > -1')
    this.sim = sim
    this.drift = drift
    this.aheadThen = ahead
    this.adjustedAt = sim.now
  }

  /** The current reading, seconds. */
  get now(): number {
    return this.shownAt(this.sim.now)
  }

  /** How far it is ahead of simulated time, seconds; below 0: behind. */
  get ahead(): number {
    return this.aheadAt(this.sim.now)
  }

  /** Moves the clock forward by the given seconds, or back if negative. Pending `until` waits follow the change. */
  adjust(by: number): void {
    requireNumber(Number.isFinite(by), 'LocalClock.adjust', 'by', by, 'a finite number of seconds')
    this.aheadThen = this.ahead + by
    this.adjustedAt = this.sim.now
    for (const replan of this.waits) replan()
  }

  /** Waits until it shows a time, or a later one: `yield* clock.until(lease.end)`. */
  until(time: number): Waitable<void> {
    requireNumber(Number.isFinite(time), 'LocalClock.until', 'time', time, 'a finite number of seconds')
    const { sim, waits } = this
    const what = `a local clock to show ${time} s`
    return new CallbackWait(what, (waiter) => {
      checkWorld(waiter, sim.scheduler, what)
      const plan = (): EventHandle =>
        sim.scheduleAt(this.whenItShows(time), () => {
          waits.delete(replan)
          waiter.wake(undefined)
        })
      let event = plan()
      const replan = (): void => {
        sim.cancel(event)
        event = plan()
      }
      waits.add(replan)
      return () => {
        sim.cancel(event)
        waits.delete(replan)
      }
    })
  }

  private aheadAt(instant: number): number {
    return this.aheadThen + this.drift * (instant - this.adjustedAt)
  }

  private shownAt(instant: number): number {
    return instant + this.aheadAt(instant)
  }

  /** When it shows a time if nobody adjusts it; now if that has passed. Rounding may make it later, never earlier. */
  private whenItShows(time: number): number {
    const { sim, drift, aheadThen, adjustedAt } = this
    // With neither offset nor drift this is the very time.
    const unadjusted = time - aheadThen
    let instant = Math.max(sim.now, unadjusted - (drift / (1 + drift)) * (unadjusted - adjustedAt))
    for (let left = time - this.shownAt(instant); left > 0; left = time - this.shownAt(instant))
      instant += Math.max(left, Math.abs(instant) * Number.EPSILON)
    return instant
  }
}
