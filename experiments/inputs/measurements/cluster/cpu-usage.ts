import { groupBy } from '../../../../analysis/group-by.ts'
import { median } from '../../../../analysis/statistics/sample-quantile.ts'
import { largest, smallest } from '../../../../models/contract/values/extremes.ts'
import { firstFrom } from '../loads/request-loads.ts'
import { MeasurementError } from '../measured-load.ts'
import type { ByService, Container, CpuUsage, Traced, UsageSample, Workload } from './cluster.ts'
import { identityOf, podOf, type Series } from './cpu-series.ts'
import { joinServices } from './join.ts'
import type { Manifests } from './manifests.ts'
import { isSidecar, type Notes, someOf, stemOf, workloadOf } from './names.ts'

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
const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0)
const millicores = (cores: number): string => `${Number((1000 * cores).toPrecision(3))}m`
const isUsage = ({ kind }: Series): boolean => kind === 'usage' || kind === 'counter' || kind === 'share'

/** The usage of each container of each service, the application first. @throws MeasurementError where a unit is in doubt */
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
  const { matched, joins } = joinServices(named, traced, notes, true)
  for (const [service, group] of matched) {
    const { name } = service
    const containers = Array.from(containersOf(service, group, notes), ([container, own], i): CpuUsage => {
      const series = joined(fromOneSource(own, notes))
      const stated = statedFor(container, i === 0, manifests?.services.get(name))
      const measured = limitsOf(name, series)
      const limits = measured.length > 0 ? measured : stated.flatMap(({ limit }) => limit ?? [])
      const usage = usageOf(name, series, limits.length > 0 ? largest(limits) : undefined, unit, notes)
      const { path, name: metric } = usage[0] ?? {}
      const [level, ...others] = new Set(valuesOf(usage))
      if (
        !metric &&
        others.length === 0 &&
        stated.some(({ limit, request }) => level && [limit, request].includes(level))
      )
        throw new MeasurementError(path!, `the series of ${name} equals its CPU request or limit; expected its usage`)
      const samples = samplesOf(usage)
      const typical = median(samples.map(({ pods }) => largest([...pods.values()])))
      const limit = limits.toSorted((a, b) => a - b).find((one) => one >= typical || one === largest(limits))
      if (new Set(limits).size > 1)
        notes.add('Of several CPU limits that may apply, the lowest above the usage is taken (see --join)', name)
      const { request } = stated.find((one) => one.limit === limit) ?? stated[0] ?? {}
      return { name: container, samples, limit, request }
    })
    if (containers[0]!.samples.length > 0) services.set(name, containers)
    else notes.add('The metrics have too few values of CPU usage for', name)
    if (group.some(({ workload, pod }) => workload === pod))
      notes.add('A name without the suffix of a pod counts as one pod', name)
  }
  if (services.size > 0) return { services, joins, notes: notes.sentences() }
  throw new MeasurementError(all[0]!.path, 'it has no CPU usage; expected rates, or counters at two or more times')
}

/** The containers in the manifests that one in the metrics may be. */
function statedFor(name: string | undefined, isApplication: boolean, workload: Workload = {}): readonly Container[] {
  const { containers = [], applications } = workload
  const same = containers.filter((one) => name !== undefined && one.name === name)
  return same.length > 0 || !isApplication ? same : containers.slice(0, applications)
}

/** The series of each container, the application first. cAdvisor also reports the pause container `POD`, and the pod without a name. */
function containersOf(
  { name: service, given, identities = [] }: Traced,
  all: readonly Series[],
  notes: Notes,
): Map<string | undefined, Series[]> {
  const containers = groupBy(all, ({ labels }) => identityOf(labels).container ?? '')
  const usage = (name: string): number =>
    sum(
      containers
        .get(name)!
        .filter(isUsage)
        .map((one) => meanOf(one) || 0),
    )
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
  const own = main === undefined ? [] : containers.get(main)!
  if (!own.some(isUsage)) {
    const ofPods = (containers.get('') ?? []).filter((one) => own.length === 0 || isUsage(one))
    const twice = ofPods.some(({ name }) => name === undefined) ? '; a sum by pod of cAdvisor counts it twice' : ''
    notes.add(`The CPU usage is that of whole pods, including any sidecars${twice}`, service)
    return new Map([[chosen, [...own, ...ofPods]]])
  }
  const found = new Map([[main, own]])
  // Another version of the service may have another name for its container.
  const pods = new Set(own.map(({ labels }) => podOf(labels)))
  for (const name of names.filter((one) => one !== main)) {
    const more = isSidecar(name) ? [] : containers.get(name)!.filter(({ labels }) => !pods.has(podOf(labels)))
    for (const { labels } of more) pods.add(podOf(labels))
    for (const one of more) own.push(one)
    if (more.length > 0) continue
    if (chosen === undefined && usage(name) > 0) found.set(name, containers.get(name)!)
    else notes.add('The CPU usage of these containers is left out', name)
  }
  return found
}

