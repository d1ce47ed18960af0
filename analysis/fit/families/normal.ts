import exp from '@stdlib/math-base-special-exp'
import expm1 from '@stdlib/math-base-special-expm1'
import ln from '@stdlib/math-base-special-ln'
import log1p from '@stdlib/math-base-special-log1p'
import { incompleteGamma } from '../../statistics/special-functions.ts'
import type { Family } from '../family.ts'

/** Means above 0, in standard deviations, from which on a negative variate is out of the question (one in 10^9). */
const farFromZero = 6

/** Probability that a standard normal variate is at most z. */
function belowNormal(z: number): number {
  const between = incompleteGamma(0.5, (z * z) / 2)
  return z < 0 ? (1 - between) / 2 : (1 + between) / 2
}

/** Mean of the logarithm of a normal density over values of which mean and variance are known. */
function meanLogDensity(mean: number, variance: number, of: { mean: number; variance: number }): number {
  const off = of.mean - mean
  return -(ln(2 * Math.PI * variance) + (of.variance + off * off) / variance) / 2
}

/** Fits the normal distribution by maximum likelihood. `below` is the distribution function. */
export const normal: Family = {
  name: 'normal',
  estimated: 2,
  // Data without negative values, such as durations, get no fit that could draw a negative one.
  estimate({ values, mean, variance }) {
    const sd = Math.sqrt(variance)
    return sd > 0 && (values[0]! < 0 || mean >= farFromZero * sd) ? [mean, sd] : undefined
  },
  logLikelihood: ([mean = NaN, sd = NaN], sample) => sample.values.length * meanLogDensity(mean, sd * sd, sample),
  below:
    ([mean = NaN, sd = NaN]) =>
    (x) =>
      belowNormal((x - mean) / sd),
}

/** Mean and variance of the logarithm of a lognormal law. */
function ofLogarithm(mean: number, cv: number): { mean: number; variance: number } {
  const variance = log1p(cv * cv)
  return { mean: ln(mean) - variance / 2, variance }
}

/**
 * Fits the lognormal distribution. Its arguments are the mean and coefficient of variation of the values themselves.
 */
export const lognormal: Family = {
  name: 'lognormal',
  estimated: 2,
  estimate({ logs, meanLog }) {
    if (logs === undefined) return undefined
    const variance = varianceOf(logs, meanLog)
    return variance > 0 ? [exp(meanLog + variance / 2), Math.sqrt(expm1(variance))] : undefined
  },
  logLikelihood([mean = NaN, cv = NaN], { logs, meanLog }) {
    if (logs === undefined) return -Infinity
    const law = ofLogarithm(mean, cv)
    const density = meanLogDensity(law.mean, law.variance, { mean: meanLog, variance: varianceOf(logs, meanLog) })
    return logs.length * (density - meanLog)
  },
  below([mean = NaN, cv = NaN]) {
    const law = ofLogarithm(mean, cv)
    const sd = Math.sqrt(law.variance)
    return (x) => (x > 0 ? belowNormal((ln(x) - law.mean) / sd) : 0)
  },
}

function varianceOf(values: Float64Array, mean: number): number {
  let squares = 0
  for (const value of values) squares += (value - mean) * (value - mean)
  return squares / values.length
}
