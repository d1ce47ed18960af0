import { groupBy } from '../../../../analysis/group-by.ts'
import { MeasurementError, visible } from '../measured-load.ts'

/** @source `alphanums` in k8s.io/apimachinery, pkg/util/rand: the characters of generated names */
const generated = '[bcdfghjklmnpqrstvwxz2456789]'
const podSuffix = new RegExp(`(?<=.)(?:(?:-${generated}{6,10})?-${generated}{5}|[-_]\\d+)$`)

/**
 * The name of a pod without the suffix of a Deployment (`-579b9bff58-t2dbm`), a DaemonSet (`-t2dbm`), a StatefulSet
 * (`-0`) or Compose (`-1`, `_1`). Compose's project stays in front.
 */
export function workloadOf(podName: string): string {
  return podName.replace(podSuffix, '')
}

export const isSidecar = (container: string): boolean =>
  /^(?:(?:istio|linkerd|cloud-?sql)-(?:proxy|init)|(?:jaeger|vault)-agent|envoy|daprd)$|sidecar/.test(container)

/** A name without case, punctuation and a suffix such as "service". */
export const stemOf = (name: string): string =>
  name.toLowerCase().replace(/[^\p{L}\d]|(?<=.)(?:service|svc|server|deployment)$/gu, '')

/** Whether a host is `name`, `name.namespace` or `name.namespace.svc...`. An unknown namespace fits any. */
export function isHost(host: string, name: string, namespace: string | undefined): boolean {
  const [first, second = namespace, third = 'svc'] = host.replace(/:\d+$/, '').split('.')
  return first === name && second === (namespace ?? second) && third === 'svc'
}

function someOf(names: Iterable<string>): string {
  const all = [...new Set(names)].map((name) => name.slice(0, 100).replaceAll('\n', ' '))
  return all.slice(0, 12).join(', ') + (all.length > 12 ? ` and ${all.length - 12} more` : '')
}

/** Collects remarks, so that each is made once, with all that it applies to. */
export class Notes {
  private readonly subjects = new Map<string, Set<string>>()

  add(remark: string, subject: string): undefined {
    this.subjects.set(remark, (this.subjects.get(remark) ?? new Set<string>()).add(subject))
  }

  sentences(): string[] {
    return [...this.subjects].map(([remark, subjects]) => visible(`${remark}: ${someOf(subjects)}.`))
  }
}

/** The names of a workload. */
export interface Named {
  readonly path: string
  readonly name: string
  readonly namespace: string | undefined
  /** The service that it says it is. */
  readonly declared: string | undefined
  readonly appLabels?: readonly string[]
  /** The Kubernetes Services that select it. */
  readonly hosts?: readonly string[]
}

const unversioned = ({ name }: Named): string => name.replace(/-(?:v\d+|canary|stable|primary|blue|green)$/, '')

/** The workloads of each service, by the first rule that fits. @throws MeasurementError if no service has any */
export function matchServices<T extends Named>(
  all: readonly T[],
  services: readonly string[],
  notes: Notes,
): Map<string, T[]> {
  const prefix = commonPrefix(all.map(unversioned))
  const stems = new Map(services.map((service) => [service, stemOf(service)]))
  const equal = (names: readonly unknown[] = []): string[] => services.filter((service) => names.includes(service))
  const similar = (stem: string): string[] => services.filter((service) => stems.get(service) === stem)
  const hosted = ({ namespace }: T, names: readonly string[] = []): string[] =>
    names.flatMap((name) => services.filter((service) => service.startsWith(name) && isHost(service, name, namespace)))
  // Only a certain rule can give a service several workloads with different names.
  const rules: [isCertain: boolean, candidates: (one: T) => string[]][] = [
    [true, (one) => equal([one.name])],
    [true, (one) => equal([one.declared])],
    [true, (one) => equal([unversioned(one)])],
    [false, (one) => equal(one.appLabels)],
    [true, (one) => hosted(one, one.hosts)],
    [false, (one) => hosted(one, [unversioned(one), ...(one.appLabels ?? [])])],
    [false, (one) => similar(stemOf(unversioned(one)))],
    [false, (one) => (one.name.startsWith(prefix) ? similar(stemOf(unversioned(one).slice(prefix.length))) : [])],
  ]
  const [matched, left] = [new Map<string, T[]>(), new Set(all)]
  for (const [isCertain, candidates] of rules) {
    const onlyCandidate = (one: T): string | undefined => {
      const [first, second] = new Set(candidates(one).filter((service) => isCertain || !matched.has(service)))
      return second === undefined ? first : undefined
    }
    for (const [service, group] of groupBy(left, onlyCandidate)) {
      if (service === undefined || (!isCertain && new Set(group.map(unversioned)).size > 1)) continue
      matched.set(service, [...(matched.get(service) ?? []), ...group])
      for (const one of group) left.delete(one)
      if (!isCertain) notes.add('Matched by a label or a similar name', `${group[0]!.name} as ${service}`)
    }
  }
  for (const [service, group] of matched) {
    const namespaces = new Set(group.flatMap(({ namespace }) => namespace ?? []))
    if (namespaces.size > 1)
      throw new MeasurementError(
        group[0]!.path,
        `${service} is in the namespaces ${someOf(namespaces)}; export only one`,
      )
  }
  for (const { name } of left) notes.add('These workloads match no single service of the traces', name)
  if (matched.size > 0) return matched
  const problem = `none of ${someOf(all.map(({ name }) => name))} matches a service of the traces`
  throw new MeasurementError(all[0]!.path, `${problem}; expected names such as ${someOf(services)}`)
}

/** The longest prefix that most names share: a project of Compose, or a release of Helm. */
function commonPrefix(all: readonly string[]): string {
  const names = [...new Set(all)]
  const prefixes = names.flatMap((name) => [...name.matchAll(/[-_]/g)].map(({ index }) => name.slice(0, index + 1)))
  return [...groupBy(prefixes, String)].findLast(([, { length }]) => length > Math.max(1, names.length / 2))?.[0] ?? ''
}
