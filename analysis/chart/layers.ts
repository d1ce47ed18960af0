import { xAxisRange } from './axes.ts'
import { bandsOf, isWide, overAxis } from './bands.ts'
import type { ChartData, ChartPanel, ChartPoint } from './chart-data.ts'
import type { ChartSpec } from './chart-spec.ts'
import { hasLogY, isDistribution } from './check-chart.ts'
import { directLabelLayers, hasDirectLabels } from './direct-labels.ts'
import { doubtLayers } from './doubt-marks.ts'
import { heatLayers, shortNumber } from './heat-layers.ts'
import { isWithin, within } from './limits.ts'
import { measuredLayers, type Offset } from './measured-layers.ts'
import { fillColor, ink, seriesStyle, theoryColor, theoryDash, theoryWidth } from './theme.ts'
import type { AxisRange } from './scales.ts'
import { type Figure, layer, type Spec } from './spec.ts'

/** Kinds of chart that are drawn as lines without markers: their points are too many, or are only corners of steps. */
export const bareLines: readonly string[] = ['ecdf', 'timeseries', 'histogram', 'cdf', 'ccdf']

/** Whether a chart has filled areas, told apart by hatching, in place of lines and markers. */
export function isFilled(chart: ChartSpec, data: ChartData): boolean {
  return chart.kind === 'bar' || chart.kind === 'box' || (chart.kind === 'histogram' && data.series.length === 1)
}

/** Whether a line connects the points of a series. */
export function hasLine(chart: ChartSpec): boolean {
  return chart.kind === 'line' || bareLines.includes(chart.kind) || Boolean(chart.frontier)
}

/** Whether a point has a marker. The horizontal line of a variant without the factor x has none: nothing was run there. */
export const hasMarker = (chart: ChartSpec, { isRepeated, alone }: ChartPoint): boolean =>
  !isRepeated || alone || chart.kind !== 'line'

/** The colour channel of a panel, with a legend where the chart library is to make it. */
export function seriesEncoding(figure: Figure): Spec {
  const { chart, data, grid } = figure
  if (chart.kind === 'heatmap') return {}
  const { theme } = grid.look
  const range = data.series.map((_, index) =>
    isFilled(chart, data)
      ? fillColor(data.styles?.[index]?.[0] ?? index, theme)
      : seriesStyle(data, index, theme).color,
  )
  return {
    color: {
      field: 'series',
      type: 'nominal',
      scale: { domain: data.series, range },
      ...libraryLegend(figure),
    },
  }
}

function libraryLegend({ chart, data, grid }: Figure): Spec {
  const lines =
    bareLines.includes(chart.kind) && !isFilled(chart, data) ? { symbolType: 'stroke', symbolSize: 300 } : {}
  const isShown =
    grid.forScreen === true && data.series.length > 1 && !hasDirectLabels(chart, data) && chart.labels !== 'none'
  return {
    legend: isShown
      ? { title: data.seriesTitle === '' ? null : data.seriesTitle, orient: 'top', columns: 4, ...lines }
      : null,
  }
}

/**
 * How far a series stands beside its place on an axis of words, in points, so that no error bar hides another.
 * @param index Number of the series.
 */
function dodge(data: ChartData, index: number): number {
  const series = data.series.length
  if (data.xLabels === undefined || series < 2) return 0
  const step = Math.min(4, 18 / (series - 1))
  return step * (index - (series - 1) / 2)
}

function channelOf(figure: Figure, which: 'shape' | 'dash'): Spec {
  const { data, grid } = figure
  const range = data.series.map((_, index) => seriesStyle(data, index, grid.look.theme)[which])
  // A solid line must be a dash without gap: an empty list would be read as no value.
  const known = range.map((value) => (Array.isArray(value) && value.length === 0 ? [1, 0] : value))
  const scale = { domain: data.series, range: known }
  const channel = { field: 'series', type: 'nominal', scale, ...libraryLegend(figure) }
  return { [which === 'dash' ? 'strokeDash' : 'shape']: channel }
}

