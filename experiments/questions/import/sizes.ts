/* The copies of a service and the CPU of each, from its usage, its manifests and its spans. The busiest pod and its fullest container set the limit. */
import { largest } from '../../../analysis/extremes.ts'
import { groupBy } from '../../../analysis/group-by.ts'
import { median } from '../../../analysis/statistics/sample-quantile.ts'
import type { Autoscaler, Container, CpuUsage, Workload } from '../../inputs/measurements/cluster/cluster.ts'
import type { Notes } from '../../inputs/measurements/cluster/names.ts'
import type { Spans } from '../../inputs/measurements/traces/spans.ts'
import { sum, type Vector } from '../calibrate/matrix.ts'
import { type CpuDemand, cpuDemand } from './cpu-demand.ts'
import { type Endpoint, sampleOf } from './endpoints.ts'
import type { Recording } from './recording.ts'

/** A value, and whether it is measured, stated or assumed. */
export type Sourced = readonly [value: number, source: string]

export const sourced = (value: number | undefined, source: string): Sourced | undefined =>
  value === undefined ? undefined : [value, source]

export interface Sizes {
  readonly copies: Sourced
  readonly cpu: Sourced | undefined
  readonly cores: Sourced | undefined
  /** The copies that the spans tell apart; 1 if they name none. */
  readonly instances: number
  /** The calls of the busiest copy over the mean, if the study needs a balancer for that. */
  readonly skew: Sourced | undefined
  /** Whether more copies may not help, since the present ones do not share the calls. */
  readonly isUneven: boolean
  /** Of the container that is full first. */
  readonly container: string | undefined
  readonly demand: CpuDemand | undefined
  /** The CPU time of a call in the busiest pod, over that in `demand`. */
  readonly excess: number
  /** The multiple of the traced load at which another container is full. */
  readonly nextFullAt: number
  /** `target` is a fraction of the limit. */
  readonly autoscaler: (Autoscaler & { readonly target: number }) | undefined
}

/** Up to this skew, every copy is taken to be as busy as the busiest. */
const mildSkew = 1.2
/** With so many calls for each pod, one without any has not served. */
const callsPerPod = 20

