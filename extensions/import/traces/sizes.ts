/* The copies of a service and the CPU of each, from its usage, its manifests and its spans. The busiest pod and its fullest container set the limit. */
import { largest } from '../../../models/framework/values/extremes.ts'
import { median } from '../../../analysis/statistics/sample-quantile.ts'
import type { Autoscaler, Container, CpuUsage, Workload } from '../cluster/cluster.ts'
import type { Notes } from '../../../experiments/inputs/measurements/traces/workload-names.ts'
import type { Spans } from '../../../experiments/inputs/measurements/traces/spans.ts'
import { sum, type Vector } from '../../../analysis/statistics/matrix.ts'
import type { Call } from './call-trees.ts'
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
  /** The load of the busiest copy over the mean. */
  readonly skew: number
  /** Whether more copies may not help, since the present ones do not share the calls. */
  readonly isUneven: boolean
  readonly demand: CpuDemand | undefined
  /** The multiple of the traced load at which another container, or the whole pod, is full. */
  readonly nextFullAt: number
  /** `target` is a fraction of the limit. */
  readonly autoscaler: (Autoscaler & { readonly target: number }) | undefined
}

/** Up to this skew, further copies are taken to get their share. */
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
  const measured = new Set(usage[0]?.samples.flatMap(({ pods }) => [...pods.keys()]))
  // Where spans and metrics name the same pods, usage is compared with calls in those that both have.
  const isJoined = calls >= callsPerPod * measured.size && [...measured].some((pod) => named.has(pod))
  const isMeasured = ({ span }: Call): boolean => span < 0 || measured.has(spans.instances[spans.instance[span]!]!.pod!)
  const served = isJoined ? endpoints.map((one) => ({ calls: one.calls.filter(isMeasured) })) : endpoints
  const containers = usage.flatMap(({ samples, ...container }, i) => {
    const namedSamples = samples.map((one) => ({
      ...one,
      pods: new Map([...one.pods].filter(([pod]) => named.has(pod))),
    }))
    const demand = cpuDemand(
      isJoined ? namedSamples.filter(({ pods }) => pods.size > 0) : samples,
      served,
      weights,
      recording,
    )
    if (demand === undefined) return []
    const hasOneThread = /^(?:redis|valkey)\b/.test(service) || processes.some(({ language }) => language === 'nodejs')
    const cores = i === 0 && demand.usage < 1 && hasOneThread ? 1 : undefined
    const available = Math.min(container.limit ?? Infinity, cores ?? Infinity)
    if (demand.usage > 1.05 * available)
      throw new RangeError(
        `A pod of ${part} uses ${demand.usage.toPrecision(3)} cores, and its limit is ${available}. Check the unit of the CPU usage, and the manifests.`,
      )
    const utilisation = (demand.skew * (demand.usage - demand.idle)) / Math.max(1e-9, available - demand.idle)
    return { ...container, demand, cores, available, utilisation }
  })
  // An application without a limit stays in the study, where it counts as unmeasured.
  const [tightest, next] = containers.toSorted((a, b) => b.utilisation - a.utilisation)
  const chosen = containers[0]?.available === Infinity ? containers[0] : tightest
  const { demand, limit, name } = chosen ?? { ...workload.containers?.[0], demand: undefined }
  const unused = [...measured].filter((pod) => (isJoined && !named.has(pod)) || demand?.unused.has(pod))
  for (const pod of unused) notes.add('These pods served hardly any calls, and count as no copies', pod)
  for (const one of chosen ? [...(workload.containers ?? []), ...usage.slice(1)] : [])
    if (!containers.some((known) => known.limit && (known.name ?? known.limit) === (known.name ? one.name : one.limit)))
      notes.add('These containers lack a usage or a limit, and are not covered', `${one.name} of ${part}`)
  if (containers.length > 1) notes.add('These containers set the CPU limit', `${name} of ${part}`)
  const inSpans = instancesOf(endpoints, spans)
  const { replicas, podLimit = Infinity } = workload
  const pods = demand && Math.max(demand.pods, isJoined ? inSpans!.count : 0)
  const copies: Sourced = sourced(pods, 'measured: pods that served') ??
    sourced(replicas, 'stated') ??
    sourced(inSpans?.count, 'measured: instances in the traces') ?? [1, 'assumed']
  if (replicas !== undefined && workload.autoscaler === undefined && replicas !== copies[0])
    notes.add('The copies are the pods that served, and differ from the replicas in the manifests', part)
  const skews = [demand?.skew ?? 1, inSpans?.skew ?? 1, inSpans || (pods ?? 1) > 1 ? 1 : (workload.skew ?? 1)]
  const skew = Math.min(copies[0], largest(skews))
  const isUneven = skew > mildSkew || [...(demand?.unused.values() ?? [])].includes(true)
  const target = chosen && workload.autoscaler && !isUneven ? targetOf(workload.autoscaler, chosen, containers) : NaN
  const autoscaler = target > 0 && target <= 1 ? { ...workload.autoscaler!, target } : undefined
  if (workload.autoscaler !== undefined && autoscaler === undefined)
    notes.add('An autoscaler needs an even CPU usage, and a limit above its target. It is left out for', part)
  const ofPod = (skew * sum(containers.map((one) => one.demand.usage))) / podLimit
  return {
    copies,
    cpu: sourced(limit, 'stated'),
    cores: sourced(chosen?.cores, 'assumed: one thread'),
    instances: inSpans?.count ?? 1,
    skew,
    isUneven,
    demand,
    nextFullAt: 1 / Math.max(ofPod, (chosen === tightest ? next : tightest)?.utilisation ?? 0),
    autoscaler,
  }
}

type Measured = Container & { readonly demand: CpuDemand; readonly available: number }

/** The utilisation of one container at the target of an autoscaler, which adds up all that it follows. */
function targetOf({ amount, share, container }: Autoscaler, chosen: Measured, all: readonly Measured[]): number {
  const followed = all.filter(({ name, request }) => (amount ?? request) && (!name || name === (container ?? name)))
  const inPod = amount ?? share * sum(followed.map(({ request }) => request!))
  return (inPod * chosen.demand.usage) / sum(followed.map(({ demand }) => demand.usage)) / chosen.available
}

/** The usual number of instances that serve at once, and the skew of the busiest if that is beyond chance. */
function instancesOf(endpoints: readonly Endpoint[], spans: Spans): Record<'count' | 'skew', number> | undefined {
  const { instance, instances } = spans
  const thinning = Math.max(1, sum(endpoints.map(({ calls }) => calls.length)) / 5000)
  const served = endpoints
    .flatMap(({ calls }) => sampleOf(calls, Math.ceil(calls.length / thinning)))
    .filter(({ span }) => instances[instance[span]!]?.isNamed)
    .sort((a, b) => a.start - b.start)
  if (served.length === 0) return undefined
  const podOf = ({ span }: Call): unknown => instances[instance[span]!]!.pod ?? instance[span]
  const places = [...Map.groupBy(served.keys(), (i) => podOf(served[i]!)).values()]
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
