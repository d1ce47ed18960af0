import type { FollowedRun } from '../../../experiments/run/executor/execute-run.ts'
import { formatNumber, right, table } from '../../terminal/table.ts'

/** Where the time of the requests of a run went, part by part; nothing where none succeeded. */
export function whereTimeGoes({ parts, basis: { requests, isAll } }: FollowedRun['timeSpent']): string | undefined {
  const percent = (share: number): string => `${(100 * share).toFixed(1)} %`
  const rows = parts
    .filter(({ share }) => share >= 0.0005)
    .map(({ part, visits, wait, work, share, shareOfSlowest }) => [
      part,
      formatNumber(Number(visits.toPrecision(3))),
      `${formatNumber(Number((1000 * wait).toPrecision(3)))} ms`,
      `${formatNumber(Number((1000 * work).toPrecision(3)))} ms`,
      percent(share),
      percent(shareOfSlowest),
    ])
  if (rows.length === 0) return undefined
  const columns = ['Where the time goes', ...['Visits', 'Wait', 'Work', 'Of the mean', 'Of the slowest 1 %'].map(right)]
  const basis = isAll ? '' : `\nMeasured on ${requests} successful requests, a uniform sample of the first run.`
  return `${table(columns, rows)}${basis}`
}
