import { beforeAll, describe, expect, it } from 'vitest'
import { codeKindOf } from '../../../../models/framework/model/description.ts'
import type { CodeBundle } from '../../bundle/bundle.ts'
import { type Around, bundleOf, runCode } from '../../testing/run-code.ts'

// Bundling pg takes longer than all these runs, so there is one bundle, and each test passes its script in a variable.
const source = `
  import pg from 'pg'
  const connect = async (options) => {
    const client = new pg.Client({ host: 'db', user: 'ann', password: 'any', ...options })
    await client.on('error', () => {}).connect()
    return client
  }
  const log = (...values) => console.log(values.map((one) => (typeof one === 'string' ? one : JSON.stringify(one))).join(' '))
  const fails = (promise) => promise.then(() => log('no error'), (error) => log(error.code, error.message))
  const given = { pg, connect, log, fails, setTimeout, declare: (answer) => (globalThis.answer = answer) }
  const AsyncFunction = (async () => {}).constructor
  export default await new AsyncFunction(...Object.keys(given), process.env.SCRIPT)(...Object.values(given))`
const respond = 'export const db = (request) => globalThis.answer?.(request)'

let bundle: CodeBundle
beforeAll(async () => void (bundle = await bundleOf(source, { 'respond.ts': respond })))

const station = (more: object = {}): object => ({ part: 'station', servers: 10, work: '10ms', ...more })
const run = (SCRIPT: string, { parts, box, ...around }: Around = {}) =>
  runCode(bundle, {
    ...around,
    box: { env: { SCRIPT }, ...box },
    parts: { app: { calls: 'db' }, db: station(), ...parts },
  })
const logOf = async (script: string, around?: Around): Promise<readonly string[]> => (await run(script, around)).log

describe('a connection', () => {
  it.each([false, true])('opens in no time and ends, with ssl: %s', async (ssl) => {
    const log = await logOf(`
      const client = await connect({ ssl: ${ssl} })
      log('open')
      log((await client.query('SELECT * FROM users')).rows)
      await client.end()
      log('ended')`)
    expect(log).toEqual(['0 open', '10 []', '10 ended'])
  })

  it('serves its statements in turn, also those of one simple query', async () => {
    const log = await logOf(`
      const client = await connect()
      client.query("SELECT ';'; DELETE FROM a; -- done;").then((all) => log(all.map((one) => one.command)))
      client.query('').then(() => log('empty'))
      client.query('UPDATE a SET b = $1', [1]).then(({ command, rowCount }) => log(command, rowCount))`)
    expect(log).toEqual(['20 ["SELECT","DELETE"]', '20 empty', '30 UPDATE 1'])
  })

  it('breaks when the part is down', async () => {
    const faults = [{ kind: 'crash', part: 'db', at: 0.005 }] as const
    const log = await logOf(`await fails((await connect()).query('SELECT 1'))`, { faults })
    expect(log).toEqual(['5 ECONNRESET read ECONNRESET'])
  })

  it('breaks also while it is idle, and is refused until the part is up again', async () => {
    const faults = [{ kind: 'crash', part: 'db', at: 0.015, for: 0.01 }] as const
    const log = await logOf(
      `const pool = new pg.Pool({ host: 'db' }).on('error', (error) => log('idle', error.code))
      for (const time of [1, 20, 30]) setTimeout(() => fails(pool.query('SELECT 1')), time)`,
      { faults },
    )
    expect(log).toEqual([
      '11 no error',
      '15 idle ECONNRESET',
      '20 ECONNREFUSED connect ECONNREFUSED db:5432',
      '40 no error',
    ])
  })
})

it('a pool of 2 serves 5 queries two at a time, although the part has 10 servers', async () => {
  const log = await logOf(`
    const pool = new pg.Pool({ host: 'db', max: 2 })
    for (let i = 0; i < 5; i++) pool.query('SELECT $1', [i]).then(() => log(i))`)
  expect(log).toEqual(['10 0', '10 1', '20 2', '20 3', '30 4'])
})

it('a pool of 3 before unlimited servers gives the latencies of M/M/3, request by request', async () => {
  const clients = { part: 'open-clients', rate: '240/s', calls: 'app' }
  const around = (servers: unknown) => ({
    horizon: 2,
    isTraced: false,
    parts: { clients, db: station({ servers, work: 'exponential(10ms)' }) },
  })
  const pooled = await run(
    `const pool = new pg.Pool({ host: 'db', max: 3 }); return ({ id }) => pool.query('SELECT $1', [id])`,
    around('unlimited'),
  )
  // The same arrivals and service times, with the queue at a station of 3 servers.
  const { parts, ...rest } = around(3)
  const plain = await runCode(`export default () => fetch('http://db')`, {
    ...rest,
    parts: { app: { calls: 'db' }, ...parts },
  })
  expect(plain.responses['db.meanWait']).toBeGreaterThan(0.002)
  expect(pooled.responses['db.meanWait']).toBe(0)
  expect(pooled.responses['clients.meanLatency']).toBeCloseTo(plain.responses['clients.meanLatency']!, 12)
})

