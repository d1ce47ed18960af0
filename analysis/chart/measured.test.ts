import { describe, expect, it } from 'vitest'
import { type MeasuredPoint, measuredText, parseMeasured } from '../csv/measured.ts'
import type { SeriesRow } from '../csv/series.ts'
import type { ChartSpec, PlainValue } from '../record.ts'
import { sampleRuns, sampleStudy } from '../testing/sample-study.ts'
import { summarise } from '../summary.ts'
import { xAxisRange, yRanges } from './axes.ts'
import type { ChartData } from './chart-data.ts'
import { drawnCsv } from './drawn-csv.ts'
import { lookOf } from './paper-look.ts'
import { readChart } from './read-chart.ts'
import { screenSpec } from './panel-spec.ts'

const line: ChartSpec = { id: 'wait', kind: 'line', x: 'load', y: 'meanWait', by: 'servers' }
const waits: Readonly<Record<string, number>> = { 's2l0.5': 1, 's2l0.9': 2, 's1l0.5': 4, 's1l0.9': 16 }
const summary = summarise(
  sampleStudy,
  sampleRuns().map((run) => ({ ...run, responses: { ...run.responses, meanWait: waits[run.point]! } })),
)

function point(factors: Record<string, PlainValue>, value: number, half = NaN): MeasuredPoint {
  const meanWait = { value, low: value - half, high: value + half }
  return { label: 'measured', file: 'test.csv', factors, metrics: { meanWait } }
}

const read = (chart: ChartSpec, ...points: MeasuredPoint[]): ChartData =>
  readChart(sampleStudy, chart, summary, { measured: () => points })
const marksOf = ({ panels }: ChartData): unknown[][] =>
  panels.map(({ measured = [] }) => measured.map(({ series, x, y }) => [series, x, y]))

describe('measurements in a chart', () => {
  it('belong to the curve and the panel of their levels', () => {
    const points = [point({ servers: 1, load: 0.6 }, 5), point({ servers: 2, load: 0.9 }, 3)]
    expect(marksOf(read(line, ...points))).toEqual([
      [
        ['1', 0.6, 5],
        ['2', 0.9, 3],
      ],
    ])
    const { by: _, ...plain } = line
    expect(marksOf(read({ ...plain, facet: 'servers' }, ...points))).toEqual([[['', 0.9, 3]], [['', 0.6, 5]]])
    expect(marksOf(read({ ...plain, where: { servers: 2 } }, ...points))).toEqual([[['', 0.9, 3]]])
  })

  it('widen both axes, error bars included', () => {
    const data = read(line, point({ servers: 1, load: 2 }, 40, 30))
    const grid = { width: 200, height: 100, columns: 1, look: lookOf(line) }
    expect(xAxisRange(line, data)?.high).toBeGreaterThan(2)
    expect(yRanges({ chart: line, data, grid }).get(0)?.high).toBeGreaterThanOrEqual(70)
  })

  it('are points with error bars, and no line', () => {
    const data = read(line, point({ servers: 1, load: 0.6 }, 5, 1), point({ servers: 1, load: 0.7 }, 6))
    const [panel] = screenSpec(line, data, '', lookOf(line))['concat'] as { layer: Record<string, object>[] }[]
    const own = panel!.layer.filter((layer) => JSON.stringify(layer['data']).includes('"label"'))
    expect(own).toMatchObject([{ mark: { type: 'rule' } }, { mark: { type: 'point' } }])
    expect(drawnCsv(line, data)).toContain('1,measured,0.6,,5,4,6\n')
  })

  it('stand only at the levels of a bar chart', () => {
    const data = read(
      { ...line, kind: 'bar' },
      point({ servers: 1, load: 0.5 }, 5),
      point({ servers: 1, load: 0.6 }, 5),
    )
    expect(marksOf(data)).toEqual([[['1', '0.5', 5]]])
    expect(data.warnings).toEqual(['Chart "wait" leaves out 1 measurement: the study has no level load = 0.6.'])
  })

  it('leave a heat map as it is, with a warning', () => {
    const map: ChartSpec = { id: 'map', kind: 'heatmap', x: 'load', y: 'servers', z: 'meanWait' }
    const data = read(map, point({ servers: 1, load: 0.5 }, 5))
    expect(data).toEqual({ ...read(map), warnings: [expect.stringContaining('its kind is heatmap')] })
  })

  it('are counted where a log axis has no place for them', () => {
    const data = read({ ...line, yScale: 'log' }, point({ servers: 1, load: 0.5 }, 0))
    expect([data.measured, data.warnings]).toEqual([undefined, [expect.stringContaining('leaves out 1 measurement')]])
  })
})

describe('the caption of measurements', () => {
  const caption = (chart: ChartSpec, ...points: MeasuredPoint[]): string | undefined =>
    read(chart, ...points).measured?.caption

  it('names the file, and gives the differences relative to the measured values', () => {
    expect(caption(line, point({ servers: 1, load: 0.5 }, 5), point({ servers: 2, load: 0.9 }, 1.25, 0.1))).toBe(
      'Crosses are measurements from test.csv, with error bars of ±2 standard errors. ' +
        'The simulation differs from them by 40 % on average (at worst 60 % too high).',
    )
  })

  it('interpolates along the curve as it is drawn', () => {
    // Halfway between 4 and 16 lies 10 on a linear axis, and 8 on a log axis.
    const halfway = point({ servers: 1, load: 0.7 }, 10)
    expect(caption(line, halfway)).toContain('by less than 0.1 %, interpolating')
    expect(caption({ ...line, yScale: 'log' }, halfway)).toContain('by 20 % (too low), interpolating')
  })

  it('does not extrapolate, nor divide by 0', () => {
    expect(caption(line, point({ servers: 1, load: 0.95 }, 20), point({ servers: 1, load: 0.5 }, 0))).toMatch(
      /csv\. Not compared: 1 value where the simulation has none and 1 value of 0\.$/,
    )
  })

  it('names the closest curve for measurements that do not say theirs', () => {
    expect(caption(line, point({ load: 0.5 }, 5))).toContain('with servers = 1, differs from them by 20 % (too low)')
  })

  it('compares a time series at the middle of each window', () => {
    const at = { point: 'p', factors: { servers: 1, load: 0.5 }, replication: 0, series: 'meanWait', unit: 's' }
    const series = (): SeriesRow[] => [10, 20].map((time) => ({ ...at, time, value: time }))
    const measured = (): MeasuredPoint[] => [{ ...point({}, 16), time: 15 }, point({ load: 0.5 }, 99)]
    const chart: ChartSpec = { id: 't', kind: 'timeseries', x: 'time', y: 'meanWait', where: at.factors }
    const data = readChart({ ...sampleStudy, horizon: 20 }, chart, summary, { series, measured })
    expect(marksOf(data)).toEqual([[['', 15, 16]]])
    expect(data.measured?.caption).toContain('by 25 % (too high)')
  })
})

it('measured.csv gives back its points, whatever their labels', () => {
  const points = [
    { ...point({ load: 0.1 + 0.2 }, 1 / 3, 0.1), label: 'a, "b"; c', confidence: 0.9 },
    { ...point({ servers: 2 }, 2), label: '007', time: 1.5 },
  ]
  expect(parseMeasured(measuredText(sampleStudy, points), 'measured.csv', { study: sampleStudy })).toEqual(points)
})
