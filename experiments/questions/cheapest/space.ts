import { caught } from '../../../models/contract/values/value-problem.ts'
import type { Assignment } from '../../study/design.ts'
import { StudyError } from '../../study/study-error.ts'
import { type Axis, reversed, shareOf } from './axis.ts'
import type { Cost } from './cost.ts'
import { lastWhere } from './last-where.ts'

/** A level on each axis. */
export type Design = readonly number[]

/** What the study says of every design. */
export interface Rules {
  readonly cost: Cost
  /** The parameters at some levels, before anything is derived. */
  constantsOf(row: Assignment): Assignment
  /** The same with what is derived, variables included. @throws {StudyError} if that fails */
  scopeOf(row: Assignment): Assignment
  /** Every parameter of the model, or a sentence that says why these levels cannot be run. */
  parametersOf(row: Assignment): Assignment | string
}

/** The designs of one search. A higher level of an ordered axis costs more, and is assumed to be no worse. */
export class Space {
  /** Levels of the factors that are not searched. */
  readonly scenario: Assignment
  readonly axes: readonly Axis[]
  /** The present number of levels of each axis. */
  readonly counts: number[]
  /** For each axis, whether a design that misses the objective rules out lower levels. */
  readonly isOrdered: boolean[]
  readonly #rules: Rules
  readonly #constants: Assignment

  /** @throws when the cost cannot be computed, or falls along an axis that has no given end */
  constructor(rules: Rules, scenario: Assignment, axes: readonly Axis[]) {
    this.#rules = rules
    this.scenario = scenario
    this.#constants = rules.constantsOf(scenario)
    this.axes = axes
    this.counts = axes.map(({ count }) => count)
    const slopes = axes.map((_, i) => this.#slope(i))
    this.isOrdered = axes.map(({ isSorted }, i) => isSorted && slopes[i] !== 0)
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
