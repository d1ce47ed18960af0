import { list } from '../../../../analysis/words.ts'
import { Objective as Test } from '../../../capacity/search/objective.ts'
import type { Expression } from '../../../../experiments/study/expression/expression.ts'
import { metricNamed } from '../../../../models/framework/metrics/percentiles.ts'
import { formatQuantity, parseQuantity } from '../../../../models/framework/values/quantity.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import type { Study } from '../../../../experiments/study/study.ts'
import { flowsOf, downstreamTimesOf, withFlows } from '../../../../models/framework/systems/capacity/flow.ts'
import type { Values } from '../../../../models/framework/model/load.ts'
import { resolvedPoint } from '../../../../models/framework/model/resolve.ts'
import { isShare, metricLabel } from '../words.ts'
import { figure, quantity } from '../words/amounts.ts'
import { withSmall } from '../words/labels.ts'
import type { Setting } from '../setting/setting.ts'
import { clientsOf } from './load.ts'
import { percentText } from '../../../../models/framework/values/numbers.ts'

const relations = { '>=': 'at least', '<=': 'at most', '>': 'above', '<': 'below' } as const

/** A bound on one metric, in its base unit. */
export interface Condition {
  readonly metric: string
  readonly relation: keyof typeof relations
  readonly bound: number
}

/** A service-level objective: a condition on the metrics of a run. A limit search raises the load `until` it fails. */
export interface Objective {
  readonly until: Expression
  /** The same in the form that the statistical test (`judge`) takes. */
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
  if (isShare(model, metric)) return percentText(bound)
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

/**
 * The latency that is accepted, in mean times without queueing. The 99th percentile of a single server with exponential times
 * reaches it at a utilisation of 77 %.
 */
const patience = 20
/** The latency that is accepted where only a run shows how long the work takes, s. */
const unknownWork = 1

/** The objective of the lesson, or else that nearly all requests succeed, and soon. It does not depend on the load. */
export function usualObjective({ study, content }: Setting): Objective | undefined {
  const { model } = study
  const ofLesson = content.lesson?.objective && objectiveOf(model, content.lesson.objective)
  if (ofLesson) return ofLesson
  const conditions = model.system === undefined ? ofModel(study) : ofSystem(study)
  return conditions.length === 0 ? undefined : objectiveOf(model, textOfConditions(model, conditions))
}

const succeeds = (metric: string): Condition => ({ metric, relation: '>=', bound: 0.99 })

/**
 * A round bound on a time.
 * @param work its mean without queueing, s; 0 if unknown
 */
function soon(metric: string, work: number): Condition {
  if (!(work > 0 && work < Infinity)) return { metric, relation: '<=', bound: unknownWork }
  const least = patience * work * (1 - 1e-9)
  const power = Math.floor(Math.log10(least))
  const bound = [1, 2, 5, 10].map((digit) => Number(`${digit}e${power}`)).find((round) => round >= least)!
  return { metric, relation: '<=', bound }
}

function ofSystem(study: Study): Condition[] {
  const p = resolvedPoint(study.model, study.points[0]!)
  const graph = flowsOf(study.model, p)
  // The times of a request that misses every cache. Faults do not count: they would loosen the bound that they break.
  const behind = downstreamTimesOf(withFlows(graph, ({ flow }) => ({ ...flow, passes: 1 })))
  // Nobody waits for what is behind a queue, so clients do not notice when it is overloaded.
  const queues = [...graph.values()].filter(({ given }) => given.part === 'queue')
  const successes = Object.entries(study.model.metrics).flatMap(([name, { kind }]) => (kind === 'success' ? name : []))
  const llms = [...graph.values()].filter(({ given, flow }) => given.part === 'llm-server' && flow.places !== undefined)
  return [
    ...clientsOf(study).flatMap((part) => [
      succeeds(successes.find((name) => name.startsWith(`${part}.`))!),
      ...(behind.get(part) === 0 && queues.length > 0 ? [] : [soon(`${part}.p99Latency`, behind.get(part)!)]),
    ]),
    // The queue of an LLM server takes minutes to grow to 20 answers. No first token should take longer than a whole answer.
    ...llms.map(({ name, flow }) => soon(`${name}.p99FirstToken`, flow.work! / patience)),
    ...queues.map(({ name }) => soon(`${name}.meanWait`, behind.get(name)!)),
  ]
}

const latencies = ['p99TimeInSystem', 'p99Latency', 'p99Time', 'p99Response', 'p99Call']
const meanLatencies = ['meanTimeInSystem', 'meanLatency', 'meanResponse', 'responseTime', 'latency', 'meanWait']
const serviceTimes = /^(\w+\.work|work|service|\w+Service|serviceTime|task|taskTime|leafTime|processing|cpu|blocking)$/

/** Applies only to a model that declares its service times and its latency under the usual names. */
function ofModel({ model, points }: Study): Condition[] {
  const p: Values = resolvedPoint(model, points[0]!)
  const laws = Object.entries(model.parameters).filter(
    ([name, { kind, unit }]) => kind === 'law' && unit === 's' && serviceTimes.test(name),
  )
  const ofLaws = laws.reduce((sum, [name]) => sum + (p[name] as { mean: number }).mean, 0)
  const work = typeof p['serviceRate'] === 'number' ? 1 / p['serviceRate'] : ofLaws
  const latency = [...latencies, ...meanLatencies].find((name) => model.metrics[name]?.unit === 's')
  if (latency === undefined || !(work > 0)) return []
  const has = (name: string): boolean => model.metrics[name]?.unit === '1'
  const { success = 'success', failure } = model.metrics[latency]!
  return [
    ...[success].filter(has).map(succeeds),
    ...(failure === undefined ? ['blocking', 'refused'] : [failure])
      .filter(has)
      .map((metric): Condition => ({ metric, relation: '<=', bound: 0.01 })),
    soon(latency, work),
  ]
}
