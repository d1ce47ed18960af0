import { annotationsIn } from './annotations.ts'
import type { ChartData, ChartPanel, ChartPoint } from './chart-data.ts'
import type { ChartSpec } from './chart-spec.ts'
import { hasLogY, isDistribution, isSurvival } from './check-chart.ts'
import { textWidth } from './font.ts'
import { axisGroups, isWithin, limitsOf, panelValues, setLimits, within, withIntervals } from './limits.ts'
import {
  type AxisRange,
  linearRange,
  logRange,
  logTicks,
  niceRange,
  niceStep,
  powerTexts,
  prefixedTexts,
  tickFormat,
  xRange,
} from './scales.ts'
import type { Figure, PanelGrid, Spec } from './spec.ts'
import { inTwoLines } from './text.ts'
import { largest, smallest } from '../extremes.ts'

/** Rough number of ticks on a y axis. */
function yTickCount(grid: PanelGrid): number {
  return Math.max(3, Math.round(grid.height / (4 * grid.look.labelSize)))
}

/** Most ticks that a log y axis has room for. */
function mostLogTicks(grid: PanelGrid): number {
  return Math.min(8, Math.max(4, Math.floor(grid.height / (1.6 * grid.look.labelSize))))
}

/** The ticks that a chart sets for an axis, in the shown unit, with their texts if it sets those too. */
function setTicks(chart: ChartSpec, axis: 'x' | 'y', factor = 1): { value: number; text: string }[] | undefined {
  const given = chart[`${axis}Ticks`]
  const all = Array.isArray(given) ? given.map((value: number) => [value] as const) : given && Object.entries(given)
  return all?.map(([base, text]) => {
    const value = Number((Number(base) * factor).toPrecision(12))
    return { value, text: String(text ?? value) }
  })
}

/** A range that the data suggest, with the ends that the chart sets. */
function limited(range: AxisRange, set: AxisRange, isLog: boolean, mostTicks?: number): AxisRange {
  if (set.low === -Infinity && set.high === Infinity) return range
  let [low, high] = [set.low === -Infinity ? range.low : set.low, set.high === Infinity ? range.high : set.high]
  // All data lie beyond the one end that is set.
  if (low >= high && set.high === Infinity) high = isLog ? 10 * low : low + (Math.abs(low) || 1)
  else if (low >= high) low = isLog ? high / 10 : high - (Math.abs(high) || 1)
  return { low, high, ...(isLog && { ticks: logTicks(low, high, mostTicks) }) }
}

/** One range for each group of panels, so that the panels of a facet can be compared. */
export function yRanges({ chart, data, grid }: Figure): Map<number, AxisRange> {
  const fromZero = chart.kind === 'bar' || chart.kind === 'histogram'
  const across = setLimits(chart, 'x', data.xFactor)
  const isSeen = ({ x }: ChartPoint): boolean => isWithin(across, x)
  const suggested = (all: readonly ChartPanel[], set: AxisRange): AxisRange => {
    const { factor = 1 } = all[0]!
    const isFunction = isDistribution(chart) && chart.kind !== 'histogram'
    if (isFunction && !hasLogY(chart)) return { low: 0, high: factor }
    const panels = all.map((panel) => ({
      ...panel,
      points: panel.points.filter(isSeen),
      theory: panel.theory.filter(isSeen),
    }))
    const limits = limitsOf(panels)
    // The band of a tail's last few observations would take up most of a log axis.
    const points = chart.band === 'none' || (isDistribution(chart) && hasLogY(chart)) ? [] : withIntervals(panels)
    const values = [
      ...panelValues(panels),
      ...points.flatMap((point) => within(limits, point)),
      ...panels.flatMap((panel) => annotationsIn(chart, data, panel).flatMap(({ y }) => y)),
      ...(setTicks(chart, 'y', factor) ?? []).map(({ value }) => value),
      set.low,
      set.high,
    ].filter((value) => isWithin(set, value))
    // The axis of a distribution reaches below its smallest fraction, which would otherwise look like 0.
    const least = isDistribution(chart) ? [smallest(values.filter((value) => value > 0)) / (isFunction ? 1.01 : 2)] : []
    if (hasLogY(chart))
      return logRange([...values, ...least, ...(isFunction ? [factor / 10, factor] : [])], mostLogTicks(grid))
    return niceRange(linearRange(values, fromZero), yTickCount(grid))
  }
  const range = (panels: readonly ChartPanel[]): AxisRange => {
    const set = setLimits(chart, 'y', panels[0]!.factor)
    return limited(suggested(panels, set), set, hasLogY(chart), mostLogTicks(grid))
  }
  return new Map([...axisGroups(data)].map(([group, panels]) => [group, range(panels)]))
}

