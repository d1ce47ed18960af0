import { average } from '../../../analysis/statistics/moments.ts'
import { median } from '../../../analysis/statistics/sample-quantile.ts'
import { largest, smallest } from '../../../models/framework/values/extremes.ts'
import { firstFrom } from '../../../experiments/inputs/measurements/loads/request-loads.ts'
import { MeasurementError } from '../../../experiments/inputs/measurements/measured-load.ts'
import type { ByService, Container, CpuUsage, Traced, UsageSample } from './cluster.ts'
import { identityOf, podOf, type Series } from './cpu-series.ts'
import { joinServices } from './join.ts'
import type { Manifests } from './manifests.ts'
import {
  isSidecar,
  type Notes,
  someOf,
  stemOf,
  workloadOf,
} from '../../../experiments/inputs/measurements/traces/workload-names.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'
import { sum } from '../../../analysis/statistics/matrix.ts'

export interface CpuOptions {
  /** A limit in the metrics takes precedence over theirs. */
  readonly manifests?: Pick<Manifests, 'services' | 'owners'> | undefined
  /** `cores`, `m` or `%` of a core. It overrides the header of a column. */
  readonly unit?: string | undefined
}

/** In cores. A lower limit, or a higher usage of a pod, suggests a wrong unit. */
const plausible = { limit: 0.05, usage: 8 }
const askForUnit = 'state the unit with --cpu-unit cores, m or % (of a core)'

const valuesOf = (series: readonly Series[]): number[] =>
  series.flatMap(({ points }) => points.map(([, value]) => value))
const millicores = (cores: number): string => `${toDigits(1000 * cores, 3)}m`
const isUsage = ({ kind }: Series): boolean => kind === 'usage' || kind === 'counter' || kind === 'share'

/**
 * The usage of each container of each service, the application first.
 * @throws MeasurementError where a unit is in doubt
 */
export function cpuUsage(
  all: readonly Series[],
  traced: readonly Traced[],
  { manifests, unit }: CpuOptions,
  notes: Notes,
): ByService<readonly CpuUsage[]> {
  const names = new Set(traced.flatMap(({ name, given }) => [name, given?.workload]))
  const named = all.map((series) => {
    const identity = identityOf(series.labels)
    const workload = names.has(identity.pod) ? identity.pod! : workloadOf(identity.pod!)
    return { ...series, ...identity, workload, declared: manifests?.owners.get(workload) ?? [] }
  })
  const services = new Map<string, CpuUsage[]>()
  const { matched, joins } = joinServices(named, traced, notes, 'metrics')
  for (const [service, group] of matched) {
    const { name } = service
    const containers = Array.from(containersOf(service, group, notes), ([container, containerSeries], i): CpuUsage => {
      const { containers: inManifests = [] } = manifests?.services.get(name) ?? {}
      const same = inManifests.filter((one) => container !== undefined && one.name === container)
      const stated = same.length > 0 || i > 0 ? same : inManifests.filter((one, k) => k === 0 || !isSidecar(one.name!))
      return {
        name: container,
        ...containerOf(name, joined(fromOneSource(containerSeries, notes)), stated, unit, notes),
      }
    })
    if (containers[0]!.samples.length > 0) services.set(name, containers)
    else notes.add('The metrics have too few values of CPU usage for', name)
    if (group.some(({ workload, pod }) => workload === pod))
      notes.add('A name without the suffix of a pod counts as one pod', name)
  }
  if (services.size > 0) return { services, joins, notes: notes.sentences() }
  throw new MeasurementError(all[0]!.path, 'it has no CPU usage; expected rates, or counters at two or more times')
}

/**
 * The limit is that of the fullest pod, and the usage of each pod is in proportion to its own.
 * @param stated those that it may be
 */
