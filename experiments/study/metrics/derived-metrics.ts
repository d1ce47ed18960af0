/**
 * Computes the metrics that a study derives from those of its model: see `read-derived-metrics.ts`. Like further
 * percentiles they are never saved with a run, so one can be added or changed without simulating again.
 */
import { withPercentiles } from '../../../analysis/percentiles.ts'
import { termName } from '../../../analysis/function-of-means.ts'
import type {
  Arithmetic,
  Derivation,
  MetricDescription,
  RunRecord,
  StudyDescription,
} from '../../../analysis/record.ts'
import { numberOf } from '../expression/expression-functions.ts'
import { readTree, type Tree } from '../expression/expression-tree.ts'
import { compile, type Run, type Scope } from '../expression/expression.ts'
import { variantAt } from '../../../analysis/variants.ts'
import { wordsIn } from '../expression/expression-tokens.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import { suffixesIn } from '../../../analysis/levels.ts'

/** A metric that is computed after a run: a further percentile, or a derived one. */
export type ComputedMetric = Pick<MetricDescription, 'name' | 'of' | 'quantile' | 'derived'>

/** The percentiles and derived metrics that a run is asked for. */
export const computedOf = (
  spec: Partial<Record<'percentiles' | 'derived', readonly ComputedMetric[]>>,
): ComputedMetric[] => [...(spec.percentiles ?? []), ...(spec.derived ?? [])]

/** Whether a derived metric has a value in each interval of a time series, which it lacks if it needs all runs at once. */
export const hasSeries = ({ derived }: ComputedMetric): boolean =>
  derived !== undefined && (derived.overRuns ?? derived.isRatio ?? derived.ofMeans) === undefined

/** The responses that hold the numerator and the denominator of a study's own ratio. No metric can have such a name. */
export const termsOf = (name: string): [string, string] => [`numerator of ${name}`, `denominator of ${name}`]

type Fraction = (scope: Scope) => readonly [over: number, under: number]

/** Whether a part of an expression adds, subtracts, multiplies or divides two terms. */
export const isArithmetic = ({ kind, token, operands }: Tree): boolean =>
  kind === 'sign' && operands.length === 2 && ['+', '-', '*', '/'].includes(String(token.value))

/** An expression on one denominator: `1 - a / b` is `(b - a) / b`. */
function fractionOf(tree: Tree, names: readonly string[]): Fraction {
  if (!isArithmetic(tree)) {
    const compute = compile(tree, { names })
    return (scope) => [numberOf(compute(scope)) ?? NaN, 1]
  }
  const [left, right] = tree.operands.map((operand) => fractionOf(operand, names))
  const sign = tree.token.value
  return (scope) => {
    const [a, b] = left!(scope)
    const [c, d] = right!(scope)
    if (sign === '/') return [a * d, b * c]
    return [sign === '*' ? a * c : sign === '+' ? a * d + c * b : a * d - c * b, b * d]
  }
}

/** The arithmetic of an expression, and its terms: the largest parts that are no sum, difference, product or quotient. */
export function arithmeticOf(tree: Tree): { arithmetic: Arithmetic; terms: Tree[] } {
  const terms: Tree[] = []
  const of = (part: Tree): Arithmetic =>
    isArithmetic(part) ? [String(part.token.value), of(part.operands[0]!), of(part.operands[1]!)] : terms.push(part) - 1
  return { arithmetic: of(tree), terms }
}

/** Computes the responses from which a metric is estimated, if its own values are not. */
function termsIn(name: string, { isRatio, ofMeans }: Derivation, tree: Tree, names: readonly string[]): Terms {
  if (isRatio) {
    const fraction = fractionOf(tree, names)
    return (scope) => fraction(scope).map((value, i) => [termsOf(name)[i]!, value])
  }
  const terms = ofMeans === undefined ? [] : arithmeticOf(tree).terms.map((term) => compile(term, { names }))
  return (scope) => terms.map((compute, i) => [termName(name, i), numberOf(compute(scope)) ?? NaN])
}

type Terms = (scope: Scope) => [response: string, value: number][]

/** Restores the terms of a study's own ratios, which are no columns of `runs.csv`. */
export function withRatioTerms(study: StudyDescription, runs: readonly RunRecord[]): RunRecord[] {
  const ratios = new Map<string, MetricDescription[]>()
  const ratiosOf = ({ parameters, responses }: RunRecord): MetricDescription[] => {
    const pointStudy = variantAt(study, parameters)?.study ?? study
    // The joined tables of variants lack the values of one whose names mean something else in another.
    const isLost = (name: string): boolean =>
      pointStudy.metrics.some((one) => one.name === name)
        ? !(name in responses)
        : pointStudy.parameters.some((one) => one.name === name) && (parameters[name] ?? '') === ''
    return pointStudy.metrics.filter(
      ({ derived }) =>
        (derived?.isRatio || derived?.ofMeans) && !wordsIn(derived.expression).some(({ text }) => isLost(text)),
    )
  }
  return runs.map((run) =>
    withComputed(
      run,
      getOrInsert(ratios, run.point, () => ratiosOf(run)),
    ),
  )
}

/** The sums of the levels of some metrics. A level that a run has not seen adds nothing, but a run without any has no sum. */
function sumsOf({ responses }: RunRecord, names: readonly string[]): Scope {
  const sumOf = (name: string): number => {
    const values = suffixesIn(responses, name).map((level) => responses[name + level] ?? NaN)
    const seen = values.filter((value) => !Number.isNaN(value))
    return seen.length === 0 ? NaN : seen.reduce((sum, value) => sum + value)
  }
  return Object.fromEntries(names.map((name) => [name, sumOf(name)]))
}

const compiled = new WeakMap<object, { value: Run; terms: Terms }>()

/** A run with the values of these metrics. A derived one has none if the run lacks a metric that it uses. */
export function withComputed(record: RunRecord, metrics: readonly ComputedMetric[] = []): RunRecord {
  const run = withPercentiles(record, metrics)
  if (run.stop === 'error' || metrics.every(({ derived }) => derived === undefined)) return run
  const responses = { ...run.responses }
  const values = { ...run.parameters, ...responses } as Scope
  for (const { name, derived } of metrics) {
    if (derived === undefined) continue
    if (derived.expression === derived.uses[0]) {
      // Only another name, which a metric by a key may have too.
      for (const level of ['', ...suffixesIn(run.responses, derived.expression)])
        responses[name + level] = responses[derived.expression + level] ?? null
      continue
    }
    if (!compiled.has(derived)) {
      const names = [...Object.keys(run.parameters), ...derived.uses]
      const tree = readTree(derived.expression, names)
      compiled.set(derived, { value: compile(tree, { names }), terms: termsIn(name, derived, tree, names) })
    }
    const scope = derived.sums === undefined ? values : { ...values, ...sumsOf(run, derived.sums) }
    const isSeen = derived.uses.every((used) => !Number.isNaN(scope[used] ?? NaN))
    const value = isSeen ? (numberOf(compiled.get(derived)!.value(scope)) ?? NaN) : NaN
    responses[name] = Number.isNaN(value) ? null : value
    if (isSeen) Object.assign(responses, Object.fromEntries(compiled.get(derived)!.terms(scope)))
  }
  return { ...run, responses }
}
