import { groupBy } from '../../../../analysis/group-by.ts'
import { MeasurementError } from '../measured-load.ts'
import type { ByService, Keys, Workload } from './cluster.ts'
import { type OnOmitted, trafficOf } from './istio.ts'
import { isHost, isSidecar, matchServices, type Named, type Notes, stemOf } from './names.ts'
import { coresOf, countOf, type Json, type KubeObject, listOf } from './objects.ts'

export interface Manifests extends ByService<Workload> {
  /** The service of each workload, by which its pods are found in metrics. */
  readonly owners: ReadonlyMap<string, string>
}

/** Any object that runs pods. */
interface Deployment extends Named {
  /** Undefined if an autoscaler or the number of nodes decides. */
  readonly replicas: number | undefined
  readonly container: Json
  readonly hasSidecar: boolean
  readonly hasOtherContainers: boolean
  readonly hpa: KubeObject | undefined
}

const runsPods = /^(?:Deployment|StatefulSet|DaemonSet|Rollout)$/
const unread =
  /^(?:Kustomization|LimitRange|ScaledObject|VerticalPodAutoscaler|EnvoyFilter|(?:HTTP|GRPC)Route|ServiceProfile)$/

/** What some objects state of each service. @throws MeasurementError if they contradict each other */
export function workloadsOf(all: readonly KubeObject[], names: readonly string[], notes: Notes): Manifests {
  const objects = [...groupBy(all, ({ kind, name, namespace }) => [kind, name, namespace].join()).values()].map(onlyOne)
  for (const { kind } of objects) if (unread.test(kind)) notes.add('These kinds of manifest are not applied', kind)
  const referenced = new Set(objects.map(({ spec }) => spec.workloadRef?.name))
  const deployments = objects
    .filter(({ kind, name }) => runsPods.test(kind) && !(kind === 'Deployment' && referenced.has(name)))
    .map((object) => deploymentOf(object, objects))
  if (deployments.length === 0)
    throw new MeasurementError(all[0]!.path, 'there is no Deployment, StatefulSet or Rollout; add their manifests')
  const [services, owners] = [new Map<string, Workload>(), new Map<string, string>()]
  for (const [service, versions] of matchServices(deployments, names, notes)) {
    const omit: OnOmitted = (what) => notes.add(`The import leaves out ${what}`, service)
    const isOwn = (host: Json, object: KubeObject): boolean =>
      versions.some(
        (one) =>
          (String(host).includes('.') || shareNamespace(one, object)) &&
          [service, one.name, ...one.hosts!].some((name) => isHost(String(host), name, one.namespace)),
      )
    services.set(service, { ...capacityOf(versions, omit), ...trafficOf(objects, isOwn, omit) })
    for (const { name } of versions) owners.set(name, service)
  }
  return { services, owners, notes: notes.sentences() }
}

const shareNamespace = (a: Named | KubeObject, b: KubeObject): boolean =>
  !a.namespace || !b.namespace || a.namespace === b.namespace

function onlyOne(copies: readonly KubeObject[]): KubeObject {
  const first = copies[0]!
  const other = copies.find(({ spec }) => JSON.stringify(spec) !== JSON.stringify(first.spec))
  if (other === undefined) return first
  const remedy = 'give only one, or the output of kubectl kustomize'
  throw new MeasurementError(other.path, `${first.kind} ${first.name} differs from that in ${first.path}; ${remedy}`)
}

function deploymentOf(object: KubeObject, objects: readonly KubeObject[]): Deployment {
  const { path, kind, name, namespace, spec } = object
  const near = (wanted: string): KubeObject[] =>
    objects.filter((one) => one.kind === wanted && shareNamespace(one, object))
  const template = spec.template ?? near('Deployment').find((one) => one.name === spec.workloadRef?.name)?.spec.template
  const tags = { ...template?.metadata?.annotations, ...template?.metadata?.labels }
  const containers = listOf(template?.spec?.containers)
  if (containers.length === 0)
    throw new MeasurementError(path, `${kind} ${name} has no containers; expected a whole manifest`)
  const container =
    containers.find((one) => one.name === tags['kubectl.kubernetes.io/default-container']) ??
    containers.find((one) => stemOf(String(one.name)) === stemOf(name)) ??
    containers.find((one) => !isSidecar(one.name)) ??
    containers[0]
  const env = (key: string): Json => listOf(container.env).find((one) => one.name === key)
  const { value, valueFrom } = env('OTEL_SERVICE_NAME') ?? {}
  const declared =
    value ??
    tags[/\['(.*)'\]/.exec(valueFrom?.fieldRef?.fieldPath)?.[1] ?? ''] ??
    /(?:^|,)service\.name=([^,]+)/.exec(env('OTEL_RESOURCE_ATTRIBUTES')?.value)?.[1]
  const selects = (selector: [string, unknown][]): boolean =>
    selector.length > 0 && selector.every(([key, tag]) => tags[key] === tag)
  const hpa = near('HorizontalPodAutoscaler').find((one) => one.spec.scaleTargetRef?.name === name)
  const mesh = { ...near('Namespace').find((one) => one.name === namespace)?.labels, ...tags }
  // In Istio, a label that disables the injection wins.
  const injection = `${mesh['istio-injection']} ${mesh['sidecar.istio.io/inject']}`
  const isInjected = !/disabled|false/.test(injection) && (/enabled|true/.test(injection) || 'istio.io/rev' in mesh)
  const hasSidecar =
    isInjected || [...containers, ...listOf(template.spec.initContainers)].some((one) => one.name === 'istio-proxy')
  const appLabels = [tags.app, tags['app.kubernetes.io/name'], tags['app.kubernetes.io/component']].filter(Boolean)
  const hosts = near('Service')
    .filter((one) => selects(Object.entries(one.spec.selector ?? {})))
    .map((one) => one.name)
  const replicas = kind === 'DaemonSet' || (hpa && !spec.replicas) ? undefined : countOf(spec, 'replicas', path, 1)
  const hasOtherContainers = hasSidecar || containers.length > 1
  return { path, name, namespace, declared, appLabels, hosts, replicas, container, hasSidecar, hasOtherContainers, hpa }
}

