import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { type CodeTest, SeedFailed, simulateCode } from './index.ts'

const scratch = scratchFolder('simulate-code')
const from = scratch.path
afterAll(() => scratch[Symbol.dispose]())
const files = {
  'app.ts': `import { createServer } from 'node:http'
const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms))
export async function retries({ id }: { id: number }) {
  for (let attempt = 0; attempt < 2; attempt++) {
    try {
      return await fetch('http://db/' + id, { signal: AbortSignal.timeout(100) })
    } catch {
      console.log('attempt', attempt, 'at', Date.now() % 60_000)
      await sleep(20)
    }
  }
  throw new Error('gave up')
}
export async function hangs({ id }: { id: number }) {
  await fetch('http://db/' + id)
  if (id === 1) await new Promise(() => {})
}
export async function throws({ id }: { id: number }) {
  if (id === 2) setTimeout(() => JSON.parse('{'), 5)
  await fetch('http://db/' + id)
}
let turn: Promise<unknown> = Promise.resolve()
export const queues = ({ id }: { id: number }) => (turn = turn.then(() => fetch('http://db/' + id)))
export const draws = () => console.log(Math.random())
export const dies = () => Function('return process')().reallyExit(7)
export const server = createServer((_, response) => void fetch('http://db/').then(() => response.end()))
`,
  'shop.yaml': `title: Shop
system:
  clients: { part: open-clients, rate: 10/s, calls: app }
  app: { code: ./app.ts, run: retries, calls: db }
  db: { part: station, work: 10ms }
vary: { db.servers: [1, 2] }
run: { horizon: 2s, replications: 50 }
charts: [{ name: success, kind: line, x: db.servers, y: clients.success }]
`,
}
for (const [name, text] of Object.entries(files)) writeFileSync(join(from, name), text)

/** One client, who asks at 1 s and then 1 s after each answer. */
const testOf = (run: string, more: Partial<CodeTest> = {}): CodeTest => ({
  from,
  system: {
    clients: { part: 'closed-clients', number: 1, think: '1s', calls: 'app' },
    app: { code: './app.ts', run, calls: 'db' },
    db: { part: 'station', servers: 9, work: '10ms' },
  },
  horizon: 5,
  ...more,
})
const faults = [{ kind: 'slow', part: 'db', by: 50, at: '1.5s', for: '1s' }]

async function failureOf(test: CodeTest): Promise<SeedFailed> {
  const error = await simulateCode(test).catch((thrown: unknown) => thrown)
  expect(error).toBeInstanceOf(SeedFailed)
  return error as SeedFailed
}

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllEnvs()
})

