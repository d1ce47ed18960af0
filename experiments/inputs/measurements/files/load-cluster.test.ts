import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, describe, expect, it } from 'vitest'
import { parameters } from '../../../../models/parts/autoscaler/parameters.ts'
import { ownParameters } from '../../../../models/parts/retry/parameters.ts'
import { readOptions } from '../../../../models/systems/parts/options.ts'
import { loadCpuUsage, loadManifests } from './load-cluster.ts'

const root = mkdtempSync(join(tmpdir(), 'cluster-'))
afterAll(() => rmSync(root, { recursive: true }))

function folder(text: string): string[] {
  const path = mkdtempSync(join(root, 'case-'))
  writeFileSync(join(path, 'data.json.gz'), gzipSync(text))
  writeFileSync(join(path, 'README.md'), 'kind: [')
  return [path]
}

describe('CPU usage', () => {
  const t = 1_800_000_000
  const web = (text: string, options = {}) => loadCpuUsage(folder(text), ['web'], options).services.get('web')!
  const samples = (text: string) => web(text).samples.map((s) => `${s.from - t}..${s.to - t} ${s.cores} ${s.pods}`)
  const matrix = (...result: object[]) => JSON.stringify({ data: { result } })
  const series = (labels: object, values: number[], start = 0) => ({
    metric: { pod: 'web-0', ...labels },
    values: values.map((value, i) => [t + start + 10 * i, String(value)]),
  })

  it('counts the application once, across a reset of its counter', () => {
    const __name__ = 'container_cpu_usage_seconds_total'
    const text = matrix(
      ...['', 'POD', 'istio-proxy'].map((container) => series({ __name__, container }, [0, 500, 900])),
      ...['a', 'b'].map((job) => series({ __name__, container: 'app', job }, [100, 110, 5])),
      series({ __name__: 'kube_pod_container_resource_limits', container: 'app', resource: 'memory' }, [1e9]),
      series({ __name__: 'kube_pod_container_resource_limits', container: 'app', resource: 'cpu' }, [2]),
    )
    expect([samples(text), web(text).limit]).toEqual([['0..10 1 1', '10..20 0.5 1'], 2])
  })

  it('adds up pods that are scraped at different moments, and that go', () => {
    const text = matrix(series({}, [1, 3, 1, 1]), series({ pod: 'web-1' }, [2, 2], 5))
    expect(samples(text)).toEqual(['-5..5 4 2', '5..15 4 2', '15..20 1 1', '20..30 1 1'])
  })

  it.each([
    [`time,pod,cpu\n${t},web-579b9bff58-t2dbm,250m\n${t + 10},web-579b9bff58-t2dbm,1`, {}],
    [`Time,web-t2dbm,web_1\n${t}000,0.25,\n${t + 10}000,0.5,0.1`, {}],
    ['POD    NAME   CPU(cores)  MEMORY(bytes)\nweb-0  app    250m  9Mi\nweb-0  istio-proxy  900m  9Mi', {}],
    [matrix({ metric: { pod: 'web-0' }, value: [t, '25'] }), { unit: '%' }],
    ['pod,cpu (% of limit),limit\nweb-0,50,500m', {}],
    ['pod,cpu (m),cpu (%)\nweb-0,25,50', { limits: new Map([['web', 0.5]]) }],
    ['pod,cpu (m),cpu (%)\nweb-0,250,25', { limits: new Map([['web', 0.5]]) }],
    ['pod,cpu\nmy-shop-web-1,0.25\nmy-shop-redis-web-1,1', {}],
    ['pod,cpu\nui-0,0.25', { owners: new Map([['ui', 'web']]) }],
  ])('is a quarter of a core in %j', (text, options) => expect(web(text, options).samples[0]!.cores).toBe(0.25))

  it.each([
    ['pod,cpu\nweb-0,250', 'would use 250 cores'],
    ['pod,cpu\nweb-0,25%', 'of a core or of the limit'],
    ['pod,cpu (m),cpu (%)\nweb-0,3,15', 'a limit of only 20m'],
    ['pod,cpu\nweb-0,-1', ':2: "-1" is no amount'],
    ['pod,cpu\nweb-svc-0,1\nwebserver-0,1', 'none of web-svc, webserver matches'],
    ['namespace,pod,cpu\na,web-0,1\nb,web-0,1', 'namespaces a, b'],
    [matrix(series({}, [1, 2, 3, 4, 5, 6, 7, 8])), 'like a counter'],
    [matrix(series({}, [1]), series({}, [2])), 'two values'],
  ])('is refused in %j', (text, message) => expect(() => web(text)).toThrow(message))
})