function containerOf(
  service: string,
  series: readonly Series[],
  stated: readonly Container[],
  unit: string | undefined,
  notes: Notes,
): CpuUsage {
  const measured = limitsOf(service, series)
  const limits = measured.length > 0 ? measured : stated.flatMap(({ limit }) => limit ?? []).sort((a, b) => a - b)
  const usage = usageOf(service, series, limits.at(-1), unit, notes)
  const levels = [...new Set(valuesOf(usage))]
  if (levels.length === 1 && !usage[0]!.name && stated.some((one) => [one.limit, one.request].includes(levels[0])))
    throw new MeasurementError(usage[0]!.path, `${service} equals its CPU request or limit; expected its usage`)
  if (new Set(limits).size > 1)
    notes.add('Several CPU limits may apply, and the tightest is taken (see --join)', service)
  const byPod = Map.groupBy(series, ({ labels }) => podOf(labels))
  const pods = usage.map((one) => {
    const podLimits = limitsOf(service, byPod.get(podOf(one.labels))!)
    const cores = meanOf(one) || 0
    const possible = podLimits.length > 0 ? podLimits : limits
    return { one, cores, limit: possible.find((limit) => limit >= cores) ?? possible.at(-1) }
  })
  const { limit } = pods.toSorted((a, b) => b.cores / b.limit! - a.cores / a.limit!)[0] ?? {}
  const samples = samplesOf(pods.map((pod) => scaled(pod.one, limit! / pod.limit! || 1)))
  return { samples, limit, request: (stated.find((one) => one.limit === limit) ?? stated[0])?.request }
}

const scaled = (one: Series, by: number): Series => ({ ...one, points: one.points.map(([at, cpu]) => [at, by * cpu]) })

/** The series of each container, the application first. cAdvisor also reports the pause container `POD`, and the pod without a name. */
function containersOf(
  { name: service, given, identities = [] }: Traced,
  all: readonly Series[],
  notes: Notes,
): Map<string | undefined, Series[]> {
  const containers = Map.groupBy(all, ({ labels }) => identityOf(labels).container ?? '')
  const usage = (name: string): number => sum(containers.get(name)!.map((one) => (isUsage(one) && meanOf(one)) || 0))
  const names = [...containers.keys()]
    .filter((name) => name !== '' && name !== 'POD')
    .sort((a, b) => usage(b) - usage(a))
  const chosen = given?.container
  if (chosen !== undefined && names.length > 0 && !names.includes(chosen))
    throw new MeasurementError('--join', `${service} has no container ${chosen}; expected one of ${someOf(names)}`)
  const main =
    names.find((name) => name === chosen) ??
    names.find((name) => identities.some(({ container }) => container === name)) ??
    names.find((name) => stemOf(name) === stemOf(service)) ??
    names.find((name) => !isSidecar(name))
  const mainSeries = main === undefined ? [] : containers.get(main)!
  if (!mainSeries.some(isUsage)) {
    const ofPods = (containers.get('') ?? []).filter((one) => mainSeries.length === 0 || isUsage(one))
    const twice = ofPods.some(({ name }) => name === undefined) ? '; a sum by pod of cAdvisor counts it twice' : ''
    notes.add(`The CPU usage is that of whole pods, including any sidecars${twice}`, service)
    return new Map([[chosen, [...mainSeries, ...ofPods]]])
  }
  const found = new Map([[main, mainSeries]])
  // Another version of the service may have another name for its container.
  const pods = new Set(mainSeries.map(({ labels }) => podOf(labels)))
  for (const name of names.filter((one) => one !== main)) {
    const more = isSidecar(name) ? [] : containers.get(name)!.filter(({ labels }) => !pods.has(podOf(labels)))
    for (const { labels } of more) pods.add(podOf(labels))
    for (const one of more) mainSeries.push(one)
    if (more.length > 0) continue
    if (chosen === undefined && usage(name) > 0) found.set(name, containers.get(name)!)
    else notes.add('The CPU usage of these containers is left out', name)
  }
  return found
}

/** The mean usage of a series, in cores; NaN without any. */
const meanOf = (series: Series): number => average(intervalsOf(series, 1).map(({ cores }) => cores))

