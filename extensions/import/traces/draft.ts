/* Joins what traces, CPU metrics and manifests say into the draft of a study. */
import { list } from '../../../analysis/words.ts'
import type { StepOf } from '../../../models/framework/model/description.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import type { ByService, CpuUsage, Traced, Workload } from '../cluster/cluster.ts'
import type { Identity, Spans } from '../../../experiments/inputs/measurements/traces/spans.ts'
import { Notes, someOf } from '../../../experiments/inputs/measurements/traces/workload-names.ts'
import { dot, sum } from '../../../analysis/statistics/matrix.ts'
import { type Call, callTrees, forEachCall, queued, type Request } from './call-trees.ts'
import { findPools, otherPoolFullAt, type Pool } from './concurrency.ts'
import { type Endpoint, endpointOf, findEndpoints, isTraining, sampleOf } from './endpoints.ts'
import { recordingOf, type Sampling } from './recording.ts'
import { type Sizes, sizesOf, type Sourced } from './sizes.ts'
import { findSteps, selfTime } from './steps.ts'
import { type Curve, curveOf, meanOf, medianOf, scaled, timeText } from './times.ts'

/** What is known beside the traces. */
export interface Evidence extends Sampling {
  /** Reads the files of the cluster, for these services. */
  readonly cluster?: (services: readonly Traced[]) => {
    readonly cpu?: ByService<readonly CpuUsage[]> | undefined
    readonly manifests?: ByService<Workload> | undefined
  }
  /** The workloads of some services, by their names in the traces or in the study. */
  readonly joins?: ReadonlyMap<string, Identity> | undefined
}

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
  /** The parts that it calls. */
  readonly called: readonly string[]
  readonly sizes: Sizes
  /** The pools of each instance in the spans. */
  readonly pools: readonly Pool[]
  readonly correlation: number | undefined
  readonly workload: Workload
  /** The multiple of the traced load at which a limit is reached that the study cannot have. */
  readonly otherFullAt: number
  readonly joins: Readonly<Record<'cpu' | 'manifests', string | undefined>>
}

export interface Draft {
  readonly clients: readonly { readonly part: string; readonly rate: Sourced; readonly requests: readonly Call[] }[]
  readonly services: readonly ServiceDraft[]
  /** Between the times of different services, which the study leaves out. */
  readonly correlation: number | undefined
  readonly notes: string[]
}

/** More calls of an endpoint add little to its steps and times. */
const maxSample = { steps: 5000, times: 50_000 }

