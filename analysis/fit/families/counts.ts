import exp from '@stdlib/math-base-special-exp'
import expm1 from '@stdlib/math-base-special-expm1'
import gammaln from '@stdlib/math-base-special-gammaln'
import ln from '@stdlib/math-base-special-ln'
import log1p from '@stdlib/math-base-special-log1p'
import { incompleteGamma } from '../../statistics/special-functions.ts'
import type { Arguments, Family } from '../family.ts'
import { maximise } from '../maximise.ts'

/** Most ranks of a Zipf law that is looked for: each is summed over again and again. */
const mostRanks = 100_000

/** A discrete distribution on the integers from `least` on, with `estimated` fitted parameters. */
interface Counting {
  readonly name: string
  readonly estimated: number
  readonly least: number
  readonly estimate: Family['estimate']
  /** Logarithm of the probability of a whole number from `least` on. */
  readonly logProbability: (law: Arguments) => (count: number) => number
  /** Probability of at most that number. */
  readonly atMost: (law: Arguments) => (count: number) => number
}

/**
 * Turns a discrete distribution into a density, so that its likelihood can be compared with continuous ones. The
 * probability of k is spread over [k - 0.5, k + 0.5), like the ties of the sample. That of 0 is spread over [0, 0.5),
 * which doubles its density.
 */
function family({ name, estimated, least, estimate, logProbability, atMost }: Counting): Family {
  return {
    name,
    estimated,
    estimate: (sample) => (Math.round(sample.values[0]!) >= least ? estimate(sample) : undefined),
    logLikelihood(law, { values }) {
      const probability = logProbability(law)
      let sum = 0
      let last = { count: NaN, value: 0 }
      for (const x of values) {
        const count = Math.floor(x + 0.5)
        if (count !== last.count) last = { count, value: probability(count) + (count === 0 ? Math.LN2 : 0) }
        sum += last.value
      }
      return sum
    },
    below(law) {
      const up = atMost(law)
      let last = { count: NaN, before: 0, here: 0 }
      return (x) => {
        const count = Math.floor(x + 0.5)
        if (count < least) return 0
        if (count !== last.count) {
          const before = count > least ? up(count - 1) : 0
          last = { count, before, here: up(count) - before }
        }
        return last.before + last.here * (count === 0 ? 2 * Math.max(0, x) : x - count + 0.5)
      }
    },
  }
}

export const geometric: Family = family({
  name: 'geometric',
  estimated: 1,
  least: 1,
  estimate: ({ mean }) => (mean > 1 ? [1 / mean] : undefined),
  logProbability:
    ([p = NaN]) =>
    (count) =>
      ln(p) + (count - 1) * log1p(-p),
  atMost:
    ([p = NaN]) =>
    (count) =>
      -expm1(count * log1p(-p)),
})

export const poisson: Family = family({
  name: 'poisson',
  estimated: 1,
  least: 0,
  // Rounds the values back first: spread zeros average 0.25, which would bias the mean.
  estimate({ values }) {
    const sum = values.reduce((total, x) => total + Math.floor(x + 0.5), 0)
    return sum > 0 ? [sum / values.length] : undefined
  },
  logProbability:
    ([mean = NaN]) =>
    (count) =>
      count * ln(mean) - mean - gammaln(count + 1),
  atMost:
    ([mean = NaN]) =>
    (count) =>
      1 - incompleteGamma(count + 1, mean),
})

/** Sums of 1 / rank^exponent up to each rank. */
function zipfSums([ranks = 0, exponent = NaN]: Arguments): Float64Array {
  const sums = new Float64Array(ranks + 1)
  for (let rank = 1; rank <= ranks; rank++) sums[rank] = sums[rank - 1]! + exp(-exponent * ln(rank))
  return sums
}

export const zipf: Family = family({
  name: 'zipf',
  estimated: 2,
  least: 1,
  estimate({ values }) {
    const ranks = Math.floor(values.at(-1)! + 0.5)
    if (ranks < 2 || ranks > mostRanks) return undefined
    const meanLog = values.reduce((sum, x) => sum + ln(Math.floor(x + 0.5)), 0) / values.length
    const likelihood = (exponent: number): number => -exponent * meanLog - ln(zipfSums([ranks, exponent]).at(-1)!)
    const [exponent = 0] = maximise(([at = 0]) => (at < 0 ? -Infinity : likelihood(at)), [1])
    return [ranks, exponent]
  },
  logProbability(law) {
    const total = ln(zipfSums(law).at(-1)!)
    return (count) => -law[1]! * ln(count) - total
  },
  atMost(law) {
    const sums = zipfSums(law)
    return (count) => sums[Math.min(count, sums.length - 1)]! / sums.at(-1)!
  },
})
