/* Joins what traces, CPU metrics and manifests say into the draft of a study. */
import { largest, smallest } from '../../../analysis/extremes.ts'
import { groupBy } from '../../../analysis/group-by.ts'
import { list, percent } from '../../../analysis/methods/words.ts'
import { sampleQuantile } from '../../../analysis/statistics/sample-quantile.ts'
import type { StepOf } from '../../../models/contract/model/description.ts'
import { getOrInsert } from '../../../models/contract/values/maps.ts'
import type { ByService, CpuUsage, Workload } from '../../inputs/measurements/cluster/cluster.ts'
import type { Spans } from '../../inputs/measurements/traces/spans.ts'
import { dot, sum } from '../calibrate/matrix.ts'
import { type Call, callTrees, forEachCall, type Request } from './call-trees.ts'
import { findPools } from './concurrency.ts'
import { cpuDemand, type Recording } from './cpu-demand.ts'
import { type Endpoint, endpointOf, findEndpoints, isTraining, sampleOf } from './endpoints.ts'
import { findSteps, selfTime } from './steps.ts'
import { type Curve, curveOf, meanOf, medianOf, scaled, timeText } from './times.ts'

/** What is known beside the traces. */
export interface Evidence {
  /** Reads the files of the cluster, for the services of these names. */
  readonly cluster?: (services: readonly string[]) => {
    readonly cpu?: ByService<CpuUsage> | undefined
    readonly manifests?: ByService<Workload> | undefined
  }
  /** The share of the requests that were traced, or else the true rate of all, 1/s. */
  readonly sampling?: number | undefined
  readonly rate?: number | undefined
}

/** A value, and whether it is measured, stated or assumed. */
export type Sourced = readonly [value: number, source: string]

export interface EndpointDraft {
  readonly endpoint: Endpoint
  readonly steps: readonly StepOf[]
  /** Its self times as they were recorded. `fit-times.ts` divides them into work, delay and waits for the CPU. */
  readonly recorded: Curve
  times: { readonly work: Curve; readonly delay: Curve }
  /** CPU time of a call, s; undefined if it is unknown. */
  readonly cpu: number | undefined
}

export interface ServiceDraft {
  readonly part: string
  readonly service: string
  readonly endpoints: readonly EndpointDraft[]
  readonly sizes: { readonly [K in 'copies' | 'cpu' | 'cores' | 'threads']?: Sourced | undefined }
  /** By the part that it calls. */
  readonly pools: ReadonlyMap<string, Sourced>
  /** Whether one copy had far more than its share of the calls. */
  readonly isUneven: boolean
  readonly correlation: number | undefined
  readonly cpuSource: string | undefined
  readonly workload: Workload
}

export interface Draft {
  readonly clients: readonly { readonly part: string; readonly rate: Sourced; readonly requests: readonly Call[] }[]
  readonly services: readonly ServiceDraft[]
  readonly notes: string[]
}

/** More calls of an endpoint add little to its steps and times. */
const maxSample = { steps: 5000, times: 50_000 }

