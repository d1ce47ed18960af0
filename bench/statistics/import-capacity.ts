/*
 * Random clusters whose capacity is known: systems with CPU limits, pools, uneven pods, sidecars, a deploy and gaps in the export.
 * The import gets their traces, the counters of a range query, and their manifests.
 */
import { largest, smallest } from '../../models/framework/values/extremes.ts'
import { RandomStream } from '../../engine/index.ts'
import { readSeries } from '../../extensions/import/cluster/cpu-series.ts'
import { cpuUsage } from '../../extensions/import/cluster/cpu-usage.ts'
import { workloadsOf } from '../../extensions/import/cluster/manifests.ts'
import { Notes } from '../../experiments/inputs/measurements/traces/workload-names.ts'
import { readObjects } from '../../extensions/import/cluster/objects.ts'
import { readSpans } from '../../experiments/inputs/measurements/traces/read-spans.ts'
import { type ImportResult, importTraces } from '../../extensions/import/traces/import.ts'
import { randomStudy, read } from '../../extensions/import/traces/testing/round-trip.ts'
import { doubtsAt } from '../../experiments/study/doubts.ts'
import { callsOf } from '../../models/framework/model/flat-calls.ts'
import { resolveParameters } from '../../models/framework/model/resolve.ts'
import type { Bulkhead } from '../../models/parts/bulkhead/part.ts'
import type { EndpointStation } from '../../models/parts/station/endpoint-station.ts'
import { simulate } from '../../models/framework/model/simulate.ts'
import { Copies } from '../../models/framework/systems/calls/copies.ts'
import { type OtlpWriter, writeOtlp } from '../../models/framework/systems/parts/otlp.ts'
import { showTo, spectatorOf } from '../../models/framework/model/spectator.ts'

type Copy = EndpointStation & { readonly pools: ReadonlyMap<string, Bulkhead> }
type Keys = Record<string, any>

/** A copy in a run, with its CPU seconds and its calls at each scrape since it began. */
interface Pod {
  readonly copy: Copy
  readonly part: string
  readonly scrapes: (readonly [time: number, cpu: number, calls: number])[]
}

const origin = 1.7e9
const scrapes = 20

async function observe(study: Keys, horizon: number, write?: (line: string, time: number) => void) {
  const { model } = await read(JSON.stringify(study))
  const pods: Pod[] = []
  let writer: OtlpWriter | undefined
  const run = { parameters: {}, seed: 'traced', replication: 0, warmUp: 0, horizon }
  const { responses } = simulate(model, run, {
    begins(sim) {
      const watch = (part: string, copy: Copy): void => {
        const pod: Pod = { copy, part, scrapes: [] }
        let calls = 0
        copy.onWorked = () => calls++
        pods.push(pod)
        for (let i = Math.ceil((scrapes * sim.now) / horizon); i <= scrapes; i++)
          sim.scheduleAt(Math.max(sim.now, ((horizon - 1e-6) * i) / scrapes), () =>
            pod.scrapes.push([(horizon * i) / scrapes, copy.cpu!.cores.busy.integral, calls]),
          )
      }
      const options = { from: 0, start: 1000 * origin, sample: 1, write: (line: string) => write!(line, sim.now) }
      writer = write && writeOtlp(sim, model.system!, options)
      const tracer = spectatorOf(sim)
      showTo(sim, {
        ...tracer,
        parts(all) {
          tracer?.parts?.(all)
          for (const part of all)
            if (part instanceof Copies) (part as Copies<Copy>).forEach((copy) => watch(part.name, copy))
        },
      })
    },
  })
  writer?.close()
  return { pods, responses }
}

