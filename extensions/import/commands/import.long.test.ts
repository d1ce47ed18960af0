import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { RandomStream } from '../../../engine/index.ts'
import { runHere } from '../../../cli/testing/run-here.ts'
import { prometheusProblem, startPrometheus } from '../../../cli/testing/servers.ts'

const folder = mkdtempSync(join(tmpdir(), 'import-'))
afterAll(() => rmSync(folder, { recursive: true }))

function saved(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

/** 2026-01-05T09:00Z. The traces are ten requests a second in the five minutes from 09:05. */
const start = 1_767_603_600
const random = new RandomStream('import', 'traces')
let now = start + 300
const rows = Array.from({ length: 3000 }, (_, i) => {
  now -= Math.log(random.uniform01()) / 10
  return `${i + 1},1,,api,GET /a,server,${Math.round(1e6 * now)},${80 + 40 * random.uniform01()}`
})
const traces = saved(
  'traces.csv',
  ['trace_id,span_id,parent_id,service,name,kind,start_time_us,duration_ms', ...rows].join('\n'),
)
const study = join(folder, 'study.yaml')
const imported = (...words: string[]) => runHere('import', traces, '--out', study, '--force', '--no-chart', ...words)

async function fullAt(...words: string[]): Promise<number> {
  const { out, err } = await imported('--json', ...words)
  if (out === '') throw new Error(err)
  return JSON.parse(out).limits[0].fullAt
}

describe('an imported study', () => {
  const cpu = saved('cpu.csv', 'pod,cpu\nshop-web-0,100m\nshop-web-1,100m')
  const manifests = saved(
    'k8s.yaml',
    `{ kind: Deployment, metadata: { name: shop-web }, spec: { template: { spec: { containers: [{ name: app, resources: { limits: { cpu: 1 } } }] } } } }`,
  )
  const bound = /^Beyond the traced load, this is an upper bound .* found: api\.cpu\.\n/
  const until = ['--until', 'users.p99Latency <= 2s', '--jobs', '1']

  it('has the join that a refusal asks for, and answers with an upper bound', { timeout: 300_000 }, async () => {
    expect((await imported('--cpu', cpu)).err).toContain('--join SERVICE=WORKLOAD')
    expect((await imported('--cpu', cpu, '--join', 'web=shop-web')).err).toContain('expected one of api')
    const { out } = await imported('--cpu', cpu, '--manifests', manifests, '--join', 'api=shop-web')
    expect(out).toMatch(/api +shop-web, by --join +shop-web, by --join/)
    const short = [...until, '--warm-up', '10s', '--horizon', '1min']
    expect((await runHere('plan', study, '--load', '2x', ...short)).out).toMatch(bound)
    expect((await runHere('limit', study, '--vary', 'users.rate', '--precision', '20%', ...short)).out).toMatch(bound)
  })
})

describe.skipIf(prometheusProblem)('a real Prometheus', () => {
  let server: Awaited<ReturnType<typeof startPrometheus>>
  beforeAll(async () => {
    /** At 09:05 two pods replace two others. Each uses 300m of its core, and its sidecar 20m of 2. */
    const pods = ['579b9bff58-t2dbm', '579b9bff58-b5n6w', '6d8f7c9b54-x2k4p', '6d8f7c9b54-q7m9z']
    const samples = (name: string, labels: string, value: (time: number) => number) =>
      pods.flatMap((pod, i) =>
        Array.from({ length: 20 }, (_, k) => {
          const time = (i < 2 ? 0 : 300) + 15 * k + 3 * i
          return `${name}{namespace="shop",pod="api-${pod}"${labels}} ${value(time)} ${start + time}`
        }),
      )
    const usage = 'container_cpu_usage_seconds_total'
    const limits = 'kube_pod_container_resource_limits'
    server = await startPrometheus([
      ...samples(usage, ',container="api"', (time) => 0.3 * time),
      ...samples(usage, ',container="istio-proxy"', (time) => 0.02 * time),
      ...samples(usage, '', (time) => 0.32 * time),
      ...samples(limits, ',container="api",resource="cpu"', () => 1),
      ...samples(limits, ',container="api",resource="memory"', () => 1e9),
      ...samples(limits, ',container="istio-proxy",resource="cpu"', () => 2),
    ])
  }, 60_000)
  afterAll(() => server.stop())

  it('gives the capacity by the query of the docs', async () => {
    const [command] = /^curl [^`]+/m.exec(
      readFileSync(new URL('../../../docs/systems/traces.md', import.meta.url), 'utf8'),
    )!
    spawnSync('sh', ['-c', command.replace('http://localhost:9090', server.url)], {
      cwd: folder,
      env: { ...process.env, no_proxy: '*' },
    })
    expect(await fullAt('--cpu', join(folder, 'pods.json'))).toBeCloseTo(1 / 0.3, 1)
  })

  it.each([
    ['a range query, which repeats deleted pods', 'container_cpu_usage_seconds_total', 0.95],
    ['rates, which fade out', 'sum by (pod, container) (rate(container_cpu_usage_seconds_total[2m]))', 0.9],
    ['a sum by pod, which counts twice', 'sum by (pod) (rate(container_cpu_usage_seconds_total[2m]))', 0.4],
  ])('gives no higher capacity by %s', async (_, query, least) => {
    const range = new URLSearchParams({ query, start: `${start + 300}`, end: `${start + 585}`, step: '15' })
    const answer = await (await fetch(`${server.url}/api/v1/query_range?${range}`)).text()
    const deployment = `{ kind: Deployment, metadata: { name: api }, spec: { replicas: 2, template: { spec: { containers: [{ name: api, resources: { limits: { cpu: 1 } } }] } } } }`
    const ratio =
      0.3 * (await fullAt('--cpu', saved('range.json', answer), '--manifests', saved('api.yaml', deployment)))
    expect(ratio).toBeGreaterThan(least)
    expect(ratio).toBeLessThan(1.1)
  })
})