export function draftOf(spans: Spans, evidence: Evidence): Draft {
  const { requests, notes: repairs } = callTrees(spans)
  const notes = [...spans.notes, ...repairs]
  const [recording, source] = recordingOf(requests, spans.origin, evidence, notes)
  const all = findEndpoints(requests, notes)
  const steps = stepsFrom(requests)
  const byPart = groupBy(
    all.filter((endpoint) => steps.has(endpoint)),
    ({ part }) => part,
  )
  const { cpu, manifests } = evidence.cluster?.(Array.from(byPart.values(), ([first]) => first!.service)) ?? {}
  const callers = new Map<string, Endpoint[]>()
  for (const [endpoint, { called }] of steps)
    for (const part of new Set(called.map((one) => one.part))) getOrInsert(callers, part, () => []).push(endpoint)
  const pools =
    recording.weight > 1.05
      ? []
      : [...byPart].flatMap(([part, own]) => findPools(part, own, callers.get(part) ?? [], spans))
  const correlations = correlationsIn(requests)
  const outOfTime: string[] = []

  const services = Array.from(byPart, ([part, endpoints]): ServiceDraft => {
    const { service } = endpoints[0]!
    const [usage, workload = {}] = [cpu?.services.get(service), manifests?.services.get(service)]
    const curves = endpoints.map(selfTimes)
    const demand =
      usage &&
      cpuDemand(
        usage.samples,
        endpoints,
        curves.map((curve) => medianOf(curve) + 1e-6),
        recording,
      )
    if (usage !== undefined && demand === undefined) outOfTime.push(part)
    const instances = spans.instances.filter((one) => one.service === service)
    const copies =
      sourced(demand?.pods, 'measured: pods with CPU usage') ??
      sourced(workload.replicas ?? workload.autoscaler?.min, 'stated') ??
      sourced(instances.filter(({ isNamed }) => isNamed).length || undefined, 'measured: instances in the traces')
    if (workload.replicas !== undefined && workload.autoscaler === undefined && workload.replicas !== copies![0])
      notes.push(
        `${part}: the manifests state ${workload.replicas} replicas, and the CPU usage is of ${copies![0]}. Export the usage of each pod, or correct its copies.`,
      )
    const limit = sourced(usage?.limit, 'stated in the metrics') ?? sourced(workload.limit, 'stated')
    const isNode = demand !== undefined && demand.usage < 1 && instances.some(({ language }) => language === 'nodejs')
    const available = Math.min(limit?.[0] ?? Infinity, isNode ? 1 : Infinity)
    if (demand !== undefined && demand.usage > 1.05 * available)
      throw new RangeError(
        `A pod of ${part} uses ${demand.usage.toPrecision(3)} cores, and its limit is ${available}. Check the unit of the CPU usage, and the manifests.`,
      )
    // The calls carry the idle usage in the share that they would at saturation, which keeps the capacity.
    const withIdle = 1 / (1 - Math.min(0.99, (demand?.idle ?? 0) / available))
    const own = pools.filter((pool) => pool.part === part)
    const poolTo = (to?: string): Sourced | undefined =>
      sourced(own.find((pool) => pool.to === to)?.size, 'measured: calls waited whenever this many were open')
    const called = endpoints.flatMap((endpoint) => steps.get(endpoint)!.called)
    return {
      part,
      service,
      workload,
      isUneven: isUneven(endpoints, copies?.[0] ?? 1, spans),
      correlation: correlations.get(part),
      cpuSource: demand?.source,
      sizes: {
        copies: copies ?? [1, 'assumed'],
        cpu: limit,
        cores: isNode ? [1, 'assumed: Node.js'] : undefined,
        threads: poolTo(),
      },
      pools: new Map(
        called.flatMap((to) => {
          const size = poolTo(to.part) ?? sourced(manifests?.services.get(to.service)?.connections, 'stated')
          return size === undefined ? [] : [[to.part, size]]
        }),
      ),
      endpoints: endpoints.map((endpoint, i) => ({
        endpoint,
        steps: steps.get(endpoint)!.steps,
        recorded: curves[i]!,
        times: inProportion(curves[i]!, withIdle * (demand?.perCall[i] ?? 0)),
        cpu: demand && withIdle * demand.perCall[i]!,
      })),
    }
  })
  const begin = new Date(1000 * (spans.origin + recording.stretches[0]![0])).toISOString()
  if (outOfTime.length > 0)
    notes.push(
      `The CPU usage of ${list(outOfTime)} is left out: no whole sample lies within the traces, which last ${timeText(recording.duration)} from ${begin}. Export more traces, or a shorter step.`,
    )
  const hasUsers = requests.some(({ isJob }) => !isJob)
  if (hasUsers && requests.some(({ isJob }) => isJob))
    notes.push('Consumers, timers and probes are called by "jobs", and do not count for "users" or the verdict.')
  const clients = Array.from(
    groupBy(requests, ({ isJob }) => (isJob && hasUsers ? 'jobs' : 'users')),
    ([part, own]) => ({
      part,
      rate: [(recording.weight * own.length) / recording.duration, source] as const,
      requests: own.map(({ call }) => call),
    }),
  )
  return {
    clients: clients.sort((a) => (a.part === 'users' ? -1 : 1)),
    services,
    notes: notes.concat(cpu?.notes ?? [], manifests?.notes ?? []),
  }
}

/** Work and delay that both have the shape of the self time. */
function inProportion(recorded: Curve, cpu: number): EndpointDraft['times'] {
  const work = Math.min(cpu, meanOf(recorded))
  return { work: scaled(recorded, work), delay: scaled(recorded, meanOf(recorded) - work) }
}

function isUneven(endpoints: readonly Endpoint[], copies: number, { instance, instances }: Spans): boolean {
  const served = sampleOf(
    endpoints.flatMap(({ calls }) => calls),
    5000,
  ).filter(({ span }) => instances[instance[span]!]?.isNamed)
  const even = served.length / copies
  return [...groupBy(served, ({ span }) => instance[span]).values()].some(
    ({ length }) => length > 1.25 * even + 4 * Math.sqrt(even),
  )
}

const sourced = (value: number | undefined, source: string): Sourced | undefined =>
  value === undefined ? undefined : [value, source]

/** The calls from which an endpoint is learnt. Where all lack their server span, it calls nothing. */
function trainingCalls({ calls }: Endpoint): Call[] {
  const training = calls.filter(isTraining)
  const whole = training.filter((call) => call.calls !== undefined)
  return whole.length > 0 ? whole : training.map((call) => ({ ...call, calls: [] }))
}

