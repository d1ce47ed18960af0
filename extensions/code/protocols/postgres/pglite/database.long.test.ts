import { beforeAll, describe, expect, it } from 'vitest'
import type { CodeBundle } from '../../../bundle/bundle.ts'
import { type Around, bundleOf, failureOf, runCode } from '../../../testing/run-code.ts'

// Bundling pg takes longer than a run, so there is one bundle, and each test passes its script in a variable.
const source = `
  import pg from 'pg'
  const connect = async () => {
    const client = new pg.Client({ host: 'db', user: 'ann', database: 'shop' })
    await client.on('error', () => {}).connect()
    return (text) => client.query({ text, rowMode: 'array' }).then(({ rows }) => rows.join(), ({ code }) => code)
  }
  const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
  const given = { connect, sleep, log: console.log, copy: process.env.HOSTNAME, a: await connect(), b: await connect() }
  const AsyncFunction = (async () => {}).constructor
  await new AsyncFunction(...Object.keys(given), process.env.SCRIPT)(...Object.values(given))`
const text = `CREATE TABLE stock (id int PRIMARY KEY, n int);
COPY stock (id, n) FROM stdin;
1\t10
\\.
SET search_path = '';`

let bundle: CodeBundle
beforeAll(async () => void (bundle = await bundleOf(source)))

const around = (SCRIPT: string, { parts, ...more }: Around = {}): Around => ({
  ...more,
  box: { env: { SCRIPT }, databases: { db: { part: 'db', scripts: [{ path: 'schema.sql', text }] } } },
  parts: { app: { calls: 'db' }, db: { part: 'station', servers: 10, work: '10ms' }, ...parts },
})
const logOf = async (script: string, more?: Around) => (await runCode(bundle, around(script, more))).log

describe('a part with sql', { timeout: 60_000 }, () => {
  it('starts each run from the same data, with the simulated clock and random numbers that follow the seed', async () => {
    const script = `log(await a('UPDATE stock SET n = n - 1 RETURNING n, now()::text, current_database()'))
      log(await a('SELECT random(), gen_random_uuid()'))`
    const first = await logOf(script)
    const again = await logOf(script)
    const other = await logOf(script, { seed: '2' })
    expect(first[0]).toBe('10 9,2026-01-01 00:00:00.01+00,shop')
    expect(again).toEqual(first)
    expect(other[1]).not.toBe(first[1])
  })

  it('gives a row to the copies in turn, and takes it from one that crashes', async () => {
    const script = `await a('BEGIN'); log(await a('UPDATE stock SET n = n - 1 RETURNING n')); await sleep(100); await a('COMMIT')`
    const faults = [{ kind: 'crash', part: 'app.1', at: '50ms', for: '1h' }] as const
    const log = await logOf(script, { parts: { app: { calls: 'db', copies: 3 } }, faults })
    expect(log).toEqual(['20 9', '50 9', '160 8'])
  })

  it('repeats a statement at most twice, however long the queue of its row', async () => {
    const script = `await a('CREATE SEQUENCE attempts')
      await Promise.all(Array.from({ length: 10 }, async () => {
        const c = await connect()
        await c('BEGIN'); await c("UPDATE stock SET n = n + sign(nextval('attempts'))"); await c('COMMIT')
      }))
      log(await a('SELECT n, last_value FROM stock, attempts'))`
    // The first needs one attempt, the second two, and the others three. Without the hand-over they need 55.
    expect((await logOf(script))[0]).toMatch(/ 20,27$/)
  })

  it.each([
    ['', 1],
    [' FOR UPDATE', 0],
    [' FOR SHARE', 0],
  ])('warns only of a subquery without a lock that is evaluated again: "%s"', async (lock, warnings) => {
    const script = `await a('BEGIN'); await a('UPDATE stock SET n = 1'); b('UPDATE stock SET n = (SELECT n FROM stock${lock}) + 1'); await sleep(50); await a('COMMIT')`
    const { remarks = [] } = await runCode(bundle, around(script))
    expect(remarks.filter(({ text }) => text.includes('a lost update'))).toHaveLength(warnings)
  })

  it.each(['count(*) FROM t', 'n FROM stock FOR SHARE'])('warns after a wait for a unique key of %s', async (query) => {
    const script = `const insert = 'INSERT INTO t VALUES ((SELECT ${query}))'
      await a('CREATE TABLE t (id int PRIMARY KEY)'); await a('BEGIN'); await a(insert); b(insert); await sleep(50); await a('COMMIT')`
    const { remarks = [] } = await runCode(bundle, around(script))
    expect(remarks.filter(({ text }) => text.includes('a duplicate key'))).toHaveLength(1)
  })

  it('keeps only what was committed when it crashes', async () => {
    const script = `await a('UPDATE stock SET n = 1'); await a('BEGIN'); await a('UPDATE stock SET n = 2')
      log(await b('UPDATE stock SET n = 3')); await sleep(200); log(await (await connect())('SELECT n FROM stock FOR UPDATE'))`
    const faults = [{ kind: 'crash', part: 'db', at: '100ms', for: '100ms' }] as const
    expect(await logOf(script, { faults })).toEqual(['100 ECONNRESET', '310 1'])
  })

  it('warns when statements wait for a transaction that runs alone', async () => {
    const script = `await a('BEGIN ISOLATION LEVEL SERIALIZABLE'); await a('TABLE stock'); b('SELECT 1').then(log); await sleep(50); await a('COMMIT')`
    const { log, remarks } = await runCode(bundle, around(script))
    expect(log).toEqual(['80 1'])
    expect(remarks?.[0]?.text).toMatch(
      /^Unlike PostgreSQL, db runs no other statement during a transaction at SERIALIZABLE/,
    )
  })

  it.each([
    [`await a('CREATE TEMP TABLE x ()')`, 'share one session, which rules out CREATE TEMP'],
    [
      `await a('BEGIN'); await a('LOCK stock'); await b('SELECT 1')`,
      'has run "LOCK stock", and one has been idle since',
    ],
    [
      `await a('BEGIN'); await a('DELETE FROM stock'); await b('SELECT 1'); await a('LOCK stock')`,
      'cannot alter or lock a table',
    ],
    [`await a('CREATE TABLE pg_temp.x ()')`, 'share one session, which rules out TABLE PG_TEMP'],
    [`await a('SELECT pg_sleep(1) FROM stock FOR UPDATE')`, 'holds no locks during pg_sleep'],
    [
      `await a('BEGIN'); await a('UPDATE stock SET n = 1'); await a('DELETE FROM stock RETURNING pg_sleep(1)')`,
      'holds no locks during pg_sleep',
    ],
  ])('ends the run at %s', async (script, message) => {
    expect(await failureOf(bundle, around(script))).toContain(message)
  })
})
