import { incompleteBeta } from './special-functions.ts'
import { requireConfidence, requireQuantile } from './require.ts'

/**
 * Quantile of a sample, by linear interpolation between order statistics (type 7, the default of R and NumPy); NaN
 * without values.
 * @param p From 0 to 1.
 * @source Hyndman and Fan, Sample quantiles in statistical packages, The American Statistician 50 (1996).
 */
export function sampleQuantile(values: ArrayLike<number>, p: number): number {
  return sortedQuantile(
    Array.from(values).sort((a, b) => a - b),
    p,
  )
}

/** As `sampleQuantile`, of values in ascending order. */
export function sortedQuantile(sorted: ArrayLike<number>, p: number): number {
  requireQuantile(p)
  const place = (sorted.length - 1) * p
  const below = Math.floor(place)
  const low = sorted[below] ?? NaN
  const high = sorted[below + 1] ?? low
  // Infinite ones have no difference to be multiplied.
  return place === below || low === high ? low : low + (place - below) * (high - low)
}

/** Middle of the sorted values, mean of the two middle ones for an even number; NaN without any. */
export function median(values: readonly number[]): number {
  return sampleQuantile(values, 0.5)
}

/** Between which order statistics a quantile lies. */
export interface QuantileRanks {
  /** Ranks counted from 1. */
  readonly low: number
  readonly high: number
  /** Probability that the quantile lies between them, at least the requested confidence. */
  readonly coverage: number
}

/**
 * Ranks of the order statistics that form a distribution-free confidence interval for a quantile, with equal tail
 * bounds; undefined when there are too few values. Only for independent values, one from each replication.
 * @source David and Nagaraja, Order Statistics (3rd ed. 2003), section 7.1: P(X(r) <= quantile) is a binomial tail.
 */
export function quantileRanks(count: number, p: number, confidence: number): QuantileRanks | undefined {
  requireQuantile(p)
  requireConfidence(confidence)
  const tail = (1 - confidence) / 2
  // P(B <= k) for B binomial(count, p).
  const below = (k: number): number => (k < 0 ? 0 : k >= count ? 1 : incompleteBeta(1 - p, count - k, k + 1))
  let low = 0
  while (low < count && below(low) <= tail) low++
  let high = count + 1
  while (high > 0 && 1 - below(high - 2) <= tail) high--
  if (low < 1 || high > count) return undefined
  return { low, high, coverage: below(high - 1) - below(low - 1) }
}

/**
 * Fewest independent observations of which the largest is beyond the quantile with probability `(1 + confidence) / 2`:
 * below it no upper limit exists. For a quantile below the median, the same of the smallest and the lower limit.
 */
export function fewestForQuantile(p: number, confidence: number): number {
  const common = Math.max(p, 1 - p)
  let count = 1
  let allBelow = common
  const tail = (1 - confidence) / 2
  // Products instead of a logarithm: p^n <= tail.
  while (allBelow > tail) {
    allBelow *= common
    count++
  }
  return count
}
