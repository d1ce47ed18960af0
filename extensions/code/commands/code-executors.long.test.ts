import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { started } from '../../../cli/testing/fleet.ts'
import { installedCopy, type InstalledCopy } from '../../../cli/testing/installed-copy.ts'
import { redisProblem, startRedis } from '../../../cli/testing/servers.ts'

/** Its delays depend on state in the module, the clock and random numbers: whatever one run left to the next would show. */
const code = `import pRetry from 'p-retry'
let calls = 0
export default () =>
  pRetry(async () => {
    await new Promise((done) => setTimeout(done, (++calls % 7) + (Date.now() % 5) + 10 * Math.random()))
    await fetch('http://payment/' + crypto.randomUUID(), { signal: AbortSignal.timeout(40) })
  }, { retries: Number(process.env.RETRIES), minTimeout: 20, randomize: true })
`
const study = `title: Checkout
system:
  clients: { part: open-clients, rate: 20/s, calls: checkout }
  checkout: { code: ./checkout.ts, copies: 2, work: 1ms, env: { RETRIES: 1 }, calls: payment }
  payment: { part: station, servers: 4, work: exponential(25ms) }
faults: [{ kind: crash, part: checkout.1, at: 2s, for: 1s }]
vary: { checkout.env.RETRIES: [0, 2] }
run: { warmUp: 1s, horizon: 5s, replications: 4 }
`

describe('a sweep with code gives the bytes of one process', () => {
  let copy: InstalledCopy
  let alone: string[]

  async function sweep(out: string, options: readonly string[], env = {}): Promise<string[]> {
    const { ended, said } = started(copy.startWith(env, 'sweep', 'study.yaml', '--out', out, ...options))
    expect([await ended, said()]).toEqual([0, expect.stringContaining('= 8 runs')])
    return ['runs.csv', 'summary.csv'].map((name) => readFileSync(join(copy.folder, out, name), 'utf8'))
  }

  beforeAll(async () => {
    copy = installedCopy()
    copy.write('checkout.ts', code)
    copy.write('study.yaml', study)
    alone = await sweep('alone', ['--executor', 'serial'])
  })
  afterAll(() => copy.remove())

  it.each(['1', '2'])('with %s worker threads', async (jobs) => {
    expect(await sweep(`threads-${jobs}`, ['--jobs', jobs])).toEqual(alone)
  })

  it.skipIf(redisProblem !== undefined)('through Redis', async () => {
    const redis = await startRedis()
    const worker = started(copy.startWith(redis.env, 'worker', '--jobs', '1'))
    onTestFinished(async () => {
      worker.child.kill('SIGTERM')
      await worker.ended
      await redis.stop()
    })
    expect(await sweep('redis', ['--executor', 'bullmq'], redis.env)).toEqual(alone)
  })
})
