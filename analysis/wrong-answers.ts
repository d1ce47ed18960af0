/**
 * Where a model counts wrong answers among its failures, `summary.csv` has both under `UNANSWERED`. A latency includes the
 * wrong answers, though. The flags that say so are added here, to rows that are shown and never stored.
 */
import { type Flag, mayBeWrong, unansweredOf, withoutFlags, wrongOf } from './flags.ts'
import { shareFlag } from './metric-kind.ts'
import type { MetricDescription, StudyDescription } from './record.ts'
import type { SummaryRow } from './summary.ts'
import { metricsAt } from './variants.ts'

const metricOf = (study: StudyDescription, row: SummaryRow): MetricDescription | undefined =>
  metricsAt(study, row.factors).find(({ name }) => name === row.metric)

/** Adds `OR-WRONG` where `UNANSWERED` counts wrong answers too. All other flags stay, for those who judge by them. */
export function withFailedOrWrong(study: StudyDescription, rows: readonly SummaryRow[]): SummaryRow[] {
  return rows.map((row) => {
    const isOpen = unansweredOf(row) > 0 && wrongOf(row) === 0 && !mayBeWrong(row)
    const metric = isOpen ? metricOf(study, row) : undefined
    return metric?.failure === undefined || metric.wrong === undefined
      ? row
      : { ...row, flags: [...row.flags, 'OR-WRONG' satisfies Flag] }
  })
}

/** The same, but the wrong answers get their own flag, `WRONG`, where the rows have their share. */
export function withWrongAnswers(study: StudyDescription, rows: readonly SummaryRow[]): SummaryRow[] {
  const atPoint = Map.groupBy(rows, ({ point }) => point)
  return withFailedOrWrong(study, rows).map((row) => {
    if (!mayBeWrong(row)) return row
    const metric = metricOf(study, row)!
    const [failed = unansweredOf(row), wrong] = [metric.failure, metric.wrong].map(
      (name) => atPoint.get(row.point)!.find((one) => one.metric === name && one.method !== 'theory')?.estimate,
    )
    if (wrong === undefined) return row
    const shares = [...shareFlag('UNANSWERED', failed - wrong, metric), ...shareFlag('WRONG', wrong, metric)]
    // The two may matter only together.
    if (shares.length === 0) return row
    const others = withoutFlags(row.flags, 'OR-WRONG', 'UNANSWERED')
    return { ...row, flags: [...others, ...shares] }
  })
}
