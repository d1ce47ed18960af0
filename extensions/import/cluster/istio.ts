/**
 * The rules of Istio that apply to the calls from one workload to another.
 * @source Istio 1.32, pilot/pkg: `destinationRule` in model/push_context.go, `DestinationRule` in model/sidecar.go, and
 * `BuildHTTPRoutesForVirtualService` in networking/core/route/route.go
 */
import { largest } from '../../../models/framework/values/extremes.ts'
import { MeasurementError, quotedExcerpt } from '../../../experiments/inputs/measurements/measured-load.ts'
import type { Keys, Traffic } from './cluster.ts'
import type { Identity } from '../../../experiments/inputs/measurements/traces/spans.ts'
import { isHost } from '../../../experiments/inputs/measurements/traces/workload-names.ts'
import { countOf, hasLabels, type Json, type KubeObject, listOf, shareNamespace } from './objects.ts'

/** Reports a setting that is not carried over. */
export type OnOmitted = (what: string) => undefined

/** Some pods, and the names under which they are called. */
export interface Pods extends Pick<Identity, 'namespace'> {
  readonly labels: Json
  readonly names: readonly string[]
}

export interface Rules<T> extends Traffic {
  /** The versions of the callee that each destination selects, and its share of the calls. Empty without a route. */
  readonly destinations: readonly { readonly versions: readonly T[]; readonly share: number }[]
  readonly applied: readonly KubeObject[]
}

/** The conditions of Envoy's retry_on as kinds of failure, as in the presets of the part `retry`. */
const conditions = new Map([
  ['5xx', 'down lost timed-out 5xx'],
  ['gateway-error', 'down lost timed-out 502 503 504'],
  ['reset', 'down lost timed-out'],
  ['connect-failure', 'down'],
  ['refused-stream', 'down'],
  ['unavailable', '503'],
])

/** How specifically a host in an object names some pods: 0 if not at all. A short name is one of the object's namespace. */
function specificity(given: Json, object: KubeObject, pods: Pods): number {
  const host = String(given).toLowerCase()
  const namespace = pods.namespace ?? object.namespace ?? /^\*\.([^.]+)\.svc/.exec(host)?.[1]
  if (host.startsWith('*'))
    return pods.names.some((name) => `${name}.${namespace}.svc.cluster.local`.endsWith(host.slice(1))) ? host.length : 0
  const isNamed = pods.names.some((name) => isHost(host, name, pods.namespace))
  return isNamed && (host.includes('.') || shareNamespace(pods, object)) ? Infinity : 0
}

const root = { namespace: 'istio-system' }
const hasMesh = (gateways: Json): boolean => listOf(gateways).length === 0 || gateways.includes('mesh')
const destinationsOf = (http: Json): Json[] => listOf(http.route).map(({ destination }) => destination?.host)

/** A delegate has no hosts of its own. Istio completes the host of a DestinationRule only if it has no dot. */
function hostsOf({ kind, name, spec: { host, hosts, http } }: KubeObject): Json[] {
  if (kind === 'VirtualService') return hosts ? listOf(hosts) : listOf(http).flatMap(destinationsOf)
  return kind === 'Service'
    ? [name]
    : kind === 'DestinationRule' && !/^[^.*]+\.[^.]+(?:\.svc)?$/.test(host)
      ? [host]
      : []
}

const scoreOf = (one: KubeObject, to: readonly Pods[]): number =>
  largest([0, ...hostsOf(one).flatMap((host) => to.map((pods) => specificity(host, one, pods)))])

/** The Services and the rules of Istio whose hosts are some pods, the most specific first. */
export const naming = (objects: readonly KubeObject[], to: readonly Pods[]): KubeObject[] =>
  objects.filter((one) => scoreOf(one, to) > 0).sort((a, b) => scoreOf(b, to) - scoreOf(a, to) || 0)

/**
 * @param all those that name the callee
 * @param from undefined if nothing is known of the caller, which is then taken to be in the mesh
 */
export function rulesOf<T extends Pods>(
  all: readonly KubeObject[],
  from: Pods | undefined,
  to: readonly T[],
  omit: OnOmitted,
): Rules<T> {
  const home = from ?? to[0]!
  const isVisible = (one: KubeObject): boolean =>
    listOf(one.spec.exportTo ?? ['*']).some(
      (name) => name === '*' || shareNamespace(home, { namespace: name === '.' ? one.namespace : name }),
    )
  const visible = (kind: string): KubeObject[] => all.filter((one) => one.kind === kind && isVisible(one))
  const service = visible('VirtualService').find(({ spec }) => hasMesh(spec.gateways))
  const http = service && defaultRoute(service, from, omit)
  const rulesFor = (some: readonly T[]): KubeObject[] => {
    const rules = naming(visible('DestinationRule'), some)
    const inEach = [home, some[0]!, root].map((place) => rules.filter((one) => shareNamespace(one, place)))
    const near = inEach.find(({ length }) => length > 0) ?? []
    const found = near.filter((one) => scoreOf(one, some) === scoreOf(near[0]!, some))
    const selects = ({ spec: { workloadSelector }, namespace }: KubeObject): boolean =>
      workloadSelector &&
      from &&
      shareNamespace({ namespace }, from) &&
      hasLabels(from.labels, workloadSelector.matchLabels)
    return [...found.filter(selects), ...found.filter(({ spec }) => !spec.workloadSelector)]
  }
  const routes = listOf(http?.route)
  const weights = routes.map((one) => (routes.length === 1 ? 1 : countOf(one, 'weight', service!.path, 0)))
  const destinations = routes.flatMap(({ destination }, i) => {
    const named = to.filter((pods) => specificity(destination?.host, service!, pods) > 0)
    const subsets = named.length === 0 ? [] : rulesFor(named).flatMap(({ spec }) => listOf(spec.subsets))
    const subset = subsets.find(({ name }) => name === destination.subset)
    if (destination?.subset && !subset) omit('a subset that no DestinationRule defines')
    const versions = named.filter(({ labels }) => hasLabels(labels, subset?.labels))
    if (versions.length === 0) omit('a route to other workloads')
    const share = weights[i]! / weights.reduce((a, b) => a + b)
    return share > 0 && versions.length > 0 ? { versions, share } : []
  })
  const rules = rulesFor(to)
  const rule = rules.find(({ spec }) => spec.trafficPolicy) ?? rules[0]
  const ports = visible('Service').flatMap(({ spec }) => listOf(spec.ports))
  const isHttp2 = ports.some(({ appProtocol, name }) => /^(?:grpc|http2)|h2c$/.test(appProtocol ?? name))
  const connections = rule ? connectionsOf(rule, isHttp2, omit) : Infinity
  return {
    route: http && retryKeys(http, service.path, omit),
    connections: connections < Infinity ? connections : undefined,
    destinations,
    applied: [...(http ? [service] : []), ...rules.filter((one) => one === rule || one.spec.subsets)],
  }
}

