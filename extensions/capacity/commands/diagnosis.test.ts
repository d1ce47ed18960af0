import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { runHere } from '../../../cli/testing/run-here.ts'

const folder = mkdtempSync(join(tmpdir(), 'diagnosis-'))
afterAll(() => rmSync(folder, { recursive: true }))

const study = join(folder, 'shop.yaml')
writeFileSync(
  study,
  `system:
  users: { part: open-clients, rate: 15/s, calls: webServers }
  webServers: { part: station, work: 100ms }
faults: none
run: { warmUp: 20s, horizon: 100s, replications: 3 }
`,
)

const explain = (until: string, ...more: string[]) =>
  runHere('explain', study, '--until', until, '--results', join(folder, 'runs'), '--jobs', '1', ...more)

it('explain --until names the bottleneck, and a remedy with which the objective holds', { tags: 'long' }, async () => {
  const { out } = await explain('users.p95Latency < 1s')
  expect(out).toMatch(/is missed\.[^]*webServers is the bottleneck[^]*--set webServers.servers=2 /)
  expect((await explain('users.p95Latency < 1s', '--set', 'webServers.servers=2')).out).toMatch(
    /1s holds\.[^]*is 7\d % busy/,
  )
})

it.for([
  ['users.meanLatency < 50ms', /even without waits.*\n.* at least 100 ms/, 0],
  ['users.recovery < 5s', /is undecided\.\n.*no run has a value.*\s*$/, 2],
] as const)('explain --until blames no queue for %s', async ([until, text, code]) => {
  expect(await explain(until, '--set', 'users.rate=4/s')).toMatchObject({ out: expect.stringMatching(text), code })
})

it.for([
  ['{kind: crash, part: webServers, silent: true, at: 40s, for: 40s}', 'users.throughput > 3.5'],
  ['{kind: delay, part: webServers, by: 1s, at: 40s, for: 40s}', 'users.p95Latency < 1s'],
])('explain --until blames the fault %s, and not the objective', { tags: 'long' }, async ([fault, until]) => {
  const { out } = await explain(until!, '--set', 'users.rate=4/s', `faults=[${fault}]`)
  expect(out).toMatch(/A fault (takes|delays)[^]*Without the fault, no run misses/)
  expect(out).not.toContain('even without waits')
})
