/**
 * Reads the capacity of each traced service from Kubernetes manifests: replicas, CPU limits and requests, the Istio
 * sidecar and the autoscaler. A service may have several versions, each of which is a Deployment or the like.
 */
import { largest } from '../../../models/framework/values/extremes.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import { MeasurementError } from '../../../experiments/inputs/measurements/measured-load.ts'
import type { Autoscaler, ByService, Container, Keys, Traced, Workload } from './cluster.ts'
import { naming, type OnOmitted, type Pods, type Rules, rulesOf } from './istio.ts'
import { joinServices, type Named } from './join.ts'
import { isSidecar, type Notes, stemOf } from '../../../experiments/inputs/measurements/traces/workload-names.ts'
import { coresOf, countOf, hasLabels, type Json, type KubeObject, listOf, shareNamespace } from './objects.ts'

export interface Manifests extends ByService<Workload> {
  /** The services of each workload, by which its pods are found in metrics. */
  readonly owners: ReadonlyMap<string, readonly string[]>
}

/** Any object that runs pods. */
interface Deployment extends Named, Pods {
  /** NaN if the number of nodes decides. */
  readonly replicas: number
  readonly containers: readonly Container[]
  readonly podLimit: number | undefined
  /** Undefined if the manifests do not say. */
  readonly hasSidecar: boolean | undefined
  readonly hpa: KubeObject | undefined
}

const runsPods = /^(?:Deployment|StatefulSet|DaemonSet|Rollout)$/
const isRule = /^(?:VirtualService|DestinationRule|HorizontalPodAutoscaler)$/
/** @source `global.proxy.resources` in the values.yaml of Istio's chart istio-discovery */
const istioProxy = { limit: '2000m', request: '100m' }
/** The target of an autoscaler that states none, as a percentage of the CPU request. */
const defaultCpuPercent = 80

/**
 * What Kubernetes objects state of each service.
 * @throws MeasurementError if the objects contradict each other
 */
export function workloadsOf(all: readonly KubeObject[], traced: readonly Traced[], notes: Notes): Manifests {
  const copies = Map.groupBy(all, ({ kind, name, namespace }) => [kind, name, namespace].join())
  const objects = [...copies.values()].map(onlyOne)
  for (const { kind } of objects)
    if (!runsPods.test(kind) && !isRule.test(kind) && kind !== 'Service' && kind !== 'Namespace')
      notes.add('These kinds of manifest are not applied', kind)
  // A Deployment to which a Rollout refers only supplies the Rollout's pod template.
  const referenced = new Set(objects.map(({ spec }) => spec.workloadRef?.name))
  const deployments = objects
    .filter(({ kind, name }) => runsPods.test(kind) && !(kind === 'Deployment' && referenced.has(name)))
    .map((object) => deploymentOf(object, objects))
  if (deployments.length === 0)
    throw new MeasurementError(all[0]!.path, 'there is no Deployment, StatefulSet or Rollout; add their manifests')
  const { matched, joins } = joinServices(deployments, traced, notes, 'manifests')
  const byName = new Map(Array.from(matched, ([{ name }, versions]) => [name, versions]))
  const services = new Map<string, Workload>()
  const owners = new Map<string, string[]>()
  const unused = new Set<KubeObject | undefined>(objects.filter(({ kind }) => isRule.test(kind)))
  for (const [{ name, callers = [undefined] }, ofService] of matched) {
    const omit: OnOmitted = (what) => notes.add(`The import leaves out ${what}`, name)
    const versions = ofService.map((one) => ({ ...one, names: [name.split('.')[0]!, ...one.names] }))
    const rules = naming(objects, versions)
    const traffic = new Map(
      callers.map((caller) => {
        const from = caller === undefined ? undefined : byName.get(caller)?.[0]
        // Routes and pools are those of the caller's proxy.
        const rulesOfProxy = from?.hasSidecar === false ? [] : rules
        return [caller, rulesOf(rulesOfProxy, from, versions, omit)]
      }),
    )
    services.set(name, { ...capacityOf(name, versions, [...traffic.values()], omit), traffic })
    for (const rule of [...traffic.values()].flatMap(({ applied }) => applied)) unused.delete(rule)
    for (const { workload, hpa } of versions) {
      getOrInsert(owners, workload, () => []).push(name)
      unused.delete(hpa)
    }
  }
  for (const one of unused)
    notes.add('These name none of the traced calls, and are not applied', `${one!.kind} ${one!.name}`)
  return { services, owners, joins, notes: notes.sentences() }
}

