import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, describe, expect, it } from 'vitest'
import { parameters } from '../../../models/parts/autoscaler/parameters.ts'
import { ownParameters } from '../../../models/parts/retry/parameters.ts'
import { readOptions } from '../../../models/framework/systems/parts/options.ts'
import type { UsageSample } from './cluster.ts'
import { parseJoin } from './join.ts'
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
  const load = (text: string, options = {}, traced = {}) =>
    loadCpuUsage(folder(text), [{ name: 'web', ...traced }], options)
  const web = (text: string, options = {}, traced = {}) => load(text, options, traced).services.get('web')![0]!
  const total = ({ pods }: UsageSample) => [...pods.values()].reduce((a, b) => a + b)
  const stating = (...containers: object[]) => ({
    manifests: { owners: new Map(), services: new Map([['web', { containers }]]) },
  })
  const samples = (text: string) =>
    web(text).samples.map((s) => `${s.from - t}..${s.to - t} ${total(s)} ${s.pods.size}`)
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
    ['pod,cpu (m),cpu (%)\nweb-0,25,50', stating({ limit: 0.5 })],
    ['pod,cpu (m),cpu (%)\nweb-0,250,25', stating({ limit: 0.5 })],
    ['pod,cpu\nmy-shop-web-1,0.25\nmy-shop-redis-web-1,1', {}],
    ['pod,cpu\nui-0,0.25', { manifests: { services: new Map(), owners: new Map([['ui', ['web']]]) } }],
    [matrix(series({ __name__: 'jvm_cpu_recent_utilization_ratio' }, [0.125])), stating({ limit: 2 })],
    [matrix(series({ __name__: 'process_cpu_usage' }, [0.5])), stating({ limit: 0.5 })],
    [matrix(series({ __name__: 'app_cpu_utilization' }, [25])), { unit: '%' }],
    [matrix(series({ __name__: 'k8s_pod_cpu_usage' }, [0.25]), series({ __name__: 'jvm_cpu_count' }, [4])), {}],
    [matrix(series({}, [1, 1]), series({ job: 'a' }, [0.25, 0.3])), {}],
    [matrix(series({}, [0.25, 0.3]), series({ __name__: 'process_cpu_seconds_total' }, [0, 1])), {}],
    [matrix(series({ resource: 'cpu' }, [0.1]), series({}, [0.25])), {}],
    [matrix(series({ job: 'a' }, [0.1]), series({ __name__: 'k8s_pod_cpu_usage' }, [0.25])), {}],
  ])('is a quarter of a core in %j', (text, options) => expect(total(web(text, options).samples[0]!)).toBe(0.25))

  it('has the limit of its own container, or the lowest that a whole pod may have', () => {
    const stated = stating({ name: 'nginx', limit: 2 }, { name: 'php', limit: 0.7 }, { name: 'logs', limit: 0.1 })
    const text = matrix(series({ container: 'nginx' }, [0.01, 0.02]), series({ container: 'php' }, [0.3, 0.4]))
    const all = load(text, stated).services.get('web')!
    expect(all.map(({ name, limit }) => `${name} ${limit}`)).toEqual(['php 0.7', 'nginx 2'])
    expect(web('pod,cpu\nweb-0,300m', stated).limit).toBe(0.7)
    expect(web(text, stated, { given: { workload: 'web', container: 'nginx' } }).limit).toBe(2)
  })

  it.each([
    [{ identities: [{ namespace: 'b' }] }, 'b/web, its name'],
    [{ identities: [{ namespace: 'a', workload: 'ui' }] }, 'a/ui, its pods in the traces'],
    [{ given: parseJoin('web=a/web')[1] }, 'a/web, --join'],
    [{ name: 'postgresql/ui.a.svc/shop', host: 'ui-0.ui.a.svc.cluster.local' }, 'a/ui, its address'],
  ])('is joined with the service %j', (traced, join) => {
    const { joins, notes } = load('namespace,pod,cpu\na,web-0,1\nb,web-0,1\na,ui-0,1', {}, traced)
    expect([...joins.values()]).toEqual([join.replace(', ', ', by ')])
    expect(notes.join()).toMatch(/are not used \(see --join\): \w\/\w+, \w\/\w+\./)
  })

  it('is in proportion to the limit of each pod', () => {
    const { limit, samples } = web('pod,cpu,limit\nweb-0,400m,500m\nweb-1,500m,2')
    expect([limit, ...samples[0]!.pods.values()]).toEqual([0.5, 0.4, 0.125])
  })

  it('is refused in another namespace than the traces, but not in a cluster of another name', () => {
    const text = 'cluster,namespace,pod,cpu\nprod,a,web-0,1'
    expect(() => web(text, {}, { identities: [{ namespace: 'b' }] })).toThrow('namespaces b, prod/a')
    expect(total(web(text, {}, { identities: [{ namespace: 'a', cluster: 'eks-prod' }] }).samples[0]!)).toBe(1)
  })

  it('is refused if it is the CPU request without its name', () => {
    expect(() => web(matrix(series({}, [0.1, 0.1])), stating({ request: 0.1 }))).toThrow('equals its CPU request')
  })

  it.each([
    ['pod,cpu\nweb-0,250', 'would use 250 cores'],
    ['pod,cpu\nweb-0,25%', 'of a core or of the limit'],
    ['pod,cpu (m),cpu (%)\nweb-0,3,15', 'a limit of only 20m'],
    ['pod,cpu\nweb-0,-1', ':2: "-1" is no amount'],
    ['pod,cpu\nweb-svc-0,1\nwebserver-0,1', 'none of web-svc, webserver matches'],
    ['namespace,pod,cpu\na,web-0,1\nb,web-0,1', 'namespaces a, b'],
    [matrix(series({}, [1, 2, 3, 4, 5, 6, 7, 8])), 'like a counter'],
    [matrix(series({}, [1]), series({}, [2])), 'two values'],
    [matrix(series({ k8s_cluster_name: 'a' }, [1]), series({ k8s_cluster_name: 'b' }, [1])), 'namespaces a, b'],
    [matrix(series({ __name__: 'process_cpu_utilization_ratio' }, [0.1])), 'not known to be CPU usage'],
    [`{"metric":{},"values":[1],"timestamps":[${t}000]}\n`.repeat(2), 'expected one whole answer'],
  ])('is refused in %j', (text, message) => expect(() => web(text)).toThrow(message))
})