/**
 * The dash of a series: as a channel where a legend of lines shows it, else fixed, since a legend of markers would dash
 * their outlines.
 */
function dashOf(figure: Figure, index: number): { mark: Spec; encoding: Spec } {
  if (bareLines.includes(figure.chart.kind)) return { mark: {}, encoding: channelOf(figure, 'dash') }
  const { dash } = seriesStyle(figure.data, index, figure.grid.look.theme)
  return { mark: dash.length > 0 ? { strokeDash: dash } : {}, encoding: {} }
}

/**
 * The Vega-Lite layers of one panel, the lowest first: the simulated values with their intervals, closed forms
 * (`theory`), measurements and annotations.
 * @param range Of the y axis; intervals are clipped to it.
 */
export function layers(figure: Figure, panel: ChartPanel, range: AxisRange): Spec[] {
  const { chart, data, grid } = figure
  if (chart.kind === 'heatmap') return heatLayers(data, panel, grid)
  const marks = clipped(chart, panel.measured ?? [], range)
  if (chart.kind === 'bar') {
    const intervals = clipped(chart, panel.points, range).filter(isWide)
    const offset: Offset = () => ({ mark: {}, encoding: chart.stack === true ? {} : sideBySide(data) })
    const above = [...doubtLayers(figure, panel.points, offset), ...measuredLayers(figure, marks, offset)]
    return [
      ...barLayers(panel, intervals, offset(0).encoding),
      ...beyondLayers(figure, panel, range),
      ...above,
      ...arrowLayers(data, panel),
    ]
  }
  if (chart.kind === 'box') return boxLayers(data, panel)
  if (chart.kind === 'histogram' && data.series.length === 1)
    return [
      ...histogramLayers(chart, panel, range),
      ...measuredLayers(figure, marks, () => ({ mark: {}, encoding: {} })),
    ]
  const parts = data.series.map((series, index) => {
    const isMine = (point: ChartPoint): boolean => point.series === series
    const points = clipped(chart, panel.points.filter(isMine), range)
    const [on, off] = [points.filter((point) => !point.isOffFrontier), points.filter((point) => point.isOffFrontier)]
    const own = seriesLayers(figure, { ...panel, points: on, theory: panel.theory.filter(isMine) }, index, range)
    return off.length === 0
      ? own
      : [...own, ...faint(seriesLayers(figure, { ...panel, points: off, theory: [] }, index, range))]
  })
  // Kind by kind, so that no band covers the line of another series.
  const ofKind = (kind: string): Spec[] =>
    parts
      .flat()
      .filter((entry) => entry.kind === kind)
      .map(({ spec }) => spec)
  const offset: Offset = (index) => ({ mark: { xOffset: dodge(data, index) }, encoding: {} })
  // A published curve lies below the simulated one, which it would hide wherever they agree.
  const [published, measured] = [marks.filter(({ alone }) => !alone), marks.filter(({ alone }) => alone)]
  const drawn = [
    ...ofKind('area'),
    ...measuredLayers(figure, published, offset),
    ...['faint', 'rule', 'line', 'theory', 'point'].flatMap(ofKind),
  ]
  const above = [...doubtLayers(figure, panel.points, offset), ...measuredLayers(figure, measured, offset)]
  return [...drawn, ...above, ...arrowLayers(data, panel), ...directLabelLayers(figure, panel, range)]
}

interface SeriesLayer {
  readonly kind: string
  readonly spec: Spec
}

/** The markers and error bars among some layers, made faint. */
const faint = (all: readonly SeriesLayer[]): SeriesLayer[] =>
  all
    .filter(({ kind }) => kind !== 'line')
    .map(({ spec }) => ({ kind: 'faint', spec: { ...spec, mark: { ...(spec['mark'] as Spec), opacity: 0.3 } } }))

