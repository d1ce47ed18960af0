import { groupBy } from '../../../../analysis/group-by.ts'
import { median } from '../../../../analysis/statistics/sample-quantile.ts'
import { largest, smallest } from '../../../../models/contract/values/extremes.ts'
import { MeasurementError } from '../measured-load.ts'
import type { ByService, CpuUsage, UsageSample } from './cluster.ts'
import { podOf, type Series } from './cpu-series.ts'
import { isSidecar, matchServices, type Notes, stemOf, workloadOf } from './names.ts'

export interface CpuOptions {
  /** Of one pod of each service, in cores. A limit in the metrics takes precedence. */
  readonly limits?: ReadonlyMap<string, number> | undefined
  /** The service of each workload, by the manifests. */
  readonly owners?: ReadonlyMap<string, string> | undefined
  /** `cores`, `m` or `%` of a core. It overrides the header of a column. */
  readonly unit?: string | undefined
}

/** In cores. A lower limit, or a higher usage of a pod, suggests a wrong unit. */
const plausible = { limit: 0.05, usage: 8 }
const askForUnit = 'state the unit with --cpu-unit cores, m or % (of a core)'

const valuesOf = (series: readonly Series[]): number[] =>
  series.flatMap(({ points }) => points.map(([, value]) => value))
const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0)
const millicores = (cores: number): string => `${Number((1000 * cores).toPrecision(3))}m`
const isUsage = ({ kind }: Series): boolean => kind === 'usage' || kind === 'counter' || kind === 'share'

/** Adds up the series of each service. @throws MeasurementError where a unit is in doubt */
export function cpuUsage(
  all: readonly Series[],
  names: readonly string[],
  options: CpuOptions,
  notes: Notes,
): ByService<CpuUsage> {
  const named = all.map((series) => {
    const pod = podOf(series.labels)!
    const name = names.includes(pod) ? pod : workloadOf(pod)
    return { ...series, name, namespace: series.labels.namespace, declared: options.owners?.get(name) }
  })
  const services = new Map<string, CpuUsage>()
  for (const [service, group] of matchServices(named, names, notes)) {
    const series = joined(ofApplication(service, group, notes))
    const limit = limitOf(service, series, notes)
    const samples = samplesOf(usageOf(service, series, limit ?? options.limits?.get(service), options.unit, notes))
    if (samples.length > 0) services.set(service, { samples, ...(limit !== undefined && { limit }) })
    else notes.add('The metrics have too few values of CPU usage for', service)
    if (group.some(({ name, labels }) => name === podOf(labels)))
      notes.add('A name without the suffix of a pod counts as one pod', service)
  }
  if (services.size > 0) return { services, notes: notes.sentences() }
  throw new MeasurementError(all[0]!.path, 'it has no CPU usage; expected rates, or counters at two or more times')
}

/** cAdvisor reports each container, the pause container `POD`, and their sum without a name. */
function ofApplication(service: string, all: readonly Series[], notes: Notes): Series[] {
  const containers = groupBy(
    all,
    ({ labels }) => labels.container ?? labels.container_name ?? labels.k8s_container_name ?? '',
  )
  const usage = (name: string): number => sum(valuesOf(containers.get(name)!.filter(isUsage)))
  const names = [...containers.keys()]
    .filter((name) => name !== '' && name !== 'POD')
    .sort((a, b) => usage(b) - usage(a))
  const main = names.find((name) => stemOf(name) === stemOf(service)) ?? names.find((name) => !isSidecar(name))
  const own = main === undefined ? [] : containers.get(main)!
  if (!own.some(isUsage)) {
    notes.add('The CPU usage is that of whole pods, including any sidecars', service)
    return [...own, ...(containers.get('') ?? []).filter((one) => own.length === 0 || isUsage(one))]
  }
  // Another version of the service may have another name for its container.
  const pods = new Set(own.map(({ labels }) => podOf(labels)))
  for (const name of names.filter((one) => one !== main)) {
    const more = isSidecar(name) ? [] : containers.get(name)!.filter(({ labels }) => !pods.has(podOf(labels)))
    if (more.length === 0) notes.add('The CPU usage of these containers is left out', name)
    for (const { labels } of more) pods.add(podOf(labels))
    for (const one of more) own.push(one)
  }
  return own
}

