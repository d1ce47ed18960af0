import { fitLaws, type Verdict } from '../../../analysis/fit/fit-laws.ts'
import { average } from '../../../analysis/statistics/moments.ts'
import { parseLaw, Simulation } from '../../../engine/index.ts'
import { roundedQuantity } from '../../../models/contract/values/quantity.ts'
import { lawText } from './law-text.ts'

/** By how much the mean of a law may differ from the measured one, which decides the capacity of a box. */
const tolerance = 0.02

/** Measured processor times, s. */
export interface WorkLaw {
  /** As studies write it. */
  readonly law: string
  readonly verdict: Verdict
  readonly values: number
  readonly mean: number
  readonly median: number
  readonly p99: number
}

/** The best distribution among those that keep the mean of all values; the mean itself if there is none. @param values at least ten, s */
export function workLaw(values: Float64Array): WorkLaw {
  const sorted = values.toSorted()
  const at = (share: number): number => sorted[Math.ceil(share * sorted.length) - 1]!
  const mean = average([...values])
  const figures = { values: values.length, mean, median: at(0.5), p99: at(0.99) }
  const constant = roundedQuantity(mean, 's', 4)
  if (sorted[0] === sorted.at(-1)) return { law: constant, verdict: 'fits', ...figures }
  const stream = new Simulation({ seed: 'fit' }).stream('samples')
  const make = (family: string, law: readonly number[]) => {
    const made = parseLaw(`${family}(${law.join(', ')})`, Number)
    return { mean: made.mean, variance: made.variance, draw: () => made.sample(stream) }
  }
  const fit = fitLaws(values, { mayCount: false, make })
  // A normal distribution would give negative times.
  const best = fit.candidates.find(
    ({ family, law }) => family.name !== 'normal' && Math.abs(make(family.name, law).mean / mean - 1) <= tolerance,
  )
  const verdict = best === fit.candidates[0] ? fit.verdict : 'none'
  return { law: best === undefined ? constant : lawText(best, fit.sample, 's'), verdict, ...figures }
}
