import { hasLogY } from '../../../../analysis/chart/check-chart.ts'
import { type AxisRange, linearRange, logRange, niceRange, place, xRange } from '../../../../analysis/chart/scales.ts'
import { lawUnit, levelUnit, shownUnit } from '../../../../analysis/chart/units.ts'
import { largest, smallest } from '../../../../models/framework/values/extremes.ts'
import { mayBeShare } from '../../../../analysis/metric-kind.ts'
import type { PlainValue } from '../../../../analysis/record.ts'
import { numberText } from '../words/estimates.ts'
import { type Figure, type Sheet, xLabel } from './figure.ts'
import { levelAmong, levelText, metricUnit, withUnitOnce } from './texts.ts'

export interface Tick {
  /** From 0 to 1 along the axis. */
  readonly at: number
  readonly text: string
}

export interface Axis {
  /** The position of a value: from 0 to 1 within the range of the axis. */
  place(value: PlainValue): number
  readonly ticks: readonly Tick[]
  readonly title: string
}

/** About how many pixels a text takes at 12 px, in the widest of the page's fonts. */
export const widthOf = (text: string): number =>
  Array.from(text).reduce(
    (sum, letter) =>
      sum + (/[ .,:;'|()iljtfr-]/.test(letter) ? 4.2 : /[A-Zmw%]/.test(letter) ? 9.6 : /\d/.test(letter) ? 7.8 : 7.2),
    0,
  )

/** Whether a chart has bars, which start at 0. */
export const hasBars = ({ chart, hasCategories, sheets }: Figure): boolean =>
  hasCategories && chart.kind !== 'box' && !hasLogY(chart) && sheets.every(({ lines }) => lines.length === 1)

/**
 * The values that the y axis must cover. Confidence intervals are clipped to the range of the quantity, such as 0 to 1
 * for a share. Closed-form values far from the simulated ones are left out.
 */
function heightsOf({ chart, sheets }: Figure, { group, metric }: Sheet): number[] {
  const lines = sheets.filter((sheet) => sheet.group === group).flatMap((sheet) => sheet.lines)
  const dots = lines.flatMap((line) => line.dots).filter(({ y }) => y !== Infinity)
  const values = dots.flatMap(({ y, box }) => (box ? [box.lowWhisker, box.highWhisker, ...box.outliers] : y))
  const least = smallest(values)
  const most = largest(values)
  const floor = hasLogY(chart) ? least / 2 : least >= 0 ? 0 : -Infinity
  const ceiling = mayBeShare(metric, [most]) ? 1 : Infinity
  const ends =
    chart.band === 'none' ? [] : dots.flatMap(({ low, high }) => [Math.max(floor, low), Math.min(ceiling, high)])
  const forms = lines.flatMap(({ theory }) => theory.map(({ y }) => y))
  const isNear = (y: number): boolean =>
    dots.length === 0 || (hasLogY(chart) ? y <= 10 * most && y >= least / 10 : y <= 1.5 * most)
  return [...values, ...ends, ...forms.filter(isNear)]
}

/** A range with round ticks, which ends with the values where its last tick would be far above them. */
function snug(range: AxisRange, tickCount: number): AxisRange {
  const nice = niceRange(range, tickCount)
  const { ticks = [] } = nice
  const isLoose = ticks.length > 3 && nice.high - range.high > 0.6 * (ticks[1]! - ticks[0]!)
  return isLoose ? { low: nice.low, high: range.high, ticks: ticks.slice(0, -1) } : nice
}

/** Times and shares carry their unit on each tick; other units stand in the title. */
export function yAxis(figure: Figure, sheet: Sheet): Axis {
  const { chart, model } = figure
  const values = heightsOf(figure, sheet)
  const isLog = hasLogY(chart)
  const { unit, factor } = metricUnit(model, sheet.metric, values)
  const isTime = sheet.metric.unit === 's'
  const shown = values.map((value) => value * factor)
  // A flat curve would stand in the middle of its axis, and 100 % below 150 %.
  const fromZero = hasBars(figure) || chart.kind === 'histogram' || smallest(values) === largest(values)
  const range = isLog ? logRange(shown, 5) : snug(linearRange(shown, fromZero), unit === '%' ? 2.5 : 3.5)
  const tickText = (tick: number): string => {
    const tickUnit = isTime && isLog && factor >= 1 ? shownUnit('s', [Math.min(1, tick / factor)]) : { unit, factor }
    return (
      numberText((tick / factor) * tickUnit.factor) +
      (unit === '%' || (isTime && tick !== 0) ? ` ${tickUnit.unit}` : '')
    )
  }
  return {
    place: (value) => (isLog && Number(value) <= 0 ? 0 : place(range, isLog, Number(value) * factor)),
    ticks: (range.ticks ?? [range.low, range.high]).map((tick) => ({
      at: place(range, isLog, tick),
      text: tickText(tick),
    })),
    title: isTime || unit === '%' ? sheet.title : withUnitOnce(sheet.title, chart.facet === undefined ? unit : ''),
  }
}

/** The ticks that have room for their texts, from the left. */
function withRoom(ticks: readonly Tick[], width: number): Tick[] {
  const needed = largest(ticks.map(({ text }) => widthOf(text))) + 10
  const kept: Tick[] = []
  for (const tick of ticks) if (kept.length === 0 || (tick.at - kept.at(-1)!.at) * width >= needed) kept.push(tick)
  return kept
}

/** @param width in pixels */
export function xAxis(figure: Figure, width: number): Axis {
  const { chart, model, x, levels, hasCategories, sheets } = figure
  const label = xLabel(figure)
  if (hasCategories) {
    const middle = (level: PlainValue): number =>
      levels.includes(level) ? (levels.indexOf(level) + 0.5) / levels.length : NaN
    const ticks = levels.map((level) => ({ at: middle(level), text: levelAmong(model, x.name, level, levels) }))
    const law = lawUnit(x.unit, levels)?.law
    return { place: middle, ticks, title: law === undefined ? label : `${label}, ${law}` }
  }
  const isLog = chart.xScale === 'log'
  const drawn = sheets.flatMap(({ lines }) =>
    lines.flatMap(({ dots }) => dots.flatMap((dot) => [dot.x, dot.x2 ?? dot.x])),
  )
  const values = (x.is === 'factor' ? levels : x.is === 'time' ? [0, ...drawn] : drawn)
    .map(Number)
    .filter((value) => !isLog || value > 0)
  const areShares = x.is === 'factor' && levels.every((level) => levelText(model, x.name, level).endsWith('%'))
  const ofFactor = areShares ? { unit: '%', factor: 100 } : (isLog ? levelUnit : shownUnit)(x.unit, values)
  const isMinutes = x.is === 'time' && ofFactor.unit === 's' && largest(values) > 600
  const shown = isMinutes
    ? { unit: 'min', factor: 1 / 60 }
    : x.is === 'metric'
      ? metricUnit(model, x, values)
      : ofFactor
  const range = xRange(
    values.map((value) => value * shown.factor),
    isLog,
  )
  const at = (value: PlainValue): number => place(range, isLog, Number(value) * shown.factor)
  const tickOf = (value: number): Tick => ({
    at: at(value),
    text: shown.text?.(value) ?? numberText(value * shown.factor),
  })
  const atLevels = withRoom(values.map(tickOf), width)
  const areWhole = x.is === 'factor' && shown.factor === 1 && values.every(Number.isInteger)
  const round = (range.ticks ?? niceRange(range, Math.max(5, width / 80)).ticks ?? [])
    .filter((tick) => tick >= range.low && tick <= range.high && (!areWhole || Number.isInteger(tick)))
    .map((tick) => tickOf(tick / shown.factor))
  const usesLevels = x.is === 'factor' && (isLog || atLevels.length === values.length)
  return { place: at, ticks: usesLevels ? atLevels : withRoom(round, width), title: withUnitOnce(label, shown.unit) }
}
