import pg from 'pg'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { postgresProblem, type Server, startPostgres } from '../../../../../cli/testing/servers.ts'
import { bundleOf, runCode } from '../../../testing/run-code.ts'

/**
 * Each step is a connection and its statement. After `&` the next step does not wait for the answer, which is noted
 * when its connection is used again.
 */
const scenarios: Readonly<Record<string, string>> = {
  'uncommitted rows are hidden': `a BEGIN | a INSERT INTO t VALUES (3, 0) | b TABLE t | a UPDATE t SET n = 5 WHERE id = 3
    b TABLE t | a TABLE t | a COMMIT | b TABLE t | a BEGIN | a DELETE FROM t | b TABLE t | a TABLE t | a ROLLBACK | a TABLE t`,
  'a writer waits for a row': `a BEGIN | a UPDATE t SET n = n + 1 | b& UPDATE t SET n = n * 10 RETURNING n | c TABLE t
    a UPDATE t SET n = n + 1 | a COMMIT | b TABLE t`,
  'a queue follows its row from holder to holder': `a BEGIN | a UPDATE t SET n = 1 WHERE id = 1 | b BEGIN | b& UPDATE t SET n = n + 10 WHERE id = 1
    c& UPDATE t SET n = n + 100 WHERE id = 1 | d& UPDATE t SET n = n + 1000 WHERE id = 1 | a ROLLBACK | b TABLE t | b COMMIT | c SELECT 1 | d TABLE t`,
  'lock_timeout counts on in the queue of an unchanged row': `a BEGIN | a TABLE t FOR UPDATE | b BEGIN | b& TABLE t FOR UPDATE | c& TABLE t FOR UPDATE
    d SET lock_timeout = 800 | d& TABLE t FOR UPDATE | a SELECT pg_sleep(0.5) | a COMMIT | b SELECT pg_sleep(0.6) | b COMMIT | c SELECT 1 | d SELECT 1`,
  'a queue does not follow to another row': `a BEGIN | a DELETE FROM t WHERE id = 1 | b BEGIN | b SELECT * FROM t WHERE id = 2 FOR UPDATE
    c& DELETE FROM t | d& DELETE FROM t WHERE id = 1 | a COMMIT | d TABLE t | b COMMIT | c TABLE t`,
  'an insert waits for an equal key': `a BEGIN | a INSERT INTO t VALUES (3, 1) | b& INSERT INTO t VALUES (3, 2) | a COMMIT
    a BEGIN | a INSERT INTO t VALUES (4, 1) | b& INSERT INTO t VALUES (4, 2) | a ROLLBACK | b TABLE t`,
  'NOWAIT, SKIP LOCKED and lock_timeout': `a BEGIN | a SELECT * FROM t WHERE id = 1 FOR UPDATE | b SELECT * FROM t FOR UPDATE NOWAIT
    b SELECT * FROM t FOR UPDATE SKIP LOCKED | b SET lock_timeout = 20 | b DELETE FROM t | a SELECT * FROM t FOR UPDATE NOWAIT`,
  'a deadlock ends who has waited first': `a SET deadlock_timeout = 500 | a BEGIN | b BEGIN | a UPDATE t SET n = 1 WHERE id = 1
    b UPDATE t SET n = 2 WHERE id = 2 | a& UPDATE t SET n = 1 WHERE id = 2 | b UPDATE t SET n = 2 WHERE id = 1 | b COMMIT | a COMMIT | a TABLE t`,
  'a foreign key locks its row': `a CREATE TABLE u (id serial, t int REFERENCES t) | a BEGIN | a INSERT INTO t VALUES (3, 0) | b INSERT INTO u (t) VALUES (3)
    a INSERT INTO u (t) VALUES (3), (1) RETURNING id | b UPDATE t SET n = 1 WHERE id = 1 | b& DELETE FROM t WHERE id = 1 | a COMMIT | b TABLE u`,
  'advisory locks': `a SELECT pg_advisory_lock(1), pg_advisory_lock(1) | b SELECT pg_try_advisory_lock(1), pg_try_advisory_lock(0, 1)
    a SELECT pg_advisory_unlock(1), pg_advisory_unlock(2) | b BEGIN | b& SELECT pg_advisory_xact_lock(1) | a SELECT pg_advisory_unlock_all()
    b SELECT 1 | a SELECT pg_try_advisory_lock_shared(1) | b COMMIT | a SELECT pg_try_advisory_lock_shared(1)
    c SELECT pg_try_advisory_lock_shared(1) | c end | b& SELECT pg_advisory_lock(1) | a DISCARD ALL | b SELECT 1`,
  'a closed connection rolls back': `a BEGIN | a DELETE FROM t | b& UPDATE t SET n = 7 | a end | b TABLE t`,
  'notifications come with the commit': `a LISTEN Jobs | b BEGIN | b NOTIFY jobs, 'x' | b SELECT pg_notify('jobs', 'x'), pg_notify('jobs', 'y')
    a SELECT pg_sleep(0.02) | b COMMIT | a SELECT pg_sleep(0.02) | b BEGIN | b NOTIFY jobs, 'lost' | b ROLLBACK | a UNLISTEN * | b NOTIFY jobs | a SELECT 1`,
  'settings belong to a connection': `a SET statement_timeout = '40ms' | b SHOW statement_timeout | a SELECT pg_sleep(1) | a BEGIN
    a SELECT set_config('statement_timeout', '0', false) | b SELECT 1 | a SELECT pg_sleep(0.06) | a ROLLBACK | a SHOW statement_timeout
    a BEGIN | a SET LOCAL app.tenant = 7 | b SET app.tenant = 8 | a SHOW app.tenant | a COMMIT | a SHOW app.tenant | b SHOW app.tenant
    a RESET ALL | a SHOW statement_timeout | b DISCARD ALL | b SHOW app.tenant | a SET application_name = x | a RESET application_name | a SHOW application_name`,
  'a role belongs to a connection': `a CREATE ROLE guest | a BEGIN | a DELETE FROM t WHERE id = 1 | a SET LOCAL ROLE guest | b TABLE t
    a SELECT current_user | a COMMIT | a SET ROLE guest | a TABLE t | b TABLE t | b DROP ROLE guest`,
  'a transaction keeps its time and its mode': `a BEGIN READ ONLY | a SELECT set_config('app.at', now()::text, true) IS NULL | b SELECT pg_sleep(0.01)
    a SELECT now()::text = current_setting('app.at'), clock_timestamp() > now() | a DELETE FROM t | a SELECT 1 | a COMMIT`,
  'statements of one query are one transaction': `a DELETE FROM t; SELECT 1 / 0 | a TABLE t | a DELETE FROM t; BEGIN; SELECT 1 | b TABLE t | a COMMIT | b TABLE t`,
  'a change of the schema rolls back': `a BEGIN | a UPDATE t SET n = 1 | a ALTER TABLE t ADD m int | a SAVEPOINT s | a DROP TABLE t | a SELECT x
    a ROLLBACK TO s | a TABLE t | b& TABLE t | a ROLLBACK | b SELECT 1`,
  'a change of the schema waits for a writer': `a BEGIN | a UPDATE t SET n = 1 | b& ALTER TABLE t ADD m int | a COMMIT | b TABLE t`,
  'a change of the schema waits for a reader, and later readers wait for the change': `a BEGIN | a TABLE t | b& ALTER TABLE t ADD m int DEFAULT 7
    c SET lock_timeout = 20 | c TABLE t | c RESET lock_timeout | c& TABLE t | a UPDATE t SET n = 1 | a COMMIT | b SELECT 1 | c SELECT 1`,
  'readers go on when a change of the schema gives up': `a BEGIN | a TABLE t | b SET lock_timeout = 400 | b& DROP TABLE t | c TABLE t | b SELECT 1
    b BEGIN | b LOCK t NOWAIT | b ROLLBACK | b CREATE INDEX ON t (n)`,
  'a shared lock does not pass an exclusive one': `a SELECT pg_advisory_lock_shared(1) | b& SELECT pg_advisory_lock(1) | c SELECT pg_try_advisory_lock_shared(1)
    a SELECT pg_try_advisory_lock_shared(1) | c& SELECT pg_advisory_lock_shared(1) | a SELECT pg_advisory_unlock_all() | b SELECT pg_advisory_unlock(1) | c SELECT 1`,
  'a cycle through a queue is no deadlock': `a BEGIN | a SELECT pg_advisory_xact_lock_shared(1) | c BEGIN | c UPDATE t SET n = 1 | b& SELECT pg_advisory_xact_lock(1)
    c& SELECT pg_advisory_xact_lock_shared(1) | a& UPDATE t SET n = n + 1 RETURNING n | c COMMIT | a COMMIT | b TABLE t`,
  'an idle transaction is ended': `a SET idle_in_transaction_session_timeout = 100 | a BEGIN | a DELETE FROM t | b UPDATE t SET n = 1`,
  'a statement can contain semicolons': `a CREATE FUNCTION f() RETURNS int BEGIN ATOMIC SELECT CASE WHEN true THEN 1 END; SELECT 2 AS end; END; SELECT f()
    a CREATE RULE r AS ON DELETE TO t DO INSTEAD (NOTIFY x; NOTIFY y); DELETE FROM t | a SELECT 1 AS a$b$; SELECT 2 AS c$b$ | a BEGIN; SELECT 1; END; TABLE t`,
  'extensions load': `a CREATE EXTENSION citext | a CREATE EXTENSION "uuid-ossp" | a CREATE EXTENSION pgcrypto
    a SELECT 'a'::citext = 'A', length(uuid_generate_v4()::text), encode(digest('a', 'sha1'), 'hex')`,
}