/** The intervals of x. One that reaches below 0 ends with the axis. */
function horizontalBars({ chart, data }: Figure, points: readonly ChartPoint[]): Spec {
  const least = chart.frontier ? xAxisRange(chart, data)!.low : 0
  const bars = points.flatMap(({ xInterval: ends, y, series }) =>
    ends === undefined || ends[1] < least ? [] : { x: Math.max(least, ends[0]), x2: ends[1], y, series },
  )
  return layer('rule', { strokeWidth: 0.8 }, bars, { x2: { field: 'x2' } })
}

function seriesLayers(figure: Figure, { points, theory }: ChartPanel, index: number, range: AxisRange): SeriesLayer[] {
  const { chart, data, grid } = figure
  const move = { xOffset: dodge(data, index) }
  const segments = { detail: { field: 'segment', type: 'nominal' } }
  const spans = { y: { field: 'low', type: 'quantitative' }, y2: { field: 'high' } }
  const isBand = hasLine(chart) && data.xLabels === undefined && !chart.frontier
  const isStep = chart.kind === 'histogram' || (isDistribution(chart) && data.observations === undefined)
  const course = isStep ? { interpolate: 'step-after' } : {}
  const { bands, bars } = isBand
    ? bandsOf(chart.kind === 'histogram' ? points.flatMap(bothEnds) : points)
    : { bands: [], bars: points.filter(isWide) }
  const detail = { detail: { field: 'band', type: 'nominal' } }
  const all = [
    { kind: 'rule', spec: layer('rule', { strokeWidth: 0.8, ...move }, bars, spans) },
    { kind: 'rule', spec: horizontalBars(figure, points) },
    { kind: 'area', spec: layer('area', { opacity: 0.2, ...course }, bands, { ...spans, ...detail }) },
  ]
  if (hasLine(chart)) {
    const dash = dashOf(figure, index)
    const encoding = { ...segments, ...dash.encoding, order: null }
    const path = pathOf(chart, data, points, range)
    all.push({ kind: 'line', spec: layer('line', { ...move, ...course, ...dash.mark }, path, encoding) })
  }
  const isInLine = ({ alone }: ChartPoint): boolean => drawsTheoryAsLine(chart, data) && !alone
  const color = { color: { value: theoryColor } }
  const curve = { ...color, detail: [{ field: 'segment' }, { field: 'series' }], order: null }
  const look = { strokeWidth: theoryWidth, strokeDash: theoryDash, opacity: 1 }
  all.push({ kind: 'theory', spec: layer('line', look, theory.filter(isInLine), curve) })
  const level = { thickness: 0.8, size: 10, orient: 'horizontal', opacity: 1, ...move }
  const others = theory.filter((point) => !isInLine(point))
  all.push({ kind: 'theory', spec: layer('tick', level, others, color) })
  // Points that are not seen: on a screen they are what the mouse finds on a line, on paper they only keep the axes.
  const hovered = grid.forScreen === true ? points : []
  const marked = points.filter((point) => hasMarker(chart, point))
  const symbols = bareLines.includes(chart.kind)
    ? layer('point', { filled: true, opacity: 0, size: 60 }, hovered, {})
    : layer('point', { ...symbol(figure, index), ...move }, marked, channelOf(figure, 'shape'))
  // The points stay even when there are none: a panel needs a layer to have axes.
  return [
    ...all.filter(({ spec }) => (spec['data'] as { values: unknown[] }).values.length > 0),
    { kind: 'point', spec: symbols },
  ]
}

function symbol({ data, grid: { look } }: Figure, index: number): Spec {
  const isHollow = seriesStyle(data, index, look.theme).hollow
  // Markers grow with the letters.
  const size = 0.27 * look.labelSize * look.labelSize
  return isHollow
    ? { filled: false, fill: 'white', opacity: 1, size, strokeWidth: 0.9 }
    : { filled: true, opacity: 1, size, stroke: 'white', strokeWidth: 0.3 }
}

