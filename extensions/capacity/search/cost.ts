import { toAddToBox } from '../../../models/framework/model/description.ts'
import { didYouMean } from '../../../models/framework/values/suggest.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { readTree, type Tree } from '../../../experiments/study/expression/expression-tree.ts'
import {
  type Expression,
  ExpressionProblem,
  namesIn,
  parseExpression,
  type Scope,
  UnknownName,
} from '../../../experiments/study/expression/expression.ts'
import type { StudyContent } from '../../../experiments/study/schema/schema.ts'
import { unbounded, asRange, type ValueOrRange, rangeOf } from './ranges.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/**
 * What a design, one choice of the searched parameters, costs: an expression over parameters and the variables that the
 * study defines under `derive`.
 */
export class Cost {
  readonly text: string
  /** The parameters that it depends on, also through `derive`, in the order of their first use. */
  readonly parameters: readonly string[]
  /** Whether it needs the values of `derive`. */
  readonly isDerived: boolean
  readonly #expression: Expression
  readonly #tree: Tree
  /** Undefined for what a function of a module derives. */
  readonly #derived: ReadonlyMap<string, Tree | undefined>

  /** @throws when the text is no numeric expression over these names */
  constructor(text: string, model: Model, { derive = {}, vary = {} }: Pick<StudyContent, 'derive' | 'vary'>) {
    const names = [...Object.keys(model.parameters), ...Object.keys(derive)]
    this.text = text
    this.#expression = readCost(text, names, model)
    this.#tree = readTree(text, names)
    this.#derived = new Map(
      Object.entries(derive).map(([name, how]) => [
        name,
        typeof how === 'function' ? undefined : readTree(`${how}`, names),
      ]),
    )
    const expanded = (name: string): string[] => {
      if (!this.#derived.has(name)) return [name]
      const tree = this.#derived.get(name)
      return tree === undefined ? Object.keys(vary) : namesIn(tree).flatMap(expanded)
    }
    this.parameters = [...new Set(this.#expression.names.flatMap(expanded))]
    this.isDerived = this.#expression.names.some((name) => this.#derived.has(name))
  }

  /** @throws when it is no finite number */
  at(scope: Scope): number {
    try {
      const value = this.#expression.evaluate(scope)
      if (typeof value === 'number') return rounded(value)
      throw new ExpressionProblem(`it is "${value}", not a number`, 0)
    } catch (problem) {
      if (!(problem instanceof ExpressionProblem)) throw problem
      const where = this.parameters.map((name) => `${name}=${scope[name]}`).join(', ')
      throw new Error(`The cost cannot be computed at ${where}: ${problem.message}.`, { cause: problem })
    }
  }

  /** A lower bound while each parameter stays within what is known of it. */
  atLeast(known: (name: string) => ValueOrRange): number {
    const of = (name: string): ValueOrRange => {
      if (!this.#derived.has(name)) return known(name)
      const tree = this.#derived.get(name)
      return tree === undefined ? unbounded : rangeOf(tree, of)
    }
    return rounded(asRange(rangeOf(this.#tree, of)).low)
  }
}

/** Costs that differ only by rounding, such as 0.1 + 0.2 and 0.3, are a tie. */
const rounded = (cost: number): number => toDigits(cost, 13)

function readCost(text: string, names: readonly string[], model: Model): Expression {
  try {
    const cost = parseExpression(text, names)
    if (cost.names.length === 0) throw new ExpressionProblem('it names no parameter', 0)
    if ((cost.yields ?? 'number') !== 'number') throw new ExpressionProblem('it is not a number', 0)
    return cost
  } catch (problem) {
    if (!(problem instanceof ExpressionProblem)) throw problem
    const told =
      problem instanceof UnknownName
        ? new ExpressionProblem(noParameter(problem.given, names, model), problem.offset)
        : problem
    throw new Error(`The cost cannot be used: ${told.in(text)}.`, { cause: problem })
  }
}

function noParameter(name: string, names: readonly string[], model: Model): string {
  if (Object.hasOwn(model.metrics, name))
    return `"${name}" is a metric, and a cost is computed from parameters (to minimise a metric, use --metric)`
  const integers = names.filter((one) => model.parameters[one]?.kind === 'integer')
  const part = name.replace(/\.copies$/, '')
  const hasNoCopies = part !== name && Object.hasOwn(model.system?.parts ?? {}, part)
  const advice = hasNoCopies
    ? ` Give ${part} "copies: 1" in the study, and call it through a balancer.`
    : toAddToBox(model.system, name) || didYouMean(name, names)
  return `there is no parameter "${name}".${advice} Integer parameters: ${integers.join(', ') || 'none'}`
}
