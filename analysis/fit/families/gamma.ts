/**
 * The families of distributions that can be fitted, related ones in one file. Each implements `../family.ts`, and is
 * listed in `../choose-law.ts`. This file has the gamma distribution and its special cases.
 * @module
 */
import gammaln from '@stdlib/math-base-special-gammaln'
import exp from '@stdlib/math-base-special-exp'
import expm1 from '@stdlib/math-base-special-expm1'
import ln from '@stdlib/math-base-special-ln'
import { incompleteGamma } from '../../statistics/special-functions.ts'
import type { Family } from '../family.ts'
import { maximise } from '../maximise.ts'
import type { Sample } from '../sample.ts'

/** Most phases of an Erlang law that is proposed: each costs a random number a variate. */
const mostPhases = 20

/** The likelihood of a gamma distribution depends on the sample only through its mean and mean logarithm. */
function gammaLikelihood(shape: number, scale: number, { values, mean, meanLog }: Sample): number {
  return values.length * ((shape - 1) * meanLog - mean / scale - gammaln(shape) - shape * ln(scale))
}

/** The shape of maximum likelihood; undefined where there is none, for want of a spread. */
function likelyShape(sample: Sample): number | undefined {
  const { mean, meanLog } = sample
  // 0 when all values are equal.
  const spread = ln(mean) - meanLog
  if (!(spread > 1e-12)) return undefined
  const start = (3 - spread + Math.sqrt((spread - 3) * (spread - 3) + 24 * spread)) / (12 * spread)
  const [logShape = 0] = maximise(([at = 0]) => gammaLikelihood(exp(at), mean / exp(at), sample), [ln(start)], 0.01)
  return exp(logShape)
}

export const exponential: Family = {
  name: 'exponential',
  estimated: 1,
  estimate: ({ mean, logs }) => (logs === undefined ? undefined : [mean]),
  logLikelihood: ([mean = NaN], sample) => -sample.values.length * (ln(mean) + sample.mean / mean),
  below:
    ([mean = NaN]) =>
    (x) =>
      x > 0 ? -expm1(-x / mean) : 0,
}

export const gamma: Family = {
  name: 'gamma',
  estimated: 2,
  /** @source For the start: Minka, Estimating a Gamma distribution (2002). */
  estimate(sample) {
    const shape = sample.logs && likelyShape(sample)
    return shape === undefined ? undefined : [shape, sample.mean / shape]
  },
  logLikelihood: ([shape = NaN, scale = NaN], sample) => gammaLikelihood(shape, scale, sample),
  below:
    ([shape = NaN, scale = NaN]) =>
    (x) =>
      incompleteGamma(shape, x / scale),
}

export const erlang: Family = {
  name: 'erlang',
  // Only the mean counts. The integer number of phases is not penalised, so Erlang beats a gamma that fits as well.
  estimated: 1,
  estimate(sample) {
    const shape = sample.logs && likelyShape(sample)
    if (shape === undefined || !(shape > 1.5 && shape < mostPhases + 0.5)) return undefined
    const phases = [Math.floor(shape), Math.ceil(shape)].filter((k) => k >= 2 && k <= mostPhases)
    const likelihood = (k: number): number => gammaLikelihood(k, sample.mean / k, sample)
    return [phases.reduce((best, k) => (likelihood(k) > likelihood(best) ? k : best)), sample.mean]
  },
  logLikelihood: ([k = NaN, mean = NaN], sample) => gammaLikelihood(k, mean / k, sample),
  below:
    ([k = NaN, mean = NaN]) =>
    (x) =>
      incompleteGamma(k, (k * x) / mean),
}