/** @param weights in which the endpoints share the CPU time, unless their rates tell them apart */
export function sizesOf(
  endpoints: readonly Endpoint[],
  weights: Vector,
  { usage = [], workload }: { readonly usage: readonly CpuUsage[] | undefined; readonly workload: Workload },
  { spans, recording, notes }: { readonly spans: Spans; readonly recording: Recording; readonly notes: Notes },
): Sizes {
  const { part, service } = endpoints[0]!
  const processes = spans.instances.filter((one) => one.service === service)
  const calls = sum(endpoints.map((one) => one.calls.length))
  const named = new Set(processes.map(({ pod }) => pod))
  const containers = usage.flatMap(({ samples, ...container }, i) => {
    const pods = new Set(samples.flatMap((sample) => [...sample.pods.keys()]))
    const isComplete = calls >= callsPerPod * pods.size && [...pods].some((pod) => named.has(pod))
    const hasServed = (pod: string): boolean => !isComplete || named.has(pod)
    const demand = cpuDemand(samples, endpoints, weights, recording, { hasServed, replicas: workload.replicas })
    if (demand === undefined) return []
    const isNode = i === 0 && demand.usage < 1 && processes.some(({ language }) => language === 'nodejs')
    const available = Math.min(container.limit ?? Infinity, isNode ? 1 : Infinity)
    if (demand.usage > 1.05 * available)
      throw new RangeError(
        `A pod of ${part} uses ${demand.usage.toPrecision(3)} cores, and its limit is ${available}. Check the unit of the CPU usage, and the manifests.`,
      )
    const utilisation = (demand.skew * (demand.usage - demand.idle)) / Math.max(1e-9, available - demand.idle)
    return { ...container, isApplication: i === 0, demand, isNode, available, utilisation }
  })
  const application = containers.find(({ isApplication }) => isApplication)
  // An application without a limit stays in the study, where it counts as unmeasured.
  const [tightest, next] = containers.toSorted((a, b) => b.utilisation - a.utilisation)
  const chosen = application?.available === Infinity ? application : application && tightest
  const { demand } = chosen ?? {}
  for (const pod of demand?.unused ?? []) notes.add('These pods served hardly any calls, and count as no copies', pod)
  const inSpans = instancesOf(endpoints, spans)
  const { replicas } = workload
  const copies: Sourced = sourced(demand?.pods, 'measured: pods with CPU usage') ??
    sourced(replicas, 'stated') ??
    sourced(inSpans?.count, 'measured: instances in the traces') ?? [1, 'assumed']
  if (replicas !== undefined && workload.autoscaler === undefined && replicas !== copies[0])
    notes.add('The copies are the pods with CPU usage, and differ from the replicas in the manifests', part)
  // Instances that are fewer than the pods with CPU usage have names that repeat.
  const ofCalls =
    inSpans && (inSpans.count >= copies[0] || (demand === undefined && calls >= callsPerPod * copies[0]))
      ? inSpans.skew * Math.max(1, copies[0] / inSpans.count)
      : undefined
  const found =
    sourced(ofCalls, 'measured: calls of the busiest instance') ??
    sourced(demand && demand.pods > 1 ? demand.skew : undefined, 'measured: CPU usage of the busiest pod') ??
    sourced(workload.skew, 'stated: weights of routes')
  const skew = copies[0] > 1 && found !== undefined && found[0] > mildSkew ? found : undefined
  const limits = (workload.containers ?? []).slice(0, workload.applications).map(({ limit }) => limit ?? Infinity)
  const limit = chosen ? chosen.limit : limits.sort((a, b) => a - b).find(Number.isFinite)
  const target = chosen && workload.autoscaler ? targetOf(workload.autoscaler, chosen, containers) : NaN
  const autoscaler = target > 0 && target <= 1 ? { ...workload.autoscaler!, target } : undefined
  if (workload.autoscaler !== undefined && autoscaler === undefined)
    notes.add('An autoscaler needs CPU usage, a request, and a limit above its target. It is left out for', part)
  return {
    copies,
    cpu: sourced(limit, containers.length > 1 ? 'stated, of the container that is full first' : 'stated'),
    cores: chosen?.isNode === true ? [1, 'assumed: Node.js'] : undefined,
    instances: inSpans?.count ?? 1,
    skew,
    isUneven: skew !== undefined || demand?.hasIdlePods === true,
    container: chosen?.name,
    demand,
    excess: Math.max(1, Math.max(demand?.skew ?? 1, ofCalls ?? 1) / (skew?.[0] ?? 1)),
    nextFullAt: 1 / ((chosen === tightest ? next : tightest)?.utilisation ?? 0),
    autoscaler,
  }
}

type Measured = Container & { readonly demand: CpuDemand; readonly available: number }

/** The utilisation of one container at the target of an autoscaler, which adds up all that it follows. */
function targetOf({ amount, share, container }: Autoscaler, chosen: Measured, all: readonly Measured[]): number {
  const followed = all.filter(({ name }) => name === undefined || name === (container ?? name))
  const inPod = amount ?? share * sum(followed.map(({ request }) => request ?? NaN))
  return (inPod * chosen.demand.usage) / sum(followed.map(({ demand }) => demand.usage)) / chosen.available
}

/** The usual number of instances that serve at once, and the skew of the busiest if that is beyond chance. */
function instancesOf(
  endpoints: readonly Endpoint[],
  { instance, instances }: Spans,
): { count: number; skew: number } | undefined {
  const thinning = Math.max(1, sum(endpoints.map(({ calls }) => calls.length)) / 5000)
  const served = endpoints
    .flatMap(({ calls }) => sampleOf(calls, Math.ceil(calls.length / thinning)))
    .filter(({ span }) => instances[instance[span]!]?.isNamed)
    .sort((a, b) => a.start - b.start)
  if (served.length === 0) return undefined
  const places = [...groupBy(served.keys(), (i) => instance[served[i]!.span]).values()]
  // An instance is taken to be there for two of its mean gaps before its first call and after its last.
  const lives = places.map((own) => {
    const margin = own.length < 5 ? Infinity : (2 * (own.at(-1)! - own[0]!)) / own.length
    return { calls: own.length, from: Math.max(0, own[0]! - margin), to: own.at(-1)! + margin }
  })
  const alive = served.map((_, i) => lives.reduce((count, { from, to }) => count + Number(from <= i && i <= to), 0))
  const count = Math.floor(median(alive))
  const skews = lives.map(({ calls, from, to }) => {
    const even = sum(alive.slice(from, to + 1).map((all) => 1 / Math.min(all, count)))
    return calls > even + 3 * Math.sqrt(even) ? calls / even : 1
  })
  return { count, skew: largest(skews) }
}
