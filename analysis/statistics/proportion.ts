import expm1 from '@stdlib/math-base-special-expm1'
import ln from '@stdlib/math-base-special-ln'
import { normalQuantile } from './normal-quantile.ts'
import { requireConfidence } from './require.ts'

/** A probability with its interval. */
export interface Proportion {
  readonly count: number
  /** NaN without trials. */
  readonly estimate: number
  /** From 0 to 1. */
  readonly low: number
  readonly high: number
}

/**
 * Wilson's interval for a probability, valid even with no or only successes. The trials must be independent:
 * one from each replication, not the customers of one run.
 * @param happened Number of successes, an integer from 0 to `trials`.
 * @param confidence Above 0 and below 1.
 * @source Wilson, Probable inference, Journal of the American Statistical Association 22 (1927).
 */
export function proportionInterval(happened: number, trials: number, confidence: number): Proportion {
  requireConfidence(confidence)
  const estimate = happened / trials
  if (trials === 0) return { count: 0, estimate: NaN, low: NaN, high: NaN }
  const z = normalQuantile((1 + confidence) / 2)
  const z2 = z * z
  const centre = (estimate + z2 / (2 * trials)) / (1 + z2 / trials)
  const spread = estimate * (1 - estimate) + z2 / (4 * trials)
  const halfWidth = (z * Math.sqrt(spread / trials)) / (1 + z2 / trials)
  // Rounding alone would leave 1e-17 of what is exactly 0 or 1.
  const low = happened === 0 ? 0 : Math.max(0, centre - halfWidth)
  const high = happened === trials ? 1 : Math.min(1, centre + halfWidth)
  return { count: trials, estimate, low, high }
}

/**
 * Largest probability of something that has never happened in so many independent trials; close to 3 / trials at 95 %, the "rule of three".
 * @param trials At least 1.
 * @param confidence Above 0 and below 1, of this one-sided bound.
 * @source Clopper and Pearson, The use of confidence or fiducial limits, Biometrika 26 (1934), for no success.
 */
export function boundOfNone(trials: number, confidence: number): number {
  return -expm1(ln(1 - confidence) / trials)
}