describe('manifests', () => {
  const object = (kind: string, spec: string, name = 'web') =>
    `{kind: ${kind}, metadata: {name: ${name}}, spec: {${spec}}}`
  const app = 'name: app, resources: {limits: {cpu: 1}, requests: {cpu: 500m}}'
  const pods = (labels = '', env = '') =>
    `replicas: 2, template: {metadata: {labels: {${labels}}}, spec: {containers: [{name: envoy, resources: {requests: {cpu: 10m}}}, {${app}, env: [${env}]}]}}`
  const deployment = object('Deployment', pods())
  const load = (...objects: string[]) =>
    loadManifests(folder(objects.join('\n---\n')), [{ name: 'web', callers: [undefined, 'cart'] }, { name: 'cart' }])
  const web = (...objects: string[]) => load(...objects).services.get('web')!
  const traffic = (...objects: string[]) => web(...objects).traffic!.get(undefined)!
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
    expect(web(...objects)).toMatchObject({ replicas: 2, containers: [{ limit: 1, request: 0.5 }, { name: 'envoy' }] })
  })

  it('add up versions, and know of injected sidecars', () => {
    const second = object('Deployment', pods(), 'web-v2')
    const first = object('Deployment', pods('sidecar.istio.io/inject: "true"'))
    expect(web(first, second)).toMatchObject({ replicas: 4, hasSidecar: true })
  })

  it('give an autoscaler only to the kind of workload that it names', () => {
    const of = (kind: string) =>
      web(deployment, object('HorizontalPodAutoscaler', `scaleTargetRef: {kind: ${kind}, name: web}, maxReplicas: 9`))
    expect(of('Deployment').autoscaler).toBeDefined()
    expect(of('StatefulSet').autoscaler).toBeUndefined()
  })

  it('give an autoscaler that the part accepts', () => {
    expect(web(deployment, hpa('targetCPUUtilizationPercentage: 50')).autoscaler!.share).toBe(0.5)
    expect(web(deployment, hpa('minReplicas: 3')).replicas).toBe(3)
    const spec = `metrics: [{resource: {name: cpu, target: {averageUtilization: 60}}}], behavior: {scaleDown: {
      selectPolicy: Min, stabilizationWindowSeconds: 0, tolerance: 50m,
      policies: [{type: Pods, value: 4, periodSeconds: 60}, {type: Percent, value: 10, periodSeconds: 30}]}}`
    const { keys, ...range } = web(deployment, hpa(spec)).autoscaler!
    expect(range).toEqual({ min: 1, max: 9, share: 0.6 })
    expect(keys).toMatchObject({ scaleUpLimit: '100% or 4 per 15s', scaleDownLimit: '4 per 60s and 10% per 30s' })
    expect(readOptions('a', parameters, keys)).toMatchObject({ scaleDownWindow: 0, scaleDownTolerance: 0.05 })
  })

  it('give no autoscaler that cannot add pods', () => {
    expect(web(deployment.replace('cpu: 10m', ''), hpa('')).autoscaler).toBeUndefined()
    expect(web(deployment, hpa('behavior: {scaleUp: {selectPolicy: Disabled}}')).autoscaler).toBeUndefined()
  })

  it('give a route that the part accepts', () => {
    const retries = 'retries: {attempts: 3, perTryTimeout: 500ms, backoff: 1s, retryOn: "connect-failure,503"}'
    const read = readOptions('r', ownParameters, traffic(deployment, route(`timeout: 1m30s, ${retries}`)).route!)
    expect(read).toMatchObject({ attempts: 4, deadline: 90, timeout: 0.5, backoffCap: 10, retryOn: ['down', '503'] })
    expect(traffic(deployment, route('retries: {perTryTimeout: 1s}')).route).toEqual({ attempts: 1 })
  })

  it('limit calls by connections, except for gRPC', () => {
    const rule = object('DestinationRule', 'host: web, trafficPolicy: {connectionPool: {tcp: {maxConnections: 5}}}')
    expect(traffic(deployment, rule).connections).toBe(5)
    expect(traffic(deployment, rule, object('Service', 'ports: [{name: grpc}]')).connections).toBeUndefined()
  })

  describe('of Istio', () => {
    const inShop = (text: string, namespace = 'shop') =>
      text.replace('metadata: {', `metadata: {namespace: ${namespace}, `)
    const cart = (labels = '') => inShop(object('Deployment', pods(`app: cart, ${labels}`), 'cart'))
    const pool = (keys: string, size: number, namespace?: string) =>
      inShop(
        object(
          'DestinationRule',
          `${keys}, trafficPolicy: {connectionPool: {tcp: {maxConnections: ${size}}}}`,
          `r${size}`,
        ),
        namespace,
      )
    const service = (hosts: string, routes: string) =>
      inShop(object('VirtualService', `hosts: [${hosts}], http: [${routes}]`))
    const toWeb = 'route: [{destination: {host: web}}]'

    it.each<[string, (number | undefined)[], string[]]>([
      ['a wildcard', [2, 2], [pool('host: "*.shop.svc.cluster.local"', 2)]],
      ['the longest host', [3, 3], [pool('host: "*.local"', 2), pool('host: web', 3)]],
      [
        'its own namespace before the root',
        [2, 2],
        [pool('host: web.shop.svc.cluster.local', 3, 'istio-system'), pool('host: "*"', 2)],
      ],
      [
        'a selector',
        [2, 3],
        [pool('host: web', 2), pool('host: web, workloadSelector: {matchLabels: {app: cart}}', 3)],
      ],
      [
        'no selector of others',
        [undefined, undefined],
        [pool('host: web, workloadSelector: {matchLabels: {app: x}}', 3)],
      ],
      ['no rule of a third namespace', [undefined, undefined], [pool('host: web.shop.svc.cluster.local', 2, 'other')]],
      ['no name that Istio leaves incomplete', [undefined, undefined], [pool('host: web.shop', 2)]],
    ])('limit calls by %s', (_, sizes, rules) => {
      const { services, notes } = load(inShop(deployment), cart(), ...rules)
      expect(Array.from(services.get('web')!.traffic!.values(), ({ connections }) => connections)).toEqual(sizes)
      if (sizes[0] === undefined) expect(notes.join()).toContain('not applied: DestinationRule')
    })

    it.each<[string, (string | undefined)[], string, string?]>([
      ['the hosts', [undefined, undefined], service('old', `{${toWeb}, timeout: 1s}`)],
      [
        'the first that takes all',
        ['1s', '1s'],
        service('web', `{match: [{uri: {prefix: /}}], ${toWeb}, timeout: 1s}, {${toWeb}, timeout: 2s}`),
      ],
      [
        'the caller',
        ['2s', '1s'],
        service('web', `{match: [{sourceLabels: {app: cart}}], ${toWeb}, timeout: 1s}, {${toWeb}, timeout: 2s}`),
      ],
      [
        'the sidecar of the caller',
        ['1s', undefined],
        service('web', `{${toWeb}, timeout: 1s}`),
        'sidecar.istio.io/inject: "false"',
      ],
    ])('choose a route by %s', (_, deadlines, rule, labels) => {
      const all = web(inShop(deployment), cart(labels), rule).traffic!
      expect(Array.from(all.values(), (one) => one.route?.['deadline'])).toEqual(deadlines)
    })

    it.each([
      [[100, 0], { replicas: 2, skew: 1 }],
      [[90, 10], { replicas: 4, skew: 1.8 }],
    ])('count the versions that get calls, by the weights %j', (weights, expected) => {
      const versions = [1, 2, 3].map((n) => object('Deployment', pods(`version: v${n}`), `web-v${n}`))
      const subsets = [1, 2, 3].map((n) => `{name: v${n}, labels: {version: v${n}}}`)
      const routes = weights.map((weight, i) => `{destination: {host: web, subset: v${i + 1}}, weight: ${weight}}`)
      const rule = object('DestinationRule', `host: web, subsets: [${subsets}]`)
      expect(web(...versions, rule, service('web', `{route: [${routes}]}`))).toMatchObject(expected)
    })
  })

  it('say what is left out', () => {
    const { notes } = load(deployment, object('Rollout', pods(), 'x'), hpa('metrics: [{pods: {}}]'), route('fault: {}'))
    expect(notes.join()).toMatch(/README.*--join\): x\..*fault.*other than CPU: web/)
  })

  it.each([
    ['kind: Deployment\nspec:\n  replicas: {{ .Values.n }}', /:5: .*helm template/],
    ['kind: Secret\ndata: hunter2: x', /^(?!.*hunter2).*not valid YAML/s],
    [object('Deployment', 'replicas: 3'), /kubectl kustomize/],
    [hpa('minReplicas: two'), /minReplicas is "two"/],
  ])('are refused with %j', (text, message) => expect(() => load(deployment, text)).toThrow(message))
})
