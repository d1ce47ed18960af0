import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it, vi } from 'vitest'
import type { RunRecord } from '../../../analysis/record.ts'
import { planOf, type RunSpec } from '../../../experiments/study/design/plan.ts'
import { recordOf } from '../../../experiments/run/executor/execute-run.ts'
import { writeFiles } from '../testing/run-code.ts'
import { packageRoot } from '../../../models/framework/package-root.ts'
import { loadStudy } from '../../../experiments/study/files/load-study.ts'
import type { Study } from '../../../experiments/study/study.ts'
import { measureWork } from './measure.ts'
import { forReal, realExecutor } from './real-executor.ts'

const root = mkdtempSync(join(tmpdir(), 'real-run-'))
symlinkSync(join(packageRoot, 'node_modules'), join(root, 'node_modules'), 'junction')
afterAll(() => rmSync(root, { recursive: true }))

/** Code can call `note(value)`, which the test reads. */
const noting = `import { appendFileSync } from 'node:fs'
const note = (value) => appendFileSync(process.env.NOTES, JSON.stringify(value) + '\\n')
`

interface Case {
  readonly study: Study
  readonly spec: RunSpec
  notes(): unknown[]
}

/** @param system in YAML, where `ENV` stands for the variable that `note` needs */
async function given(system: string, files: Record<string, string>, horizon = '1h', more = ''): Promise<Case> {
  const folder = mkdtempSync(join(root, 'case-'))
  const file = join(folder, 'notes')
  const parts = system.replaceAll('ENV', `env: { NOTES: ${JSON.stringify(file)} }`)
  const text = `title: Real\nsystem: { ${parts} }\nrun: { warmUp: 0s, horizon: ${horizon}, replications: 1 }\n${more}`
  writeFiles(folder, { ...files, notes: '', 'study.yaml': text })
  const study = await loadStudy(join(folder, 'study.yaml'))
  const notes = (): unknown[] =>
    readFileSync(file, 'utf8')
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line) as unknown)
  return { study, spec: planOf(forReal(study)).specs[0]!, notes }
}

/** Runs it for real to its end, or until it has made so many notes. */
async function run({ study, spec, notes }: Case, until = Infinity): Promise<RunRecord> {
  const stop = new AbortController()
  const timer = setInterval(() => notes().length >= until && stop.abort(), 10)
  const records: RunRecord[] = []
  const executor = realExecutor(study.model, { notice() {}, remedy: '' })
  for await (const record of executor.execute([spec], stop.signal, (one) => records.push(one))) records.push(record)
  clearInterval(timer)
  return records[0]!
}

