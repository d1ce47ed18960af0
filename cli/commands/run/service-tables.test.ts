import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { runHere } from '../../testing/run-here.ts'

const folder = mkdtempSync(join(tmpdir(), 'services-'))
afterAll(() => rmSync(folder, { recursive: true }))

const study = join(folder, 'shop.yaml')
writeFileSync(
  study,
  `zones: [a, b]
defaults: { service: { copies: 2, cpu: 200m, work: 1ms, notReadyAfter: 5s } }
system:
  users: { part: open-clients, rate: 8/s, calls: { web.home: 80%, web.buy: 20% } }
  web: { part: service, endpoints: { home: { calls: [{ together: [ads, cart] }] }, buy: { calls: cart } } }
  ads: { part: service, work: exponential(8ms) }
  cart: { part: service, copies: 4, client: { timeout: 1s }, pools: { redis: 2 }, calls: redis }
  redis: { part: station, work: 1ms }
faults:
  - { kind: crash, zone: a, at: 10s, for: 10s }
  - { kind: rollout, part: ads, at: 30s, maxSurge: 1, maxUnavailable: 0, startUp: 7s }
measure: [users.p50Latency, cart.pools.redis.utilisation]
run: { warmUp: 1s, horizon: 1min, replications: 3 }
`,
)

it('run has a row for each endpoint of the clients and each part, and then what the study measures', async () => {
  const { out } = await runHere('run', study, 'intensity=0', '--jobs', '1')
  const [, clients, parts, further] = out.split('\n\n').map((table) => table.split('\n').slice(1))
  expect(clients![0]).toMatch(/^users +[\d.]+ ± [\d.]+ +100 \(at least [\d.]+\)/)
  expect([clients, parts, further].map((rows) => rows!.map((row) => row.trim().split(' ')[0]).join(' '))).toEqual([
    'users home buy',
    'ads web cart redis',
    'cart.pools.redis.utilisation',
  ])
  expect(out).toMatch(/p50 ms +p99 ms[^]*Critical path.*\nads /)
})

it('--metric takes the name of an endpoint', async () => {
  const { out } = await runHere('run', study, '--replications', '1', '--metric', 'web.buy')
  expect(out.match(/^\w+\.[\w.]+/gm)).toEqual(
    ['calls', 'failed', 'meanLatency', 'p99Latency'].map((key) => `web.buy.${key}`),
  )
})

it('explain names the zone, the end of the rollout, and throttling at a low usage', async () => {
  const { out } = await runHere('explain', study)
  expect(out).toContain('10 s  fault: crash all of the copies in zone a, for 10 s')
  expect(out).toContain('30 s  rollout of ads, until 44 s\n')
  expect(out).toMatch(/^ads: throttled in .* at 1\d % of its limit/m)
})

it('describe shows what the study states, and a wrong name gets only its neighbours', async () => {
  const { out } = await runHere('describe', study)
  expect(out).toMatch(/Zones: a, b\nDefaults of services: copies 2, cpu 200m[^]*\.home +→ \[ads & cart\]/)
  expect(out).toContain('cart  4 x service, client (timeout 1s), pools (redis 2) → redis')
  expect((await runHere('run', study, 'web.home.x=1')).err).toContain('It has: web.home.{work, delay, overhead}.')
})