/** The mean usage of a series between two times, in cores; NaN without any. */
function meanOf(series: Series, from = -Infinity, to = Infinity): number {
  const within = intervalsOf(series, 1).filter((one) => !(one.to < from || one.to > to))
  return sum(within.map(({ cores }) => cores)) / within.length
}

/** Keeps one source for each pod: a metric with a name before one without, and then the higher. */
function fromOneSource(all: readonly Series[], notes: Notes): Series[] {
  const source = ({ name, labels }: Series): string =>
    [name, labels.job, labels.metrics_path, labels.service, labels.prometheus_replica].join()
  const key = ({ kind, labels }: Series): string => `${kind === 'counter' ? 'usage' : kind} ${podOf(labels)}`
  return [...groupBy(all, key).values()].flatMap((series) => {
    const [best, ...others] = [...groupBy(series, source).values()].sort(
      (a, b) => Number(!a[0]!.name) - Number(!b[0]!.name) || meanOf(b[0]!) - meanOf(a[0]!),
    )
    const { name, kind, path, labels } = best![0]!
    if (name === undefined && kind === 'usage') {
      const times = best![0]!.points.map(([time]) => time)
      const rival = series.find((one) => {
        const [from, to] = [one.points[0]?.[0] ?? NaN, one.points.at(-1)?.[0] ?? NaN]
        const ratio = meanOf(one, smallest(times), largest(times)) / meanOf(best![0]!, from, to)
        return (one.path !== path || source(one) !== source(best![0]!)) && Math.abs(ratio - 1) > 0.2
      })
      if (rival !== undefined)
        throw new MeasurementError(
          rival.path,
          `its series of ${podOf(labels)} differs from that in ${path}, and neither has a name; give only the CPU usage`,
        )
      notes.add('Series without the name of a metric are taken for CPU usage', path)
    }
    for (const [one] of others) notes.add('These repeat another series, and are not used', one!.name ?? one!.path)
    return best!
  })
}

/** Joins the parts of each series in the order of time. */
function joined(all: readonly Series[]): Series[] {
  // These labels divide the usage of a container; a restart changes its id.
  const key = ({ kind, labels }: Series): string =>
    [kind, podOf(labels), labels.id, labels.cpu, labels.mode, labels.state].join()
  return [...groupBy(all, key).values()].map((parts) => {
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

function limitsOf(service: string, series: readonly Series[]): number[] {
  const values = (kind: Series['kind']): number[] => valuesOf(series.filter((one) => one.kind === kind)).filter(Boolean)
  const [period = 100_000] = values('period')
  const limits = [...new Set([...values('limit'), ...values('quota').map((quota) => quota / period)])].sort(
    (a, b) => a - b,
  )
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
  const { counter, share = [], usage = [] } = Object.fromEntries(groupBy(series, ({ kind }) => kind))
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
  const byPod = [...groupBy(series, ({ labels }) => podOf(labels)!)]
  const step = median(series.flatMap(({ points }) => points.slice(1).map(([time], i) => time - points[i]![0])))
  if (!(step > 0)) {
    const snapshots = largest(series.map(({ points }) => points.length))
    if (!(snapshots > 0) || series[0]!.kind === 'counter') return []
    return [{ from: NaN, to: NaN, pods: new Map(byPod.map(([pod, own]) => [pod, sum(valuesOf(own)) / snapshots])) }]
  }
  const pods = byPod.map(([, own]) => own.flatMap((one) => intervalsOf(one, step)))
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
