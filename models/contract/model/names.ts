/**
 * The names that a program may use for a model, as types. A model's type does not say whether it takes a network, so
 * those of a network are accepted for every model, and checked when it runs.
 */
import type { Metrics } from '../metrics/metric.ts'
import type { keysOfRoles, NetworkKey } from '../network/keys.ts'
import type { networkMetrics } from '../network/network.ts'

/** A parameter of a network, or of one of its roles: `network.loss`, `network.server.upload`. */
export type NetworkParameter = `network.${NetworkKey}` | `network.${string}.${(typeof keysOfRoles)[number]}`

/** Some values by name, with those of a network or without. An interface has no index signature, so it needs the first form. */
export type WithNetwork<Own, Value> = Own | (Own & { readonly [K in NetworkParameter]?: Value })

/** The name of a metric: a declared one, one of a network, or another percentile in place of a declared one. */
export type MetricName<M extends Metrics> =
  | (keyof M & string)
  | keyof typeof networkMetrics
  | `${string}${'p' | 'P'}${number}${string}`