export function draftOf(spans: Spans, evidence: Evidence): Draft {
  const { requests, notes: repairs } = callTrees(spans)
  const notes = [...spans.notes, ...repairs]
  const remarks = new Notes()
  const [recording, source] = recordingOf(requests, spans.origin, evidence, notes)
  const all = findEndpoints(requests, notes)
  const callees = calleesFrom(requests)
  const byPart = Map.groupBy(
    all.filter((endpoint) => callees.has(endpoint)),
    ({ part }) => part,
  )
  const callers = new Map<string, Endpoint[]>()
  for (const [endpoint, called] of callees)
    for (const part of new Set(called.map((one) => one.part))) getOrInsert(callers, part, () => []).push(endpoint)
  const traced = tracedOf(byPart, callers, requests, spans, evidence, remarks)
  const { cpu, manifests } = evidence.cluster?.(traced) ?? {}
  const isWhole = recording.weight <= 1.05
  const others = new Map(
    [...byPart].map(([part, ofPart]) => [part, isWhole ? otherPoolFullAt(ofPart, spans) : Infinity]),
  )
  const pools = !isWhole ? [] : [...byPart.keys()].flatMap((part) => findPools(part, callers.get(part) ?? [], spans))
  const correlations = correlationsIn(requests)
  const outOfTime: string[] = []

  const services = Array.from(byPart, ([part, endpoints]): ServiceDraft => {
    const { service } = endpoints[0]!
    const [usage, workload = {}] = [cpu?.services.get(service), manifests?.services.get(service)]
    const curves = endpoints.map(selfTimes)
    const weights = curves.map((curve) => medianOf(curve) + 1e-6)
    const sizes = sizesOf(endpoints, weights, { usage, workload }, { spans, recording, notes: remarks })
    const { demand } = sizes
    if (usage !== undefined && demand === undefined) outOfTime.push(part)
    const available = Math.min(sizes.cpu?.[0] ?? Infinity, sizes.cores?.[0] ?? Infinity)
    // The calls carry the idle usage in the share that they would at saturation, which keeps the capacity.
    const withIdle = 1 / (1 - Math.min(0.99, (demand?.idle ?? 0) / available))
    return {
      part,
      service,
      workload,
      sizes,
      otherFullAt: Math.min(sizes.nextFullAt, others.get(part)!),
      joins: { cpu: cpu?.joins.get(service), manifests: manifests?.joins.get(service) },
      correlation: correlations.get(part),
      called: [...new Set(endpoints.flatMap((endpoint) => callees.get(endpoint)!.map((to) => to.part)))],
      pools: pools.filter((pool) => pool.part === part),
      endpoints: endpoints.map((endpoint, i) => ({
        endpoint,
        steps: findSteps(logOf(endpoint)),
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
    notes.push(
      'Consumers, timers, probes and other background work are called by "jobs", and do not count for "users" or the verdict.',
    )
  const clients = Array.from(
    Map.groupBy(requests, ({ isJob }) => (isJob && hasUsers ? 'jobs' : 'users')),
    ([part, ofPart]) => ({
      part,
      rate: [(recording.weight * ofPart.length) / recording.duration, source] as const,
      requests: ofPart.map(({ call }) => call),
    }),
  )
  return {
    clients: clients.sort((a) => (a.part === 'users' ? -1 : 1)),
    services,
    correlation: correlations.get(''),
    notes: notes.concat(remarks.sentences(), cpu?.notes ?? [], manifests?.notes ?? []),
  }
}

/** What is known of each service, for the join with the files of its cluster. */
function tracedOf(
  byPart: ReadonlyMap<string, readonly Endpoint[]>,
  callers: ReadonlyMap<string, readonly Endpoint[]>,
  requests: readonly Request[],
  { instances, operations }: Spans,
  { joins = new Map() }: Evidence,
  notes: Notes,
): Traced[] {
  const names = Array.from(byPart.values(), ([first]) => first!.service)
  const unknown = [...joins.keys()].find((name) => !byPart.has(name) && !names.includes(name))
  if (unknown !== undefined)
    throw new RangeError(`--join ${unknown}: the traces have no such service; expected one of ${someOf(names)}.`)
  const entries = new Set(requests.map(({ call }) => endpointOf(call).part))
  const processes = Map.groupBy(instances, ({ service }) => service)
  const hosts = new Map(operations.map(({ peer, host }) => [peer, host]))
  return Array.from(byPart.keys(), (part, i) => {
    const [name, identities = []] = [names[i]!, processes.get(names[i]!)]
    const places = identities.flatMap(
      (one) => [one.cluster, one.namespace, one.environment].filter(Boolean).join('/') || [],
    )
    if (new Set(places).size > 1) notes.add('Several environments count as one service', `${name} (${someOf(places)})`)
    const from = [...new Set(callers.get(part)?.map(({ service }) => service))]
    return {
      name,
      identities,
      host: identities.length === 0 ? hosts.get(name) : undefined,
      callers: entries.has(part) ? [...from, undefined] : from,
      given: joins.get(name) ?? joins.get(part),
    }
  })
}

/** Work and delay that both have the shape of the self time. */
function inProportion(recorded: Curve, cpu: number): EndpointDraft['times'] {
  const work = Math.min(cpu, meanOf(recorded))
  return { work: scaled(recorded, work), delay: scaled(recorded, meanOf(recorded) - work) }
}

/** The calls from which an endpoint is learnt. Where all lack their server span, it calls nothing. */
function trainingCalls({ calls }: Endpoint): Call[] {
  const training = calls.filter(isTraining)
  const whole = training.filter((call) => call.calls !== undefined)
  return whole.length > 0 ? whole : training.map((call) => ({ ...call, calls: [] }))
}

/** The calls that some requests to an endpoint made. */
const logOf = (endpoint: Endpoint): (readonly Call[])[] =>
  sampleOf(trainingCalls(endpoint), maxSample.steps).map(({ calls }) => calls!)

/** What each endpoint calls, for those that the requests reach through their steps. */
function calleesFrom(requests: readonly Request[]): Map<Endpoint, Endpoint[]> {
  const found = new Map<Endpoint, Endpoint[]>()
  const reached = new Set(requests.map(({ call }) => endpointOf(call)))
  for (const endpoint of reached) {
    found.set(endpoint, [...new Set(logOf(endpoint).flat().map(endpointOf))])
    for (const next of found.get(endpoint)!) reached.add(next)
  }
  return found
}

/** The wait for a pool is in the span of the caller or of the call, and the simulation adds its own. */
function selfTimes(endpoint: Endpoint): Curve {
  const all = sampleOf(trainingCalls(endpoint), maxSample.times)
  const prompt = all.filter(
    ({ hasWaited, calls }) => !hasWaited && !calls!.some((call) => call.hasWaited && !(call.flags & queued)),
  )
  return curveOf((prompt.length > 0 ? prompt : all).map(selfTime))
}

/** The correlation between the self times of the calls of one request, for each part in which it is clear. That between parts is under ''. */
function correlationsIn(requests: readonly Request[]): Map<string, number> {
  const all: { call: Call; request: Call; score: number }[] = []
  for (const request of sampleOf(requests.map(({ call }) => call).filter(isTraining), 2000))
    forEachCall(request, (call) => call.calls && all.push({ call, request, score: selfTime(call) }))
  for (const ofCallee of Map.groupBy(all, ({ call }) => call.callee).values()) {
    const mean = sum(ofCallee.map(({ score }) => score)) / ofCallee.length
    const deviation = Math.sqrt(sum(ofCallee.map(({ score }) => (score - mean) * (score - mean))) / ofCallee.length)
    for (const one of ofCallee) one.score = (one.score - mean) / (deviation + 1e-6)
  }
  const byPart = Map.groupBy(all, ({ call }) => endpointOf(call).part)
  const onePerPart = [...byPart.values()].flatMap((own) => [...new Map(own.map((one) => [one.request, one])).values()])
  return new Map(
    [...byPart.set('', onePerPart)].flatMap(([part, ofPart]) => {
      const several = Array.from(Map.groupBy(ofPart, ({ request }) => request).values(), (calls) =>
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
