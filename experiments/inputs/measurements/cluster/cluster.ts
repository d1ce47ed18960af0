/**
 * What a cluster knows of the services in some traces. `cpu-series.ts` reads each format of metrics as labelled series,
 * and `cpu-usage.ts` adds them up by service. `objects.ts` parses manifests, `manifests.ts` reads their workloads and
 * autoscalers, and `istio.ts` their routes and pools. `names.ts` matches workloads with services, never ambiguously.
 * All CPU figures are those of the application's container: a sidecar has a limit of its own.
 * @module
 */

/** The mean CPU usage of all pods of a service in an interval. */
export interface UsageSample {
  /** Seconds since 1970; NaN in a snapshot without times. */
  readonly from: number
  readonly to: number
  readonly cores: number
  readonly pods: number
}

export interface CpuUsage {
  /** In the order of time. */
  readonly samples: readonly UsageSample[]
  /** Of one pod, in cores, if the file has it. */
  readonly limit?: number
}

/** What manifests state of a service. CPU is in cores, and times are in seconds. */
export interface Workload {
  readonly replicas?: number
  readonly limit?: number
  readonly request?: number
  /** `target` is the CPU usage of one pod. `keys` are further parameters of the part `autoscaler`. */
  readonly autoscaler?: { readonly min: number; readonly max: number; readonly target: number; readonly keys: Keys }
  /** The parameters of a `retry` with `like: istio` for the calls to it, if a VirtualService states any. */
  readonly route?: Keys
  /** Calls to it that each copy of a caller can have open. */
  readonly connections?: number
  readonly hasSidecar?: boolean
}

export type Keys = Readonly<Record<string, string | number | boolean>>

/** What some files say of services, by the names that these have in the traces. */
export interface ByService<T> {
  readonly services: ReadonlyMap<string, T>
  /** What was left out or assumed, a sentence each. */
  readonly notes: readonly string[]
}
