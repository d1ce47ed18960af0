import { keysOf, membersOf } from '../levels.ts'
import type { StudyDescription } from '../record.ts'
import type { SummaryRow } from '../summary.ts'
import { summaryText } from './summary-text.ts'

/** The content of `levels.csv`: the rows of the summary that have a key, with a column for each key after the factors. */
export function levelsText(study: StudyDescription, summary: readonly SummaryRow[]): string {
  const members = membersOf(study)
  const byName = new Map(members.map((member) => [member.metric.name, member]))
  const rows = summary.flatMap((row) => {
    const member = byName.get(row.metric)
    return member
      ? { ...row, metric: member.family, factors: { ...row.factors, [member.key]: member.level ?? '' } }
      : []
  })
  return summaryText({ ...study, factors: [...study.factors, ...keysOf(members)] }, rows)
}