/** Statements of three connections in a random order. A wait for a lock ends in an error, so the order stays as it is. */
function interleaving(seed: number): string {
  const below = (n: number): number => (seed = (seed * 48_271) % 2_147_483_647) % n
  const forms =
    `BEGIN; BEGIN; BEGIN; COMMIT; COMMIT; ROLLBACK; SAVEPOINT sK; SAVEPOINT s1; ROLLBACK TO s1; ROLLBACK TO s1; RELEASE sK; TABLE t; TABLE t;
    INSERT INTO t VALUES (K, K) ON CONFLICT (id) DO UPDATE SET n = t.n + 1 RETURNING *; INSERT INTO t VALUES (K, 0) ON CONFLICT DO NOTHING;
    UPDATE t SET n = n + 1 WHERE id = K RETURNING n; UPDATE t SET n = n + 1 WHERE id = K; DELETE FROM t WHERE id = K; SELECT * FROM t WHERE id = K FOR SHARE;
    UPDATE t SET n = n + 1 WHERE id IN (SELECT id FROM t FOR UPDATE SKIP LOCKED); SELECT * FROM t WHERE id = K FOR KEY SHARE; SELECT pg_try_advisory_xact_lock(K);
    DO 'BEGIN UPDATE t SET n = n + 1 WHERE id = K\\ UPDATE t SET n = n * 2 WHERE id = K\\ PERFORM 1 / (K % 2)\\ EXCEPTION WHEN division_by_zero THEN END'`.split(
      ';',
    )
  const step = (): string => {
    const sql = forms[below(forms.length)]!.replaceAll(/(?<![A-Z])K\b/g, () => String(1 + below(5)))
    return `${'abc'[below(3)]} ${sql.trim().replaceAll('\\', ';')}`
  }
  return [...[...'abc'].map((one) => `${one} SET lock_timeout = 20`), ...Array.from({ length: 400 }, step)].join('|')
}