it('a query that has waited for a connection of the pool has the class of its own request', async () => {
  const clients = (name: string): object => ({
    part: 'closed-clients',
    number: 1,
    think: '0s',
    class: name,
    calls: 'app',
  })
  const log = await logOf(
    `const pool = new pg.Pool({ host: 'db', max: 1 }); return (request) => pool.query('SELECT 1').then(() => log(request.class))`,
    { parts: { a: clients('a'), b: clients('b'), db: station({ byClass: { b: { work: '100ms' } } }) }, horizon: 0.225 },
  )
  expect(log).toEqual(['10 a', '110 b', '120 a', '220 b'])
})

it('a query that has waited belongs to its own request, also without classes', async () => {
  const others = [{ name: 'db', bundle: await bundleOf('export default ({ id }) => console.log(id)') }]
  const clients = { part: 'closed-clients', number: 3, think: '0s', calls: 'app' }
  const log = await logOf(
    `const pool = new pg.Pool({ host: 'db', max: 1 })
    return async () => { const client = await pool.connect(); await client.query('SELECT 1'); client.release() }`,
    { others, parts: { clients, db: { part: codeKindOf('db'), work: '10ms' } }, horizon: 0.035 },
  )
  expect(log).toEqual(['10 0', '20 1', '30 2'])
})

it('the key of a job stands for the text and the values, and a cache passes writes on', async () => {
  const parts = { db: { part: 'cache', calls: 'disk' }, disk: station() }
  const log = await logOf(
    `const client = await connect()
    for (const [verb, id] of [['SELECT', 1], ['SELECT', 1], ['SELECT', 2], ['DELETE', 1], ['DELETE', 1]])
      log((await client.query({ name: verb, text: verb + ' FROM a WHERE id = $1', values: [id] })).command)`,
    { parts },
  )
  expect(log).toEqual(['10 SELECT', '10 SELECT', '20 SELECT', '30 DELETE', '40 DELETE'])
})

describe('an answer', () => {
  it('comes back with the types of its values', async () => {
    const log = await logOf(`
      const row = { id: 7, price: 1.5, big: 2 ** 40, name: 'Åse', ok: false, at: new Date(5), tags: ['a'], more: { a: null }, bytes: Buffer.from('hi'), none: null }
      declare(() => [row, { id: 8, price: 2 }])
      const { rows, rowCount } = await (await connect()).query('SELECT * FROM a')
      log(JSON.stringify(rows[0]) === JSON.stringify(row), rows[0].at instanceof Date, rows[1].price, rows[1].name, rowCount)`)
    expect(log).toEqual(['10 true true 2 null 2'])
  })

  it('is given the query and its values, and has the columns that the query names', async () => {
    const log = await logOf(`
      declare(async ({ query, values }) => (log(query, values), { name: values[0], id: 1, secret: 2 }))
      const text = 'INSERT INTO a VALUES ($1, $2, $3) RETURNING "id", age, a.name'
      log((await (await connect()).query({ text, values: ['Ann', 3, null], rowMode: 'array' })).rows)`)
    expect(log).toEqual([
      '10 INSERT INTO a VALUES ($1, $2, $3) RETURNING "id", age, a.name ["Ann","3",null]',
      '10 [[1,null,"Ann"]]',
    ])
  })

  it('can come from a table, be a number of changed rows, and be read in pages', async () => {
    const table = { 'select * from users*': [{ id: 1 }, { id: 2 }, { id: 3 }], 'UPDATE *': 0 }
    const log = await logOf(
      `const client = await connect()
      log((await client.query({ text: '/* a */ SELECT id\\n FROM users', rows: 2 })).rows)
      log((await client.query('UPDATE users SET a = 1')).rowCount)`,
      { parts: { app: { calls: 'main' }, main: station() }, box: { hosts: { db: 'main' }, respond: { main: table } } },
    )
    expect(log).toEqual(['10 [{"id":1},{"id":2},{"id":3}]', '20 0'])
  })

  it.each([
    ['() => "Ann"', `gives 'Ann' for "SELECT 1" to db. Expected rows`],
    ['() => null.id', 'throws for "SELECT 1" to db: TypeError'],
  ])('such as %s ends the run', async (answer, text) => {
    await expect(run(`declare(${answer}); await fails((await connect()).query('SELECT 1'))`)).rejects.toThrow(text)
  })
})