/** Where several sources have a pod at the same time, keeps the highest. One that never changes is no usage, if another does. */
function fromOneSource(all: readonly Series[], notes: Notes): Series[] {
  const source = ({ path, name, labels }: Series): string =>
    [path, name, labels.job, labels.metrics_path, labels.service, labels.prometheus_replica].join()
  const key = ({ kind, labels }: Series): string => `${kind === 'counter' ? 'usage' : kind} ${podOf(labels)}`
  const isFlat = (one: Series): number => Number(new Set(valuesOf([one])).size < 2)
  return [...Map.groupBy(all, key).values()].flatMap((series) => {
    const kept: Series[] = []
    for (const one of series.toSorted((a, b) => isFlat(a) - isFlat(b) || meanOf(b) - meanOf(a))) {
      const middle = one.points[one.points.length >> 1]?.[0] ?? NaN
      const covers = ({ points }: Series): boolean => points.some(([at]) => at <= middle) && points.at(-1)![0] >= middle
      const isLeft = kept.some((other) => source(other) !== source(one) && covers(other))
      if (isLeft) notes.add('Of several series of one pod, the highest is used, and not', one.name ?? one.path)
      else kept.push(one)
      if (!isLeft && !one.name) notes.add('Series without a name are taken for CPU usage', one.path)
    }
    return kept
  })
}

/** Joins the parts of each series in the order of time. */
function joined(all: readonly Series[]): Series[] {
  // These labels divide the usage of a container; a restart changes its id.
  const key = ({ kind, labels }: Series): string =>
    [kind, podOf(labels), labels.id, labels.cpu, labels.mode, labels.cpu_mode, labels.state].join()
  return [...Map.groupBy(all, key).values()].map((parts) => {
    const last = parts.at(-1)!
    const points = parts.flatMap((part) => part.points).sort(([a], [b]) => a - b)
    const clash = points.find(([time, value], i) => time === points[i - 1]?.[0] && value !== points[i - 1]![1])
    const problem = clash && `${podOf(last.labels)} has two values at the time ${clash[0]}`
    if (problem) throw new MeasurementError(last.path, `${problem}; give only one series of its CPU ${last.kind}`)
    return { ...last, points: points.filter(([time], i) => time !== points[i - 1]?.[0]) }
  })
}

function limitsOf(service: string, series: readonly Series[]): number[] {
  const values = (kind: Series['kind']): number[] => valuesOf(series.filter((one) => one.kind === kind)).filter(Boolean)
  const [period = 100_000] = values('period')
  const limits = [...values('limit'), ...values('quota').map((quota) => quota / period)].sort((a, b) => a - b)
  if (limits.at(-1)! >= 100)
    throw new MeasurementError(
      series[0]!.path,
      `${service} has a limit of ${limits.at(-1)} cores; write its unit, as in 500m`,
    )
  return limits
}

/** The series that give the usage, checked against each other and against the limit. */
function usageOf(
  service: string,
  series: readonly Series[],
  limit: number | undefined,
  unit: string | undefined,
  notes: Notes,
): Series[] {
  const fail = (problem: string): Error => new MeasurementError(series[0]!.path, `${service} ${problem}`)
  const { counter, share = [], usage = [] } = Object.fromEntries(Map.groupBy(series, ({ kind }) => kind))
  if (new Set(series.filter(isUsage).map(({ points }) => points.some(([time]) => Number.isNaN(time)))).size > 1)
    throw fail('has values with and without times; give only one kind')
  if (counter) return [...counter, ...usage]
  const [typical, typicalShare] = [usage, share].map((some) => median(valuesOf(some).filter(Boolean))) as [
    number,
    number,
  ]
  // The limit at which both columns would agree.
  const implied = typical / typicalShare
  const isNear = (cores = NaN): boolean => Math.abs(implied / cores - 1) < 0.1
  const disagree = implied > 0 && !isNear(limit) && !isNear(1)
  if (Math.abs(sum(valuesOf(usage)) / sum(valuesOf(share)) / implied - 1) > 0.05)
    notes.add('Two columns of CPU usage are out of proportion in some rows', service)
  const hasWrongUnit = disagree && [0.001, 0.1, 100, 1000].some((factor) => isNear(limit && factor * limit))
  if (hasWrongUnit)
    notes.add('Two columns of CPU usage disagree by a power of ten, so the percentage of the limit is used', service)
  if (hasWrongUnit || (usage.length === 0 && share.length > 0)) {
    if (limit === undefined)
      throw fail('has its CPU usage as a share of an unknown limit; add --manifests or a column "limit"')
    if (typicalShare > 1.5) throw fail(`uses ${typicalShare} times its limit; name the column "cpu (% of limit)"`)
    return share.map((one) => scaled(one, limit))
  }
  if (disagree && implied < plausible.limit && unit === undefined)
    throw fail(
      `has two columns of CPU usage that imply a limit of only ${millicores(implied)}; ${askForUnit}, or the limit with --manifests`,
    )
  if (disagree)
    notes.add(
      'The CPU usage in % is not used, since it implies a limit that is not stated',
      `${millicores(implied)} for ${service}`,
    )
  if (usage.some(({ lacksUnit }) => lacksUnit)) {
    const rises = ({ points }: Series): boolean => points.every(([, value], i) => i === 0 || value > points[i - 1]![1])
    if (usage.every(rises) && usage.some(({ points }) => points.length >= 8))
      throw fail(`has a CPU usage that only rises, like a counter; export its rate(), or ${askForUnit}`)
    if (typical > (limit ? 1.5 * limit : plausible.usage))
      throw fail(`would use ${typical} cores in a pod; ${askForUnit}`)
    notes.add('CPU usage without a unit is read as cores (see --cpu-unit)', usage[0]!.path)
  }
  if (limit && typical > 1.1 * limit)
    notes.add('A pod uses more CPU than its limit, so check both and their units', service)
  return usage
}

