import { expect, it } from 'vitest'
import type { SummaryRow } from '../../../analysis/summary.ts'
import { loadStudy } from '../../../experiments/study/files/load-study.ts'
import { doubtLines, estimatesTable } from './estimates-table.ts'

const row = (servers: number, estimate: number, halfWidth: number): SummaryRow => ({
  study: 'queueing/mmc',
  point: String(servers),
  factors: { servers, arrivalRate: 8 },
  metric: 'meanWait',
  unit: 's',
  estimate,
  low: estimate - halfWidth,
  high: estimate + halfWidth,
  confidence: 0.95,
  method: 'replication-t',
  replications: 5,
  flags: [],
})

it('shows the estimates of few design points with their units, and leaves many to the charts', async () => {
  const study = await loadStudy('queueing/mmc')
  const factors = study.description.factors.filter(({ name }) => name === 'servers')
  const metrics = study.description.metrics.filter(({ name }) => name === 'meanWait')
  const few = { ...study, description: { ...study.description, factors, metrics } }
  expect(estimatesTable(few, [row(1, 0.0123456, 0.00123), row(2, 0.004, NaN)])).toBe(
    'servers       meanWait\n1        12.3 ± 1.2 ms\n2                 4 ms',
  )
  const unseen = { ...row(1, 0, 0), flags: ['AT-MOST=0.003', 'TARGET-MISSED'] }
  expect(estimatesTable(few, [unseen])).toBe('servers            meanWait\n1        0 s (at most 3 ms)')
  const doubtful = [
    { ...row(1, 87, 13), flags: ['SHORT', 'CENSORED=5', 'WIDE'] },
    { ...row(2, 40, 0), flags: ['CENSORED=2', 'MORE-THAN=40'] },
    { ...row(3, NaN, NaN), flags: ['UNSTABLE'] },
  ]
  expect(estimatesTable(few, doubtful)!.split(/\s{2,}|\n/)).toEqual(
    [
      ['servers', 'meanWait'],
      ['1', '87 ± 13 s CENSORED SHORT'],
      ['2', 'more than 40 s'],
      ['3', '- UNSTABLE'],
    ].flat(),
  )
  expect(doubtLines(few, doubtful).map((line) => line.split(',')[0])).toEqual([
    'UNSTABLE',
    'MORE-THAN',
    'CENSORED',
    'SHORT',
  ])
  const many = Array.from({ length: 40 }, (_, i) => row(i, 1, 0.1))
  expect(estimatesTable(few, many)).toBeUndefined()
})
