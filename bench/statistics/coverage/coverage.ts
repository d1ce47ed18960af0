/** A confidence interval; NaN where the method gave none. */
export interface Interval {
  readonly low: number
  readonly high: number
}

/** How often intervals held what they are about. */
export interface Coverage {
  /** Fraction of the reported intervals that contain the true value. */
  readonly fraction: number
  /** Standard error of the fraction. */
  readonly error: number
  readonly given: number
  /** Repetitions in which the method refused an interval. */
  readonly refused: number
}

export function coverageOf(intervals: readonly Interval[], truth: number): Coverage {
  const given = intervals.filter(({ low, high }) => !Number.isNaN(low) && !Number.isNaN(high))
  const fraction = given.filter(({ low, high }) => low <= truth && truth <= high).length / given.length
  const error = Math.sqrt((fraction * (1 - fraction)) / given.length)
  return { fraction, error, given: given.length, refused: intervals.length - given.length }
}

export function around({ mean, halfWidth }: { mean: number; halfWidth: number }): Interval {
  return { low: mean - halfWidth, high: mean + halfWidth }
}

/** What each of some repetitions makes. */
export const times = <T>(count: number, make: (i: number) => T): T[] => Array.from({ length: count }, (_, i) => make(i))
