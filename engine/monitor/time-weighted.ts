import { shown } from '../errors.ts'
import type { Clock } from './clock.ts'

/** @internal What is known of a level that counts jobs. Jobs in service have a count of starts, and may have servers. */
interface JobLevel {
  readonly started?: { readonly count: number }
  readonly servers?: { readonly max: number }
}

/**
 * Time-weighted statistics of a piecewise-constant level, such as a queue length or the number of busy servers.
 * `reset()`, called at the end of the warm-up, restarts the average and the extremes but keeps the level: the customers
 * in the queue are still there.
 */
export class TimeWeighted {
  readonly name: string
  private readonly clock: Clock
  private current: number
  private area = 0
  private since: number
  private changedAt: number
  private lowest: number
  private highest: number
  /** Integral up to the last reset. */
  private earlier = 0
  /** @internal Whether `watch` was called, so that a change may schedule events. */
  isWatched = false
  /** @internal Present if the level is a number of jobs. */
  jobs: JobLevel | undefined = undefined
  /** @internal Replaces the integral in averages at the end of a run that has gone on after its window. */
  fixedIntegral: number | undefined = undefined

  /**
   * @param initial level from now on.
   * @throws RangeError unless it is finite.
   */
  constructor(name: string, clock: Clock, initial = 0) {
    this.name = name
    this.clock = clock
    if (!Number.isFinite(initial)) this.reject(`initial level ${shown(initial)}`)
    this.current = initial
    this.lowest = initial
    this.highest = initial
    this.since = clock.now
    this.changedAt = this.since
  }

  /** The level now. */
  get level(): number {
    return this.current
  }

  /**
   * Changes the level from now on.
   * @throws RangeError unless x is finite.
   */
  set(x: number): void {
    if (!(x >= this.lowest && x <= this.highest && typeof x === 'number')) this.widen(x)
    this.advance()
    this.current = x
  }

  /** Notes a new extreme. Only such a level can be infinite or NaN, so `set` need not check the others. */
  private widen(x: number): void {
    if (!Number.isFinite(x)) this.rejectLevel(x)
    if (x < this.lowest) this.lowest = x
    if (x > this.highest) this.highest = x
  }

  /** Calls `callback` after each change of the level. An unwatched level has no overhead. */
  watch(callback: () => void): void {
    const { set } = this
    this.isWatched = true
    this.set = (x) => {
      set.call(this, x)
      callback()
    }
  }

  /** Records a dip of zero duration: the level falls to x and returns within this instant. */
  dip(x: number): void {
    this.advance()
    if (x < this.lowest) this.lowest = x
  }

  private advance(): void {
    const now = this.clock.now
    this.area += this.current * (now - this.changedAt)
    this.changedAt = now
  }

  /**
   * Raises the level by dx (lowers it if dx < 0) from now on.
   * @throws RangeError unless the new level is finite.
   */
  add(dx: number): void {
    this.set(this.current + dx)
  }

  /** Average level over the time from the last reset (or the construction) to now; NaN while no time has passed. */
  get mean(): number {
    return this.averagedIntegral / (this.clock.now - this.since)
  }

  /** @internal The integral, for an average over several levels or a ratio of two. */
  get averagedIntegral(): number {
    return this.fixedIntegral ?? this.integral
  }

  /** Integral of the level over time in seconds, from the last reset to now. */
  get integral(): number {
    return this.area + this.current * (this.clock.now - this.changedAt)
  }

  /** Integral of the level since construction, ignoring resets: for model decisions, which must not depend on warm-up. */
  get lifetimeIntegral(): number {
    return this.earlier + this.integral
  }

  /** Lowest level since the last reset, the level at the reset and levels of zero duration included. */
  get min(): number {
    return this.lowest
  }

  /** Highest level since the last reset, the level at the reset and levels of zero duration included. */
  get max(): number {
    return this.highest
  }

  /** Restarts the average and the extremes at the current time, keeping the level. */
  reset(): void {
    this.earlier = this.lifetimeIntegral
    this.since = this.clock.now
    this.changedAt = this.since
    this.area = 0
    this.lowest = this.current
    this.highest = this.current
  }

  private rejectLevel(x: number): never {
    this.reject(`set(${shown(x)})`)
  }

  private reject(call: string): never {
    throw new RangeError(
      `Time-weighted statistic "${this.name}" at t=${this.clock.now} s: ${call}: expected a finite number.`,
    )
  }
}
