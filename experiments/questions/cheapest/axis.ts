import { caught, ValueProblem } from '../../../models/contract/values/value-problem.ts'
import type { Parameter, PlainValue } from '../../../models/definition.ts'
import { numberOf } from '../../study/expression/expression-functions.ts'
import type { DesignFactor } from '../../study/design/space.ts'
import type { Assignment } from '../../study/design.ts'
import { lastWhere } from './last-where.ts'
import { hull, type Known } from './ranges.ts'

/** A factor that is searched, or several that vary together. Its levels are numbered from 0. */
export interface Axis {
  readonly names: readonly string[]
  /** Levels at the start of the search. */
  readonly count: number
  /** Levels that it may grow to; `count` where the user has given them. */
  readonly most: number
  /** Whether its levels are numbers in ascending or descending order. */
  readonly isSorted: boolean
  /** Whether the user has given its levels. */
  readonly isGiven: boolean
  at(level: number): Assignment
  /** What is known of one of its parameters from one level to another. */
  between(name: string, first: number, last: number): Known
}

/** A default range ends at this multiple of the present value, but no earlier than at `least`. It can be doubled a few times. */
export const defaultRange = { times: 4, least: 16, doublings: 6 }

/** Factors with the levels that the user has given, in ascending order of the first one where these are numbers. */
export function givenAxis(factors: readonly DesignFactor[]): Axis {
  const { levels } = factors[0]!
  const isSorted = levels.every((level) => numberOf(level) !== undefined)
  const order = levels.map((_, i) => i)
  if (isSorted) order.sort((a, b) => numberOf(levels[a]!)! - numberOf(levels[b]!)!)
  const rows = order.map((i) => Object.fromEntries(factors.map((factor) => [factor.name, factor.levels[i]!])))
  return {
    names: factors.map(({ name }) => name),
    count: rows.length,
    most: rows.length,
    isSorted,
    isGiven: true,
    at: (level) => rows[level]!,
    between: (name, first, last) =>
      first === last
        ? rows[first]![name]!
        : hull(rows.slice(first, last + 1).map((row) => numberOf(row[name]!) ?? NaN)),
  }
}

/** An integer parameter without given levels: from its smallest value on. @param present its value in the study */
export function defaultAxis(name: string, parameter: Parameter, present: PlainValue): Axis {
  const accepts = (value: number): boolean => caught(ValueProblem, () => parameter.parse(value)) === value
  const isNoLimit = caught(ValueProblem, () => parameter.parse('unlimited')) === 0
  const inside = typeof present === 'number' && !(isNoLimit && present === 0) ? present : 1
  const lowest = Math.min(inside, isNoLimit ? 1 : 0)
  const first = inside - lastWhere(0, inside - lowest, (less) => accepts(inside - less))
  const count = Math.max(defaultRange.least, defaultRange.times * inside) - first + 1
  const most = 1 + lastWhere(0, count * (1 << defaultRange.doublings) - 1, (level) => accepts(first + level))
  return {
    names: [name],
    count: Math.min(count, most),
    most,
    isSorted: true,
    isGiven: false,
    at: (level) => ({ [name]: first + level }),
    between: (_, from, to) => (from === to ? first + from : { low: first + from, high: first + to }),
  }
}

/** The same levels from the last to the first. */
export function reversed(axis: Axis): Axis {
  const top = axis.count - 1
  return {
    ...axis,
    at: (level) => axis.at(top - level),
    between: (name, first, last) => axis.between(name, top - last, top - first),
  }
}

/**
 * The share of a level in the probability of error. The shares of all levels that an axis can ever have add up to at most 1, so that growing
 * does not spend more than was promised.
 */
export function shareOf({ count, most }: Axis, level: number): number {
  if (most === count) return 1 / count
  if (level < count) return 0.75 / count
  let added = count
  while (2 * added <= level) added *= 2
  return 0.25 / defaultRange.doublings / added
}