/** The points that a line goes through: a distribution function and the outline of a histogram go on beyond their data. */
function pathOf(
  chart: ChartSpec,
  data: ChartData,
  points: readonly ChartPoint[],
  range: AxisRange,
): readonly ChartPoint[] {
  const across = chart.kind === 'ecdf' && !hasLogY(chart) ? xAxisRange(chart, data) : undefined
  const path = chart.kind === 'histogram' ? outline(points) : across === undefined ? points : overAxis(points, across)
  // A distribution falls to 0, which a log axis does not have: it leaves the panel at the bottom.
  const { low } = uncut(chart, range)
  return isDistribution(chart) ? path.map((point) => ({ ...point, y: Math.max(point.y, low) })) : path
}

const bothEnds = (bin: ChartPoint): ChartPoint[] => [bin, { ...bin, x: bin.x2! }]

/** The bins of a histogram as the steps of a line that starts and ends at 0. */
function outline(bins: readonly ChartPoint[]): ChartPoint[] {
  const [first] = bins
  const last = bins.at(-1)
  if (first === undefined || last === undefined) return []
  return [{ ...first, y: 0 }, ...bins, { ...last, x: last.x2 ?? last.x, y: 0 }]
}

/**
 * Whether closed forms are drawn as lines, as far as they have neighbours. Between words, or among a scatter, a line would claim
 * values that do not exist.
 */
export function drawsTheoryAsLine(chart: ChartSpec, data: ChartData): boolean {
  const hasNeighbours = data.panels.some(({ theory }) => theory.some(({ alone }) => !alone))
  return chart.kind === 'line' && data.xLabels === undefined && hasNeighbours
}

/** An arrow out of the top of the panel wherever a value grows without bound. */
function arrowLayers(data: ChartData, panel: ChartPanel): Spec[] {
  return data.series.flatMap((series, index) => {
    const mine = panel.arrows.filter((arrow) => arrow.series === series)
    if (mine.length === 0) return []
    const move = { xOffset: 5 * (index - (data.series.length - 1) / 2) }
    return [
      layer('rule', { strokeWidth: 1, ...move }, mine, { y: { value: 14 }, y2: { value: 4 } }),
      layer('point', { shape: 'triangle-up', filled: true, opacity: 1, size: 22, ...move }, mine, { y: { value: 3 } }),
    ]
  })
}

/** How far marks may reach. At a limit that the chart sets the frame cuts them off: moving their corners would bend them. */
function uncut(chart: ChartSpec, range: AxisRange): AxisRange {
  const [from, to] = chart.yLimits ?? []
  const low = typeof from !== 'number' ? range.low : hasLogY(chart) ? range.low / 1000 : -Infinity
  return { low, high: typeof to === 'number' ? Infinity : range.high }
}

/** The values of the bars that reach beyond the axis, written above them. */
function beyondLayers({ chart, data, grid }: Figure, { points }: ChartPanel, range: AxisRange): Spec[] {
  // Of a stack, only the sum.
  const tops = chart.stack === true ? [...new Map(points.map((point) => [point.x, point])).values()] : points
  const cut = tops
    .filter(({ y }) => !isWithin(range, y))
    .map(({ x, y, series }) => ({ x, series, text: shortNumber(y) }))
  const place = {
    ...(chart.stack !== true && sideBySide(data)),
    y: { value: -1 },
    color: { value: ink },
    text: { field: 'text' },
  }
  return cut.length === 0 ? [] : [layer('text', { fontSize: grid.look.labelSize, baseline: 'bottom' }, cut, place)]
}

/** Points whose intervals are cut to the axis: the lower end of one may be 0 or less on a log axis. */
function clipped<T extends ChartPoint>(chart: ChartSpec, points: readonly T[], range: AxisRange): T[] {
  if (chart.band === 'none')
    return points.map((point) => ({ ...point, low: point.y, high: point.y, hasInterval: false }))
  const bounds = uncut(chart, range)
  return points.map((point) => {
    const [low, high] = within(bounds, point)
    return { ...point, low, high: Math.max(low, high) }
  })
}

