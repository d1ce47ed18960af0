import { describe, expect, it } from 'vitest'
import { candidates, continuous, counting, distancesFrom } from './choose-law.ts'
import { betaBetweenEnds, betaBeyondValues, uniformBetweenValues } from './families/bounded.ts'
import { geometric, poisson } from './families/counts.ts'
import { exponential, gamma } from './families/gamma.ts'
import { lognormal, normal } from './families/normal.ts'
import { pareto } from './families/pareto.ts'
import { weibull } from './families/weibull.ts'
import type { Arguments, Family } from './family.ts'
import { type Ends, makeSample } from './sample.ts'

const waits = [
  0.42, 1.31, 0.77, 2.95, 0.18, 1.88, 0.61, 1.07, 4.12, 0.93, 0.35, 1.52, 0.84, 2.21, 0.56, 1.19, 3.38, 0.71, 1.64,
  0.27, 0.99, 2.57, 0.48, 1.41, 0.66,
]

/** What R writes as meanlog and sdlog. */
const lognormalOf = (mean: number, sd: number): Arguments => [
  Math.exp(mean + (sd * sd) / 2),
  Math.sqrt(Math.expm1(sd * sd)),
]

interface Reference {
  readonly law: Arguments
  readonly logLikelihood: number
  readonly andersonDarling: number
  readonly kolmogorovSmirnov: number
}

// fitdistrplus 1.1.8 on R 4.2.2: f <- fitdist(waits, "gamma", control = list(reltol = 1e-14)), then f$estimate, f$loglik,
// gofstat(f)$ad and gofstat(f)$ks; of "beta" for waits / 5.
const references: readonly [Family, Reference, Ends?][] = [
  [exponential, reference([1 / 0.757116904994], -31.9559403406, 0.885473911536, 0.152787081267)],
  [gamma, reference([1.90303837207, 1 / 1.44082256353], -29.409790923, 0.174828457543, 0.0731616821755)],
  [
    lognormal,
    reference(lognormalOf(-0.00694175027686, 0.780869731825), -29.1162460809, 0.0733976853196, 0.0483267603274),
  ],
  [weibull, reference([1.40244283909, 1.45883714299], -29.8549032468, 0.240732428596, 0.0833844239592)],
  [
    betaBetweenEnds,
    reference([1.29360856461, 3.41691457658, 0, 1], 9.8097478358, 0.473338843982, 0.113835933359),
    [0, 1],
  ],
]

function reference(law: Arguments, logLikelihood: number, ad: number, ks: number): Reference {
  return { law, logLikelihood, andersonDarling: ad, kolmogorovSmirnov: ks }
}

describe('a law of maximum likelihood', () => {
  it.each(references)('is that of fitdistrplus: $name', (family, expected, ends) => {
    const sample = makeSample(ends === undefined ? waits : waits.map((wait) => wait / 5), ends)
    const law = family.estimate(sample)!
    // R stops where the likelihood does not grow by more than rounding: the numbers are as good as its root.
    for (const [i, argument] of law.entries()) expect(argument).toBeCloseTo(expected.law[i]!, 4)
    expect(family.logLikelihood(law, sample)).toBeCloseTo(expected.logLikelihood, 7)
    const distances = distancesFrom(family.below(law), sample.values)
    expect(distances.andersonDarling).toBeCloseTo(expected.andersonDarling, 4)
    expect(distances.kolmogorovSmirnov).toBeCloseTo(expected.kolmogorovSmirnov, 4)
  })

  it('of counts is that of fitdistrplus', () => {
    // fitdist(k, "pois"), and fitdist(k - 1, "geom"), whose law begins at 0.
    const jobs = makeSample([3, 5, 2, 4, 6, 1, 3, 4, 7, 2, 5, 3, 1, 4, 6, 3, 2, 5, 4, 8])
    expect(poisson.estimate(jobs)).toEqual([3.9])
    const tries = makeSample([1, 3, 2, 1, 5, 1, 2, 7, 1, 4, 2, 1, 3, 1, 9])
    const law = geometric.estimate(tries)!
    expect(law[0]).toBeCloseTo(0.348837209311, 8)
    expect(geometric.logLikelihood(law, tries)).toBeCloseTo(-27.8091256734, 7)
  })

  it('has the mean, the ends or the least of the sample where theory says so', () => {
    const sample = makeSample(waits)
    expect(normal.estimate(makeSample([...waits, -5]))![0]).toBeCloseTo((1.3208 * 25 - 5) / 26, 10)
    expect(uniformBetweenValues.estimate(sample)).toEqual([0.18, 4.12])
    const [shape = 0, minimum] = pareto.estimate(sample)!
    // 1 / mean of ln(x / minimum).
    expect([1 / shape, minimum]).toEqual([expect.closeTo(sample.meanLog - Math.log(0.18), 10), 0.18])
  })

  it('is more likely than any near it, also where no formula gives it', () => {
    const sample = makeSample(waits)
    for (const family of continuous) {
      const law = family.estimate(sample)
      if (law === undefined) continue
      const best = family.logLikelihood(law, sample)
      for (const [i, argument] of law.entries()) {
        for (const factor of [0.99, 1.01]) {
          // The phases of an Erlang law are whole, and shapes of a beta law without known ends at least 1.
          if (i === 0 && (family.name === 'erlang' || family === betaBeyondValues)) continue
          const other = law.map((each, j) => (i === j ? argument * factor : each))
          const likelihood = family.logLikelihood(other, sample)
          // Beyond a value of the sample there is no likelihood.
          if (!Number.isNaN(likelihood)) expect(likelihood, `${family.name}(${other})`).toBeLessThanOrEqual(best + 1e-6)
        }
      }
    }
  })
})

describe('candidates', () => {
  it('are one of each name, the simplest that is likely enough first', () => {
    const found = candidates([...continuous, ...counting], makeSample(waits))
    const names = found.map(({ family }) => family.name)
    expect(new Set(names).size).toBe(names.length)
    expect(found.map(({ criterion }) => criterion)).toEqual(
      found.map(({ criterion }) => criterion).toSorted((a, b) => a - b),
    )
    // f$bic of fitdistrplus.
    expect(found.find(({ family }) => family.name === 'gamma')!.criterion).toBeCloseTo(65.2573334957, 6)
  })

  it('have no negative variates where there are no negative values', () => {
    expect(normal.estimate(makeSample(waits))).toBeUndefined()
    expect(exponential.estimate(makeSample([-1, 2, 3]))).toBeUndefined()
  })
})
