import { lawOf, lawUnit, levelUnit, type ShownUnit, shownUnit } from '../../../../analysis/chart/units.ts'
import { failuresBeside } from '../../../../analysis/format.ts'
import type { PlainValue, Quantity } from '../../../../analysis/record.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import { isShare, valueInWords } from '../words.ts'
import { behind } from '../words/amounts.ts'
import { isWide, numberText, toInterval, withInterval } from '../words/estimates.ts'
import { amountOf, counts } from '../words/values.ts'
import { type Dot, hasFailures } from './plot.ts'

/** The unit in which values of a metric read best; shares are in per cent. */
export const metricUnit = (model: Model, { name, unit }: Quantity, values: readonly number[]): ShownUnit =>
  isShare(model, name) ? { unit: '%', factor: 100 } : shownUnit(unit, values)

/** A label with a unit, unless it says it already: `Timeout, ms`, `Requests per second`, `Shards`. */
export function withUnitOnce(label: string, unit: string): string {
  const words = unit === '1/s' ? 'per second' : unit
  const says = (some: string): boolean => ` ${label.toLowerCase()} `.includes(` ${some.toLowerCase()} `)
  const isSaid = unit === '' || unit === '1' || says(words) || (/^[a-z]{4,}\/s$/.test(unit) && says('per second'))
  const isCount = /^[a-z]{3,}s$/.test(unit) && counts(label)
  return isSaid || isCount ? label : `${label}, ${words}`
}

/** An estimate to two digits of its interval: `31.4 ± 1.2 ms`, or `99.8 % (99.1 to 100.0)` where the interval is lopsided. */
function estimateText(model: Model, metric: Quantity, { y, low, high, hasInterval, box }: Dot): string {
  if (y === Infinity) return 'grows without bound'
  const { unit, factor } = metricUnit(model, metric, [y])
  const half = ((high - low) / 2) * factor
  if (!hasInterval || !isWide(y * factor, half)) return numberText(y * factor, 4) + behind(unit)
  const text = (value: number): string => toInterval(value * factor, half)
  const isEven = box === undefined && Math.abs(high + low - 2 * y) * factor < 0.2 * half
  if (isEven) return withInterval(y * factor, half) + behind(unit)
  return `${text(y)}${behind(unit)} (${text(low)} to ${text(high)})`
}

/** The same, and of a latency the failures that it hides: `98 ± 2 ms (37 % fail)`. */
export const dotText = (model: Model, metric: Quantity, dot: Dot): string =>
  estimateText(model, metric, dot) + failuresBeside(dot.failed ?? 0, dot.wrong).replaceAll(' %', '\u00A0%')

/**
 * How many times as large one estimate is as another, `2.8×`. It is empty where their intervals overlap, nothing is to divide,
 * or one hides failures.
 */
export function ratioText(dot: Dot, base: Dot): string {
  const isApart = dot.low > base.high || dot.high < base.low
  const ratio = dot.y / base.y
  if (hasFailures(dot) || hasFailures(base)) return ''
  if (!isApart || !(dot.low > 0 && base.low > 0) || !Number.isFinite(ratio)) return ''
  const text = numberText(ratio, Math.abs(ratio - 1) < 0.25 ? 3 : 2)
  return text === '1' ? '' : `${text}×`
}

/** A level alone, with its unit unless that only names what is counted: `400/s`, `10 ms`, `3`, `least loaded`. */
export function levelText(model: Model, name: string, level: PlainValue): string {
  const parameter = model.parameters[name]!
  if (typeof level === 'boolean') return level ? 'on' : 'off'
  if (typeof level !== 'number' || !Number.isFinite(level) || parameter.unit === '1')
    return amountOf(name, parameter, level).replace(/@[0-9a-f]{16}\b/g, '')
  const { unit, factor } = levelUnit(parameter.unit, [level])
  return numberText(level * factor) + (/^[a-z -]{4,}$/.test(parameter.unit) ? '' : behind(unit))
}

/** The same among other levels: of distributions that differ only in their mean, that mean. */
export function levelAmong(model: Model, name: string, level: PlainValue, levels: readonly PlainValue[]): string {
  return levelText(model, name, lawUnit('', levels) === undefined ? level : lawOf(level)![1])
}

/** Letters of a label beside a curve, at most, for it to name its parameter too. */
const longestLabel = 16

/** Labels of curves: `3 attempts` where all are as short as that, else the levels alone. */
export function levelLabel(model: Model, name: string, level: PlainValue, levels: readonly PlainValue[]): string {
  const areShort = levels.every(
    (one) => typeof one !== 'boolean' && valueInWords(model, name, one).length <= longestLabel,
  )
  return areShort ? valueInWords(model, name, level) : levelAmong(model, name, level, levels)
}