/** The range of a numeric x axis; undefined for a categorical one. */
export function xAxisRange(chart: ChartSpec, data: ChartData): AxisRange | undefined {
  if (data.xLabels !== undefined) return undefined
  const values = data.panels.flatMap((panel) => {
    // A distribution function that has left the y axis has ended. Other curves keep all their levels.
    const heights = setLimits(chart, 'y', panel.factor)
    const shown = isDistribution(chart) ? panel.points.filter(({ y }) => isWithin(heights, y)) : panel.points
    const own = data.observations === undefined ? shown : withoutHead(chart, shown, panel.factor)
    const points = [...own, ...panel.theory, ...panel.arrows, ...(panel.measured ?? [])]
    return [
      ...points.flatMap(({ x, x2 }) => (x2 === undefined ? [Number(x)] : [Number(x), x2])),
      ...own.flatMap(({ x, xInterval = [] }) => xInterval.filter((end) => end > 0 || Number(x) <= 0)),
      ...annotationsIn(chart, data, panel).flatMap(({ x }) => x.map(Number)),
    ]
  })
  const ticks = (setTicks(chart, 'x', data.xFactor) ?? []).map(({ value }) => value)
  const isLog = chart.xScale === 'log'
  const isNearZero = data.observations !== undefined && !isLog && smallest(values) < largest(values) / 2
  return limited(
    xRange([...values, ...ticks, ...(isNearZero ? [0] : [])], isLog),
    setLimits(chart, 'x', data.xFactor),
    isLog,
  )
}

/** On a log axis the smallest thousandth of the observations can span decades in which a curve shows nothing. */
function withoutHead(chart: ChartSpec, points: readonly ChartPoint[], whole = 1): readonly ChartPoint[] {
  if (chart.xScale !== 'log' || chart.kind === 'histogram' || (hasLogY(chart) && !isSurvival(chart))) return points
  return points.filter(({ y }) => (isSurvival(chart) ? whole - y : y) >= whole / 1000)
}

/** The ticks that a chart sets, as keys of a Vega-Lite axis; undefined if it sets none. */
function ownTicks(chart: ChartSpec, axis: 'x' | 'y', range: AxisRange, factor?: number): Spec | undefined {
  const ticks = setTicks(chart, axis, factor)?.filter(({ value }) => isWithin(range, value))
  if (ticks === undefined) return undefined
  const values = ticks.map(({ value }) => value)
  const isLog = axis === 'x' ? chart.xScale === 'log' : hasLogY(chart)
  const named = Array.isArray(chart[`${axis}Ticks`]) ? shortened(ticks, isLog) : ticks
  const texts = written(named.map(({ value, text }) => [value, text]))
  return { values, tickCount: values.length, ...texts }
}

/** The x channel of every panel. */
export function xEncoding({ chart, data, grid }: Figure): Spec & { axis: Spec } {
  const { labelSize, titleSize, font } = grid.look
  const title = inTwoLines(data.xTitle, grid.width + 20, titleSize, font)
  const range = xAxisRange(chart, data)
  if (data.xLabels !== undefined || range === undefined) {
    const labels = data.xLabels ?? []
    const room = grid.width / labels.length - 2
    const isTight = labels.some((label) => textWidth(label, labelSize, font) > room)
    const angle = isTight
      ? { labelAngle: -35, labelAlign: 'right', labelBaseline: 'middle', labelLimit: 80 }
      : { labelAngle: 0 }
    const isFilled = ['bar', 'box'].includes(chart.kind)
    const bands = isFilled
      ? { paddingInner: 0.25, paddingOuter: 0.15 }
      : { padding: chart.kind === 'heatmap' ? 0 : 0.1 }
    const axis = { title, grid: false, labelOverlap: room < labelSize ? 'greedy' : false, ...angle }
    return { field: 'x', type: 'ordinal', sort: null, scale: { type: 'band', domain: labels, ...bands }, axis }
  }
  const isLog = chart.xScale === 'log'
  const scale = {
    type: isLog ? 'log' : 'linear',
    domain: [range.low, range.high],
    nice: false,
    ...(isLog ? {} : { zero: false }),
  }
  const axis = { title, grid: false, ...(ownTicks(chart, 'x', range, data.xFactor) ?? xTicks(data, range, grid)) }
  return { field: 'x', type: 'quantitative', scale, axis }
}

/**
 * On a log axis the simulated levels, or every second or third of them, are better ticks than powers of ten; and a
 * level that is alone needs no others.
 */
function xTicks(data: ChartData, range: AxisRange, grid: PanelGrid): Spec {
  const format = tickFormat(range)
  if (range.ticks === undefined && data.xTicks?.length !== 1) {
    let tickCount = Math.min(10, Math.max(3, Math.round(grid.width / (3.5 * grid.look.labelSize))))
    while (tickCount > 2 && isCrowded(range, tickCount, grid)) tickCount--
    // Integer levels, such as numbers of servers, get no fractional ticks.
    const areWhole = data.xTicks?.every(({ value }) => Number.isInteger(value)) ?? false
    const isShort = range.high - range.low < tickCount
    return { ...numbered(format), tickCount, ...(areWhole && isShort ? { tickMinStep: 1 } : {}) }
  }
  if (data.xTicks === undefined) return { values: range.ticks, ...tickTexts(range.ticks ?? [], true, format) }
  const levels = data.xTicks.filter(({ value }) => isWithin(range, value))
  // Levels such as 1 MiB carry a unit of their own.
  const areNumbers = levels.every(({ text }) => !Number.isNaN(Number(text)))
  const named = areNumbers ? shortened(levels, range.ticks !== undefined) : levels
  const thinned = (some: readonly Tick[]): readonly Tick[] =>
    withRoom(some, grid.width / Math.log(range.high / range.low), grid.look)
  // Thinning must not drop most of the decades that were simulated.
  const decades = named.filter(({ value }) => value.toExponential().startsWith('1e'))
  const lost = decades.filter((tick) => !thinned(named).includes(tick))
  const ticks = thinned(lost.length > Math.max(2, decades.length / 2) ? decades : named)
  const texts = written(ticks.map(({ value, text }) => [value, text]))
  return { values: ticks.map(({ value }) => value), ...texts, labelOverlap: false }
}