/** The first of several copies of an object, which must all have the same `spec`. */
function onlyOne(copies: readonly KubeObject[]): KubeObject {
  const first = copies[0]!
  const other = copies.find(({ spec }) => JSON.stringify(spec) !== JSON.stringify(first.spec))
  if (other === undefined) return first
  const remedy = 'give only one, or the output of kubectl kustomize'
  throw new MeasurementError(other.path, `${first.kind} ${first.name} differs from that in ${first.path}; ${remedy}`)
}

/** Reads an object that runs pods, with the Services, the autoscaler and the Namespace that belong to that object. */
function deploymentOf(object: KubeObject, objects: readonly KubeObject[]): Deployment {
  const { path, kind, name, namespace, spec } = object
  const inNamespace = (wanted: string): KubeObject[] =>
    objects.filter((one) => one.kind === wanted && shareNamespace(one, object))
  const isReferenced = (one: KubeObject): boolean => one.name === spec.workloadRef?.name
  const template = spec.template ?? inNamespace('Deployment').find(isReferenced)?.spec.template
  const tags = { ...template?.metadata?.annotations, ...template?.metadata?.labels }
  const containers = listOf(template?.spec?.containers)
  if (containers.length === 0)
    throw new MeasurementError(path, `${kind} ${name} has no containers; expected a whole manifest`)
  const application = applicationOf(containers, name, tags)
  const declared = declaredNameOf(application, tags)
  const isScaled = (target: Json): boolean => target?.name === name && (target.kind ?? kind) === kind
  const hpa = inNamespace('HorizontalPodAutoscaler').find((one) => isScaled(one.spec.scaleTargetRef))
  const namespaceLabels = inNamespace('Namespace').find((one) => one.name === namespace)?.labels
  const isInjected = injectsSidecar({ ...namespaceLabels, ...tags })
  const keepsRunning = (one: Json): boolean => one.restartPolicy === 'Always' || one.name === 'istio-proxy'
  const running = [...containers, ...listOf(template.spec.initContainers).filter(keepsRunning)]
  const hasProxy = running.some((one) => one.name === 'istio-proxy')
  if (isInjected && !hasProxy) running.push(injectedProxy(tags))
  const hosts = inNamespace('Service')
    .filter(({ spec: { selector } }) => Object.keys(selector ?? {}).length > 0 && hasLabels(tags, selector))
    .map((one) => one.name)
  const stated = kind === 'DaemonSet' ? NaN : countOf(spec, 'replicas', path, 1)
  const [min, max] = hpa ? rangeOf(hpa) : [0, Infinity]
  return {
    path,
    namespace,
    workload: name,
    labels: tags,
    declared: [declared],
    appLabels: [tags.app, tags['app.kubernetes.io/name'], tags['app.kubernetes.io/component']].filter(Boolean),
    hosts,
    names: [name, ...hosts],
    replicas: Math.min(max, Math.max(min, stated)),
    containers: [...new Set([application, ...running])].map((one) => containerOf(one, path)),
    podLimit: containerOf(template.spec, path).limit,
    hasSidecar: hasProxy || isInjected,
    hpa,
  }
}

/** The container of a pod that most likely runs the application. */
function applicationOf(containers: readonly Json[], workload: string, tags: Json): Json {
  return (
    containers.find((one) => one.name === tags['kubectl.kubernetes.io/default-container']) ??
    containers.find((one) => stemOf(String(one.name)) === stemOf(workload)) ??
    containers.find((one) => !isSidecar(one.name)) ??
    containers[0]
  )
}