function cpuOf({ container: { resources }, path }: Deployment): Pick<Workload, 'limit' | 'request'> {
  const limit = coresOf(resources?.limits?.cpu ?? 0, path)
  // Kubernetes takes the limit for a missing request.
  const request = coresOf(resources?.requests?.cpu ?? limit, path)
  return { ...(limit > 0 && { limit }), ...(request > 0 && { request }) }
}

/** The replicas of all versions add up. The rest is that of the version with the most. */
function capacityOf(versions: readonly Deployment[], omit: OnOmitted): Workload {
  const [main, ...rest] = versions.toSorted((a, b) => (b.replicas ?? 1) - (a.replicas ?? 1)) as [
    Deployment,
    ...Deployment[],
  ]
  const others = rest.filter(({ replicas }) => replicas !== 0)
  const replicas = versions.reduce((total, one) => total + (one.replicas ?? NaN), 0)
  if (replicas === 0) omit('a count of 0 replicas')
  if (others.some((one) => cpuOf(one).limit !== cpuOf(main).limit)) omit('the different CPU limits of smaller versions')
  if (others.length > 0 && versions.some(({ hpa }) => hpa)) omit('autoscalers of single versions')
  if (main.hasOtherContainers) omit('the CPU of sidecars, also in the target of an autoscaler')
  const autoscaler = others.length === 0 && main.hpa && autoscalerOf(main.hpa, main, omit)
  return {
    ...(replicas > 0 && { replicas }),
    ...cpuOf(main),
    ...(autoscaler && { autoscaler }),
    ...(main.hasSidecar && { hasSidecar: true }),
  }
}

/** @source Kubernetes, pkg/apis/autoscaling/v2/defaults.go, also for `behaviorKeys` */
function autoscalerOf({ spec, path }: KubeObject, deployment: Deployment, omit: OnOmitted): Workload['autoscaler'] {
  const { request = NaN, limit = Infinity } = cpuOf(deployment)
  const metrics = listOf(spec.metrics).map((one) => one.resource ?? one.containerResource ?? {})
  const cpu = metrics.find(
    ({ name, container }) => name === 'cpu' && (!container || container === deployment.container.name),
  )
  if (metrics.some((one) => one !== cpu)) omit('autoscaling on metrics other than CPU')
  if (metrics.length > 0 && !cpu) return undefined
  const amount = cpu?.target?.averageValue ?? cpu?.targetAverageValue
  const older = cpu ? cpu.targetAverageUtilization : countOf(spec, 'targetCPUUtilizationPercentage', path, 80)
  const target = amount
    ? coresOf(amount, path)
    : (request * countOf(cpu?.target, 'averageUtilization', path, older)) / 100
  if (!(target > 0 && target <= limit))
    return omit('an autoscaler without a CPU request, or with a target above the limit')
  const [min, max] = [countOf(spec, 'minReplicas', path, 1), countOf(spec, 'maxReplicas', path)]
  if (min > max)
    throw new MeasurementError(path, `minReplicas is ${min}; expected at most maxReplicas, which is ${max}`)
  return { min, max, target, keys: spec.behavior ? behaviorKeys(spec.behavior, path) : {} }
}

function behaviorKeys(behavior: Json, path: string): Keys {
  const keys: Record<string, string | number> = {}
  for (const [direction, defaults] of Object.entries({ scaleUp: ['100%', '4 per 15s'], scaleDown: ['unlimited'] })) {
    const rules = behavior[direction] ?? {}
    const steps = listOf(rules.policies).map(
      (one) =>
        `${countOf(one, 'value', path)}${one.type === 'Percent' ? '%' : ''} per ${countOf(one, 'periodSeconds', path)}s`,
    )
    const limit = (steps.length > 0 ? steps : defaults).join(rules.selectPolicy === 'Min' ? ' and ' : ' or ')
    if (limit !== 'unlimited') keys[`${direction}Limit`] = limit
    if (rules.selectPolicy === 'Disabled') keys[`${direction}Limit`] = 0
    if (rules.tolerance !== undefined) keys[`${direction}Tolerance`] = coresOf(rules.tolerance, path)
    if (rules.stabilizationWindowSeconds !== undefined)
      keys[`${direction}Window`] = `${countOf(rules, 'stabilizationWindowSeconds', path)}s`
  }
  return keys
}
