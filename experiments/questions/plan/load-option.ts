import { parseQuantity } from '../../../models/contract/values/quantity.ts'
import { ValueProblem } from '../../../models/contract/values/value-problem.ts'

/** A planned load: a multiple of the usual one, or the total requests per second of all clients. */
export type AskedLoad = { readonly by: number } | { readonly rate: number }

const expected = 'a multiple of the usual load, such as 3x, an increase, such as +50%, or a rate, such as 2700rps'

/**
 * Reads a load: `3x`, `300%`, `+50%`, `2700rps`.
 * @throws {ValueProblem} for anything else, and for no load
 */
export function readLoad(text: string): AskedLoad {
  const [, times] = /^\s*(?:[x×*]\s*)?([\d.]+(?:e[-+]?\d+)?)\s*[x×]?\s*$/i.exec(text) ?? []
  const [, sign, percent] = /^\s*([+-]?)\s*([\d.]+)\s*%\s*$/.exec(text) ?? []
  const isFactor = /[x×*]/i.test(text)
  if (times !== undefined && !isFactor)
    throw new ValueProblem(text, expected, `can be a factor (${text.trim()}x) or a rate (${text.trim()}rps)`)
  const ofPercent = (): number => (sign === '' ? Number(percent) / 100 : 1 + Number(`${sign}${percent}`) / 100)
  const by = times === undefined ? (percent === undefined ? undefined : ofPercent()) : Number(times)
  const value = by ?? rateOf(text)
  if (value > 0 && value < Infinity) return by === undefined ? { rate: value } : { by }
  throw new ValueProblem(text, expected)
}

function rateOf(text: string): number {
  try {
    return parseQuantity(text, '1/s')
  } catch (problem) {
    if (problem instanceof ValueProblem) throw new ValueProblem(text, expected)
    throw problem
  }
}

/**
 * Reads how long a load lasts, in seconds.
 * @throws {ValueProblem} for a load that never comes, or never ends
 */
export function readLasting(text: string): number {
  const seconds = parseQuantity(text, 's')
  if (seconds > 0 && seconds < Infinity) return seconds
  throw new ValueProblem(text, 'a time above 0, such as 10min; omit it for a permanent load')
}