/** The service name that the environment of a container gives to OpenTelemetry, if any. */
function declaredNameOf(container: Json, tags: Json): Json {
  const env = (key: string): Json => listOf(container.env).find((one) => one.name === key)
  // A field path names a label or an annotation of the pod, as in metadata.labels['app'].
  const tagAt = (fieldPath: string): Json => tags[/\['(.*)'\]/.exec(fieldPath)?.[1] ?? '']
  const nameIn = (attributes: string): string | undefined => /(?:^|,)service\.name=([^,]+)/.exec(attributes)?.[1]
  const { value, valueFrom } = env('OTEL_SERVICE_NAME') ?? {}
  return value ?? tagAt(valueFrom?.fieldRef?.fieldPath) ?? nameIn(env('OTEL_RESOURCE_ATTRIBUTES')?.value)
}

/** Whether Istio injects its proxy, by the labels of a pod and of its namespace; undefined if they do not say. */
function injectsSidecar(labels: Json): boolean | undefined {
  const injection = `${labels['istio-injection']} ${labels['sidecar.istio.io/inject']}`
  // In Istio, a label that disables the injection wins.
  if (/disabled|false/.test(injection)) return false
  if (/enabled|true/.test(injection)) return true
  if ('istio.io/rev' in labels || 'sidecar.istio.io/proxyCPULimit' in labels) return true
  return undefined
}

/** The container that Istio adds to a pod with these labels and annotations. */
function injectedProxy(tags: Json): Json {
  const limits = { cpu: tags['sidecar.istio.io/proxyCPULimit'] ?? istioProxy.limit }
  const requests = { cpu: tags['sidecar.istio.io/proxyCPU'] ?? istioProxy.request }
  return { name: 'istio-proxy', resources: { limits, requests } }
}

function containerOf({ name, resources }: Json, path: string): Container {
  const limit = coresOf(resources?.limits?.cpu ?? 0, path)
  // Kubernetes takes the limit for a missing request.
  const request = coresOf(resources?.requests?.cpu ?? limit, path)
  return { name, limit: limit || undefined, request: request || undefined }
}

const replicasOf = (versions: readonly Deployment[]): number => versions.reduce((sum, one) => sum + one.replicas, 0)

/** The share of a caller's calls that one pod of a version gets. */
function sharePerPod(version: Deployment, destinations: Rules<Deployment>['destinations']): number {
  let total = 0
  for (const { versions, share } of destinations)
    if (versions.includes(version)) total += share / (replicasOf(versions) || 1)
  return total
}

/**
 * The capacity of a service. The replicas of all versions that get calls add up. The containers and their limits are
 * those of the version with the lowest CPU limit.
 */
function capacityOf(
  name: string,
  all: readonly Deployment[],
  rules: readonly Rules<Deployment>[],
  omit: OnOmitted,
): Workload {
  const selected = all.filter(({ hosts }) => hosts!.includes(name))
  const unrouted = [{ versions: selected.length > 0 ? selected : all, share: 1 }]
  // For each caller, the share of its calls that one pod of each version gets.
  const shares = rules.map(({ destinations }) => {
    const routes = destinations.length > 0 ? destinations : unrouted
    return all.map((version) => sharePerPod(version, routes))
  })
  const served = all.filter((one, i) => one.replicas !== 0 && shares.some((ofCaller) => ofCaller[i]! > 0))
  const limitOf = ({ containers }: Deployment): number => containers[0]!.limit ?? Number.MAX_VALUE
  const [main = all[0]!, ...others] = served.toSorted((a, b) => limitOf(a) - limitOf(b))
  const replicas = replicasOf(served)
  if (replicas === 0) omit('a count of 0 replicas')
  else if (served.length < all.length) omit('versions that get no calls')
  if (others.some((one) => limitOf(one) !== limitOf(main))) omit('the higher CPU limits of some versions')
  if (others.length > 0 && served.some(({ hpa }) => hpa)) omit('autoscalers of single versions')
  const servedShares = shares.flatMap((ofCaller) => ofCaller.filter((_, i) => served.includes(all[i]!)))
  const skew = replicas * largest(servedShares)
  return {
    replicas: replicas || undefined,
    skew: skew || undefined,
    containers: main.containers,
    podLimit: main.podLimit,
    autoscaler: others.length === 0 && main.hpa ? autoscalerOf(main.hpa, main.containers, omit) : undefined,
    hasSidecar: main.hasSidecar,
  }
}

