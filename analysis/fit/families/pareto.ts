import expm1 from '@stdlib/math-base-special-expm1'
import ln from '@stdlib/math-base-special-ln'
import type { Family } from '../family.ts'

/**
 * Fits the Pareto distribution (shape, minimum) by maximum likelihood: the minimum is the smallest value, and the shape
 * is 1 / mean(ln(x / minimum)). The values must be positive and not all equal. `below` is the distribution function.
 */
export const pareto: Family = {
  name: 'pareto',
  estimated: 2,
  estimate({ values, logs, meanLog }) {
    const above = logs === undefined ? 0 : meanLog - logs[0]!
    return above > 0 ? [1 / above, values[0]!] : undefined
  },
  logLikelihood([shape = NaN, minimum = NaN], { values, meanLog }) {
    if (values[0]! < minimum) return -Infinity
    return values.length * (ln(shape) + shape * (ln(minimum) - meanLog) - meanLog)
  },
  below:
    ([shape = NaN, minimum = NaN]) =>
    (x) =>
      x > minimum ? -expm1(shape * (ln(minimum) - ln(x))) : 0,
}
