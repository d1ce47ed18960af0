import { unansweredOf, wrongOf } from './doubts.ts'
import { groupBy } from './group-by.ts'
import { shareFlag } from './metric-kind.ts'
import type { StudyDescription } from './record.ts'
import type { SummaryRow } from './summary.ts'
import { metricsAt } from './variants.ts'

/**
 * The rows as they are shown. Where a model counts wrong answers among its failures, `summary.csv` has both under
 * `UNANSWERED`. Here the wrong answers get their own flag, `WRONG`, if the rows have their share.
 */
export function withWrongAnswers<Row extends SummaryRow>(study: StudyDescription, rows: readonly Row[]): Row[] {
  const atPoint = groupBy(rows, ({ point }) => point)
  return rows.map((row) => {
    const failed = wrongOf(row) > 0 ? 0 : unansweredOf(row)
    const metric = failed === 0 ? undefined : metricsAt(study, row.factors).find(({ name }) => name === row.metric)
    if (metric?.failure === undefined || metric.wrong === undefined) return row
    const shareOf = (name: string): number | undefined =>
      atPoint.get(row.point)!.find((one) => one.metric === name && one.method !== 'theory')?.estimate
    const wrong = shareOf(metric.wrong) ?? 0
    const flags = shareFlag('WRONG', wrong, metric)
    if (flags.length === 0) return row
    const unanswered = shareFlag('UNANSWERED', (shareOf(metric.failure) ?? failed) - wrong, metric)
    return { ...row, flags: [...row.flags.filter((flag) => !flag.startsWith('UNANSWERED=')), ...unanswered, ...flags] }
  })
}