/** The steps of each endpoint that the requests reach through them. */
function stepsFrom(requests: readonly Request[]): Map<Endpoint, { steps: StepOf[]; called: Endpoint[] }> {
  const found: ReturnType<typeof stepsFrom> = new Map()
  const reached = new Set(requests.map(({ call }) => endpointOf(call)))
  for (const endpoint of reached) {
    const log = sampleOf(trainingCalls(endpoint), maxSample.steps).map(({ calls }) => calls!)
    const called = [...new Set(log.flat().map(endpointOf))]
    for (const next of called) reached.add(next)
    found.set(endpoint, { steps: findSteps(log), called })
  }
  return found
}

/** The wait for a pool is in the span of the caller or of the call, and the simulation adds its own. */
function selfTimes(endpoint: Endpoint): Curve {
  const all = sampleOf(trainingCalls(endpoint), maxSample.times)
  const prompt = all.filter(({ hasWaited, calls }) => !hasWaited && !calls!.some((call) => call.hasWaited))
  return curveOf((prompt.length > 0 ? prompt : all).map(selfTime))
}

/** The correlation between the self times of the calls of one request, for each part in which it is clear. */
function correlationsIn(requests: readonly Request[]): Map<string, number> {
  const all: { call: Call; request: Call; score: number }[] = []
  for (const request of sampleOf(requests.map(({ call }) => call).filter(isTraining), 2000))
    forEachCall(request, (call) => call.calls && all.push({ call, request, score: selfTime(call) }))
  for (const own of groupBy(all, ({ call }) => call.callee).values()) {
    const mean = sum(own.map(({ score }) => score)) / own.length
    const deviation = Math.sqrt(sum(own.map(({ score }) => (score - mean) * (score - mean))) / own.length)
    for (const one of own) one.score = (one.score - mean) / (deviation + 1e-6)
  }
  return new Map(
    [...groupBy(all, ({ call }) => endpointOf(call).part)].flatMap(([part, own]) => {
      const several = Array.from(groupBy(own, ({ request }) => request).values(), (calls) =>
        calls.map(({ score }) => score),
      ).filter(({ length }) => length > 1)
      const products = several.map(
        (scores) => (sum(scores) * sum(scores) - dot(scores, scores)) / (scores.length * (scores.length - 1)),
      )
      const correlation = sum(products) / sum(several.map((scores) => dot(scores, scores) / scores.length))
      return correlation > Math.max(0.1, 3 / Math.sqrt(several.length)) ? [[part, correlation]] : []
    }),
  )
}

/** @returns also where the rate came from */
function recordingOf(
  requests: readonly Request[],
  origin: number,
  { sampling, rate }: Evidence,
  notes: string[],
): [Recording, string] {
  const { length } = requests
  if (length === 0) throw new RangeError('No trace has its root span. Export whole traces.')
  const starts = requests.map(({ call }) => call.start)
  const gaps = starts.slice(1).map((start, i) => start - starts[i]!)
  const pause = Math.max(30, 100 * sampleQuantile(sampleOf(gaps, 1000), 0.9))
  const ends = [-1, ...gaps.flatMap((gap, i) => (gap > pause ? i : [])), length - 1]
  const stretches = ends.slice(1).map((end, i) => [starts[ends[i]! + 1]!, starts[end]!] as const)
  const duration = (sum(stretches.map(([from, to]) => to - from)) * length) / (length - stretches.length)
  if (!(duration > 0)) {
    if (rate === undefined)
      throw new RangeError(
        'The traces show no rate, since they have only one start. Export more of them, or state it: --rate 10/s',
      )
    return [{ origin, stretches, duration: length / rate, weight: 1 }, 'stated']
  }
  if (stretches.length > 1)
    notes.push(`Pauses: the rate leaves out ${stretches.length - 1} of more than ${timeText(pause)}.`)
  const fifths = [0, 1, 2, 3, 4].map((k) =>
    sum(gaps.slice((k * length) / 5, ((k + 1) * length) / 5).filter((gap) => gap <= pause)),
  )
  if (length >= 250 && largest(fifths) > 2 * smallest(fifths))
    notes.push('The rate changes more than twofold within the traces. The study has its mean, and no peak.')
  const stated = rate === undefined ? sampling && 1 / sampling : (rate * duration) / length
  const weights = requests.flatMap(({ weight }) => weight ?? [])
  const weight = stated ?? (sum(weights) + length - weights.length) / length
  if (weights.length > 0 && largest(weights) > 1.5 * (weights.length < length ? 1 : smallest(weights)))
    notes.push(
      'Sampling: the probability differs among the traces. The mix and the times are those of the sample, and may be biased.',
    )
  if (stated === undefined)
    notes.push(
      weights.length > 0
        ? `Sampling: the spans say that ${percent(1 / weight, 3)} of the requests were traced.`
        : 'Sampling: assumed that every request was traced. If not, give --sampling or --rate.',
    )
  const source =
    rate !== undefined
      ? 'stated'
      : `measured, with ${percent(1 / weight, 3)} ${stated === undefined && weights.length === 0 ? 'assumed' : 'stated'} to be traced`
  return [{ origin, stretches, duration, weight }, source]
}
