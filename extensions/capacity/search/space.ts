import { caught, ValueProblem } from '../../../models/framework/values/value-problem.ts'
import type { Assignment } from '../../../experiments/study/factors/design.ts'
import { StudyError } from '../../../experiments/study/text/study-error.ts'
import type { Parameter, PlainValue } from '../../../models/framework/model/definition.ts'
import { numberOf } from '../../../experiments/study/expression/expression-functions.ts'
import type { DesignFactor } from '../../../experiments/study/design/space.ts'
import type { Cost } from './cost.ts'
import { hull, type ValueOrRange } from './ranges.ts'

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
  /** For copies: whether each level adds the same number to every zone. */
  readonly isEven?: boolean
  at(level: number): Assignment
  /** What is known of one of its parameters from one level to another. */
  between(name: string, first: number, last: number): ValueOrRange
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

/**
 * An integer parameter without given levels: from its smallest value on.
 * @param present its value in the study
 */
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
  // The initial levels share three quarters. Each doubling gets an equal part of the rest, for the levels that it adds.
  if (level < count) return 0.75 / count
  let added = count
  while (2 * added <= level) added *= 2
  return 0.25 / defaultRange.doublings / added
}

/** One candidate of the search: for each axis, the index of its level. */
export type Design = readonly number[]

/** What the study says of every design. */
export interface DesignRules {
  readonly cost: Cost
  /** Whether one more copy can be worse with these parameters. */
  needsEvenZones?(values: Assignment): boolean
  /** The parameters at some levels, before anything is derived. */
  constantsOf(row: Assignment): Assignment
  /**
   * The same with what is derived, variables included.
   * @throws {StudyError} if that fails
   */
  scopeOf(row: Assignment): Assignment
  /** Every parameter of the model, or a sentence that says why these levels cannot be run. */
  parametersOf(row: Assignment): Assignment | string
}

/** The designs of one search. A higher level of an ordered axis costs more, and is assumed to be no worse. */
export class Space {
  /** Levels of the factors that are not searched. */
  readonly scenario: Assignment
  readonly axes: readonly Axis[]
  /** The present number of levels of each axis. The search changes it, between `Axis.count` and `Axis.most`. */
  readonly counts: number[]
  /**
   * For each axis, whether a design that misses the objective rules out lower levels. The search clears it where more
   * turns out to be worse, and `--exhaustive` clears it for all axes.
   */
  readonly isOrdered: boolean[]
  readonly #rules: DesignRules
  readonly #constants: Assignment

  /** @throws when the cost cannot be computed, or falls along an axis that has no given end */
  constructor(rules: DesignRules, scenario: Assignment, axes: readonly Axis[]) {
    this.#rules = rules
    this.scenario = scenario
    this.#constants = rules.constantsOf(scenario)
    this.axes = axes
    this.counts = axes.map(({ count }) => count)
    const slopes = axes.map((_, i) => this.#slope(i))
    const isUneven = ({ names, isEven = false }: Axis): boolean =>
      !isEven && names.some((name) => name.endsWith('.copies')) && rules.needsEvenZones?.(this.#constants) === true
    this.isOrdered = axes.map((axis, i) => axis.isSorted && slopes[i] !== 0 && !isUneven(axis))
    this.axes = axes.map((axis, i) => {
      if (slopes[i]! > 0 || !axis.isSorted) return axis
      if (slopes[i] === 0) return { ...axis, most: axis.count }
      if (axis.isGiven) return reversed(axis)
      const [name] = axis.names
      throw new Error(
        `The cost falls as ${name} grows, so its range needs an end: add --vary ${name}=1..100, or hold it with --set.`,
      )
    })
  }

  /** Number of designs, with the present `counts`. */
  get size(): number {
    return this.counts.reduce((product, count) => product * count, 1)
  }

  /** The design with the highest level on every axis. */
  get top(): Design {
    return this.counts.map((count) => count - 1)
  }

  /** The searched parameters of a design. */
  levelsOf(design: Design): Assignment {
    return Object.fromEntries(this.axes.flatMap((axis, i) => Object.entries(axis.at(design[i]!))))
  }

  /** Infinity where `derive` fails, so that the design cannot be run. */
  costOf(design: Design): number {
    const { cost } = this.#rules
    const levels = this.levelsOf(design)
    if (!cost.isDerived)
      return cost.at(Object.fromEntries(cost.parameters.map((name) => [name, levels[name] ?? this.#constants[name]!])))
    const scope = caught(StudyError, () => this.#rules.scopeOf({ ...this.scenario, ...levels }))
    return scope instanceof StudyError ? Infinity : cost.at(scope)
  }

  /** No design between two corners costs less. */
  leastCost(low: Design, high: Design): number {
    return this.#rules.cost.atLeast((name) => {
      const i = this.axes.findIndex(({ names }) => names.includes(name))
      return i < 0 ? this.#constants[name]! : this.axes[i]!.between(name, low[i]!, high[i]!)
    })
  }

  /** Every parameter of the model at a design, or a sentence that says why it cannot be run. */
  parametersOf(design: Design): Assignment | string {
    return this.#rules.parametersOf({ ...this.scenario, ...this.levelsOf(design) })
  }

  /** The share of a design in the probability of error; all shares add up to at most 1. */
  shareOf(design: Design): number {
    return this.axes.reduce((share, axis, i) => share * shareOf(axis, design[i]!), 1)
  }

  /** The highest level of an ordered axis at which a design costs less than a limit, and at least its own. */
  highestBelow(design: Design, i: number, limit: number): number {
    if (!this.isOrdered[i]) return design[i]!
    if (limit === Infinity) return this.counts[i]! - 1
    return lastWhere(design[i]!, this.counts[i]! - 1, (level) => this.costOf(design.with(i, level)) < limit)
  }

  /** Whether the failure of one design rules out another. */
  covers(failed: Design, other: Design): boolean {
    return failed.every((level, i) => (this.isOrdered[i] ? other[i]! <= level : other[i] === level))
  }

  /** 1 if the cost rises from the first level of an axis to its last, -1 if it falls, 0 if it does neither or both. */
  #slope(i: number): number {
    const signs = [this.counts.map(() => 0), this.top].map((corner) =>
      Math.sign(this.costOf(corner.with(i, this.counts[i]! - 1)) - this.costOf(corner.with(i, 0))),
    )
    return Number(signs.includes(1)) - Number(signs.includes(-1))
  }
}

/** The last integer from `first` to `last` for which something is true, by bisection. It is taken to be true for `first`. */
function lastWhere(first: number, last: number, isTrue: (value: number) => boolean): number {
  let low = first
  let high = last
  while (low < high) {
    const middle = Math.ceil((low + high) / 2)
    if (isTrue(middle)) low = middle
    else high = middle - 1
  }
  return low
}
