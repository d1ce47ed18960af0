/**
 * Reads the CPU metrics and Kubernetes manifests of the services in some traces. `cpu-series.ts` reads each format of
 * metrics as labelled series, and `cpu-usage.ts` sorts them by service, container and pod. `objects.ts` parses
 * manifests, `manifests.ts` reads their workloads and autoscalers, and `istio.ts` their routes and pools. `join.ts`
 * matches the workloads with the services, and refuses an ambiguous match.
 * Invariants: a usage is paired with the limit of its own container, or else with the lowest that may apply;
 * input that is not used is reported in a note.
 * @module
 */

import type { Identity } from '../../../experiments/inputs/measurements/traces/spans.ts'

/** What the traces and the user say of a service. */
export interface Traced {
  readonly name: string
  /** The identities of the processes that wrote its spans. */
  readonly identities?: readonly Identity[]
  /** The address at which it is called, if it writes no spans. */
  readonly host?: string | undefined
  /** The services that call it; undefined stands for callers outside the traces. */
  readonly callers?: readonly (string | undefined)[]
  /** From `--join`, which overrides all else. Without a workload, it is joined with nothing. */
  readonly given?: Identity | undefined
}

/** The mean CPU usage of one container of a service in an interval. */
export interface UsageSample {
  /** Seconds since 1970; NaN in a snapshot without times. */
  readonly from: number
  readonly to: number
  /** Cores, by the name of the pod. */
  readonly pods: ReadonlyMap<string, number>
}

/** CPU is in cores. */
export interface Container {
  /** Undefined if the metrics are of whole pods. */
  readonly name?: string | undefined
  readonly limit?: number | undefined
  readonly request?: number | undefined
}

export interface CpuUsage extends Container {
  /** In the order of time. */
  readonly samples: readonly UsageSample[]
}

/** A HorizontalPodAutoscaler. It aims at an `amount` of cores in a pod, or else at a `share` of their requests. */
export interface Autoscaler {
  readonly min: number
  readonly max: number
  readonly amount: number | undefined
  readonly share: number
  /** The only container that it follows. */
  readonly container: string | undefined
  /** Further parameters of the part `autoscaler`. */
  readonly keys: Keys
}

/** What Istio does with the calls from one service to another. */
export interface Traffic {
  /** The parameters of a `retry` with `like: istio`, if a VirtualService states any. */
  readonly route?: Keys | undefined
  /** Calls that each copy of the caller can have open. */
  readonly connections?: number | undefined
}

/** What manifests state of a service. */
export interface Workload {
  /** The replicas that get calls. */
  readonly replicas?: number | undefined
  /** The calls of the busiest replica over the mean, by the weights of routes. */
  readonly skew?: number | undefined
  /** The application first, as far as it is known. */
  readonly containers?: readonly Container[]
  /** CPU limit of all containers of a pod together. */
  readonly podLimit?: number | undefined
  readonly autoscaler?: Autoscaler | undefined
  /** By caller, as in `Traced.callers`. */
  readonly traffic?: ReadonlyMap<string | undefined, Traffic>
  readonly hasSidecar?: boolean | undefined
}

export type Keys = Readonly<Record<string, string | number | boolean>>

/** What some files say of services, by the names that these have in the traces. */
export interface ByService<T> {
  readonly services: ReadonlyMap<string, T>
  /** The workloads of each, as `cluster/namespace/workload`, and the rule that joined them. */
  readonly joins: ReadonlyMap<string, string>
  /** What was left out or assumed, a sentence each. */
  readonly notes: readonly string[]
}
