import { list } from '../../analysis/methods/words.ts'
import { Objective as Test } from '../../experiments/questions/cheapest/objective.ts'
import type { Expression } from '../../experiments/study/expression/expression.ts'
import { metricNamed } from '../../models/contract/metrics/percentiles.ts'
import { formatQuantity, parseQuantity } from '../../models/contract/values/quantity.ts'
import type { Model } from '../../models/definition.ts'
import { isShare, metricLabel } from '../words.ts'
import { figure, quantity } from '../words/amounts.ts'
import { withSmall } from '../words/labels.ts'

const relations = { '>=': 'at least', '<=': 'at most', '>': 'above', '<': 'below' } as const

/** A bound on one metric, in its base unit. */
export interface Condition {
  readonly metric: string
  readonly relation: keyof typeof relations
  readonly bound: number
}

/** What has to hold in a run. */
export interface Objective {
  readonly until: Expression
  /** The same for the judge. */
  readonly test: Test
  /** The same as bounds that all have to hold; empty where it is more than that. */
  readonly conditions: readonly Condition[]
}

/** Reads the text of an objective; undefined if the model cannot have it. */
export function objectiveOf(model: Model, text: string): Objective | undefined {
  try {
    const test = new Test(text, 'none', model)
    const conditions = text.split(/ and |&&/).map((one) => conditionOf(model, one))
    return { until: test.expression, test, conditions: conditions.every((one) => one !== undefined) ? conditions : [] }
  } catch {
    return undefined
  }
}

function conditionOf(model: Model, text: string): Condition | undefined {
  const [, metric = '', relation, written = ''] = /^\s*([\w.]+)\s*([<>]=?)\s*(\d[\w.%/]*)\s*$/.exec(text) ?? []
  const bound = relation === undefined ? undefined : readBound(model, metric, written)
  return bound === undefined ? undefined : { metric, relation: relation as Condition['relation'], bound }
}

const unitOf = (model: Model, metric: string): string => metricNamed(model.metrics, metric)?.unit ?? '1'

/** Reads a bound as it is typed, `99%` or `200 ms`; undefined unless the metric can have it. */
export function readBound(model: Model, metric: string, text: string): number | undefined {
  try {
    const bound = parseQuantity(text.replaceAll(/\s/g, ''), unitOf(model, metric))
    return bound >= 0 && bound <= (isShare(model, metric) ? 1 : Number.MAX_VALUE) ? bound : undefined
  } catch {
    return undefined
  }
}

/** A bound as it is typed. */
export function boundAsText(model: Model, { metric, bound }: Condition): string {
  if (isShare(model, metric)) return `${Number((100 * bound).toPrecision(12))}%`
  return unitOf(model, metric) === 's' ? formatQuantity(bound, 's') : String(bound)
}

/** The text of an objective, as for `meanwhile limit --until`. */
export const textOfConditions = (model: Model, conditions: readonly Condition[]): string =>
  conditions.map((one) => `${one.metric} ${one.relation} ${boundAsText(model, one)}`).join(' and ')

/** An objective with the bounds of an earlier one, on the metrics that both have. */
export function withBoundsOf(model: Model, objective: Objective, earlier: Objective | undefined): Objective {
  const { conditions } = objective
  const kept = conditions.map(
    (own) =>
      earlier?.conditions.find(({ metric, relation }) => metric === own.metric && relation === own.relation) ?? own,
  )
  if (kept.every(({ bound }, i) => bound === conditions[i]!.bound)) return objective
  return objectiveOf(model, textOfConditions(model, kept)) ?? objective
}

/** A value of a metric, beside its label: a label that says "per second" needs no unit. */
export function metricAmount(model: Model, metric: string, value: number): string {
  if (isShare(model, metric)) return `${figure(100 * value, value > 0.99 ? 5 : 3)}\u00A0%`
  return unitOf(model, metric) === 's' ? quantity(value, 's') : figure(value)
}

/** `at least`. */
export const relationInWords = ({ relation }: Condition): string => relations[relation]

/** `at least 99 %`. */
export const boundInWords = (model: Model, condition: Condition): string =>
  `${relationInWords(condition)} ${metricAmount(model, condition.metric, condition.bound)}`

/** `success rate at least 99 % and 99th percentile of latency at most 1 s`. */
export function objectiveInWords(model: Model, { until, conditions }: Objective): string {
  if (conditions.length === 0) return until.text
  return list(conditions.map((one) => `${withSmall(metricLabel(model, one.metric))} ${boundInWords(model, one)}`))
}