describe('manifests', () => {
  const object = (kind: string, spec: string, name = 'web') =>
    `{kind: ${kind}, metadata: {name: ${name}}, spec: {${spec}}}`
  const app = 'name: app, resources: {limits: {cpu: 1}, requests: {cpu: 500m}}'
  const pods = (labels = '', env = '') =>
    `replicas: 2, template: {metadata: {labels: {${labels}}}, spec: {containers: [{name: envoy}, {${app}, env: [${env}]}]}}`
  const deployment = object('Deployment', pods())
  const load = (...objects: string[]) => loadManifests(folder(objects.join('\n---\n')), ['web'])
  const web = (...objects: string[]) => load(...objects).services.get('web')!
  const hpa = (spec: string) =>
    object('HorizontalPodAutoscaler', `scaleTargetRef: {name: web}, maxReplicas: 9, ${spec}`)
  const route = (keys: string) =>
    object('VirtualService', `http: [{route: [{destination: {host: web.a.svc}}], ${keys}}]`)

  it.each([
    [`{kind: List, items: [${object('StatefulSet', pods(), 'web-service')}]}`],
    [object('Deployment', pods('', '{name: OTEL_SERVICE_NAME, value: web}'), 'ui')],
    [object('Deployment', pods('app: web'), 'ui')],
    [object('Deployment', pods('a: b'), 'ui'), object('Service', 'selector: {a: b}')],
    [deployment, deployment, object('Deployment', pods('app: web'), 'redis')],
    [deployment, object('Rollout', 'replicas: 2, workloadRef: {name: web}')],
  ])('give the application of a service (%#)', (...objects) => {
    expect(web(...objects)).toEqual({ replicas: 2, limit: 1, request: 0.5 })
  })

  it('add up versions, and know of injected sidecars', () => {
    const second = object('Deployment', pods(), 'web-v2')
    const first = object('Deployment', pods('sidecar.istio.io/inject: "true"'))
    expect(web(first, second)).toMatchObject({ replicas: 4, hasSidecar: true })
  })

  it('give an autoscaler that the part accepts', () => {
    expect(web(deployment, hpa('targetCPUUtilizationPercentage: 50')).autoscaler!.target).toBe(0.25)
    const spec = `metrics: [{resource: {name: cpu, target: {averageUtilization: 60}}}], behavior: {scaleDown: {
      selectPolicy: Min, stabilizationWindowSeconds: 0, tolerance: 50m,
      policies: [{type: Pods, value: 4, periodSeconds: 60}, {type: Percent, value: 10, periodSeconds: 30}]}}`
    const { keys, ...range } = web(deployment, hpa(spec)).autoscaler!
    expect(range).toEqual({ min: 1, max: 9, target: 0.3 })
    expect(keys).toMatchObject({ scaleUpLimit: '100% or 4 per 15s', scaleDownLimit: '4 per 60s and 10% per 30s' })
    expect(readOptions('a', parameters, keys)).toMatchObject({ scaleDownWindow: 0, scaleDownTolerance: 0.05 })
  })

  it('give a route that the part accepts', () => {
    const retries = 'retries: {attempts: 3, perTryTimeout: 500ms, backoff: 1s, retryOn: "connect-failure,503"}'
    const read = readOptions('r', ownParameters, web(deployment, route(`timeout: 1m30s, ${retries}`)).route!)
    expect(read).toMatchObject({ attempts: 4, deadline: 90, timeout: 0.5, backoffCap: 10, retryOn: ['down', '503'] })
    expect(web(deployment, route('retries: {perTryTimeout: 1s}')).route).toEqual({ attempts: 1 })
  })

  it('limit calls by connections, except for gRPC', () => {
    const rule = object('DestinationRule', 'host: web, trafficPolicy: {connectionPool: {tcp: {maxConnections: 5}}}')
    expect(web(deployment, rule).connections).toBe(5)
    expect(web(deployment, rule, object('Service', 'ports: [{name: grpc}]')).connections).toBeUndefined()
  })

  it('say what is left out', () => {
    const { notes } = load(deployment, object('Rollout', pods(), 'x'), hpa('metrics: [{pods: {}}]'), route('fault: {}'))
    expect(notes.join()).toMatch(/README.*traces: x\..*other than CPU: web.*fault/)
  })

  it.each([
    ['kind: Deployment\nspec:\n  replicas: {{ .Values.n }}', /:5: .*helm template/],
    ['kind: Secret\ndata: hunter2: x', /^(?!.*hunter2).*not valid YAML/s],
    [object('Deployment', 'replicas: 3'), /kubectl kustomize/],
    [hpa('minReplicas: two'), /minReplicas is "two"/],
  ])('are refused with %j', (text, message) => expect(() => load(deployment, text)).toThrow(message))
})
