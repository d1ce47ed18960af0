/**
 * Marks on estimates, which show their state: rough, overloaded or invalid. Each stands beside its point, where it
 * covers least.
 */
import type { FlagName } from '../flag-table.ts'
import { hasFlag, numberIn, withoutFlags } from '../flags.ts'
import { smallest } from '../../models/framework/values/extremes.ts'
import { isShare } from '../metric-kind.ts'
import type { MetricDescription } from '../record.ts'
import { gravestState } from '../state.ts'
import { asDrawn } from './as-drawn.ts'
import type { ChartData, ChartPanel, ChartPoint, ChartRow, Doubts } from './chart-data.ts'
import type { ChartSpec } from './chart-spec.ts'
import { hasLogY, isDistribution } from './check-chart.ts'
import { distance, dodge, Frame, Nearby, type Position, positionsIn, traceOf } from './in-view.ts'
import { ofSeries, spreadAlong } from './markers.ts'
import type { Offset } from './measured-layers.ts'
import type { AxisRange } from './scales.ts'
import { type Drawn, type Figure, layer, type Spec } from './spec.ts'
import { darker, ink, markerRadius, seriesStyle } from './theme.ts'

/**
 * The flags `AT-MOST=x` and `AT-LEAST=x` bound a fraction. A bound closer than this to the estimate gets no mark,
 * because the marker of the point covers it.
 */
const visible = 0.01

/** Each mark with its outline within a square from -1 to 1, its sign in a heat map, and its words. */
export const doubtMarks = {
  rough: {
    shape: 'M-.9,.2C-.4,-.8,.4,.8,.9,-.2',
    sign: '~',
    name: 'A tilde',
    label: 'rough',
    meaning: 'a rough value',
  },
  overloaded: {
    shape: 'M0,1L0,-.2M-.5,-.1L0,-1L.5,-.1Z',
    sign: '↑',
    name: 'An arrow',
    label: 'overloaded',
    meaning: 'overload',
  },
  invalid: {
    shape: 'M-.1,-1.1L0,.3L.1,-1.1ZM0,.85L0,1',
    sign: '!',
    name: 'An exclamation mark',
    label: 'invalid',
    meaning: 'an invalid value',
  },
} as const

export type MarkKind = keyof typeof doubtMarks

/** The gravest state of the rows behind one drawn value. A ratio is no share, and is invalid if its baseline is. */
export function stateIn(rows: readonly (ChartRow | undefined)[]): Doubts {
  const bases = rows.flatMap((row) => row?.ratio?.base ?? [])
  const own = rows.flatMap((row) => (row?.ratio ? { ...row, unit: '' } : (row ?? [])))
  const state = gravestState(bases) === 'invalid' ? 'invalid' : gravestState(own)
  return state === 'measured' ? {} : { state }
}

/** The row of a percentile as it stands for all its observations, whose band shows a thin tail. */
export const ofObservations = (row: ChartRow): ChartRow => ({
  ...row,
  flags: withoutFlags(row.flags, 'FEWTAIL'),
})

/** The state that a chart marks for the rows behind one drawn value. A caption counts the states of all values. */
export const markedState = (chart: ChartSpec, rows: readonly ChartRow[]): Doubts =>
  stateIn(rows.map((row) => withoutShownFlags(chart, row)))

/**
 * A row without the flags that its wide interval shows by itself: short runs that do not drift and, on a linear axis, few
 * events. The other flags say that the interval may be in the wrong place.
 */
export function withoutShownFlags(chart: ChartSpec, row: ChartRow): ChartRow {
  const { flags, metric, low } = row
  const isOnY = metric !== chart.x || isDistribution(chart) || Boolean(chart.frontier)
  const hasInterval = isOnY && chart.kind !== 'heatmap' && chart.band !== 'none' && Number.isFinite(low)
  // Short runs excuse a broken law.
  const needsFlags = hasFlag(flags, 'RISING', 'FALLING', 'ADAPTING', 'LAW')
  const isNoWait = row.estimate === 0 && row.unit === 's'
  if (!hasInterval || !(hasFlag(flags, 'WIDE') || isNoWait) || needsFlags) return row
  const shown: FlagName[] = hasLogY(chart) ? ['SHORT'] : ['SHORT', 'FEW-EVENTS']
  return { ...row, flags: withoutFlags(flags, ...shown) }
}

/** Whether a row is a settled rate or share under overload. That is a result like any other, so it needs no arrow. */
export const isSettledOverload = (metric: MetricDescription, row: ChartRow): boolean =>
  (metric.unit.endsWith('/s') || isShare(metric)) &&
  stateIn([row]).state === 'overloaded' &&
  !hasFlag(row.flags, 'SHORT')

