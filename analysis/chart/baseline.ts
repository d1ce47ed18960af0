import { type Flag, isCutOff, mayBeBiased, reachesFailures } from '../flags.ts'
import { AnalysisError } from '../errors.ts'
import type { StudyDescription } from '../record.ts'
import type { SummaryRow } from '../summary.ts'
import { type ChartRow, isUnbounded } from './chart-data.ts'
import type { ChartSpec } from './chart-spec.ts'
import { chartMetrics, lockstep } from './check-chart.ts'
import type { Pairing } from './paired-runs.ts'
import { keptRows } from './study-columns.ts'
import { isAbsent, isMapped } from './variants.ts'

/**
 * The study and the rows that a chart keeps, with each of its metrics divided by the value at the levels of `baseline`, all
 * other factors that both have being equal. A closed form is divided by the closed form.
 * @throws AnalysisError when the baseline does not pick one design point.
 */
export function overBaseline(
  study: StudyDescription,
  chart: ChartSpec,
  summary: readonly SummaryRow[],
  pairing: Pairing,
): readonly [StudyDescription, ChartRow[]] {
  const baseline = Object.entries(chart.baseline ?? {})
  const metrics = chartMetrics(chart)
  const moved = new Set(baseline.map(([name]) => lockstep(study, name)))
  const others = study.factors.filter(({ name }) => !moved.has(lockstep(study, name)))
  const partial = others.filter(({ levels }) => levels.some((level) => isAbsent(study, level))).map(({ name }) => name)
  const common = others.filter(({ name }) => !partial.includes(name))
  const keyOf = ({ metric, method, factors }: SummaryRow): string =>
    JSON.stringify([metric, method === 'theory', ...common.map(({ name }) => factors[name])])
  const where = Object.fromEntries([
    ...Object.entries(chart.where ?? {}).filter(([name]) => partial.includes(name)),
    ...baseline,
  ])
  const bases = keptRows(study, { ...chart, where }, summary)
  const byKey = Map.groupBy(bases, keyOf)
  /** Several where the row lacks a factor of the baseline that the chart shows: one for each level. */
  const ratios = (row: SummaryRow): ChartRow[] => {
    const lacks = ({ factors }: SummaryRow, name: string): boolean => isAbsent(study, factors[name])
    const fitting = (byKey.get(keyOf(row)) ?? []).filter((base) =>
      partial.every((name) => lacks(row, name) || lacks(base, name) || row.factors[name] === base.factors[name]),
    )
    const taken = partial.filter((name) => lacks(row, name) && isMapped(chart, name))
    const levels = fitting.map(({ factors }) => Object.fromEntries(taken.map((name) => [name, factors[name]!])))
    if (new Set(levels.map((one) => JSON.stringify(one))).size < fitting.length)
      throw new AnalysisError(
        `Chart "${chart.id}": several design points have the levels of baseline; name more factors.`,
      )
    if (fitting.length === 0) return [ratioOf(row, undefined, pairing)]
    return fitting.map((base, i) => ({ ...ratioOf(row, base, pairing), factors: { ...row.factors, ...levels[i] } }))
  }
  if (!bases.some(({ metric, estimate }) => metrics.includes(metric) && estimate > 0))
    throw new AnalysisError(`Chart "${chart.id}": nothing can be divided by its baseline, which has no value above 0.`)
  return [
    {
      ...study,
      metrics: study.metrics.map((one) =>
        metrics.includes(one.name) ? { ...one, unit: '', min: 0, max: Infinity } : one,
      ),
    },
    keptRows(study, chart, summary).flatMap((row) => (metrics.includes(row.metric) ? ratios(row) : row)),
  ]
}

/**
 * The ratio of two estimates, with the doubts about both. Means of paired replications get Fieller's interval. Other
 * estimates are treated as independent: where common random numbers make them move together, that is wider than need be.
 * @source Donner and Zou, Closed-form confidence intervals for functions of the normal mean and standard deviation,
 *   Statistical Methods in Medical Research 21 (2012): the limits of a ratio by the method of variance estimates recovery.
 */
function ratioOf(row: SummaryRow, base: SummaryRow | undefined, pairing: Pairing): ChartRow {
  // The row keeps its unit, which tells the direction of a bias. The axis has that of the metric.
  const none = { ...row, low: NaN, high: NaN, ratio: { of: row, base, isPaired: false } }
  if (base === undefined || isUnbounded(base) || reachesFailures(base.flags) || !(base.estimate > 0))
    return { ...none, estimate: NaN, flags: [] }
  if (row === base) return { ...none, estimate: 1 }
  const a = row.estimate
  const b = base.estimate
  // Over a doubtful baseline, a lower bound is none of the ratio.
  const isSound = !mayBeBiased(base.flags)
  const flags =
    isSound || isUnbounded(row)
      ? row.flags
      : [...row.flags.filter((flag) => !isCutOff([flag])), 'BASELINE' satisfies Flag]
  if (!(a >= 0 && base.low > 0)) return { ...none, estimate: a / b, flags }
  const changes = pairing(base, row)?.relativeInterval(row.confidence)
  if (changes !== undefined)
    return {
      ...row,
      estimate: a / b,
      low: 1 + changes[0],
      high: 1 + changes[1],
      flags,
      ratio: { ...none.ratio, isPaired: true },
    }
  // Each limit is a root r of (a - r b)² = (a - aEnd)² + r² (b - bEnd)², which is q r² - 2 a b r + p = 0.
  const term = (value: number, end: number): number => end * (2 * value - end)
  const root = (p: number, q: number): number => a * b + Math.sqrt(Math.max(0, a * b * a * b - p * q))
  const low = a === 0 ? 0 : term(a, row.low) / root(term(a, row.low), term(b, base.high))
  return { ...none, estimate: a / b, low, high: root(term(a, row.high), term(b, base.low)) / term(b, base.low), flags }
}
