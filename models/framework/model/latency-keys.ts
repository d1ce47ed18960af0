/**
 * The keys `slo` and `failures`, which every model with a `RequestAccount` takes. They are fields (`fields.ts`), so a
 * model has them only where they are stated. Neither changes an event of a run.
 * - `slo` adds the metric `goodput` to each source of requests, and `clients.slo` to that source and its classes.
 * - `failures: as-slowest` makes the percentiles of the latency cover all requests: see `responses.ts`.
 */
import { accountBehind, setSlo } from '../metrics/account.ts'
import type { Metric } from '../metrics/metric.ts'
import type { FoundField } from '../parameters/field.ts'
import { choice, type Parameter, type Parameters } from '../parameters/parameter.ts'
import { duration } from '../parameters/quantities.ts'
import type { Model } from './declaration.ts'
import type { Values } from './load.ts'
import { countingFailures } from './responses.ts'

const field = { within: 'account' } as const

export const slo: Parameter = {
  ...duration('unlimited', 'Latency objective (SLO): goodput counts the requests that succeed within this time.', {
    above: 0,
  }),
  field,
}

const failures: Parameter = {
  ...choice(
    ['left-out', 'as-slowest'],
    'Whether percentiles of the latency leave out failed requests, or count them as the slowest.',
  ),
  field,
}

/** Whether failed requests count as the slowest at some parameters. */
export const areSlowest = (p: Values): boolean => p['failures'] === 'as-slowest'

const goodput: Metric = {
  unit: '1/s',
  best: 'largest',
  withinSlo: true,
  doc: 'Requests per second that succeed within the latency objective, slo.',
}

/** Whether a kind of part is a source of requests, so that `slo` may stand in its description. */
export const takesSlo = ({ metrics, parameters }: Pick<Model, 'metrics' | 'parameters'>): boolean =>
  'p99Latency' in metrics && metrics['success']?.kind === 'success' && !('slo' in parameters)

/** `clients.` of `clients.slo`, and nothing of `slo`. */
const prefixOf = (name: string): string => name.slice(0, name.lastIndexOf('.') + 1)

/**
 * The percentiles of the latency of each source of requests, by the prefix of its metrics. A model without clients or
 * operations is one source. If it says which of its times leave out failures, those are its latencies.
 */
function sourcesOf({ metrics, system }: Model): Map<string, string[]> {
  const times = Object.keys(metrics).filter((name) => metrics[name]!.unit === 's' && metrics[name]!.quantile)
  const isOfClients = (name: string): boolean => metrics[`${prefixOf(name)}success`]?.kind === 'success'
  const named = times.filter((name) => name.endsWith('.p99Latency') && isOfClients(name))
  if (named.length > 0 || system !== undefined || times.length === 0)
    return new Map(named.map((name) => [prefixOf(name), times.filter((one) => one.startsWith(name))]))
  const ofAnswered = times.filter((name) => metrics[name]!.success ?? metrics[name]!.failure)
  const ofAll = times.filter((name) => !metrics[name]!.onRequest)
  return new Map([['', ofAnswered.length > 0 ? ofAnswered : ofAll]])
}

/** The key that a name stands for; undefined if it is none, or if the model reports no latency of requests there. */
export function latencyKey(model: Model, name: string): FoundField {
  const prefix = prefixOf(name)
  const key = name.slice(prefix.length)
  if (key !== 'slo' && key !== 'failures') return undefined
  const sources = sourcesOf(model)
  if (prefix === '' ? sources.size === 0 : !sources.has(prefix)) return undefined
  if (key === 'slo') return slo
  return prefix === '' ? failures : 'this key applies to all requests; write failures without a prefix'
}

/** A model with those of some parameters that are keys of this file. */
export function withLatencyKeys(model: Model, parameters: Parameters): Model {
  const keys = Object.entries(parameters).filter(([, parameter]) => parameter.field === field)
  const whole = keys.reduce((one, [name]) => (name === 'failures' ? withFailures(one) : withSlo(one, name)), model)
  return keys.length === 0 ? model : { ...whole, parameters: { ...model.parameters, ...Object.fromEntries(keys) } }
}

function withSlo(model: Model, key: string): Model {
  const added = [...sourcesOf(model)]
    .filter(([prefix]) => prefix.startsWith(prefixOf(key)))
    .map(([prefix, [first]]) => {
      const latency = model.metrics[first!]!.pooledWith ?? first!
      const { class: ofClass } = model.metrics[latency]!
      const name = `${prefix}goodput`
      return { name, latency, metric: { ...goodput, ...(ofClass && { class: ofClass }) } }
    })
  const names = added.map(({ name }) => name)
  const taken = names.find((name) => Object.hasOwn(model.metrics, name) && !model.metrics[name]!.withinSlo)
  if (taken !== undefined)
    throw new RangeError(
      `${key} adds the metric "${taken}", and the model "${model.name}" has a metric of that name. Rename the model's.`,
    )
  return {
    ...model,
    metrics: { ...model.metrics, ...Object.fromEntries(added.map(({ name, metric }) => [name, metric])) },
    ...(model.seenByClients && { seenByClients: [...model.seenByClients, ...names] }),
    build(sim, p) {
      setSlo(sim, prefixOf(key), Number(p[key]))
      const read = model.build(sim, p)
      return () => {
        // It is changed in place, since `tallyOf` knows it by its identity.
        const given = read()
        for (const { name, latency } of added)
          Reflect.set(given, name, accountBehind(given[latency], latency, key)?.goodput)
        return given
      }
    },
  }
}

function withFailures(model: Model): Model {
  const names = [...sourcesOf(model).values()].flat()
  const metrics = names.map((name): [string, Metric] => {
    const metric = model.metrics[name]!
    const doc = `${metric.doc} With failures: as-slowest, it covers the failed requests too.`
    return [name, { ...metric, doc, mayCountFailures: true }]
  })
  const formulas = Object.entries(model.theory ?? {})
    .filter(([name]) => names.includes(name))
    .map(([name, formula]) => [name, (p: Values) => (areSlowest(p) ? undefined : formula?.(p))])
  return {
    ...model,
    metrics: { ...model.metrics, ...Object.fromEntries(metrics) },
    ...(model.theory && { theory: { ...model.theory, ...Object.fromEntries(formulas) } }),
    build(sim, p) {
      const read = model.build(sim, p)
      return areSlowest(p) ? () => countingFailures(read()) : read
    },
  }
}
