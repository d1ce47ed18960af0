import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { runHere } from '../../../cli/testing/run-here.ts'

const folder = mkdtempSync(join(tmpdir(), 'limit-'))
afterAll(() => rmSync(folder, { recursive: true }))

const study = join(folder, 'delay.yaml')
writeFileSync(
  study,
  `system:
  users: { part: open-clients, rate: 5/s, calls: app }
  app: { part: station, servers: unlimited, work: 1ms }
run: { warmUp: 1s, horizon: 20s, replications: 3 }
`,
)

it('limit varies a constant time', async () => {
  const question = ['--vary', 'app.work', '--until', 'users.meanLatency < 10ms', '--json']
  const { out } = await runHere('limit', study, ...question, '--results', join(folder, 'runs'), '--jobs', '1')
  // Without a queue the latency is the work. The bisection's smallest step is 0.5 %, or 0.05 ms.
  expect(JSON.parse(out)).toMatchObject({ verdict: 'found', unit: 's', mean: expect.closeTo(0.01, 4) })
})