/** Whether the labels of a linear x axis would touch. The chart library would then drop some, at uneven distances. */
function isCrowded({ low, high }: AxisRange, tickCount: number, { width, look }: PanelGrid): boolean {
  const { step, power } = niceStep((high - low) / tickCount)
  const distance = step * power
  const last = [0, 1].map((back) => String(Number(((Math.floor(high / distance) - back) * distance).toPrecision(12))))
  const widths = prefixedTexts(last).map((text) => textWidth(text, look.labelSize, look.font))
  return (width * distance) / (high - low) < largest(widths) + 3
}

/** Numbers in their short form: 2M, or powers of ten where they are tiny or all are such powers. */
function shortened(ticks: readonly Tick[], isLog: boolean): Tick[] {
  const powers = powerTexts(
    ticks.map(({ value }) => value),
    isLog,
  )
  const texts = ticks.map(({ text }) => text)
  const prefixed = prefixedTexts(texts)
  const hasPowers = powers !== undefined && (prefixed === texts || texts.every((text) => /^[0.]*10*$|e/.test(text)))
  return ticks.map(({ value }, i) => ({ value, text: hasPowers ? powers.get(value)! : prefixed[i]! }))
}

/** How ticks are written: as powers of ten where that is shorter, else in a number format. */
function tickTexts(ticks: readonly number[], isLog: boolean, format: string): Spec {
  const powers = powerTexts(ticks, isLog)
  return powers === undefined ? numbered(format) : written([...powers])
}

/** Ticks in a d3 number format. The SI format `~s` would write zero as `0M`, so zero gets a label of its own. */
function numbered(format: string): Spec {
  return format === '~s' ? { format, labelExpr: 'datum.value === 0 ? "0" : datum.label' } : { format }
}

/** Ticks with texts of their own. */
function written(texts: readonly (readonly [value: number, text: string])[]): Spec {
  return { labelExpr: `${JSON.stringify(Object.fromEntries(texts))}[datum.value]` }
}

type Tick = NonNullable<ChartData['xTicks']>[number]

/**
 * The ticks that have room for their labels on a log axis, from the left. The longest label decides for all, so that
 * levels at equal distances keep a regular choice.
 * @param pointsPerUnit Length of one unit of the natural logarithm, in points.
 */
function withRoom(
  ticks: readonly Tick[],
  pointsPerUnit: number,
  { labelSize, font }: PanelGrid['look'],
): readonly Tick[] {
  const needed = largest(ticks.map(({ text }) => textWidth(text, labelSize, font))) + 3
  const kept: Tick[] = []
  for (const tick of ticks) {
    const before = kept.at(-1)
    if (before === undefined || Math.log(tick.value / before.value) * pointsPerUnit >= needed) kept.push(tick)
  }
  return kept
}

/** The y channel of a panel; only the first of a row has labels and a title. */
export function yEncoding({ chart, data, grid }: Figure, panel: ChartPanel, range: AxisRange, isFirst: boolean): Spec {
  const title = isFirst ? inTwoLines(panel.yTitle, grid.height + 10, grid.look.titleSize, grid.look.font) : null
  if (data.yLabels !== undefined) {
    // The first level stands at the bottom, where an axis starts.
    const scale = { type: 'band', domain: data.yLabels.toReversed(), padding: 0 }
    const axis = { title, labels: isFirst, ticks: isFirst, grid: false, labelLimit: 80 }
    return { y: { field: 'y', type: 'ordinal', sort: null, scale, axis } }
  }
  const isLog = hasLogY(chart)
  const domain = [range.low, range.high]
  const scale = isLog ? { type: 'log', domain, nice: false } : { type: 'linear', domain, nice: false, zero: false }
  const format = tickFormat(range)
  const isCount = chart.kind === 'histogram' && data.observations === undefined && !isLog
  const ticks =
    range.ticks === undefined || isCount
      ? { tickCount: yTickCount(grid), ...numbered(format), ...(isCount ? { tickMinStep: 1 } : {}) }
      : // Without a count of its own the chart library would leave every second tick out.
        { values: range.ticks, tickCount: range.ticks.length, ...tickTexts(range.ticks, isLog, format) }
  const axis = { title, labels: isFirst, grid: true, ...(ownTicks(chart, 'y', range, panel.factor) ?? ticks) }
  return { y: { field: 'y', type: 'quantitative', scale, axis } }
}
