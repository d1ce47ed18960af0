import { doubtsIn, isCutOff } from '../doubts.ts'
import { AnalysisError } from '../errors.ts'
import type { StudyDescription } from '../record.ts'
import type { SummaryRow } from '../summary.ts'
import { isUnbounded } from './chart-data.ts'
import type { ChartSpec } from './chart-spec.ts'
import { chartMetrics, lockstep } from './check-chart.ts'

/**
 * The study and its summary, with each metric of a chart divided by its value at the levels of `baseline`, all other
 * factors being equal. A closed form is divided by the closed form.
 * @throws AnalysisError when the baseline does not pick one design point.
 */
export function overBaseline(
  study: StudyDescription,
  chart: ChartSpec,
  summary: readonly SummaryRow[],
): readonly [StudyDescription, readonly SummaryRow[]] {
  const baseline = Object.entries(chart.baseline ?? {})
  const metrics = chartMetrics(chart)
  const moved = new Set(baseline.map(([name]) => lockstep(study, name)))
  const others = study.factors.filter(({ name }) => !moved.has(lockstep(study, name)))
  const keyOf = ({ metric, method, factors }: SummaryRow): string =>
    JSON.stringify([metric, method === 'theory', ...others.map(({ name }) => factors[name])])
  const bases = new Map<string, SummaryRow>()
  for (const row of summary) {
    if (!baseline.every(([name, level]) => String(row.factors[name]) === String(level))) continue
    if (bases.has(keyOf(row)))
      throw new AnalysisError(
        `Chart "${chart.id}": several design points have the levels of baseline; name more factors.`,
      )
    bases.set(keyOf(row), row)
  }
  if (![...bases.values()].some(({ metric, estimate }) => metrics.includes(metric) && estimate > 0))
    throw new AnalysisError(`Chart "${chart.id}": nothing can be divided by its baseline, which has no value above 0.`)
  return [
    { ...study, metrics: study.metrics.map((one) => (metrics.includes(one.name) ? { ...one, unit: '' } : one)) },
    summary.map((row) => (metrics.includes(row.metric) ? ratioOf(row, bases.get(keyOf(row))) : row)),
  ]
}

/**
 * The ratio of two estimates, with the doubts about both. Its interval treats them as independent; where common random
 * numbers make them move together, it is wider than it need be.
 * @source Donner and Zou, Closed-form confidence intervals for functions of the normal mean and standard deviation,
 *   Statistical Methods in Medical Research 21 (2012): the limits of a ratio by the method of variance estimates recovery.
 */
function ratioOf(row: SummaryRow, base: SummaryRow | undefined): SummaryRow {
  // The row keeps its unit, which tells the direction of a bias. The axis has that of the metric.
  const none = { ...row, low: NaN, high: NaN }
  if (base === undefined || isUnbounded(base) || !(base.estimate > 0)) return { ...none, estimate: NaN, flags: [] }
  if (row === base) return { ...none, estimate: 1 }
  const [a, b] = [row.estimate, base.estimate]
  // Over a doubtful baseline, a lower bound is none of the ratio.
  const isSound = doubtsIn(base.flags).length === 0
  const flags = isSound ? row.flags : [...row.flags.filter((flag) => !isCutOff([flag])), 'BASELINE']
  if (!(a >= 0 && base.low > 0)) return { ...none, estimate: a / b, flags }
  // Each limit is a root r of (a - r b)² = (a - aEnd)² + r² (b - bEnd)², which is q r² - 2 a b r + p = 0.
  const term = (value: number, end: number): number => end * (2 * value - end)
  const root = (p: number, q: number): number => a * b + Math.sqrt(Math.max(0, a * b * a * b - p * q))
  const low = a === 0 ? 0 : term(a, row.low) / root(term(a, row.low), term(b, base.high))
  return { ...none, estimate: a / b, low, high: root(term(a, row.high), term(b, base.low)) / term(b, base.low), flags }
}