/** Gives a random system work on the CPU, and limits that the traced load fills to between 10 and 65 %. No CPU limit is below 50m. */
async function randomCluster(seed: number, requests: number) {
  const random = new RandomStream(String(seed), 'cluster')
  const between = (low: number, high: number): number => low + (high - low) * random.uniform01()
  const pick = <T>(all: readonly T[]): T => all[random.integer(0, all.length - 1)]!
  const { users, ...services }: Record<string, Keys> = JSON.parse(randomStudy(seed)).system
  Object.assign(users!, { rate: pick([20, 40, 80]), keys: 'zipf(12, 1)' })
  const horizon = requests / users!['rate']
  const calledBy = (part: string): string[] => [...new Set(callsOf(services[part] as never).map(({ to }) => to))]
  const hashing = between(0, 1) < 0.5 ? pick(Object.keys(services).filter((one) => calledBy(one).length > 0)) : ''
  for (const [part, service] of Object.entries(services)) {
    for (const endpoint of Object.values<Keys>(service['endpoints']))
      endpoint['work'] = pick(['exponential(M)', 'lognormal(M, 0.5)', 'M']).replace('M', `${random.integer(2, 10)}ms`)
    const pools = calledBy(part).flatMap((to) => (between(0, 1) < 0.3 ? [[to, 1000]] : []))
    Object.assign(service, { cores: 64 }, pools.length > 0 && { pools: Object.fromEntries(pools) })
    if (part === hashing) service['client'] = { policy: 'hash' }
  }
  const study = { system: { users, ...services } }
  const sidecars = new Map<string, { perCall: number; limit: number }>()
  const limitFor = (cores: number): number => Math.max(50, Math.ceil((1000 * cores) / between(0.1, 0.65))) / 1000
  const busiest = (pods: readonly Pod[], part: string, of: (pod: Pod) => number): number =>
    largest(pods.filter((pod) => pod.part === part).map(of)) / horizon
  const { pods: free } = await observe(study, horizon)
  for (const [part, service] of Object.entries(services)) {
    service['cpu'] = limitFor(busiest(free, part, (pod) => pod.scrapes.at(-1)![1]))
    const perCall = between(0.0005, 0.003)
    if (between(0, 1) < 0.4)
      sidecars.set(part, { perCall, limit: limitFor(perCall * busiest(free, part, (pod) => pod.scrapes.at(-1)![2])) })
  }
  const held = (to: string) => (pod: Pod) => pod.copy.pools.get(`pools.${to}`)?.pool.busy.integral ?? 0
  const { pods: limited } = await observe(study, horizon)
  for (const [part, { pools = {} }] of Object.entries(services))
    for (const to of Object.keys(pools))
      pools[to] = Math.ceil(busiest(limited, part, held(to)) / between(0.1, 0.65)) || 1
  // The utilisation law, for the busiest copy.
  const { pods } = await observe(study, horizon)
  const fullAt = Object.entries(services).flatMap(([part, { cpu, pools = {} }]) => [
    [`${part}.cpu`, cpu / busiest(pods, part, (pod) => pod.scrapes.at(-1)![1])] as const,
    ...Object.keys(pools).map((to) => [`${part}.pools.${to}`, pools[to] / busiest(pods, part, held(to))] as const),
    ...[sidecars.get(part) ?? []].flat().map(({ perCall, limit }) => {
      return [`the sidecar of ${part}`, limit / perCall / busiest(pods, part, (pod) => pod.scrapes.at(-1)![2])] as const
    }),
  ])
  const capacity = smallest(fullAt.map(([, multiple]) => multiple))
  // New copies would take other keys.
  const deployable = Object.keys(services).filter(
    (one) => one !== hashing && !(hashing && calledBy(hashing).includes(one)),
  )
  const deploy = between(0, 1) < 0.5 && deployable.length > 0 ? pick(deployable) : undefined
  const faults = deploy && [{ kind: 'rollout', part: deploy, at: between(0.2, 0.7) * horizon, startUp: '3s' }]
  const gaps = between(0, 1) < 0.5 ? [0.25, 0.65].map((at) => [at * horizon, (at + 0.15) * horizon] as const) : []
  return {
    study,
    services,
    sidecars,
    horizon,
    faults,
    gaps,
    capacity,
    limit: fullAt.find(([, one]) => one === capacity)![0],
  }
}

export interface Outcome {
  /** The limit that is reached first, and the predicted capacity over the true one. */
  readonly limit: string
  readonly ratio: number
  /** Whether the true system is overloaded at the predicted capacity over 1.2, by the utilisation law or in a run. */
  readonly isTooHigh: boolean
  /** Why an answer at that load is undecided. */
  readonly doubts: readonly string[]
  readonly result: ImportResult
}

export async function importCluster(seed: number, requests: number): Promise<Outcome> {
  const { study, services, sidecars, horizon, faults, gaps, capacity, limit } = await randomCluster(seed, requests)
  const lines: string[] = []
  const { pods } = await observe({ ...study, ...(faults && { faults }) }, horizon, (line, time) => {
    if (!gaps.some(([from, to]) => from < time && time < to)) lines.push(`${line}\n`)
  })
  const counters = pods.flatMap(({ copy, part, scrapes: own }, i) => {
    const isNew = Number(copy.name.split('.')[1]) > services[part]!['copies']
    const pod = `${part}-${isNew ? '6d8f7c9b54' : '579b9bff58'}-xz${[...i.toString(5).padStart(3, '0')].map((digit) => 'bcdfg'[+digit]).join('')}`
    const series = (container: string, of: (scrape: Pod['scrapes'][0]) => number) => ({
      metric: { __name__: 'container_cpu_usage_seconds_total', pod, container },
      values: own.map((scrape) => [origin + scrape[0], String(of(scrape))]),
    })
    const sidecar = sidecars.get(part)
    return [
      series(part, ([, cpu]) => cpu),
      ...(sidecar ? [series('envoy', ([, , calls]) => calls * sidecar.perCall)] : []),
    ]
  })
  const deployments = Object.entries(services).map(([name, { copies, cpu }]) => {
    const limits = Object.entries({ [name]: cpu, envoy: sidecars.get(name)?.limit }).filter(([, cores]) => cores)
    const containers = limits.map(([container, cores]) => ({ name: container, resources: { limits: { cpu: cores } } }))
    return { kind: 'Deployment', metadata: { name }, spec: { replicas: copies, template: { spec: { containers } } } }
  })
  const result = await importTraces(readSpans([{ path: 'traces', text: { chunks: () => lines } }]), read, {
    cluster(traced) {
      const manifests = workloadsOf(readObjects('k8s', JSON.stringify(deployments)), traced, new Notes())
      const series = readSeries('cpu', JSON.stringify({ result: counters }), undefined, new Notes())
      return { manifests, cpu: cpuUsage(series, traced, { manifests }, new Notes()) }
    },
  })
  const { text, limits, rate } = result
  const predicted = rate * (limits[0]?.fullAt ?? Infinity)
  const ratio = predicted / (capacity * study.system.users!['rate'])
  const imported = await read(text)
  const doubts = doubtsAt(imported, resolveParameters(imported.model, { 'users.rate': predicted / 1.2 }).values)
  if (ratio > 1.2) return { limit, ratio, isTooHigh: true, doubts, result }
  // Calls hold a pool for longer at a higher load, which the law does not show.
  const loaded = { system: { ...study.system, users: { ...study.system.users, rate: predicted / 1.2 } } }
  const { responses } = await observe(loaded, (2.4 * requests) / predicted)
  return { limit, ratio, isTooHigh: responses['users.throughput']! < (0.96 * predicted) / 1.2, doubts, result }
}
