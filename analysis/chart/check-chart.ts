import type { PlainValue, StudyDescription } from '../record.ts'
import type { ChartKind, ChartSpec } from './chart-spec.ts'

/** What a chart may refer to. */
export type ChartableStudy = Pick<StudyDescription, 'factors' | 'metrics' | 'design'>

/** What may stand on an axis of a chart. `series`: a name in `series.csv`, which the study does not declare. */
export type ColumnKind = 'factor' | 'metric' | 'factor or metric' | 'time' | 'series' | 'nothing'

/** What each channel of a kind of chart shows. */
export interface ChartColumns {
  readonly x: ColumnKind
  readonly y: ColumnKind
  readonly z: ColumnKind
}

const columnsOfKind: Readonly<Record<ChartKind, ChartColumns>> = {
  line: { x: 'factor or metric', y: 'metric', z: 'nothing' },
  scatter: { x: 'factor or metric', y: 'metric', z: 'nothing' },
  bar: { x: 'factor', y: 'metric', z: 'nothing' },
  table: { x: 'factor', y: 'metric', z: 'nothing' },
  box: { x: 'factor', y: 'metric', z: 'nothing' },
  ecdf: { x: 'metric', y: 'nothing', z: 'nothing' },
  histogram: { x: 'metric', y: 'nothing', z: 'nothing' },
  cdf: { x: 'metric', y: 'nothing', z: 'nothing' },
  ccdf: { x: 'metric', y: 'nothing', z: 'nothing' },
  heatmap: { x: 'factor', y: 'factor', z: 'metric' },
  timeseries: { x: 'time', y: 'series', z: 'nothing' },
  map: { x: 'nothing', y: 'nothing', z: 'nothing' },
}

/** What `x`, `y` and `z` of a kind of chart may name. */
export function chartColumns(kind: ChartKind): ChartColumns {
  return columnsOfKind[kind]
}

/** What `y` names, as a list; empty when it is absent. */
export function yNames(chart: ChartSpec): readonly string[] {
  return chart.y === undefined ? [] : typeof chart.y === 'string' ? [chart.y] : chart.y
}

/** The metrics on the y axis; none where it shows something else. */
export function yMetrics(chart: ChartSpec): readonly string[] {
  return chartColumns(chart.kind).y === 'metric' ? yNames(chart) : []
}

/** The metrics whose values a chart shows: on its y axis, as its colours or, of a distribution, on its x axis. */
export function chartMetrics(chart: ChartSpec): readonly string[] {
  const columns = chartColumns(chart.kind)
  if (columns.z === 'metric') return chart.z === undefined ? [] : [chart.z]
  return columns.x === 'metric' ? [chart.x] : yMetrics(chart)
}

/** The file of a results folder that a chart is drawn from. */
export function chartSource(chart: ChartSpec): 'summary.csv' | 'runs.csv' | 'series.csv' | 'distributions.csv' {
  if (chart.kind === 'timeseries') return 'series.csv'
  if (!isDistribution(chart)) return chart.kind === 'box' ? 'runs.csv' : 'summary.csv'
  const { of = chart.kind === 'cdf' || chart.kind === 'ccdf' ? 'observations' : 'runs' } = chart
  return of === 'runs' ? 'runs.csv' : 'distributions.csv'
}

/** Whether a chart is a distribution function or a histogram. */
export const isDistribution = ({ kind }: ChartSpec): boolean => chartColumns(kind).x === 'metric'

/** Whether a chart shows the fraction above x, and not that up to x. An axis of nines always shows the latter. */
export const isSurvival = ({ kind, yScale }: ChartSpec): boolean => kind === 'ccdf' && yScale !== 'nines'

/** Whether the y axis is logarithmic; bars on one would have no bottom. */
export function hasLogY({ kind, yScale = kind === 'ccdf' ? 'log' : 'linear' }: ChartSpec): boolean {
  return yScale === 'log' && kind !== 'bar' && kind !== 'heatmap'
}

/** The factors whose levels tell the series apart. */
export const byFactors = ({ by = [] }: ChartSpec): readonly string[] => [by].flat()

/** Factors that move in lockstep form a group. This is the first factor of the group that a factor belongs to. */
export function lockstep({ factors }: Pick<StudyDescription, 'factors'>, name: string): string {
  return factors.find((factor) => factor.name === name)?.follows ?? name
}

/** Whether a factor level is kept by `where`. */
export function keepsLevel(chart: ChartSpec, factor: string, level: PlainValue): boolean {
  const kept = chart.where?.[factor]
  if (kept === undefined) return true
  const levels: readonly PlainValue[] = Array.isArray(kept) ? (kept as readonly PlainValue[]) : [kept as PlainValue]
  return levels.some((other) => String(other) === String(level))
}

/** Whether x is a metric, so that each design point has a place of its own. */
export const isScatter = ({ factors }: ChartableStudy, { kind, x }: ChartSpec): boolean =>
  factors.every(({ name }) => name !== x) && chartColumns(kind).y === 'metric'

/** What to do about a factor whose levels would overlap. */
export const mappingAdvice = ({ kind }: ChartSpec): string =>
  `Map it with ${kind === 'heatmap' || kind === 'map' ? 'facet' : kind === 'table' ? 'by' : 'by or facet'}, or keep one level with where.`

/** The scales, bins and labels that a chart states and its kind ignores, each with a warning. */
export function ignoredKeys({ kind, xScale, yScale, zScale, bins, labels }: ChartSpec): [key: string, text: string][] {
  const isIgnored = {
    xScale: xScale === 'log' && ['bar', 'box', 'heatmap'].includes(kind),
    yScale: yScale === 'log' && kind === 'heatmap',
    zScale: zScale === 'log' && kind !== 'heatmap',
    bins: bins !== undefined && kind !== 'histogram',
    labels: labels === 'direct' && !['line', 'timeseries', 'ecdf'].includes(kind),
  }
  return Object.entries(isIgnored)
    .filter(([, is]) => is)
    .map(([key]) => [key, `${key} has no effect on the kind ${kind}; remove it.`])
}
