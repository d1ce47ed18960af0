import { formatQuantity, parseQuantity } from '../../../models/framework/values/quantity.ts'
import { ValueProblem } from '../../../models/framework/values/value-problem.ts'
import { ExpressionProblem, parseExpression, UnknownName } from '../../../experiments/study/expression/expression.ts'
import type { Formula } from './formula.ts'
import type { Vocabulary } from './vocabulary.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/**
 * Reads a value of a level: a number with or without a unit, or an expression of parameters. The level is what must
 * reach a target in a rare-event question, such as the length of a queue.
 * @throws with the option and what is wrong
 */
export function readAmount(option: string, given: string | number, level: Formula, { values }: Vocabulary): number {
  const text = String(given).trim()
  const unit = level.only?.unit
  try {
    if (unit !== undefined && /^[-+]?[\d.]+\s*[\p{L}%]+$/u.test(text)) return parseQuantity(text, unit)
    const value = parseExpression(text, Object.keys(values)).evaluate(values)
    if (typeof value === 'number') return value
    throw new ExpressionProblem(`it is ${value}; expected a number`, 0)
  } catch (problem) {
    if (problem instanceof ValueProblem) throw new Error(`${option} ${problem.message}.`, { cause: problem })
    if (!(problem instanceof ExpressionProblem)) throw problem
    const reason =
      problem instanceof UnknownName
        ? `${problem.brief} Expected a number, or an expression of parameters`
        : problem.message
    throw new Error(`${option} ${text || '""'}: ${reason}.`, { cause: problem })
  }
}

/** Seconds. */
export const year = 365 * 86_400

/**
 * Reads a duration, which may be in years (of 365 days) or months (a twelfth of that).
 * @throws with the option and what is wrong
 */
export function readDuration(option: string, given: string | number): number {
  const text = String(given).trim()
  const [, digits, unit = ''] = /^([\d.]+(?:e\d+)?)\s*(y|yrs?|years?|months?)$/i.exec(text) ?? []
  try {
    const seconds =
      digits === undefined ? parseQuantity(text, 's') : (Number(digits) * year) / (/^m/i.test(unit) ? 12 : 1)
    if (seconds >= 0 && seconds < Infinity) return seconds
  } catch (problem) {
    if (!(problem instanceof ValueProblem)) throw problem
    throw new Error(`${option} ${problem.message}.`, { cause: problem })
  }
  throw new Error(`${option} ${text}: expected a duration >= 0, such as 10min or 1y.`)
}

/** A value of a level as the user would write it: `30`, `250ms`. */
export const shownLevel = (value: number, unit = ''): string =>
  formatQuantity(Number.isInteger(value) ? value + 0 : toDigits(value, 5), unit)

/** Formats a level as the splitting algorithms hold it. They know only rising levels, so a falling one is negated. */
export const shownStage =
  (falls: boolean, unit: string | undefined) =>
  (level: number): string =>
    shownLevel(falls ? -level : level, unit)

/** Three significant digits: `0.0312`, `9.31e-10`, `4.2e12`. */
export function shownNumber(value: number): string {
  const rounded = toDigits(value, 3)
  const isPlain = rounded === 0 || (rounded >= 0.001 && rounded < 1e6)
  return isPlain ? String(rounded) : rounded.toExponential().replace('+', '')
}

const spans: readonly (readonly [seconds: number, name: string])[] = [
  [year, 'year'],
  [86_400, 'day'],
  [3600, 'h'],
  [60, 'min'],
  [1, 's'],
  [0.001, 'ms'],
]

/** A duration in the largest unit that suits it: `270 years`, `3.5 h`. */
export function shownDuration(seconds: number): string {
  const [size, name] = spans.find(([least]) => seconds >= least) ?? spans.at(-1)!
  const count = shownNumber(seconds / size)
  return `${count} ${name}${size >= 86_400 && count !== '1' ? 's' : ''}`
}