const clients = 'clients: { part: open-clients, rate: 50/s, calls: app }'
const oneClient = 'clients: { part: closed-clients, number: 1, think: 1ms, calls: app }'
const isAlive = (pid: number): boolean => {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

describe.concurrent('a real run', () => {
  it('gets the arrivals of the simulated run, under another id', async () => {
    const one = await given(
      `${clients}, app: { code: ./app.js, work: 0s }`,
      { 'app.js': 'export default () => new Promise((done) => setTimeout(done, 1e6))' },
      '400ms',
    )
    const { responses, real, id } = await run(one)
    const simulated = await recordOf(async () => one.study.model, planOf(one.study).specs[0]!)
    expect(simulated.responses['clients.unfinished']).toBeGreaterThan(10)
    expect(responses['clients.unfinished']).toBe(simulated.responses['clients.unfinished'])
    expect(responses['app.meanWait']).toBeNull()
    expect(real).toBe(true)
    expect(id).not.toBe(planOf(one.study).specs[0]!.id)
  })

  it('speaks HTTP, HTTPS, Redis and PostgreSQL with the parts, and reaches a server in another box', async () => {
    const app = `${noting}import { Redis } from 'ioredis'
      import pg from 'pg'
      import { readFileSync } from 'node:fs'
      const cache = new Redis('redis://cache:6379')
      const pool = new pg.Pool({ host: 'database', user: 'u', ssl: true })
      await cache.set('greeting', 'hello')
      export default () => calls().then(note, (error) => note(error.stack))
      const calls = async () => [
        await cache.get('greeting'),
        (await pool.query('SELECT name FROM users')).rows,
        await (await fetch('https://api.example.test/pay', { method: 'POST', body: 'x' })).json(),
        await (await fetch('http://inner/echo')).text(),
        readFileSync(__dirname + '/data.txt', 'utf8'),
      ]`
    const files = {
      'app.js': app,
      'data.txt': 'kept',
      'inner.js': `import { createServer } from 'node:http'\nexport default createServer((request, response) => response.end(request.url))`,
      'respond.js': `export const database = () => [{ name: 'Ada' }], payment = ({ body }) => Response.json({ paid: body })`,
    }
    const one = await given(
      `${oneClient}, app: { code: ./app.js, ENV, calls: [cache, database, payment, inner], hosts: { api.example.test: payment }, respond: ./respond.js, files: data.txt },
       inner: { code: ./inner.js }, cache: { part: station, work: 1ms }, database: { part: station, work: 1ms }, payment: { part: station, work: 1ms }`,
      files,
    )
    expect((await run(one, 1)).error).toMatch(/^Stopped/)
    expect(one.notes()[0]).toEqual(['hello', [{ name: 'Ada' }], { paid: 'x' }, '/echo', 'kept'])
  })

  it('has a process for each copy and a new one after a crash, and leaves none of them or their folders', async () => {
    const one = await given(
      `${clients}, app: { code: ./app.js, copies: 2, ENV }`,
      { 'app.js': `${noting}note([process.pid, process.cwd()])\nexport default () => {}` },
      '1h',
      'faults: [{ kind: crash, part: app.1, at: 10ms, for: 10ms }]',
    )
    await run(one, 3)
    const seen = one.notes() as [number, string][]
    expect(new Set(seen.map(([pid]) => pid)).size).toBe(3)
    expect(seen.filter(([pid, folder]) => isAlive(pid) || existsSync(folder))).toEqual([])
  })

  it('refuses a connection to a port of this machine that is no part, and never opens it', async () => {
    const { createServer } = await import('node:net')
    const connected = vi.fn<() => void>()
    const server = createServer(connected)
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    const { port } = server.address() as { port: number }
    const code = `import net from 'node:net'\n\nnet.connect(${port}, '127.0.0.1')`
    const { error } = await run(await given('app: { code: ./app.js }', { 'app.js': code }))
    server.close()
    expect(error).toContain(`app (app.js:3) connects to 127.0.0.1:${port}, which is no part that it calls.`)
    expect(connected).not.toHaveBeenCalled()
  })

  it.each([
    ['setTimeout(() => null.x)', /app \(app.js:1\) has an uncaught exception: TypeError/],
    ['process.exit(3)', /app \(app.js\) has exited with code 3/],
  ])('ends when the code does %s', async (code, message) => {
    expect((await run(await given('app: { code: ./app.js }', { 'app.js': code }))).error).toMatch(message)
  })
})

describe('measuring work', () => {
  it('loads a module from the current folder, and lets a package list its own', async () => {
    const { study, spec } = await given(
      'clients: { part: open-clients, rate: 1/s, calls: app }, app: { code: ./app.js }',
      {
        'app.js': `require('./lib/node_modules/p'); module.exports = require(require('path').resolve('jobs/' + process.env.HOSTNAME))`,
        'jobs/app.js': 'module.exports = () => 1',
        'lib/node_modules/p/index.js': `require('fs').readdirSync(__dirname)`,
      },
    )
    const { boxes } = (await measureWork(study.model, spec, { calls: 2, timeLimit: 1000 }))!
    expect(boxes.get('app')!.map(({ failed }) => failed)).toEqual([false, false])
  })

  it('notes each request after the warm-up with its class, also in a box that only other code calls', async () => {
    const files = {
      'app.js': `export default async (request) => { await fetch('http://way/'); if (request.class === 'bad') throw new Error('no') }`,
      'inner.js': 'export default () => 1',
    }
    const { study, spec } = await given(
      `clients: { part: open-clients, rate: 1/s, class: { good: 50%, bad: 50% }, calls: app }, app: { code: ./app.js, calls: way },
       way: { part: station, work: 1h, calls: inner }, inner: { code: ./inner.js }`,
      files,
    )
    const { boxes } = (await measureWork(study.model, spec, { calls: 12, timeLimit: 1000 }))!
    expect([...boxes].map(([name, { length }]) => [name, length]).toSorted()).toEqual([
      ['app', 12],
      ['inner', 12],
    ])
    expect(new Set(boxes.get('app')!.map((call) => `${call.class} ${call.failed}`))).toEqual(
      new Set(['good false', 'bad true']),
    )
  })

  it('tells the work before the first answer from that after it', async () => {
    const app = `const spin = (ms) => { for (const { user } = process.cpuUsage(); process.cpuUsage().user < user + 1000 * ms; ); }
      export default async () => { await (await fetch('http://db/')).text(); spin(40); await (await fetch('http://db/')).text() }`
    const { study, spec } = await given(
      'clients: { part: open-clients, rate: 1/s, calls: app }, app: { code: ./app.js, calls: db }, db: { part: station, work: 1h }',
      { 'app.js': app },
    )
    const requests = (await measureWork(study.model, spec, { calls: 9, timeLimit: 1000 }))!.boxes.get('app')!
    expect(requests.map(({ calls, turns }) => [calls, turns.length])).toEqual(requests.map(() => [2, 3]))
    for (const { work, turns } of requests) expect(turns[0]! + turns[1]! + turns[2]!).toBeCloseTo(work, 9)
    expect(requests.filter(({ work, turns }) => turns[1]! > work / 2).length).toBeGreaterThan(4)
  })

  it('repeats no key although the horizon is short', async () => {
    const { study, spec, notes } = await given(
      `clients: { part: open-clients, rate: 5/s, keys: 'uniform(0, 1000000000)', calls: app }, app: { code: ./app.js, ENV }`,
      { 'app.js': `${noting} export default ({ key }) => note(key)` },
      '2s',
    )
    await measureWork(study.model, spec, { calls: 20, timeLimit: 1000, load: 0.7 })
    expect(new Set(notes()).size).toBe(62)
  })

  it('sends under load only keys that have had their set-up', async () => {
    const { study, spec } = await given(
      `clients: { part: open-clients, rate: 1/s, keys: 'uniform(0, 1000000000)', calls: app }, app: { code: ./app.js, setUp: 'POST /login/{key}' }`,
      { 'app.js': `require('http').createServer((_, response) => response.end()).listen(80)` },
    )
    const { loaded } = (await measureWork(study.model, spec, { calls: 10, timeLimit: 1000, load: 0.7 }))!
    expect(loaded).toBeInstanceOf(Map)
  })

  const overlapping = (action: string) =>
    given('clients: { part: open-clients, rate: 1/s, calls: app }, app: { code: ./app.js, ENV }', {
      'app.js': `${noting} let open = 0
        export default async () => { note(++open); ${action}; await new Promise((done) => setTimeout(done, 50)); open-- }`,
    })

  it('lets requests overlap only under load, and at most 16', async () => {
    const { study, spec, notes } = await overlapping('')
    const { loaded } = (await measureWork(study.model, spec, { calls: 20, timeLimit: 1000, load: 100 }))!
    expect((loaded as Exclude<typeof loaded, string>).get('app')!.calls).toHaveLength(20)
    expect(new Set(notes().slice(0, 41))).toEqual(new Set([1]))
    expect(Math.max(...(notes() as number[]))).toSatisfy((most: number) => most > 1 && most <= 16)
  })

  it('keeps the times of single requests if the code ends under load', async () => {
    const { study, spec } = await overlapping('if (open > 1) process.exit(3)')
    const { boxes, loaded } = (await measureWork(study.model, spec, { calls: 10, timeLimit: 1000, load: 100 }))!
    expect(boxes.get('app')).toHaveLength(10)
    expect(loaded).toContain('has exited with code 3')
  })

  it('sends the set-up first, and judges responses by "expect"', async () => {
    const app = `import http from 'node:http'
      http.createServer(({ url }, response) => response.end(JSON.stringify({ token: 'abc', url }))).listen(80)`
    const { study, spec } = await given(
      `clients: { part: open-clients, rate: 1/s, calls: app },
       app: { code: ./app.js, setUp: POST /login, request: ['GET /{setUp.token}', GET /other], expect: 'body.url = "/abc"' }`,
      { 'app.js': app },
    )
    const calls = (await measureWork(study.model, spec, { calls: 20, timeLimit: 1000 }))!.boxes.get('app')!
    expect(calls).toHaveLength(20)
    expect(new Set(calls.map(({ failed }) => failed))).toEqual(new Set([true, false]))
  })
})