function intervalsOf({ kind, points }: Series, step: number): { from: number; to: number; cores: number }[] {
  return points.flatMap(([to, value], i) => {
    const [from, before] = points[i - 1] ?? [-Infinity, 0]
    // One missed scrape is bridged. In a longer gap the pod is taken to be gone.
    if (kind !== 'counter') return { from: to - from < 2.5 * step ? from : to - step, to, cores: value }
    return i === 0 ? [] : { from, to, cores: (value < before ? value : value - before) / (to - from) }
  })
}

/** Cuts time at every scrape of any pod, and joins the pieces into samples of about one step. */
function samplesOf(series: readonly Series[]): UsageSample[] {
  const byPod = [...Map.groupBy(series, ({ labels }) => podOf(labels)!)]
  const step = median(series.flatMap(({ points }) => points.slice(1).map(([time], i) => time - points[i]![0])))
  if (!(step > 0)) {
    const snapshots = largest(series.map(({ points }) => points.length))
    if (!(snapshots > 0) || series[0]!.kind === 'counter') return []
    return [{ from: NaN, to: NaN, pods: new Map(byPod.map(([pod, ofPod]) => [pod, sum(valuesOf(ofPod)) / snapshots])) }]
  }
  const pods = byPod.map(([, ofPod]) => ofPod.flatMap((one) => intervalsOf(one, step)))
  const cuts = [...new Set(pods.flat().flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b)
  // Within a step of either end, a pod is missing only because it is scraped at another moment.
  const start = largest(
    pods.map((pod) => smallest(pod.map(({ from }) => from))).filter((time) => time < cuts[0]! + step),
  )
  const end = smallest(pods.map((pod) => largest(pod.map(({ to }) => to))).filter((time) => time > cuts.at(-1)! - step))
  const samples: { from: number; to: number; pods: Map<string, number> }[] = []
  for (const to of cuts.filter((time) => time > start && time <= end)) {
    const last = samples.at(-1)
    if (last !== undefined && to - last.from < 1.05 * step) last.to = to
    else samples.push({ from: last?.to ?? start, to, pods: new Map() })
  }
  const ends = Float64Array.from(samples, ({ to }) => to)
  for (const [i, [pod]] of byPod.entries())
    for (const { from, to, cores } of pods[i]!)
      for (const sample of samples.slice(firstFrom(ends, from), firstFrom(ends, to) + 1)) {
        const share = (Math.min(to, sample.to) - Math.max(from, sample.from)) / (sample.to - sample.from)
        if (share > 0) sample.pods.set(pod, (sample.pods.get(pod) ?? 0) + share * cores)
      }
  return samples.filter((sample) => sample.pods.size > 0)
}
