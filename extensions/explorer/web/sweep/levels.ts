import { shownUnit } from '../../../../analysis/chart/units.ts'
import { readFactor, withoutRepeats } from '../../../../experiments/study/factors/factors.ts'
import { Place } from '../../../../experiments/study/text/place.ts'
import { StudyError } from '../../../../experiments/study/text/study-error.ts'
import type { Parameter, PlainValue } from '../../../../models/framework/parameters/parameter.ts'
import { excessOf } from '../fields/excess.ts'
import { parsed } from '../words/values.ts'
import { writtenLevels } from '../../../../experiments/study/factors/written-levels.ts'
import { toDigits } from '../../../../models/framework/values/numbers.ts'

/** Rewords an error of the study reader for an input field: `Servers[0] ...` becomes `Level 1 ...`. */
function inField(message: string, label: string): string {
  if (!message.startsWith(label)) return message
  const rest = message.slice(label.length)
  const [inner, item, key = ''] = /^\[(\d+)]|^\.(\w+)/.exec(rest) ?? []
  if (inner === undefined) return message
  const what = item ? `Level ${Number(item) + 1}` : `The ${{ log: 'range', points: 'number of points' }[key] ?? key}`
  return what + rest.slice(inner.length)
}

/** A parameter that first refuses a count that is too large for a page, as its field does. */
const onPage = (parameter: Parameter): Parameter => ({
  ...parameter,
  parse(given) {
    const excess = excessOf(parameter, Number(given))
    if (excess !== undefined) throw new StudyError(excess, '')
    return parameter.parse(given)
  },
})

/**
 * Reads levels as a study file does.
 * @param label what messages call the parameter
 * @throws {StudyError} with the message that a study file would get
 */
export function readLevels(parameter: Parameter, label: string, text: string): readonly PlainValue[] {
  const written = writtenLevels(text)
  const error = (_: unknown, message: string): StudyError => new StudyError(inField(message, label), '')
  if (Array.isArray(written) && written.length === 0)
    throw error([], `${label} has no levels; expected a list or a range`)
  const source = { file: 'study', content: { [label]: written }, error, place: () => undefined }
  const place = new Place(source).at(label)
  return withoutRepeats(place, readFactor(place, onPage(parameter), false)).levels
}

/** Levels as text that `readLevels` reads back. */
export const levelsText = (parameter: Parameter, levels: readonly PlainValue[]): string =>
  levels.map((level) => parameter.format(level)).join(', ')

/** Numbers that people choose, up to ten. */
const round = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10]

function nearestRound(value: number): number {
  const power = Math.floor(Math.log10(value))
  const digits = value / 10 ** power
  const nearest = round.reduce((best, one) => (Math.abs(one - digits) < Math.abs(best - digits) ? one : best))
  return Number(`${nearest}e${power}`)
}

/** Round numbers from half of a value to twice as much; shares from 0 to 1; a few small ones where there is no value to go by. */
function around({ kind, unit }: Parameter, value: PlainValue, count: number): number[] {
  const places = Array.from({ length: count }, (_, i) => i / (count - 1))
  const isShare = kind === 'real' && unit === '1'
  if (typeof value !== 'number' || value <= 0 || value === Infinity)
    return (isShare ? [0, 0.05, 0.1, 0.2, 0.5] : [1, 2, 5, 10, 20]).slice(0, count - 1)
  if (isShare && value >= 0.2 && value < 1) return places.map((place) => Number((0.2 + 0.6 * place).toFixed(2)))
  const { factor } = shownUnit(unit, [value])
  const levels = places.map((place) => toDigits(nearestRound(value * factor * 2 ** (2 * place - 1)) / factor, 12))
  // Drops levels within 11 % of the present value, which the caller adds.
  const others = levels.filter((level) => Math.abs(level / value - 1) > 0.11)
  return kind === 'integer' ? [...others.map(Math.round), ...(value === 1 ? [3, 4].slice(0, count - 2) : [])] : others
}

/**
 * Levels to begin with, the present value among them.
 * @param count about how many, at least 3
 */
export function suggestedLevels(parameter: Parameter, value: PlainValue, count: number): PlainValue[] {
  const { kind, choices } = parameter
  if (kind === 'boolean') return [false, true]
  if (kind === 'choice') return [...new Set([...choices, value])]
  if (kind !== 'real' && kind !== 'integer') return [value]
  return withLevel(
    around(parameter, value, count).filter((level) => parsed(parameter, level) === level),
    value,
  )
}

/** Levels with one more, each once: numbers in ascending order, then words. */
export function withLevel(levels: readonly PlainValue[], value: PlainValue): PlainValue[] {
  const all = [...new Set([...levels, value])]
  const numbers = all.filter((level) => typeof level === 'number').toSorted((a, b) => a - b)
  return [...numbers, ...all.filter((level) => typeof level !== 'number')]
}