function rangeOf({ spec, path }: KubeObject): [min: number, max: number] {
  const min = countOf(spec, 'minReplicas', path, 1)
  const max = countOf(spec, 'maxReplicas', path)
  if (min <= max) return [min, max]
  throw new MeasurementError(path, `minReplicas is ${min}; expected at most maxReplicas, which is ${max}`)
}

/**
 * Reads a HorizontalPodAutoscaler; undefined if it does not scale on CPU, or cannot add pods.
 * @source Kubernetes, pkg/apis/autoscaling/v2/defaults.go, also for `behaviorKeys`; pkg/controller/podautoscaler/replica_calculator.go
 */
function autoscalerOf(hpa: KubeObject, all: readonly Container[], omit: OnOmitted): Autoscaler | undefined {
  const { spec, path } = hpa
  const metrics = listOf(spec.metrics).map((one) => one.resource ?? one.containerResource ?? {})
  const cpu = metrics.find(({ name }) => name === 'cpu')
  if (metrics.some((one) => one !== cpu)) omit('autoscaling on metrics other than CPU')
  if (metrics.length > 0 && !cpu) return undefined
  const amount = cpu?.target?.averageValue ?? cpu?.targetAverageValue
  // Older versions of the API state the target under other keys.
  const olderPercent = cpu
    ? cpu.targetAverageUtilization
    : countOf(spec, 'targetCPUUtilizationPercentage', path, defaultCpuPercent)
  const isWatched = ({ name }: Container): boolean => name === (cpu?.container ?? name)
  const lacksRequest = all.some((container) => !container.request && isWatched(container))
  const isScaleUpDisabled = spec.behavior?.scaleUp?.selectPolicy === 'Disabled'
  if ((!amount && lacksRequest) || isScaleUpDisabled)
    return omit('an autoscaler that cannot add pods, by its behavior or for a container without a CPU request')
  const [min, max] = rangeOf(hpa)
  return {
    min,
    max,
    amount: amount && coresOf(amount, path),
    share: amount ? 0 : countOf(cpu?.target, 'averageUtilization', path, olderPercent) / 100,
    container: cpu?.container,
    keys: spec.behavior ? behaviorKeys(spec.behavior, path) : {},
  }
}

/** The scaling policies of Kubernetes for a direction that states none. */
const defaultPolicies = { scaleUp: ['100%', '4 per 15s'], scaleDown: ['unlimited'] }

/** A scaling policy as text, such as `50% per 60s`. */
function policyText(policy: Json, path: string): string {
  const value = countOf(policy, 'value', path)
  const unit = policy.type === 'Percent' ? '%' : ''
  const period = countOf(policy, 'periodSeconds', path)
  return `${value}${unit} per ${period}s`
}

/** The `behavior` of a HorizontalPodAutoscaler, as parameters of the part `autoscaler`. */
function behaviorKeys(behavior: Json, path: string): Keys {
  const keys: Record<string, string | number> = {}
  for (const [direction, defaults] of Object.entries(defaultPolicies)) {
    const rules = behavior[direction] ?? {}
    const stated = listOf(rules.policies).map((policy) => policyText(policy, path))
    const policies = stated.length > 0 ? stated : defaults
    const limit = policies.join(rules.selectPolicy === 'Min' ? ' and ' : ' or ')
    if (limit !== 'unlimited') keys[`${direction}Limit`] = limit
    if (rules.selectPolicy === 'Disabled') keys[`${direction}Limit`] = 0
    if (rules.tolerance !== undefined) keys[`${direction}Tolerance`] = coresOf(rules.tolerance, path)
    if (rules.stabilizationWindowSeconds !== undefined)
      keys[`${direction}Window`] = `${countOf(rules, 'stabilizationWindowSeconds', path)}s`
  }
  return keys
}
