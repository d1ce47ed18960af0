import { expect, it } from 'vitest'
import { asDrawn } from './chart/as-drawn.ts'
import { drawnCsv } from './chart/drawn-csv.ts'
import { cutsOf } from './chart/limits.ts'
import { readChart } from './chart/read-chart.ts'
import { readTable } from './chart/table/read-table.ts'
import { limitsOfMetric, limitsOfRows, withPossibleRows } from './possible.ts'
import type { ChartSpec, MetricDescription, StudyDescription } from './record.ts'
import { summaryTable } from './report/tables.ts'
import { summarise, type SummaryRow } from './summary.ts'
import { galleryRuns, galleryStudy } from './testing/sample-gallery.ts'

it.each<[string, Partial<MetricDescription>, number[], number, number]>([
  ['a time', { unit: 's' }, [0, 3], 0, Infinity],
  ['a time that was negative', { unit: 's' }, [-1, 3], -Infinity, Infinity],
  ['a share', { kind: 'share' }, [0.2, 1], 0, 1],
  ['a slowdown', { min: 1 }, [1 - 1e-12, 3], 1, Infinity],
  ['a slowdown that was below 1', { min: 1 }, [0.5, 3], 0, Infinity],
  ['a percentile in the bucket below its limit', { min: 1, quantile: 0.5 }, [0.998], 1, Infinity],
  ['a correlation', { min: -1, max: 1 }, [0.1], -1, 1],
  ['a difference', { derived: { expression: 'a - b', uses: ['a', 'b'] } }, [0.1], -Infinity, Infinity],
])('knows the limits of %s', (_, metric, values, low, high) => {
  expect(limitsOfMetric(metric, values)).toEqual({ low, high })
})

const study: StudyDescription = {
  ...galleryStudy,
  metrics: [{ name: 'slowdown', unit: '1', kind: 'number', min: 1, doc: 'Slowdown.' }],
}
const rows: SummaryRow[] = summarise(galleryStudy, galleryRuns())
  .filter(({ metric, method }) => metric === 'meanWait' && method !== 'theory')
  .map((row) => ({ ...row, metric: 'slowdown', unit: '1', estimate: 3, low: -1, high: 7, flags: [] }))
const line: ChartSpec = { id: 'chart', kind: 'line', x: 'load', y: 'slowdown', by: 'servers' }

it.each(['linear', 'log'] as const)('draws no slowdown below 1 on a %s axis, and keeps it in the CSV', (yScale) => {
  const chart = { ...line, yScale }
  const data = readChart(study, chart, rows)
  expect(asDrawn(chart, data)[1].panels[0]!.points[0]).toMatchObject({ low: 1, high: 7 })
  expect(cutsOf(chart, data, yScale === 'log')).toEqual(['1'])
  expect(drawnCsv(chart, data)).toContain(',3,-1,7')
})

it('does not hold a ratio to the limits of its metric', () => {
  const chart = { ...line, baseline: { servers: 1 } }
  const data = readChart(
    study,
    chart,
    rows.map((row) => ({ ...row, low: 2, high: 4 })),
  )
  expect(asDrawn(chart, data)[1].panels[0]!.points.some(({ low }) => low < 1)).toBe(true)
})

it('clips the intervals of a table and of a report', () => {
  const { cells, method } = readTable(study, { ...line, kind: 'table' }, rows)
  expect(cells[0]![0]).toMatchObject({ value: '3.0', rest: ' (1.0 to 7.0)', row: { low: -1 } })
  expect(method).toContain('clipped at 1.')
  expect(summaryTable(study, rows).text).toContain('3.0 (1.0 to 7.0)')
  expect(summaryTable(study, [{ ...rows[0]!, low: 0.9, high: 5.1 }]).text).toContain('3.0 (1.0 to 5.1)')
})

it('gives a mean no limit that it does not declare, unless its runs are known', () => {
  const row = { metric: 'lag', estimate: 1, low: -1, high: 3 } as SummaryRow
  const lag = { name: 'lag', unit: 's', doc: '' }
  expect(withPossibleRows([lag], [row])[0]!.low).toBe(-1)
  expect(withPossibleRows([{ ...lag, min: 0.5 }], [row])[0]!.low).toBe(0.5)
  expect(withPossibleRows([{ ...lag, quantile: 0.99 }], [row])[0]!.low).toBe(0)
  expect(limitsOfRows([lag], [row], () => [{ responses: { lag: 0.1 } }])('lag').low).toBe(0)
})