describe('simulateCode', () => {
  it('gives each seed its own numbers, the same under fake timers and beside another call', async () => {
    const alone = await simulateCode(testOf('draws', { seeds: 3 }))
    expect(alone.map(({ seed }) => seed)).toEqual([1, 2, 3])
    expect(new Set(alone.map(({ log }) => log[0]!.text)).size).toBe(3)
    vi.useFakeTimers()
    const [again] = await Promise.all([
      simulateCode(testOf('draws', { seeds: 3 })),
      simulateCode(testOf('retries', { seeds: 3 })),
    ])
    expect(again).toEqual(alone)
  })

  it('runs every design point of a study, or the one that is set', async () => {
    const test = { system: 'shop.yaml', from: pathToFileURL(join(from, 'app.ts')).href }
    const runs = await simulateCode({ ...test, expect: 'clients.p50Latency < 11ms' })
    expect(runs.map(({ point }) => point)).toEqual([{ 'db.servers': 1 }, { 'db.servers': 2 }])
    const [only, ...others] = await simulateCode({ ...test, set: { 'db.servers': 9, 'db.work': '30ms' } })
    expect([only!.metrics['clients.meanLatency'], others]).toEqual([expect.closeTo(0.03, 9), []])
  })

  it('names the first seed that fails, which an option or a variable replays', async () => {
    const drawn: string[] = []
    const cause = new Error('unlucky')
    const test = testOf('draws', {
      seeds: 9,
      async expect({ seed, log }) {
        drawn.push(log[0]!.text)
        if (seed >= 3) throw cause
      },
    })
    const { message, ...rest } = await failureOf(test).then((error) => ({
      message: error.message,
      seed: error.seed,
      cause: error.cause,
    }))
    expect(rest).toEqual({ seed: 3, cause })
    expect(message).toMatch(/^Seed 3 of 9 failed: unlucky\n.*"seed: 3".*MEANWHILE_SEED=3/)
    await failureOf({ ...test, seed: 3 })
    vi.stubEnv('MEANWHILE_SEED', '3')
    await failureOf(test)
    expect(drawn.slice(3)).toEqual([drawn[2], drawn[2]])
  })

  it('shows what the first failed request has waited for', async () => {
    const { message } = await failureOf(testOf('retries', { faults, expect: 'clients.success > 99%' }))
    expect(message).toMatchInlineSnapshot(`
      "Seed 1 failed: expected clients.success > 99%, but clients.success is 0.75
      To replay it, give simulateCode the option "seed: 1", or set MEANWHILE_SEED=1.

      Requests in the code: 3 succeeded, 1 failed, 0 unanswered at the end.
      The first request that failed: number 1 (key 0), at app from 2.01 s, for 240 ms
        +0 ms    timer 100 ms -> fired                         app.ts:6
        +0 ms    call db: GET /1 -> ok after 500 ms, too late  app.ts:6
        +100 ms  log attempt 0 at 2110                         app.ts:8
        +100 ms  timer 20 ms -> fired                          app.ts:2
        +120 ms  timer 100 ms -> fired                         app.ts:6
        +120 ms  call db: GET /1 -> ok after 500 ms, too late  app.ts:6
        +220 ms  log attempt 1 at 2230                         app.ts:8
        +220 ms  timer 20 ms -> fired                          app.ts:2
        +240 ms  ends with Error: gave up"
    `)
  })

  it('shows the calls of the slowest request and no others, although the code queues them', async () => {
    const set = { 'clients.number': 3 }
    const { message } = await failureOf(testOf('queues', { set, horizon: 1.5, expect: 'clients.p99Latency < 1ms' }))
    expect(message.split('\n').slice(4)).toMatchInlineSnapshot(`
      [
        "The slowest request: number 2 (key 0), at app from 1 s, for 30 ms",
        "  +20 ms  call db: GET /2 -> ok after 10 ms  app.ts:23",
        "  +30 ms  ends with 200",
      ]
    `)
  })

  it('fails for a promise that never settles, and shows the last that its request did', async () => {
    const { message } = await failureOf(testOf('hangs'))
    expect(message).toMatch(
      /never settles[^]*unanswered request: number 1 .*\n.*GET \/1 -> ok after 10 ms +app.ts:15\n.*no call or timer left/,
    )
  })

  it('does not take a server that waits for a slow part for one that hangs', async () => {
    const [run] = await simulateCode(testOf('server', { set: { 'db.work': '1min' }, trace: true }))
    expect(run!.trace.map(({ kind }) => kind).filter((kind) => kind === 'call' || kind === 'answer')).toEqual(['call'])
  })

  it('fails for an uncaught exception, and shows what was still being waited for', async () => {
    const { message } = await failureOf(testOf('throws'))
    expect(message).toMatch(/^Seed 1 failed: at [\d.]+ s, app \(app.ts:19\) has an uncaught exception: SyntaxError/)
    expect(message).toMatch(/timer 5 ms -> fired +app.ts:19[^]*Still waited for .*\n +1 call .*db: GET \/2 +app.ts:20$/)
  })

  it('shows that a request has failed because its copy crashed', async () => {
    const crash = [{ kind: 'crash', part: 'app', at: '1.5s', for: '1s' }]
    const { message } = await failureOf(
      testOf('hangs', { faults: crash, set: { 'db.work': '2s' }, horizon: 2, expect: () => false }),
    )
    expect(message).toMatch(/returned false[^]*first request that failed[^]*its copy crashes$/)
  })

  it('traces nothing of a copy between its crash and its restart, although its idle connections are closed', async () => {
    const crash = [{ kind: 'crash', part: 'app', at: '1.5s', for: '1min' }]
    const [run] = await simulateCode(testOf('server', { faults: crash, trace: true }))
    expect(run!.trace.at(-1)).toMatchObject({ kind: 'crash', time: 1.5 })
  })

  it('fails for a condition on a metric without observations', async () => {
    const { message } = await failureOf(testOf('draws', { set: { 'db.work': '1s' }, expect: 'not (db.meanTime > 1s)' }))
    expect(message).toContain('db.meanTime has no observation')
  })

  it.each<[Partial<CodeTest>, RegExp]>([
    [{ expect: 'clients.sucess > 0' }, /Did you mean "clients.success"/],
    [{ expect: 'clients.success' }, /neither true nor false/],
    [{ from: '.' }, /no file ".\/app.ts" in .*from: import.meta.url/],
    [{ system: 'shop.yaml', horizon: 'soon' }, /^simulateCode: horizon is "soon"/],
    [{ seeds: 0 }, /seeds = 0: expected an integer >= 1/],
    [
      { system: { clients: { part: 'open-clients', rate: 1, calls: 'db' }, db: { part: 'station', work: 1 } } },
      /has no code/,
    ],
    [{ signal: AbortSignal.abort(new Error('enough')) }, /enough/],
  ])('refuses %j', async (more, message) => {
    await expect(simulateCode(testOf('draws', more))).rejects.toThrow(message)
  })

  it('fails the seed whose process dies', async () => {
    expect((await failureOf(testOf('dies'))).message).toContain(
      'Seed 1 failed: The process of the run has died: exit code 7',
    )
  })
})