describe('an error', () => {
  it('tells why the part has not served the statement, and leaves the connection usable', async () => {
    const log = await logOf(
      `const [first, second] = [await connect(), await connect()]
      await Promise.all([first.query('SELECT 1'), fails(second.query('SELECT $1', [1]))])
      await fails(second.query('SELECT $1, $2', [1]))
      await fails(second.query('SELECT $1', [1]))`,
      { parts: { db: station({ servers: 1, room: 1 }) } },
    )
    expect(log).toEqual([
      '0 53300 refused at db',
      '10 08P01 bind message supplies 1 parameters, but prepared statement "" requires 2',
      '20 no error',
    ])
  })

  it('aborts a transaction until it ends, or returns to a savepoint', async () => {
    const log = await logOf(`
      declare(({ query }) => { if (query === 'INSERT') throw Object.assign(new Error('duplicate'), { code: '23505' }) })
      const client = await connect()
      for (const query of ['BEGIN', 'INSERT', 'SELECT', 'ROLLBACK TO a', 'INSERT', 'SELECT', 'COMMIT', 'INSERT', 'SELECT'])
        log(await client.query(query).then(({ command }) => command, ({ code }) => code))`)
    expect(log.join(', ')).toBe(
      '10 BEGIN, 20 23505, 20 25P02, 30 ROLLBACK, 40 23505, 40 25P02, 50 ROLLBACK, 60 23505, 70 SELECT',
    )
  })
})

describe('statement_timeout', () => {
  const timedOut = '57014 canceling statement due to statement timeout'

  it.each([
    ['statement_timeout: 4', `4 ${timedOut}`, '14 next'],
    [`options: '-c statement_timeout=4ms'`, `4 ${timedOut}`, '14 next'],
    ['query_timeout: 4', '4  Query read timeout', '20 next'],
  ])('frees the server, as a time-out of the client does not: %s', async (option, ...lines) => {
    const log = await logOf(
      `const [first, second] = [await connect({ ${option} }), await connect()]
      fails(first.query('SELECT 1'))
      second.query('SELECT 2').then(() => log('next'))`,
      { parts: { db: station({ servers: 1 }) } },
    )
    expect(log).toEqual(lines)
  })

  it('can be set for a session, and for a transaction', async () => {
    const log = await logOf(`
      const client = await connect()
      await fails(client.query("BEGIN; SET LOCAL statement_timeout = '0.002s'; SELECT 1"))
      await fails(client.query('ROLLBACK'))
      await fails(client.query('SET statement_timeout TO 3; SELECT 1'))`)
    expect(log).toEqual([`22 ${timedOut}`, '32 no error', `45 ${timedOut}`])
  })
})

it('a request to cancel ends the statement of another connection', async () => {
  const { log, trace } = await run(`
    const client = await connect()
    const query = new pg.Query('SELECT 1', (error) => log(error.message))
    client.query(query)
    setTimeout(() => new pg.Client({ host: 'db' }).cancel(client, query), 3)`)
  expect(log).toEqual(['3 canceling statement due to user request'])
  expect(trace.find(({ kind }) => kind === 'answer')!.text).toBe('db: cancelled')
})

describe('without sql', () => {
  it.each([
    ["SELECT set_config('statement_timeout', '5ms', false)", '57014'],
    ['BEGIN; SET statement_timeout = 50; SET statement_timeout = 5', '57014'],
    ["BEGIN; SELECT set_config('statement_timeout', '5', false); ROLLBACK", 'no error'],
    ['SET statement_timeout = 5; RESET ALL', 'no error'],
    ['SET statement_timeout = 5; DISCARD ALL', 'no error'],
  ])('a statement of 10 ms after %s gets %s', async (before, answer) => {
    // The statements that set the time-out have to be shorter than it.
    const slow = [{ kind: 'slow', part: 'db', by: 10, at: '50ms', for: '1s' }] as const
    const script = `const client = await connect()
      await client.query(${JSON.stringify(before)})
      await new Promise((resolve) => setTimeout(resolve, 100))
      await fails(client.query('SELECT 1'))`
    expect((await logOf(script, { parts: { db: station({ work: '1ms' }) }, faults: slow }))[0]).toContain(answer)
  })

  it('answers what ORMs ask at their start', async () => {
    const log = await logOf(`const client = await connect()
      for (const sql of ['SELECT * FROM current_schema()', 'SHOW server_version']) log((await client.query(sql)).rows)`)
    expect(log).toEqual(['10 [{"current_schema":"public"}]', '20 [{"server_version":"17.0"}]'])
  })

  it('warns of a query that never gets a row, and of a lock', async () => {
    const script = `const client = await connect()
      declare(({ query }) => (query.endsWith('bans') ? [] : undefined))
      for (const sql of ['SELECT * FROM bans', 'SELECT * FROM users WHERE id = 7 FOR UPDATE']) await client.query(sql)`
    const { remarks } = await run(script)
    expect(remarks?.map(({ text }) => text)).toEqual([
      expect.stringContaining('"SELECT * FROM users WHERE id = ? FOR UPDATE" never got a row from db, so'),
      expect.stringContaining('db has no locks'),
    ])
  })

  it('warns of declared rows that have none of the columns of their statement', async () => {
    const { remarks } = await run(`const client = await connect()
      declare(() => [{ id: 7 }])
      for (const list of ['id, name', '*', 'u.id AS "User_id"']) await client.query('SELECT ' + list + ' FROM users u')`)
    expect(remarks?.map(({ text }) => text)).toEqual([expect.stringMatching(/none of its columns.*: User_id\.$/)])
  })
})
