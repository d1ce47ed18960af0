/**
 * Measures the CPU time that a request through the user's code (programs/) costs beyond the parts around it, and
 * compares ways of settling promises.
 * @module
 */
import { join } from 'node:path'
import { setImmediate } from 'node:timers'
import { createContext, Script } from 'node:vm'
import { median } from '../../../analysis/statistics/sample-quantile.ts'
import { codePart } from '../../../extensions/code/box/code-part.ts'
import { buildBundle } from '../../../extensions/code/bundle/build-bundle.ts'
import { packageRoot } from '../../../models/framework/package-root.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { system } from '../../../models/parts/index.ts'
import { simulate } from '../../../models/framework/model/simulate.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/** Runs a chain of three promise jobs to its end, so many times, and then calls back. */
type Method = (times: number, done: () => void) => void

const chain = '(async () => { await null; await null; await null })'
const here = new Script(chain).runInThisContext() as () => Promise<void>

function inContext(): Method {
  const context = createContext({}, { microtaskMode: 'afterEvaluate' })
  new Script(`globalThis.chain = ${chain}`).runInContext(context)
  const entry = new Script('chain()')
  return (times, done) => {
    for (let i = 0; i < times; i++) entry.runInContext(context)
    done()
  }
}

function byEventLoop(times: number, done: () => void): void {
  if (times === 0) return done()
  void here()
  setImmediate(byEventLoop, times - 1, done)
}

function byTickCallback(times: number, done: () => void): void {
  const { _tickCallback: runJobs } = process as unknown as { _tickCallback: () => void }
  for (let i = 0; i < times; i++) {
    void here()
    runJobs()
  }
  done()
}

/** The three ways to settle promises within an event: see docs/decisions/0005. */
const drainings: Readonly<Record<string, Method>> = {
  'a context of node:vm with its own queue': inContext(),
  'a return to the event loop': byEventLoop,
  'process._tickCallback': byTickCallback,
}

/**
 * `npm run bench -- code [ROUNDS]`: processor time of the user's code, per request, beyond that of the same system without the box. In each round
 * all run in turn; medians of user and system time, all threads. Ends with code 1 when a number is above its bar.
 */

const rounds = Number(process.argv[2] ?? 7)
const rate = 1000
const programs = join(packageRoot, 'bench/speed/code/programs')
const around = (calls: string) =>
  ({
    clients: { part: 'open-clients', rate, keys: 'zipf(1000, 1)', calls },
    server: { part: 'station', servers: 20, work: 'exponential(10ms)' },
  }) as const

async function withCode(code: string, run: string | undefined, request = '/'): Promise<Model> {
  const bundle = await buildBundle(programs, { code })
  const kind = codePart({ name: 'app', bundle, run })
  const parts = { ...around('app'), app: { part: kind.name, request, calls: 'server' } }
  return system({ name: 'bench/code', title: code, parts }, [kind])
}

/** Processor time of some work that starts from a task of the event loop, as code needs it, in microseconds. */
function timeOf(work: (done: () => void) => void): Promise<number> {
  return new Promise((resolve) =>
    setImmediate(() => {
      const before = process.cpuUsage()
      work(() => {
        const { user, system: kernel } = process.cpuUsage(before)
        resolve(user + kernel)
      })
    }),
  )
}

async function perRequest(model: Model, requests: number): Promise<number> {
  const run = { parameters: {}, seed: '1', replication: 0, warmUp: 0, horizon: requests / rate }
  const time = await timeOf((done) => {
    const success = simulate(model, run).responses['clients.success']
    if (success !== 1) throw new Error(`${model.title}: the success is ${success}, not 1.`)
    done()
  })
  return time / requests
}

const bare = system({ name: 'bench/parts', title: 'parts', parts: around('server') })
const beyondParts = (model: Model, requests: number) => async (): Promise<number> =>
  (await perRequest(model, requests)) - (await perRequest(bare, requests))

const table = 'CREATE TABLE stock (id int PRIMARY KEY, n int); INSERT INTO stock SELECT generate_series(0, 999), 0'
const sqlBundle = await buildBundle(programs, { code: 'sql.mjs' })

/**
 * Ten clients without pauses, on a real database.
 * @param horizon s
 * @returns the time of the run, µs
 */
async function withSql(run: string, horizon: number): Promise<{ time: number; statements: number }> {
  const databases = { server: { part: 'server', scripts: [{ path: 'table.sql', text: table }] } }
  const kind = codePart({ name: 'app', bundle: sqlBundle, run, databases })
  const clients = { part: 'closed-clients', number: 10, think: '0s', calls: 'app' }
  const parts = { ...around('app'), clients, app: { part: kind.name, calls: 'server' } }
  const model = system({ name: 'bench/sql', title: run, parts }, [kind])
  let statements = NaN
  const time = await timeOf((done) => {
    const { responses } = simulate(model, { parameters: {}, seed: '1', replication: 0, warmUp: 0, horizon })
    if (responses['clients.success'] !== 1) throw new Error(`${run}: not all requests have succeeded.`)
    statements = responses['server.calls']! * horizon
    done()
  })
  return { time, statements }
}

const perStatement = (run: string, horizon: number) => async (): Promise<number> => {
  const short = await withSql(run, 0.2)
  const long = await withSql(run, horizon)
  return (long.time - short.time) / (long.statements - short.statements)
}

const rows: [what: string, measure: () => Promise<number>, bar?: number][] = [
  ['a fetch through p-retry', beyondParts(await withCode('retry.mjs', 'plain'), 100_000), 25],
  ['the same with AbortSignal.timeout', beyondParts(await withCode('retry.mjs', 'timed'), 100_000), 25],
  [
    'an express request with a GET by ioredis',
    beyondParts(await withCode('express-redis.mjs', undefined, '/users/{key}'), 10_000),
    500,
  ],
  ['a response through the package openai', beyondParts(await withCode('openai.mjs', undefined), 5000), 1000],
  ['the start of a run with sql', async () => (await withSql('single', 0.02)).time, 1.5e6],
  ['a statement on one row', perStatement('single', 4), 1000],
  ['the same in ten overlapping transactions', perStatement('overlapping', 4), 1000],
  ['the same where all ten wait for one row', perStatement('hotRow', 20), 1000],
  ...Object.entries(drainings).map(([way, drain]): (typeof rows)[number] => [
    `three promise jobs, settled by ${way}`,
    async () => (await timeOf((done) => drain(200_000, done))) / 200_000,
  ]),
]

const times = rows.map((): number[] => [])
// The first round only has V8 compile the code.
for (let round = 0; round <= rounds; round++)
  for (const [i, [, measure]] of rows.entries()) times[i]!.push(await measure())
for (const [i, [what, , bar]] of rows.entries()) {
  const time = median(times[i]!.slice(1))
  console.log(`${String(toDigits(time, 3)).padStart(7)} µs  ${what}${bar === undefined ? '' : ` (at most ${bar})`}`)
  if (time > (bar ?? Infinity)) process.exitCode = 1
}
