/**
 * Statistical methods for simulation output: pure functions of numbers, which cite their sources.
 *
 * Start here, with Student's interval over independent replications. Other estimators are in `proportion.ts`,
 * `ratio-of-totals.ts`, `sketch.ts` (pooled quantiles) and `batch-means.ts` (one long run). `warm-up.ts` and
 * `growth.ts` examine time series. `paired-difference.ts`, `holm.ts` and `compare-with-best.ts` compare systems.
 *
 * Results have the same bits on every machine: logarithms and powers come from stdlib, never from `Math`. Choosing the
 * method for a metric is left to `../estimate.ts`.
 * @module
 */
import type { PrecisionTarget } from '../record.ts'
import { moments } from './moments.ts'
import { normalQuantile } from './normal-quantile.ts'
import { requireConfidence } from './require.ts'
import { studentQuantile } from './student-t.ts'

/** Fewest replications that get an interval: with two, the half-width is itself almost pure chance. */
export const fewestForInterval = 3

/** A mean over independent replications, with its confidence interval where there are enough of them. */
export interface MeanInterval {
  readonly count: number
  /** NaN without replications. */
  readonly mean: number
  /** Half-width of the confidence interval, >= 0; NaN below `fewestForInterval` replications. */
  readonly halfWidth: number
}

/**
 * Mean of independent replications and the half-width of its Student t interval, t * S / sqrt(n). Equal values give a
 * half-width of 0. The values must be one number from each replication: observations inside one run are
 * correlated, and their interval would be far too narrow.
 * @param values One finite number from each replication.
 * @param confidence Above 0 and below 1.
 * @throws RangeError when the confidence is outside that range.
 * @source Law, Simulation Modeling and Analysis, section 4.5 (fixed-sample-size interval for a mean).
 */
export function meanInterval(values: readonly number[], confidence: number): MeanInterval {
  requireConfidence(confidence)
  const { count, mean, variance } = moments(values)
  if (count < fewestForInterval) return { count, mean, halfWidth: NaN }
  return { count, mean, halfWidth: studentQuantile((1 + confidence) / 2, count - 1) * Math.sqrt(variance / count) }
}

/**
 * Fewest replications whose interval is as narrow as is wanted, if their spread stays as it is.
 * @param interval What `count` replications gave, at least `fewestForInterval` of them.
 * @param wanted Half-width, > 0.
 */
export function replicationsFor(
  { count, halfWidth }: Pick<MeanInterval, 'count' | 'halfWidth'>,
  wanted: number,
  confidence: number,
): number {
  const quantile = (n: number): number => studentQuantile((1 + confidence) / 2, n - 1)
  /** Standard deviation of a replication, in half-widths that are wanted. */
  const spread = (halfWidth * Math.sqrt(count)) / quantile(count) / wanted
  // With the quantile of the normal law, which is below those of Student's: never too many.
  const normal = normalQuantile((1 + confidence) / 2)
  let n = Math.max(fewestForInterval, Math.ceil(normal * normal * spread * spread))
  while (quantile(n) * spread > Math.sqrt(n)) n++
  return n
}

/**
 * Half-width as a fraction of the mean's size; 0 when the half-width is 0, `Infinity` around a mean of 0, NaN without
 * an interval.
 */
export function relativeHalfWidth(interval: Pick<MeanInterval, 'mean' | 'halfWidth'>): number {
  return interval.halfWidth === 0 ? 0 : interval.halfWidth / Math.abs(interval.mean)
}

/**
 * Whether an interval is narrow enough. A relative target g is met when the half-width is at most g / (1 + g) of the
 * mean's size: the mean that is divided by is itself off by up to the half-width, so that the true mean, whatever it is
 * within the interval, is missed by at most the fraction g. Of a relative and an absolute target the wider is enough.
 * @source Law, Simulation Modeling and Analysis, section 9.4.1.
 */
export function isPrecise({ count, mean, halfWidth }: MeanInterval, target: PrecisionTarget): boolean {
  if (count < fewestForInterval || Number.isNaN(halfWidth)) return false
  const { relative = 0, absolute = 0 } = target
  return halfWidth <= Math.max(absolute, (relative / (1 + relative)) * Math.abs(mean))
}
