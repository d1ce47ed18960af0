/**
 * The names that a program may use for a model, as types. A model's type does not say whether it takes a network, or
 * which policies it is given, so their names are accepted for every model, and checked when it runs.
 */
import type { keysOfRoles, NetworkKey } from '../network/keys.ts'
import type { networkMetrics } from '../network/network.ts'
import type { nodeMetrics } from '../network/operations.ts'

type NetworkMetrics = typeof networkMetrics & typeof nodeMetrics

declare global {
  /** The types of the bundled models by name. The build fills it in. */
  interface MeanwhileModels {}
}

/** The parameters or metrics of the bundled model with this name, or `Otherwise` if the compiler knows no such model. */
export type OfBundled<Name, Key extends 'parameters' | 'metrics', Otherwise> = Name extends keyof MeanwhileModels
  ? MeanwhileModels[Name][Key]
  : Otherwise

/** A parameter of a network, or of one of its roles: `network.loss`, `network.server.upload`. */
export type NetworkParameter = `network.${NetworkKey}` | `network.${string}.${(typeof keysOfRoles)[number]}`

/** A field of the requests, a fault, a call, a mix, weights or a copy: `slo`, `faults.errors.share`, `web.calls.db.times`. */
export type FieldName =
  | 'failures'
  | 'slo'
  | `${string}.slo`
  | `faults.${string}.${string}`
  | `${string}.${'calls' | 'class' | 'only'}.${string}`
  | `${string}.${number}`

/** A value of one class among the parameters `P`: `long.cpu`. */
export type WorkloadName<P> = string extends keyof P
  ? never
  : 'byClass' extends keyof P
    ? `${string}.${keyof P & string}`
    : never

/** A parameter or metric of a policy, which is named after one of the parameters `P`: `pieceSelection.window`. */
export type PolicyName<P> = `${keyof P & string}.${string}`

/** The name of a metric: a declared one, the `goodput` that `slo` adds, or another percentile in place of a declared one. */
export type MetricName<M> =
  | (keyof M & string)
  | 'goodput'
  | `${string}.goodput`
  | `${string}${'p' | 'P'}${number}${string}`

/** A metric of a network or of a policy, or one level of a metric, such as `slowdown[10]`. */
export type AddedMetric<P> = keyof NetworkMetrics | PolicyName<P> | `${string}[${string}]`

/** The key of a metric that has a value for each level, such as `size`. */
export type KeyName<M> =
  | Extract<M[keyof M] | NetworkMetrics[keyof NetworkMetrics], { readonly by: string }>['by']
  | 'class'
