import exp from '@stdlib/math-base-special-exp'
import expm1 from '@stdlib/math-base-special-expm1'
import ln from '@stdlib/math-base-special-ln'
import type { Arguments, Family } from '../family.ts'
import { maximise } from '../maximise.ts'

/** One of the two phases: how often it is chosen, and its rate. Both have half of the mean. */
type Phase = readonly [share: number, rate: number]

function phases([mean = NaN, cv = NaN]: Arguments): readonly [Phase, Phase] {
  const squared = cv * cv
  const rare = (1 - Math.sqrt((squared - 1) / (squared + 1))) / 2
  return [
    [rare, (2 * rare) / mean],
    [1 - rare, (2 * (1 - rare)) / mean],
  ]
}

/**
 * Fits a mixture of two exponential distributions with balanced means. Its arguments are the mean and the coefficient
 * of variation (cv), which is above 1. `below` is the distribution function.
 */
export const hyperexponential: Family = {
  name: 'hyperexponential',
  estimated: 2,
  estimate(sample) {
    const { logs, mean, variance } = sample
    if (logs === undefined || variance <= 0) return undefined
    // The search runs over ln(mean) and sqrt(cv^2 - 1), so it needs no constraints.
    const law = ([logMean = 0, root = 0]: readonly number[]): Arguments => [exp(logMean), Math.sqrt(1 + root * root)]
    const start = [ln(mean), Math.sqrt(Math.max(0.1, variance / (mean * mean) - 1))]
    const [likely = NaN, cv = NaN] = law(maximise((at) => hyperexponential.logLikelihood(law(at), sample), start))
    // A cv this close to 1 is the exponential distribution, which is fitted separately.
    return cv > 1.001 ? [likely, cv] : undefined
  },
  logLikelihood(law, { values }) {
    const [[p, slow], [q, quick]] = phases(law)
    let sum = 0
    for (const x of values) sum += ln(p * slow * exp(-slow * x) + q * quick * exp(-quick * x))
    return sum
  },
  below(law) {
    const [[p, slow], [q, quick]] = phases(law)
    return (x) => (x > 0 ? -p * expm1(-slow * x) - q * expm1(-quick * x) : 0)
  },
}
