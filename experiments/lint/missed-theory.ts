import { studentQuantile } from '../../analysis/statistics/student-quantile.ts'
import type { SummaryRow } from '../../analysis/summary.ts'
import { fewOf, type LintRule, runPath } from './rule.ts'

/** Probability that chance alone lets this rule speak, among all estimates of a study. */
const byChance = 0.01
/** Relative distance below which a closed form is as good as met: many leave out what hardly matters. */
const near = 0.05

/** Estimates that are farther from their closed form than chance takes them. */
export function missedTheory(summary: readonly SummaryRow[]): SummaryRow[] {
  const key = ({ point, metric }: SummaryRow): string => `${point} ${metric}`
  const expected = new Map(summary.filter(({ method }) => method === 'theory').map((row) => [key(row), row.estimate]))
  const compared = summary.filter(
    (row) => row.method !== 'theory' && row.low < row.high && Number.isFinite(expected.get(key(row)) ?? NaN),
  )
  return compared.filter((row) => {
    const { low, high, estimate, confidence, replications } = row
    const theory = expected.get(key(row))!
    if ((theory >= low && theory <= high) || Math.abs(theory - estimate) <= near * Math.abs(theory)) return false
    const reach = (probability: number): number => studentQuantile(1 - probability / 2, replications - 1)
    // The interval that all of them would keep together (Bonferroni).
    const wider = reach(byChance / compared.length) / reach(1 - confidence)
    return Math.abs(theory - estimate) > wider * (theory < low ? estimate - low : high - estimate)
  })
}

export const missedTheoryRule: LintRule = {
  code: 'missed-theory',
  severity: 'warning',
  why: 'A mean far from the closed-form value suggests that the run ends before steady state; more replications do not remove this bias.',
  find({ study, results }, report) {
    const rows = missedTheory(results?.summary ?? [])
    const points = new Set(rows.map(({ point }) => point)).size
    const metrics = fewOf([...new Set(rows.map(({ metric }) => metric))])
    const where = points === 1 ? '1 point' : `${points} points`
    const text = `The closed form lies outside the interval at ${where}: the runs are too short for ${metrics}. Use a longer horizon, unless the formula is an approximation.`
    if (points > 0) report(runPath(study, 'horizon'), text)
  },
}
