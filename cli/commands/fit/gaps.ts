import { arrivalTimes } from '../../../models/contract/arrivals/arrival-times.ts'

/** Seconds since 1970 have no digits for less than this; shorter times are what is left of their rounding. */
const finest = 1e-6

/** Times between arrivals, and how many of these stood later in the file than one that came after them. */
export function gapsBetween(times: Float64Array): { gaps: Float64Array; late: number } {
  const { sorted, late } = arrivalTimes(times)
  const isDate = (sorted.at(-1) ?? 0) > 1e8
  const gaps = sorted.slice(1).map((time, i) => {
    const gap = time - sorted[i]!
    return isDate ? Math.round(gap / finest) * finest : gap
  })
  return { gaps, late }
}
