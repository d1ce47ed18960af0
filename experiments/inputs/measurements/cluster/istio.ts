import { MeasurementError, quotedExcerpt } from '../measured-load.ts'
import type { Keys, Workload } from './cluster.ts'
import { countOf, type Json, type KubeObject, listOf } from './objects.ts'

/** Reports a setting that is not carried over. */
export type OnOmitted = (what: string) => undefined

/** The conditions of Envoy's retry_on as kinds of failure, as in the presets of the part `retry`. */
const conditions = new Map([
  ['5xx', 'down lost timed-out 5xx'],
  ['gateway-error', 'down lost timed-out 502 503 504'],
  ['reset', 'down lost timed-out'],
  ['connect-failure', 'down'],
  ['refused-stream', 'down'],
  ['unavailable', '503'],
])

/** The route and the pool of the calls to a service. @param isOwn whether a host in an object is the service */
export function trafficOf(
  objects: readonly KubeObject[],
  isOwn: (host: Json, object: KubeObject) => boolean,
  omit: OnOmitted,
): Workload {
  const routes = objects
    .filter(({ kind }) => kind === 'VirtualService')
    .flatMap((object) =>
      listOf(object.spec.http)
        .filter(({ route }) => listOf(route).some(({ destination }) => isOwn(destination?.host, object)))
        .flatMap((http) => {
          const keys = retryKeys(http, object.path, omit)
          const gateways = listOf(object.spec.gateways)
          if (gateways.length > 0 && !gateways.includes('mesh')) {
            if (keys) omit('time-outs and retries of a gateway')
            return []
          }
          for (const key of ['fault', 'mirror', 'mirrors']) if (http[key]) omit(`${key} of a VirtualService`)
          if (http.route.length > 1) omit('weights of routes')
          return { keys, isDefault: !http.match }
        }),
    )
  const route = (routes.find(({ isDefault }) => isDefault) ?? routes.at(-1))?.keys
  if (routes.some(({ keys }) => JSON.stringify(keys) !== JSON.stringify(route)))
    omit('time-outs and retries of single routes')
  const rule = objects.find((one) => one.kind === 'DestinationRule' && isOwn(one.spec.host, one))
  const ports = objects.flatMap((one) => (one.kind === 'Service' && isOwn(one.name, one) ? listOf(one.spec.ports) : []))
  const isHttp2 = ports.some(({ appProtocol, name }) => /^(?:grpc|http2)|h2c$/.test(appProtocol ?? name))
  const connections = rule ? connectionsOf(rule, isHttp2, omit) : Infinity
  return { ...(route && { route }), ...(connections < Infinity && { connections }) }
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
  const [text, n] = [String(value || ''), '(\\d+(?:\\.\\d+)?|\\.\\d+)']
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
