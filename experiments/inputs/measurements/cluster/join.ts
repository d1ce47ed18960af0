/* Joins workloads, from metrics or manifests, with the services of the traces. */
import { groupBy } from '../../../../analysis/group-by.ts'
import { MeasurementError, quotedExcerpt } from '../measured-load.ts'
import type { Identity, Join, Traced } from './cluster.ts'
import { isHost, type Notes, someOf, stemOf } from './names.ts'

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
type Rule<T> = readonly [
  by: string,
  strength: 'final' | 'certain' | 'likely',
  fits: (one: T, service: Traced) => boolean,
]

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
  const similar = (name: string, service: Traced): boolean => stems.get(service) === stemOf(name)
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
    ['a similar name', 'likely', (one, service) => similar(unversioned(one), service)],
    [
      'a similar name',
      'likely',
      (one, service) => one.workload.startsWith(prefix) && similar(unversioned(one).slice(prefix.length), service),
    ],
  ]
}

/**
 * The workloads of each service, by the first rule that fits.
 * @param isLive whether they are measured, so that their namespace is the real one. That of a manifest may be set when it is applied.
 * @throws MeasurementError if no service has any, or one could be in several namespaces
 */
export function joinServices<T extends Named>(
  all: readonly T[],
  services: readonly Traced[],
  notes: Notes,
  isLive: boolean,
): { matched: Map<Traced, T[]>; joins: Map<string, Join> } {
  const [matched, reasons, closed] = [new Map<Traced, T[]>(), new Map<Traced, string>(), new Set<Traced>()]
  // The series of one workload are matched once.
  const left = new Set(groupBy(all, (one) => (isLive ? pathOf(one) : one)).values())
  for (const [by, strength, fits] of rulesFor(all, services)) {
    const open = services.filter(
      (one) => !closed.has(one) && (by === '--join' || !one.given) && (strength === 'certain' || !matched.has(one)),
    )
    const pairs = [...left].flatMap((same) => {
      const found = open.filter((service) => fits(same[0]!, service))
      const isShared = strength === 'final' || (isLive && by === 'the manifests')
      return found.length === 1 || isShared ? found.map((service) => ({ service, same })) : []
    })
    for (const [service, own] of groupBy(pairs, (pair) => pair.service)) {
      const group = own.flatMap(({ same }) => same)
      if (strength === 'likely' && new Set(group.map(unversioned)).size > 1) continue
      matched.set(service, [...(matched.get(service) ?? []), ...group])
      if (!reasons.has(service)) reasons.set(service, by)
      if (strength === 'final') closed.add(service)
      for (const { same } of own) left.delete(same)
    }
  }
  for (const [service, group] of matched) {
    const own = inOnePlace(service, group, notes, isLive)
    if (own.length > 0) matched.set(service, own)
    else matched.delete(service)
  }
  const used = new Set([...matched.values()].flat())
  for (const one of all)
    if (!used.has(one)) notes.add('These workloads match no single service, and are not used (see --join)', pathOf(one))
  if (matched.size === 0) {
    const problem = `none of ${someOf(all.map(pathOf))} matches a service of the traces`
    const names = someOf(services.map(({ name }) => name))
    throw new MeasurementError(all[0]!.path, `${problem}; expected names such as ${names}, or --join SERVICE=WORKLOAD`)
  }
  const joins = Array.from(
    matched,
    ([service, group]) => [service.name, { workloads: someOf(group.map(pathOf)), by: reasons.get(service)! }] as const,
  )
  return { matched, joins: new Map(joins) }
}

/** Those of a group that are in the namespace and the cluster of a service. */
function inOnePlace<T extends Named>(service: Traced, group: readonly T[], notes: Notes, isLive: boolean): T[] {
  const { name, given, host = '', identities = [] } = service
  const [, ofHost] = /([^.]+)\.svc\b/.exec(host) ?? []
  const places = given ? [given] : identities.length > 0 ? identities : [{ namespace: ofHost }]
  const near = group.filter((one) => places.some((place) => isIn(one, place)))
  const own = near.length > 0 || isLive || given ? near : [...group]
  if (near.length < own.length) notes.add('The manifests and the traces name different namespaces for', name)
  const [first] = own.toSorted(
    (a, b) => Number(!a.cluster) + Number(!a.namespace) - Number(!b.cluster) - Number(!b.namespace),
  )
  if (own.every((one) => isIn(one, first!))) return own
  const remedy = `export only one, or choose it: --join ${name}=${pathOf(first!)}`
  throw new MeasurementError(
    first!.path,
    `${name} is in the namespaces ${someOf(own.map(placeOf).filter(Boolean))}; ${remedy}`,
  )
}

/** The longest prefix that most names share: a project of Compose, or a release of Helm. */
function commonPrefix(all: readonly string[]): string {
  const names = [...new Set(all)]
  const prefixes = names.flatMap((name) => [...name.matchAll(/[-_]/g)].map(({ index }) => name.slice(0, index + 1)))
  return [...groupBy(prefixes, String)].findLast(([, { length }]) => length > Math.max(1, names.length / 2))?.[0] ?? ''
}
