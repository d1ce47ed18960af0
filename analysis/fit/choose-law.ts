import ln from '@stdlib/math-base-special-ln'
import {
  betaBetweenEnds,
  betaBeyondValues,
  triangularBetweenEnds,
  triangularBeyondValues,
  uniformBetweenEnds,
  uniformBetweenValues,
} from './families/bounded.ts'
import { geometric, poisson, zipf } from './families/counts.ts'
import { erlang, exponential, gamma } from './families/gamma.ts'
import { hyperexponential } from './families/hyperexponential.ts'
import { lognormal, normal } from './families/normal.ts'
import { pareto } from './families/pareto.ts'
import { weibull } from './families/weibull.ts'
import type { Arguments, Family } from './family.ts'
import type { Sample } from './sample.ts'

/** The discrete families of distributions, tried only for counts. */
export const counting: readonly Family[] = [geometric, poisson, zipf]

export const continuous: readonly Family[] = [
  exponential,
  erlang,
  gamma,
  lognormal,
  weibull,
  hyperexponential,
  pareto,
  normal,
  uniformBetweenEnds,
  uniformBetweenValues,
  triangularBetweenEnds,
  triangularBeyondValues,
  betaBetweenEnds,
  betaBeyondValues,
]

/** The maximum-likelihood distribution ("law") of a family, and how well it fits the sample. */
export interface Candidate extends Distances {
  readonly family: Family
  readonly law: Arguments
  /**
   * Bayesian information criterion, -2 ln likelihood + estimated numbers x ln(values): the least is the best. A law with one number
   * more must be that much more likely.
   * @source Schwarz, Estimating the dimension of a model, The Annals of Statistics 6 (1978).
   */
  readonly criterion: number
}

/**
 * Fits each family to the sample and ranks the fits by BIC, the best first. Of families with one name, only the best
 * stays; those that cannot have given the sample are left out.
 */
export function candidates(families: readonly Family[], sample: Sample): Candidate[] {
  const found = families.flatMap((family): Candidate[] => {
    const law = family.estimate(sample)
    if (law === undefined || !law.every(Number.isFinite)) return []
    const criterion = family.estimated * ln(sample.values.length) - 2 * family.logLikelihood(law, sample)
    return Number.isFinite(criterion)
      ? [{ family, law, criterion, ...distancesFrom(family.below(law), sample.values) }]
      : []
  })
  const sorted = found.sort((a, b) => a.criterion - b.criterion)
  return sorted.filter(({ family }, i) => sorted.findIndex((other) => other.family.name === family.name) === i)
}

/** How far a sample lies from a law. */
interface Distances {
  /** Kolmogorov-Smirnov: the largest difference of the two distribution functions, from 0 to 1. */
  readonly kolmogorovSmirnov: number
  /** Anderson-Darling: their squared differences, with those in the tails counting as much as those in the middle. */
  readonly andersonDarling: number
}

/** Keeps logarithms finite where a value is as good as impossible. */
const least = 1.1102230246251565e-16

/**
 * @param values Ascending.
 * @param below Distribution function of the law.
 * @source Stephens, EDF statistics for goodness of fit and some comparisons, JASA 69 (1974).
 */
export function distancesFrom(below: (x: number) => number, values: Float64Array): Distances {
  const count = values.length
  let largest = 0
  let weighted = 0
  for (let i = 0; i < count; i++) {
    const p = below(values[i]!)
    largest = Math.max(largest, p - i / count, (i + 1) / count - p)
    weighted += (2 * i + 1) * ln(Math.max(p, least)) + (2 * (count - i) - 1) * ln(Math.max(1 - p, least))
  }
  return { kolmogorovSmirnov: largest, andersonDarling: -count - weighted / count }
}