/** Joins the parts of each series in the order of time. A pod that several jobs scrape counts once. */
function joined(all: readonly Series[]): Series[] {
  const source = ({ labels }: Series): string =>
    [labels.__name__, labels.job, labels.metrics_path, labels.service, labels.prometheus_replica].join()
  const pods = [...groupBy(all, ({ kind, labels }) => `${kind} ${podOf(labels)}`).values()]
  const once = pods.flatMap((series) => series.filter((one) => source(one) === source(series[0]!)))
  // These labels divide the usage of a container; a restart changes its id.
  const key = ({ kind, labels }: Series): string => [kind, podOf(labels), labels.id, labels.cpu, labels.mode].join()
  return [...groupBy(once, key).values()].map((parts) => {
    const last = parts.at(-1)!
    const fail = (problem: string): Error =>
      new MeasurementError(
        last.path,
        `${podOf(last.labels)} has ${problem}; give only one series of its CPU ${last.kind}`,
      )
    const points = parts.flatMap((part) => part.points).sort(([a], [b]) => a - b)
    const clash = points.find(([time, value], i) => time === points[i - 1]?.[0] && value !== points[i - 1]![1])
    if (clash) throw fail(`two values at the time ${clash[0]}`)
    return { ...last, points: points.filter(([time], i) => time !== points[i - 1]?.[0]) }
  })
}

function limitOf(service: string, series: readonly Series[], notes: Notes): number | undefined {
  const values = (kind: Series['kind']): number[] => valuesOf(series.filter((one) => one.kind === kind)).filter(Boolean)
  const [period = 100_000] = values('period')
  const limits = [...values('limit'), ...values('quota').map((quota) => quota / period)].sort((a, b) => a - b)
  if (limits.at(-1)! >= 100)
    throw new MeasurementError(
      series[0]!.path,
      `${service} has a limit of ${limits.at(-1)} cores; write its unit, as in 500m`,
    )
  if (limits[0] !== limits.at(-1)) notes.add('The CPU limit varies, and its median is used', service)
  return limits[limits.length >> 1]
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
  const { counter, share = [], usage = [] } = Object.fromEntries(groupBy(series, ({ kind }) => kind))
  if (new Set(series.filter(isUsage).map(({ points }) => points.some(([time]) => Number.isNaN(time)))).size > 1)
    throw fail('has values with and without times; give only one kind')
  if (counter) return counter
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
    return share.map((one) => ({ ...one, points: one.points.map(([time, value]) => [time, value * limit]) }))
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

function intervalsOf({ kind, points }: Series, step: number): Omit<UsageSample, 'pods'>[] {
  return points.flatMap(([to, value], i) => {
    const [from, before] = points[i - 1] ?? [-Infinity, 0]
    // One missed scrape is bridged. In a longer gap the pod is taken to be gone.
    if (kind !== 'counter') return { from: to - from < 2.5 * step ? from : to - step, to, cores: value }
    return i === 0 ? [] : { from, to, cores: (value < before ? value : value - before) / (to - from) }
  })
}

/** Cuts time at every scrape of any pod, adds up the pods, and joins the pieces into samples of about one step. */
function samplesOf(series: readonly Series[]): UsageSample[] {
  const byPod = [...groupBy(series, ({ labels }) => podOf(labels)).values()]
  const step = median(series.flatMap(({ points }) => points.slice(1).map(([time], i) => time - points[i]![0])))
  if (!(step > 0)) {
    const snapshots = largest(series.map(({ points }) => points.length))
    if (!(snapshots > 0) || series[0]!.kind === 'counter') return []
    const pods = Math.round(sum(byPod.map(([one]) => one!.points.length)) / snapshots)
    return [{ from: NaN, to: NaN, cores: sum(valuesOf(series)) / snapshots, pods }]
  }
  const pods = byPod.map((some) => some.flatMap((one) => intervalsOf(one, step)))
  const cuts = [...new Set(pods.flat().flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b)
  const index = new Map(cuts.map((time, i) => [time, i]))
  const pieces = cuts.slice(1).map((to, i) => ({ from: cuts[i]!, to, cores: 0, pods: 0, lastPod: -1 }))
  for (const [pod, intervals] of pods.entries())
    for (const { from, to, cores } of intervals)
      for (const piece of pieces.slice(index.get(from), index.get(to))) {
        piece.cores += cores
        if (piece.lastPod !== pod) piece.pods++
        piece.lastPod = pod
      }
  // Within a step of either end, a pod is missing only because it is scraped at another moment.
  const start = largest(
    pods.map((pod) => smallest(pod.map(({ from }) => from))).filter((time) => time < cuts[0]! + step),
  )
  const end = smallest(pods.map((pod) => largest(pod.map(({ to }) => to))).filter((time) => time > cuts.at(-1)! - step))
  const groups: UsageSample[][] = []
  for (const piece of pieces.filter((one) => one.pods > 0 && one.from >= start && one.to <= end)) {
    const last = groups.at(-1)
    if (last?.at(-1)!.to === piece.from && piece.to - last[0]!.from < 1.05 * step) last.push(piece)
    else groups.push([piece])
  }
  return groups.map((group) => {
    const [from, to] = [group[0]!.from, group.at(-1)!.to]
    const mean = (key: 'cores' | 'pods'): number =>
      sum(group.map((one) => one[key] * ((one.to - one.from) / (to - from))))
    return { from, to, cores: mean('cores'), pods: Math.round(mean('pods')) }
  })
}
