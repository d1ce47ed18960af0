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
