/* Joins workloads, from metrics or manifests, with the services of the traces. */
import { MeasurementError, quotedExcerpt } from '../../../experiments/inputs/measurements/measured-load.ts'
import type { Traced } from './cluster.ts'
import type { Identity } from '../../../experiments/inputs/measurements/traces/spans.ts'
import { isHost, type Notes, someOf, stemOf } from '../../../experiments/inputs/measurements/traces/workload-names.ts'

/** A workload, or a series of one of its pods. */
export interface Named extends Identity {
  readonly path: string
  readonly workload: string
  /** The services that it says it is. */
  readonly declared: readonly (string | undefined)[]
  readonly appLabels?: readonly string[]
  /** The Kubernetes Services that select it. */
  readonly hosts?: readonly string[]
}

/** Reads `SERVICE=[[CLUSTER/]NAMESPACE/]WORKLOAD[:CONTAINER]` or `SERVICE=none`. */
export function parseJoin(text: string): [service: string, identity: Identity] {
  const [, service, path, container] = /^(.+)=((?:[^=/]+\/){0,2}[^=/:]+)(?::([^=/:]+))?$/.exec(text) ?? []
  if (path === undefined)
    throw new MeasurementError(
      '--join',
      `it is ${quotedExcerpt(text)}; expected SERVICE=WORKLOAD, SERVICE=NAMESPACE/WORKLOAD:CONTAINER or SERVICE=none`,
    )
  const [workload, namespace, cluster] = path.split('/').reverse()
  return [service!, path === 'none' ? {} : { cluster, namespace, workload, container }]
}

const placeOf = ({ cluster, namespace }: Identity): string => [cluster, namespace].filter(Boolean).join('/')
const pathOf = (one: Identity): string => [placeOf(one), one.workload].filter(Boolean).join('/')
const unversioned = ({ workload }: Named): string => workload.replace(/-(?:v\d+|canary|stable|primary|blue|green)$/, '')

/** What is unknown on either side fits. */
const isIn = (one: Identity, place: Identity): boolean =>
  (['cluster', 'namespace'] as const).every((key) => !one[key] || !place[key] || one[key] === place[key])

/**
 * `final`: several services may share the workload, and later rules add no other to them. `certain`: it may give a service
 * several workloads of different names. `likely`: it may not.
 */
type Rule<T> = readonly [by: string, kind: 'final' | 'certain' | 'likely', fits: (one: T, of: Traced) => boolean]

function rulesFor<T extends Named>(all: readonly T[], services: readonly Traced[]): Rule<T>[] {
  const prefix = commonPrefix(all.map(unversioned))
  const stems = new Map(services.map((service) => [service, stemOf(service.name)]))
  const inSpans = new Map(services.map((one) => [one, new Set(one.identities?.map(({ workload }) => workload))]))
  const workloads = new Set(all.map(({ workload }) => workload))
  // A collector may put the name of its own pod into the spans of all services.
  const isCollector = ({ workload }: T): boolean => {
    const claims = services.filter((service) => inSpans.get(service)!.has(workload))
    return claims.length > 1 && claims.some(({ name }) => name !== workload && workloads.has(name))
  }
  const isAt = (host: string | undefined, { namespace }: T, names: readonly string[] = []): boolean =>
    host !== undefined && names.some((name) => host.includes(name) && isHost(host, name, namespace))
  const short = (one: T): string => unversioned(one).slice(one.workload.startsWith(prefix) ? prefix.length : 0)
  return [
    ['--join', 'final', (one, { given }) => !!given && [one.workload, unversioned(one)].includes(given.workload!)],
    ['its pods in the traces', 'final', (one, service) => inSpans.get(service)!.has(one.workload) && !isCollector(one)],
    ['its name', 'certain', (one, { name }) => one.workload === name],
    ['the manifests', 'certain', (one, { name }) => one.declared.includes(name)],
    ['its name', 'certain', (one, { name }) => unversioned(one) === name],
    ['a label', 'likely', (one, { name }) => one.appLabels?.includes(name) === true],
    ['a Service', 'certain', (one, { name }) => isAt(name, one, one.hosts)],
    ['its address', 'final', (one, { host }) => isAt(host, one, [...(one.hosts ?? []), unversioned(one)])],
    ['its address', 'likely', (one, { name }) => isAt(name, one, [unversioned(one), ...(one.appLabels ?? [])])],
    ['a similar name', 'likely', (one, service) => stems.get(service) === stemOf(unversioned(one))],
    ['a similar name', 'likely', (one, service) => stems.get(service) === stemOf(short(one))],
  ]
}