/** Whether a row has a bound that is far enough from its estimate to be seen. */
export const hasVisibleBound = ({ estimate, flags }: ChartRow): boolean =>
  Math.abs((numberIn(flags, 'AT-LEAST') ?? numberIn(flags, 'AT-MOST') ?? estimate) - estimate) >= visible

/** The mark that a chart draws on a point, a box or a cell, if any. */
export const marksOn = ({ doubts }: ChartSpec, { state }: Doubts): MarkKind[] =>
  doubts === 'none' || state === undefined ? [] : [state]

/** The points of a panel that are in view, and the tops of its boxes. */
function anchorsIn(drawn: Drawn, panel: ChartPanel): ChartPoint[] {
  const frame = new Frame(drawn, panel)
  const tops = panel.boxes.map(({ x, series, median: y, highWhisker: high, state }): ChartPoint => {
    return {
      x,
      y,
      low: y,
      high,
      series,
      hasInterval: true,
      segment: 0,
      alone: true,
      ...(state && { state }),
    }
  })
  return [...panel.points, ...tops].filter((point) => frame.has(point))
}

/** The marks that are in view in a chart. */
export function doubtMarksIn(declared: ChartSpec, values: ChartData): MarkKind[] {
  const [chart, data] = asDrawn(declared, values)
  const all = data.panels.flatMap((panel) => [...anchorsIn({ chart, data }, panel), ...panel.cells])
  const found = new Set(all.flatMap((one) => marksOn(chart, one)))
  return (Object.keys(doubtMarks) as MarkKind[]).filter((mark) => found.has(mark))
}

/** The sentences of a caption that explain the marks which a chart draws. */
export function markSentences(chart: ChartSpec, data: ChartData): string[] {
  return doubtMarksIn(chart, data).map((mark) => {
    const { sign, name, meaning } = doubtMarks[mark]
    return `${chart.kind === 'heatmap' ? `"${sign}"` : name} marks ${meaning}.`
  })
}

/** Half the height of a mark, in points. */
const radiusOf = (labelSize: number): number => 0.3 * labelSize

export function doubtLook(mark: MarkKind, labelSize: number, stroke = ink): Spec {
  const radius = radiusOf(labelSize)
  const fill = mark === 'overloaded' ? stroke : 'transparent'
  return {
    shape: doubtMarks[mark].shape,
    size: 4 * radius * radius,
    fill,
    strokeCap: 'round',
    stroke,
    strokeWidth: 0.7,
  }
}

/** What it costs a mark to cover a line, to be near another series, to move a step, and to cover a point or a text. */
const costs = { line: 1, rival: 3, step: 8, point: 100, text: 1000 }

/** Where a mark may stand, in steps to the right of its point and below it, the preferred place first. */
const aroundPoint = [-1, 1, 0, -2]
  .flatMap((down) => [0, 1, -1].map((right) => [right, down] as const))
  .filter(([right, down]) => right !== 0 || down !== 0)

/** A mark with its distance from its point, in points. */
interface Placed {
  readonly mark: MarkKind
  readonly point: ChartPoint
  readonly dx: number
  readonly dy: number
  /** Whether it stands for the points of several series in one place. */
  isShared: boolean
}

const hasBars = ({ kind }: ChartSpec): boolean => kind === 'bar' || kind === 'box'

/**
 * The marks of a panel, in a shade of their curve's colour.
 * @param panel With its intervals cut to the axis.
 */
export function doubtLayers(figure: Figure, panel: ChartPanel, range: AxisRange, offset: Offset): Spec[] {
  const { chart, data, grid } = figure
  const placed = placeMarks(figure, panel, range)
  const alike = Map.groupBy(placed, ({ mark, point, isShared }) => `${mark} ${isShared} ${point.series}`)
  return Array.from(alike.values(), (same) => {
    const { mark, point, isShared } = same[0]!
    const index = data.series.indexOf(point.series)
    const isBlack = hasBars(chart) || isShared || data.series.length < 2
    const color = isBlack ? ink : darker(seriesStyle(data, index, grid.look.theme).color)
    const look = doubtLook(mark, grid.look.labelSize, color)
    const values = same.map(({ point: { x, y, series }, dx, dy }) => {
      const right = dx + (hasBars(chart) ? 0 : dodge(data, index))
      return { x, y, series, dx: Number(right.toFixed(2)), dy: Number(dy.toFixed(2)) }
    })
    // The channel that puts bars side by side leaves no offset to the mark.
    const { encoding } = offset(index)
    const beside = { ...(!('xOffset' in encoding) && { xOffset: { expr: 'datum.dx' } }), yOffset: { expr: 'datum.dy' } }
    return layer('point', { ...look, opacity: 1, ...beside }, values, { ...encoding, color: { value: look['stroke'] } })
  })
}