const all = {
  ...scenarios,
  ...Object.fromEntries([1, 2, 3].map((seed) => [`random order ${seed}`, interleaving(seed)])),
}

/**
 * Runs in both worlds.
 * @returns the answers of each scenario
 */
const body = `
  const connect = async (log) => {
    const client = new pg.Client({ ...address, user: 'postgres', application_name: 'test' })
    await client.on('error', () => {}).on('notification', ({ channel, payload }) => log.push(channel + ' ' + payload)).connect()
    return client
  }
  const logs = {}
  for (const [name, steps] of Object.entries(all)) {
    // Answers on two connections can come in either order, so a notification is noted after a step of its own connection.
    const [log, heard, pending] = [[], { a: [], b: [], c: [], d: [] }, {}]
    const clients = { a: await connect(heard.a), b: await connect(heard.b), c: await connect(heard.c), d: await connect(heard.d) }
    await clients.a.query('DROP TABLE IF EXISTS t, u; CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0)')
    for (const [index, step] of steps.split(/[|\\n]/).entries()) {
      const [, who, isLeft, text] = /(.)(&?) (.*)/.exec(step.trim())
      if (pending[who]) log.push(await pending[who])
      if (text === 'end') { await clients[who].end(); continue }
      const queryMode = index % 2 === 0 || text.includes(';') ? undefined : 'extended'
      const show = ({ command, rowCount, rows }) => [command, rowCount, ...rows.map(String).sort()].join(' ')
      // PostgreSQL sends an error before it releases the locks of the transaction. They are gone once it is ready again.
      const ready = new Promise((resolve) => clients[who].once('drain', resolve))
      pending[who] = clients[who].query({ text, rowMode: 'array', queryMode })
        .then((result) => [result].flat().map(show).join(), (error) => ready.then(() => error.code))
        .then((answer) => step.trim() + ' -> ' + answer)
      if (isLeft) await new Promise((resolve) => setTimeout(resolve, 100))
      else log.push(await pending[who], ...heard[who].splice(0)), delete pending[who]
    }
    await Promise.all(Object.values(clients).map((client) => client.end()))
    logs[name] = [...log, ...Object.values(heard).flat()]
  }
  return logs`

type Logs = Record<string, string[]>

describe.skipIf(postgresProblem !== undefined)('a part with sql answers as a real PostgreSQL does', () => {
  let server: Server
  let [real, simulated]: Logs[] = []
  beforeAll(async () => {
    server = await startPostgres()
    const run = `async (pg, address, all) => {${body}}`
    const address = { host: server.env['PGHOST'], port: Number(server.env['PGPORT']) }
    // oxlint-disable-next-line typescript/no-implied-eval -- the same text is bundled below
    real = await new Function(`return ${run}`)()(pg, address, all)
    const code = `import pg from 'pg'; console.log(JSON.stringify(await (${run})(pg, { host: 'db' }, ${JSON.stringify(all)})))`
    const { log } = await runCode(await bundleOf(code), {
      box: { databases: { db: { part: 'db', scripts: [] } } },
      parts: { app: { calls: 'db' }, db: { part: 'station', servers: 10, work: '0.1ms' } },
      horizon: 60,
    })
    simulated = JSON.parse(log[0]!.replace(/^\S+/, ''))
  }, 120_000)
  afterAll(() => server.stop())

  it.each(Object.keys(all))('%s', (name) => expect(simulated![name]).toEqual(real![name]))
})
