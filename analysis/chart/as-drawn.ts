import { AnalysisError } from '../errors.ts'
import { largest } from '../../models/framework/values/extremes.ts'
import type { ChartData, ChartPanel, ChartPoint } from './chart-data.ts'
import type { ChartSpec } from './chart-spec.ts'
import { withPossibleIntervals } from './limits.ts'
import { percentText } from '../../models/framework/values/numbers.ts'

type Chart = readonly [chart: ChartSpec, data: ChartData]

/**
 * A chart whose heights are those on paper. They differ from its values in a stack, on an axis of nines, and where an
 * interval reaches beyond the possible values.
 */
export function asDrawn(chart: ChartSpec, values: ChartData): Chart {
  const data = withPossibleIntervals(values)
  if (chart.yScale === 'nines') return inNines(chart, data)
  if (chart.stack !== true) return [chart, data]
  return [chart, { ...data, panels: data.panels.map((panel) => stacked(chart, panel)) }]
}

/** Each bar stands on those before it, and keeps its own interval. */
function stacked({ id }: ChartSpec, panel: ChartPanel): ChartPanel {
  if (panel.points.some(({ y }) => y < 0)) throw new AnalysisError(`Chart "${id}": negative values cannot be stacked.`)
  const tops = new Map<ChartPoint['x'], number>()
  const points = panel.points.map((point) => {
    const bottom = tops.get(point.x) ?? 0
    tops.set(point.x, bottom + point.y)
    return { ...point, value: point.y, bottom, y: bottom + point.y, low: bottom + point.low, high: bottom + point.high }
  })
  return { ...panel, points }
}

/** 2 for 0.99, 3 for 0.999. */
const nines = (fraction: number | string): number => -Math.log10(1 - Number(fraction)) + 0

/** A curve ends at 100 %, which is infinitely high: there it leaves its panel at the top. */
const beyond = 20
const height = (fraction: number): number => Math.min(nines(fraction), beyond)

/** A linear axis of the number of nines, whose ticks are labelled as percentiles. */
function inNines(chart: ChartSpec, data: ChartData): Chart {
  const moved = <T extends ChartPoint>(point: T): T => {
    const { y, low, high } = point
    return { ...point, fraction: y, y: height(y), low: height(low), high: height(high) }
  }
  const panels = data.panels.map((panel) => ({
    ...panel,
    points: panel.points.map(moved),
    measured: (panel.measured ?? []).filter(({ y }) => y < 1).map(moved),
  }))
  const [from, to] = chart.yLimits ?? []
  const highest = largest(
    panels.flatMap(({ points, measured }) => [...points, ...measured].map(({ y }) => y)).filter((y) => y < beyond),
  )
  const top = typeof to === 'number' ? nines(to) : Math.max(1, Math.ceil(highest - 1e-9))
  const { yTicks = Array.from({ length: Math.floor(top + 1e-9) + 1 }, (_, i) => 1 - Number(`1e-${i}`)) } = chart
  const texts = Array.isArray(yTicks)
    ? yTicks.map((tick: number) => [tick, percentText(tick)] as const)
    : Object.entries(yTicks)
  const annotations = chart.annotations?.map(({ y, ...others }) => ({
    ...others,
    ...(y !== undefined && { y: typeof y === 'object' ? ([nines(y[0]), nines(y[1])] as const) : nines(y) }),
  }))
  const onAxis = Object.fromEntries(texts.map(([tick, text]) => [Number(nines(tick).toFixed(6)), String(text)]))
  return [
    { ...chart, annotations, yLimits: [nines(from ?? 0), Number(top.toFixed(6))], yTicks: onAxis },
    { ...data, panels },
  ]
}
