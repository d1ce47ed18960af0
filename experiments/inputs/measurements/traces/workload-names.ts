import { visible } from '../measured-load.ts'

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

/** Whether a host is `name`, `name.namespace` or `[pod.]name.namespace.svc...`. An unknown namespace fits any. */
export function isHost(host: string, name: string, namespace: string | undefined): boolean {
  const [first, second = namespace, third = 'svc'] = host
    .replace(/:\d+$|^[^.]+\.(?=[^.]+\.[^.]+\.svc\b)/g, '')
    .split('.')
  return first === name && second === (namespace ?? second) && third === 'svc'
}

export function someOf(names: Iterable<string>): string {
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