/** The channel that puts the series of one label side by side. */
function sideBySide(data: ChartData): Spec {
  return data.series.length > 1 ? { xOffset: { field: 'series', type: 'nominal', scale: { domain: data.series } } } : {}
}

/** Bars with their intervals and, as a line across each, the closed form. */
function barLayers(panel: ChartPanel, intervals: readonly ChartPoint[], offset: Spec): Spec[] {
  const bars = { stroke: ink, strokeWidth: 0.4 }
  const spans = { ...offset, color: { value: ink }, y: { field: 'low', type: 'quantitative' }, y2: { field: 'high' } }
  const ends = ['low', 'high'].map((field) =>
    layer('tick', { color: ink, thickness: 0.7, size: 4, orient: 'horizontal', opacity: 1 }, intervals, {
      ...offset,
      color: { value: ink },
      y: { field, type: 'quantitative' },
    }),
  )
  const isStack = panel.points.some(({ bottom }) => bottom !== undefined)
  const all = [
    layer('bar', bars, panel.points, isStack ? { y2: { field: 'bottom' } } : offset),
    layer('rule', { strokeWidth: 0.7 }, intervals, spans),
    ...ends,
  ]
  if (panel.theory.length > 0) {
    const look = { color: theoryColor, thickness: 1, orient: 'horizontal', opacity: 1 }
    all.push(layer('tick', look, panel.theory, { ...offset, color: { value: theoryColor } }))
  }
  return all
}

/** Boxes from quartile to quartile with the median across, whiskers, and a ring for each run beyond them. */
function boxLayers(data: ChartData, panel: ChartPanel): Spec[] {
  const offset = sideBySide(data)
  const black = { color: { value: ink } }
  const span = (y: string, y2: string): Spec => ({
    ...offset,
    y: { field: y, type: 'quantitative' },
    y2: { field: y2 },
  })
  const outliers = panel.boxes.flatMap(({ x, series, outliers }) => outliers.map((y) => ({ x, series, y })))
  const ring = { type: 'point', shape: 'circle', filled: false, fill: 'white', size: 10, strokeWidth: 0.6, opacity: 1 }
  const ends = ['lowWhisker', 'highWhisker'].map((field) =>
    layer('tick', { thickness: 0.7, size: 5, orient: 'horizontal', opacity: 1 }, panel.boxes, {
      ...offset,
      ...black,
      y: { field, type: 'quantitative' },
    }),
  )
  return [
    layer('rule', { strokeWidth: 0.7 }, panel.boxes, { ...span('lowWhisker', 'highWhisker'), ...black }),
    ...ends,
    layer('bar', { stroke: ink, strokeWidth: 0.6 }, panel.boxes, span('lowQuartile', 'highQuartile')),
    // A bar without height is a line as wide as the box.
    layer('bar', { stroke: ink, strokeWidth: 1.6, fill: ink }, panel.boxes, { ...span('median', 'median'), ...black }),
    { data: { values: outliers }, mark: ring, encoding: { ...offset, ...black } },
  ]
}

/** The bars of a histogram of one series, with their intervals. */
function histogramLayers(chart: ChartSpec, panel: ChartPanel, range: AxisRange): Spec[] {
  const bins = panel.points.filter(({ y }) => y >= range.low)
  const bars = layer('rect', { stroke: ink, strokeWidth: 0.4 }, bins, { x2: { field: 'x2' }, y2: { datum: range.low } })
  const middle = (x: number, x2: number): number => (chart.xScale === 'log' ? Math.sqrt(x * x2) : (x + x2) / 2)
  const intervals = clipped(chart, bins, range)
    .filter(isWide)
    .map((bin) => ({ ...bin, x: middle(Number(bin.x), bin.x2!) }))
  const spans = { color: { value: ink }, y: { field: 'low', type: 'quantitative' }, y2: { field: 'high' } }
  return intervals.length === 0 ? [bars] : [bars, layer('rule', { strokeWidth: 0.7 }, intervals, spans)]
}