/** The first route that takes all requests of a caller, or else the last that takes any. */
function defaultRoute({ spec, path }: KubeObject, from: Pods | undefined, omit: OnOmitted): Json {
  const isFrom = ({ gateways, sourceLabels, sourceNamespace }: Json): boolean =>
    gateways
      ? hasMesh(gateways)
      : hasLabels(from?.labels, sourceLabels) && (!sourceNamespace || sourceNamespace === from?.namespace)
  const takesAll = ({ uri, ...others }: Json): boolean =>
    (!uri || uri.prefix === '/' || uri.regex === '.*') &&
    Object.keys(others).every((key) => /^(?:name|gateways|source|ignoreUriCase|statPrefix)/.test(key))
  const matchesOf = ({ match }: Json): Json[] => (listOf(match).length === 0 ? [{}] : listOf(match).filter(isFrom))
  const routes = listOf(spec.http).filter((http) => matchesOf(http).length > 0)
  const found = routes.find((http) => matchesOf(http).some(takesAll)) ?? routes.at(-1)
  const effect = (http: Json): string => JSON.stringify([retryKeys(http, path, omit), http.route])
  if (routes.slice(0, routes.indexOf(found)).some((http) => effect(http) !== effect(found)))
    omit('routes of single paths or headers')
  for (const key of ['fault', 'mirror', 'mirrors', 'delegate'])
    if (routes.some((http) => http[key])) omit(`${key} of a VirtualService`)
  return found
}

/** @source ConvertPolicy in Istio's retry.go: `attempts` counts retries, and without it there is no policy at all */
function retryKeys({ timeout, retries }: Json, path: string, omit: OnOmitted): Keys | undefined {
  const attempts = retries ? countOf(retries, 'attempts', path, 0) + 1 : 0
  const { perTryTimeout, retryOn, backoff }: Json = attempts > 1 ? retries : {}
  const kinds = String(retryOn ?? '')
    .match(/[^\s,]+/g)
    ?.flatMap((word) =>
      /^[45]\d\d$/.test(word)
        ? word
        : (conditions.get(word)?.split(' ') ?? omit(`retryOn ${quotedExcerpt(word)}`) ?? []),
    )
  const keys = Object.entries({
    attempts,
    deadline: secondsOf(timeout, path),
    timeout: secondsOf(perTryTimeout, path),
    backoffBase: secondsOf(backoff, path),
    backoffCap: 10 * secondsOf(backoff, path),
    retryOn: kinds ? [...new Set(kinds)].join(' ') || 'none' : '',
  }).filter(([, value]) => value)
  const withUnits = keys.map(([key, value]) => [key, key === 'attempts' || key === 'retryOn' ? value : `${value}s`])
  return keys.length > 0 ? Object.fromEntries(withUnits) : undefined
}

/** Reads a duration of Go, such as `1m30s`; 0 if there is none. */
function secondsOf(value: unknown, path: string): number {
  const text = String(value || '')
  const n = '(\\d+(?:\\.\\d+)?|\\.\\d+)'
  const parts = new RegExp(`^(?:${n}h)?(?:${n}m)?(?:${n}s)?(?:${n}ms)?$`).exec(text)
  if (parts)
    return [3_600_000, 60_000, 1000, 1].reduce((ms, size, i) => ms + size * Number(parts[i + 1] ?? 0), 0) / 1000
  throw new MeasurementError(path, `${quotedExcerpt(text)} is no duration; expected one such as 2s or 500ms`)
}

/** `http2MaxRequests` limits the requests of any HTTP. One connection of HTTP/2 carries many. */
function connectionsOf({ spec, path }: KubeObject, isHttp2: boolean, omit: OnOmitted): number {
  const { tcp, http } = spec.trafficPolicy?.connectionPool ?? {}
  for (const key of [
    'loadBalancer',
    'outlierDetection',
    'portLevelSettings',
    'retryBudget',
    'http1MaxPendingRequests',
    'maxRetries',
  ])
    if (spec.trafficPolicy?.[key] ?? http?.[key]) omit(`${key} of a DestinationRule`)
  if (listOf(spec.subsets).some(({ trafficPolicy }) => trafficPolicy)) omit('traffic policies of subsets')
  const requests = countOf(http, 'http2MaxRequests', path, 0) || Infinity
  if (requests < Infinity) omit('the rejection of calls above http2MaxRequests, which wait instead')
  if (isHttp2 || http?.h2UpgradePolicy === 'UPGRADE') return requests
  return Math.min(requests, countOf(tcp, 'maxConnections', path, 0) || Infinity)
}
