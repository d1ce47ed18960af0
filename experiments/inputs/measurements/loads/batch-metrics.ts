import { moments } from '../../../../analysis/statistics/moments.ts'
import type { MeasuredValue } from '../measured-load.ts'

/** Few enough for the batches of a short test to be nearly independent. */
export const batchCount = 10

/**
 * The metrics of all observations, each with the standard error that its values in the batches show. Those that are NaN are left out.
 * @source Asmussen and Glynn, Stochastic Simulation (2007), section III.5a: sectioning.
 */
export function withStandardErrors(
  whole: Readonly<Record<string, number>>,
  batches: readonly Readonly<Record<string, number>>[],
): Record<string, MeasuredValue> {
  const known = Object.entries(whole).filter(([, value]) => Number.isFinite(value))
  return Object.fromEntries(
    known.map(([name, value]) => {
      const { count, mean, variance } = moments(batches.map((batch) => batch[name]!).filter(Number.isFinite))
      // High percentiles of small batches are too low; the distance from the whole counts as error.
      const spread = variance + ((mean - value) * (mean - value) * count) / (count - 1)
      return [name, count < 3 ? { value } : { value, standardError: Math.sqrt(spread / count) }]
    }),
  )
}