/**
 * The workloads of each service, by the first rule that fits.
 * @throws MeasurementError if no service has any, or one could be in several namespaces
 */
export function joinServices<T extends Named>(
  all: readonly T[],
  services: readonly Traced[],
  notes: Notes,
  source: 'metrics' | 'manifests',
): { matched: Map<Traced, T[]>; joins: Map<string, string> } {
  const matched = new Map<Traced, T[]>()
  const rules = new Map<Traced, Rule<T>>()
  // The series of one workload are matched once.
  const left = new Set(Map.groupBy(all, (one) => (source === 'metrics' ? pathOf(one) : one)).values())
  for (const rule of rulesFor(all, services)) {
    const [by, kind, fits] = rule
    const open = services.filter((one) =>
      matched.has(one) ? kind === 'certain' && rules.get(one)![1] !== 'final' : by === '--join' || !one.given,
    )
    const pairs = [...left].flatMap((same) => {
      const found = open.filter((service) => fits(same[0]!, service)).map((service) => ({ service, same }))
      return found.length === 1 || kind === 'final' || by === 'the manifests' ? found : []
    })
    for (const [service, servicePairs] of Map.groupBy(pairs, (pair) => pair.service)) {
      const group = servicePairs.flatMap(({ same }) => same)
      if (kind === 'likely' && new Set(group.map(unversioned)).size > 1) continue
      matched.set(service, [...(matched.get(service) ?? []), ...group])
      rules.set(service, rules.get(service) ?? rule)
      for (const { same } of servicePairs) left.delete(same)
    }
  }
  if (matched.size === 0) {
    const problem = `none of ${someOf(all.map(pathOf))} matches a service of the traces`
    const names = someOf(services.map(({ name, given }) => given?.workload ?? name))
    throw new MeasurementError(all[0]!.path, `${problem}; expected names such as ${names}, or --join SERVICE=WORKLOAD`)
  }
  const joins = new Map<string, string>()
  for (const [service, group] of matched) {
    matched.set(service, inOnePlace(service, group, source))
    joins.set(service.name, `${someOf(matched.get(service)!.map(pathOf))}, by ${rules.get(service)![0]}`)
  }
  const used = new Set([...matched.values()].flat())
  for (const one of all.filter((any) => !used.has(any)))
    notes.add(`In the ${source}, these workloads match no single service, and are not used (see --join)`, pathOf(one))
  return { matched, joins }
}

/** The members of a group in a service's namespace and cluster. A manifest may get its namespace when applied. */
function inOnePlace<T extends Named>(service: Traced, group: T[], source: string): T[] {
  const { name, given, host = '', identities = [] } = service
  const ofSpans = identities.length > 0 ? identities : [{ namespace: /([^.]+)\.svc\b/.exec(host)?.[1] }]
  // Spans and metrics may have different names for one cluster.
  const isOne = group.every(({ cluster }) => cluster === group[0]!.cluster)
  const places = given ? [given] : ofSpans.map((one) => (isOne ? { namespace: one.namespace } : one))
  const near = group.filter((one) => places.some((place) => isIn(one, place)))
  const candidates = near.length > 0 || source === 'metrics' ? near : group
  const first = candidates.find(({ cluster }) => cluster) ?? candidates.find(({ namespace }) => namespace) ?? group[0]!
  if (candidates.length > 0 && candidates.every((one) => isIn(one, first))) return candidates
  const where = someOf([...(candidates.length > 0 ? [] : places), ...group].map(placeOf).filter(Boolean))
  const remedy = `export only one, or choose it: --join ${name}=${pathOf(first)}`
  throw new MeasurementError(first.path, `${name} is in the namespaces ${where}; ${remedy}`)
}

/** The longest prefix that most names share: a project of Compose, or a release of Helm. */
function commonPrefix(all: readonly string[]): string {
  const names = [...new Set(all)]
  const prefixes = names.flatMap((name) => [...name.matchAll(/[-_]/g)].map(({ index }) => name.slice(0, index + 1)))
  return (
    [...Map.groupBy(prefixes, String)].findLast(([, { length }]) => length > Math.max(1, names.length / 2))?.[0] ?? ''
  )
}
