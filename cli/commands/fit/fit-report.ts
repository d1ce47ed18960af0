import type { Fit } from '../../../analysis/fit/fit-laws.ts'
import { quantile } from '../../../analysis/fit/quantile.ts'
import { sampleQuantile } from '../../../analysis/statistics/sample-quantile.ts'
import { laws, parseLaw } from '../../../engine/index.ts'
import { right, table } from '../../terminal/table.ts'
import { smallest } from '../../../analysis/extremes.ts'

/** What the command says of a column. */
export interface FittedColumn {
  readonly text: string
  readonly json: object
  readonly warnings: readonly string[]
}

/** Laws that are shown: those behind them are out of the question. */
const mostShown = 5

const figure = (value: number): string => String(Number(value.toPrecision(3)))

/** A sentence on how well the best distribution fits. */
export function verdictText({ verdict, chance, candidates, doubts }: Fit): string {
  const [best] = candidates
  const apart = `${(100 * best!.kolmogorovSmirnov).toFixed(1)} %`
  if (verdict === 'fits') {
    return `Good fit: ${Math.round(100 * chance)} % of samples drawn from this distribution deviate from it more than the data do.`
  }
  if (verdict === 'close')
    return `Close fit: the data follow a different distribution, but the CDFs differ by at most ${apart}.`
  const why = doubts.some(({ kind }) => kind === 'outlier')
    ? 'one value is an extreme outlier'
    : 'even the best deviates too much'
  return `No distribution fits: ${why}. The study samples the recorded values instead.`
}

/** Law and values side by side, in the figures that queues depend on. */
export function comparison({ candidates: [best], sample }: Fit, shown: (value: number) => string): string {
  const { family, law } = best!
  const { mean, variance } = parseLaw(`${family.name}(${law.join(', ')})`, Number)
  const below = family.below(law)
  const values = laws.empirical([...sample.values])
  const row = (name: string, of: { mean: number; variance: number }, at: (p: number) => number): string[] => [
    name,
    of.mean === Infinity ? 'infinite' : shown(of.mean),
    of.variance === Infinity ? 'infinite' : shown(Math.sqrt(of.variance)),
    ...[0.5, 0.9, 0.99].map((p) => shown(at(p))),
  ]
  return table(
    ['', ...['Mean', 'SD', 'Median', '90 %', '99 %'].map(right)],
    [
      row('values', values, (p) => sampleQuantile(sample.values, p)),
      row(family.name, { mean, variance }, (p) => quantile(below, p, sample.mean, Math.sqrt(sample.variance))),
    ],
  )
}

/** The candidate distributions, best first. */
export function ranking({ candidates }: Fit, texts: readonly string[]): string {
  const least = smallest(candidates.map(({ criterion }) => criterion))
  const rows = candidates
    .slice(0, mostShown)
    .map(({ andersonDarling, kolmogorovSmirnov, criterion }, i) => [
      texts[i]!,
      figure(andersonDarling),
      kolmogorovSmirnov.toFixed(3),
      criterion === least ? 'lowest' : `+${figure(criterion - least)}`,
    ])
  return table(['Distribution', ...['Anderson-Darling', 'Kolmogorov-Smirnov', 'BIC'].map(right)], rows)
}