/** How far the marks of bars reach above their panels, in points. The titles of the panels must clear them. */
export function marksHeight(figure: Figure, ranges: ReadonlyMap<number, AxisRange>): number {
  const { chart, data, grid } = figure
  const tops = (hasBars(chart) ? data.panels : []).flatMap((panel) => {
    const range = ranges.get(panel.group)!
    const at = positionsIn(figure, range)
    return placeMarks(figure, panel, range).map(({ point, dy }) => at(point)[1] + dy)
  })
  return Math.max(0, Math.ceil(radiusOf(grid.look.labelSize) - smallest(tops)) - 2)
}

/** Each mark takes the place that costs least. Points in one place share a mark, and a distribution has one halfway along. */
function placeMarks(figure: Figure, panel: ChartPanel, range: AxisRange): Placed[] {
  const { chart, data, grid } = figure
  const at = positionsIn(figure, range)
  const anchors = anchorsIn(figure, panel)
  const marked = data.series.flatMap((series) => {
    const mine = ofSeries(anchors, series).filter((point) => marksOn(chart, point).length > 0)
    return isDistribution(chart) ? spreadAlong(mine, at, 0.5, 1) : mine
  })
  if (marked.length === 0) return []
  const radius = radiusOf(grid.look.labelSize)
  const marker = markerRadius(grid.look.labelSize)
  const step = radius + marker + 1.3
  const points = new Nearby<number>(step - 0.4)
  const lines = new Nearby<number>(radius + 0.8)
  const rivals = new Nearby<ChartPoint>(1.4 * step)
  for (const point of [...(hasBars(chart) ? [] : anchors), ...(panel.measured ?? [])]) {
    points.add(at(point), costs.point)
    rivals.add(at(point), point)
  }
  for (const position of linesIn(figure, panel).flatMap((line) => traceOf(line, at))) lines.add(position, costs.line)
  const costAt = ([x, y]: Position, own: ChartPoint): number => {
    // The labels of the axes and the title of the panel stand there.
    const isOnText =
      x < 0 || y > grid.height - radius || (panel.title !== undefined && !hasBars(chart) && y < radius - 3)
    const isUnclear = rivals
      .near([x, y])
      .some((other) => other.series !== own.series && distance(at(other), at(own)) > marker)
    const covered = [...points.near([x, y]), ...lines.near([x, y])].reduce((sum, cost) => sum + cost, 0)
    return covered + (isOnText ? costs.text : 0) + (isUnclear ? costs.rival : 0)
  }
  const placesOf = (point: ChartPoint): Position[] => {
    const [x, y] = at(point)
    // Above a segment of a stack stands the next one, so its marks stand beside it.
    const middle = (y + Math.min(grid.height, at({ ...point, y: point.bottom ?? 0 })[1])) / 2
    if (chart.stack === true)
      return [0, -1, 1].map((k) => [x + (0.375 * grid.width) / data.xLabels!.length + radius + 0.5, middle + k * step])
    const top = Math.max(0, at({ ...point, y: point.high })[1])
    if (hasBars(chart)) return [0.7, 1.8, 2.9].map((k) => [x, top - k * step])
    return aroundPoint.map(([right, down]) => {
      const length = right !== 0 && down !== 0 ? Math.SQRT1_2 * step : step
      return [x + right * length, y + down * length]
    })
  }
  const byPoint = new Nearby<Placed>(hasBars(chart) ? 1e-3 : marker)
  return marked.flatMap((point) =>
    marksOn(chart, point).flatMap((mark) => {
      const [x, y] = at(point)
      const same = byPoint.near([x, y]).find((other) => other.mark === mark)
      if (same !== undefined) {
        same.isShared ||= same.point.series !== point.series
        return []
      }
      const pointsUp = mark === 'overloaded'
      const places = placesOf(point).filter((place) => !pointsUp || hasBars(chart) || place[1] <= y)
      const totals = places.map(
        (position, i) => costAt(position, point) + (distance(position, [x, y]) / step) * costs.step + i / 100,
      )
      const best = places[totals.indexOf(smallest(totals))]!
      const placed = { mark, point, dx: best[0] - x, dy: best[1] - y, isShared: false }
      points.add(best, costs.point)
      byPoint.add([x, y], placed)
      return placed
    }),
  )
}

/** The curves and error bars of a panel, each as the points that it joins. */
function linesIn({ chart, data }: Drawn, { points, theory }: ChartPanel): (readonly ChartPoint[])[] {
  if (hasBars(chart)) return []
  const errorBars = points.map((point) => [point.low, point.high].map((y) => ({ ...point, y })))
  return chart.kind === 'scatter'
    ? errorBars
    : [points, theory, ...((data.xLabels ?? data.errorBars) === undefined ? [] : errorBars)]
}
