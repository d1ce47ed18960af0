import { type ShownUnit, shownUnit } from '../../../../analysis/chart/units.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import { isShare } from '../words.ts'
import { behind } from '../words/amounts.ts'
import { observed, type IntervalValues } from './run.ts'
import { roundedLine } from '../system/paths.ts'

/** Pixels left of the plot, for the labels of the axis and for Play; the same as `--gutter`. */
export const gutter = 44

/** Outside systems, a share that peaks below this, such as an unavailability, gets an axis that ends near its peak. */
const small = 0.25

/** From times and values to pixels. */
export interface Scales {
  readonly x: (time: number) => number
  readonly y: (value: number) => number
}

/** An axis from 0 with a tick at its middle and at its top. */
export interface ValueAxis {
  readonly top: number
  readonly label: (value: number) => string
}

/** @param peak the largest value that it has to hold */
export const valueAxis = (model: Model, metric: string, peak: number): ValueAxis =>
  valueAxisOf(isShare(model, metric) ? '%' : model.metrics[metric]!.unit, peak, model.system ? 0 : small)

/**
 * @param base the unit of the values; `%` for shares, whose axis goes up to 100 % at least
 * @param fitsBelow a peak below which the axis of shares ends near it
 */
export function valueAxisOf(base: string, peak: number, fitsBelow = 0): ValueAxis {
  if (base === '%' && peak <= 1 + 1e-9 && !(peak > 0 && peak < fitsBelow))
    return { top: 1, label: (value) => `${value * 100} %` }
  const unitAt = (value: number): ShownUnit => (base === '%' ? { unit: base, factor: 100 } : shownUnit(base, [value]))
  const top = roundUp(peak > 0 ? peak * unitAt(peak).factor : 2) / unitAt(peak).factor
  // A peak of 900 ms gives a top of 1 s.
  const { unit, factor } = unitAt(top)
  // The name of the curve says what is counted.
  const isCount = unit === base && /^[a-z]{3,}$/.test(unit) && unit !== 'bit'
  // A unit that has a prefix gets no second one.
  const notation = factor === 1 ? 'compact' : 'standard'
  const label = (value: number): string =>
    (value * factor).toLocaleString('en', { notation, maximumSignificantDigits: 3 }).replace('K', 'k') +
    (isCount ? '' : behind(unit.replace(/^[a-z]{4,}\//, '1/')))
  return { top, label }
}

/** The next number whose half is round too. */
function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value))
  return power * [1, 1.2, 1.6, 2, 3, 4, 5, 6, 8, 10].find((size) => size * power >= value * (1 - 1e-9))!
}

export type Point = readonly [x: number, y: number]

/** A curve goes on across so many intervals without a value. */
const bridged = 2

/** The stretches of a curve between times without a value. A value stands in the middle of its interval. */
export function stretchesOf(values: IntervalValues, horizon: number, { x, y }: Scales): Point[][] {
  const stretches: Point[][] = []
  const step = horizon / values.length
  const isEmpty = (from: number): boolean => observed(values.slice(Math.max(0, from), from + bridged + 1)).length === 0
  for (const [i, value] of values.entries()) {
    if (value === null) continue
    if (i === 0 || isEmpty(i - bridged - 1)) stretches.push([[x(i * step), y(value)]])
    stretches.at(-1)!.push([x((i + 0.5) * step), y(value)])
    if (isEmpty(i + 1)) stretches.at(-1)!.push([x((i + 1) * step), y(value)])
  }
  return stretches
}

export const linePath = (stretches: readonly Point[][]): string => stretches.map(roundedLine).join('')

/** The area between a curve and a horizontal line. */
export const areaPath = (stretches: readonly Point[][], level: number): string =>
  stretches.map((points) => `${roundedLine(points)}V${level}H${points[0]![0].toFixed(1)}Z`).join('')
