import { average } from '../../../../analysis/statistics/moments.ts'
import { median } from '../../../../analysis/statistics/sample-quantile.ts'
import { math } from '../../../../engine/index.ts'

/** A time of nearly constant load. */
export interface Period {
  /** s */
  readonly from: number
  readonly to: number
  /** Requests per second, or users. */
  readonly level: number
  /** By how much the level of its second half is above that of its first. */
  readonly drift?: number
}

const mostWindows = 600
const fewestInWindow = 20
/** A pause separates two tests if it is longer than this, s, and than `aroundPause` requests take on each side. */
const shortestPause = 5
const aroundPause = 100

/** Ranges of ascending times between long pauses, as first and last index. */
function betweenPauses(times: ArrayLike<number>): [first: number, last: number][] {
  const ranges: [number, number][] = [[0, times.length - 1]]
  for (let i = aroundPause; i < times.length - aroundPause; i++) {
    const before = times[i - 1]! - times[i - aroundPause]!
    const after = times[i + aroundPause - 1]! - times[i]!
    if (times[i]! - times[i - 1]! <= Math.max(shortestPause, before, after)) continue
    ranges.at(-1)![1] = i - 1
    ranges.push([i, times.length - 1])
  }
  return ranges
}

/** Periods with one number of users each. */
export function periodsOfUsers(times: ArrayLike<number>, users: ArrayLike<number>): Period[] {
  return betweenPauses(times).flatMap(([first, last]) => {
    const periods: Period[] = []
    for (let start = first, i = first + 1; i <= last; i++) {
      if (i < last && users[i] === users[start]) continue
      periods.push({ from: times[start]!, to: times[i]!, level: users[start]! })
      start = i
    }
    return periods.filter(({ from, to, level }) => to > from && level > 0)
  })
}

/** Periods between the changes of the arrival rate. */
export function periodsOfRate(arrivals: Float64Array): Period[] {
  return betweenPauses(arrivals).flatMap(([first, last]) => {
    const [start, end] = [arrivals[first]!, arrivals[last]!]
    if (end === start) return []
    const width = Math.ceil((end - start) * Math.max(1 / mostWindows, fewestInWindow / (last - first + 1)))
    const counts = new Float64Array(Math.floor((end - start) / width))
    if (counts.length < 2) return [{ from: start, to: end, level: (last - first) / (end - start) }]
    // What does not fill the last window is left out.
    for (const time of arrivals.subarray(first, last + 1)) counts[Math.floor((time - start) / width)]!++
    const rateIn = (from: number, to: number): number => average(counts.subarray(from, to)) / width
    return steadyRanges(counts).map(([from, to]) => ({
      from: start + from * width,
      to: start + to * width,
      level: rateIn(from, to),
      drift: rateIn(Math.floor((from + to) / 2), to) - rateIn(from, Math.ceil((from + to) / 2)),
    }))
  })
}

/**
 * Cuts counts where their mean changes by more than their noise explains.
 * @source Jackson et al., An algorithm for optimal partitioning of data on an interval, IEEE Signal Processing Letters 12
 *   (2005); Anscombe, Biometrika 35 (1948): 2 sqrt(count + 3/8) has variance 1 for Poisson counts.
 */
function steadyRanges(counts: Float64Array): [from: number, to: number][] {
  const values = Array.from(counts, (count) => 2 * Math.sqrt(count + 3 / 8))
  const penalty = 3 * math.ln(values.length + 10) * noiseOf(values)
  const sums = [0]
  for (const value of values) sums.push(sums.at(-1)! + value)
  const best = [{ cost: 0, from: 0 }]
  for (let to = 1; to <= values.length; to++) {
    best.push({ cost: Infinity, from: 0 })
    for (let from = 0; from < to; from++) {
      const sum = sums[to]! - sums[from]!
      const cost = best[from]!.cost + penalty - (sum * sum) / (to - from)
      if (cost < best[to]!.cost) best[to] = { cost, from }
    }
  }
  const ranges: [number, number][] = []
  for (let to = values.length; to > 0; to = best[to]!.from) ranges.unshift([best[to]!.from, to])
  return ranges
}

/** Variance of values around their local mean: above 1 for bursts, and far below it where a load tester paces requests. */
function noiseOf(values: readonly number[]): number {
  // Half of the differences of independent normal values are below 0.954 standard deviations.
  const deviation = median(values.slice(1).map((value, i) => Math.abs(value - values[i]!))) / 0.954
  const variance = deviation * deviation
  return Math.max(variance, variance < 0.1 && values.length >= 10 ? 0.1 : 1)
}
