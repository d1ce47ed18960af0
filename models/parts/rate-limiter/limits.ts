import { later } from '../../../engine/index.ts'

/** Says when a call may pass. */
export interface Limit {
  /** @returns when the call passes, s; undefined when it is refused */
  admit(now: number): number | undefined
}

/** Share of a span that rounding may take away: the clock adds up what is counted here. */
const rounding = 1e-9

/** Whether a time has come, a few roundings of the clock aside. */
const hasCome = (time: number, now: number): boolean => time <= now + Math.abs(now) * 1e-15

/**
 * A bucket that fills at a constant rate. Tokens and leaks are the same arithmetic: a call that takes a token before its time
 * passes at once, and one that leaks waits until then.
 * @source ITU-T I.371 (2004), annex A: the generic cell rate algorithm as virtual scheduling.
 */
export class Bucket implements Limit {
  private readonly rate: number
  private readonly burst: number
  private readonly spaces: boolean
  /** When the bucket was last full, s, and how many calls have passed since: when the next is due follows, and adds up no roundings. */
  private since = 0
  private passed = 0

  /** @param burst calls that may come at once @param spaces whether they leave one by one at the rate */
  constructor(rate: number, burst: number, spaces: boolean) {
    this.rate = rate
    this.burst = burst
    this.spaces = spaces
  }

  admit(now: number): number | undefined {
    if (this.isDue(this.passed, now)) {
      this.since = now
      this.passed = 0
    }
    if (!this.isDue(this.passed - this.burst + 1, now)) return undefined
    const due = later(this.since, this.passed++ / this.rate)
    return this.spaces ? due : now
  }

  /** Whether the rate allows this many calls since the bucket was full. */
  private isDue(calls: number, now: number): boolean {
    return calls <= 0 || hasCome(this.since + (calls / this.rate) * (1 - rounding), now)
  }
}

/** At most `burst` calls in any interval of length `burst / rate`. */
export class SlidingWindow implements Limit {
  private readonly length: number
  /** When the last ones passed, s, in a ring. */
  private readonly passed: Float64Array
  private next = 0

  constructor(rate: number, burst: number) {
    this.length = (burst / rate) * (1 - rounding)
    this.passed = new Float64Array(burst).fill(-Infinity)
  }

  admit(now: number): number | undefined {
    if (!hasCome(this.passed[this.next]! + this.length, now)) return undefined
    this.passed[this.next] = now
    this.next = (this.next + 1) % this.passed.length
    return now
  }
}

/**
 * A concurrency limit that adapts to the responses: each timely one adds q to it, and each late one subtracts 1 - q.
 * So it settles where a fraction q of them is late.
 * @source Robbins and Monro, A stochastic approximation method, Annals of Mathematical Statistics 22 (1951), for a quantile.
 */
export class Adaptive {
  /** Calls that may be out, not rounded. */
  limit: number
  private readonly late: number

  constructor(limit: number, late: number) {
    this.limit = limit
    this.late = late
  }

  admits(out: number): boolean {
    return out < Math.floor(this.limit)
  }

  /** @param out calls in flight, including this one: a limit that is far from reached is not raised */
  learn(isLate: boolean, out: number): void {
    if (isLate) this.limit = Math.max(1, this.limit - (1 - this.late))
    else if (2 * out > this.limit) this.limit += this.late
  }
}
