import { expect, it } from 'vitest'
import { bundleOf, type CodeRun, failureOf, runCode } from '../testing/run-code.ts'

const parts = { clients: { part: 'open-clients', rate: '20/s', calls: 'app' } }
const warningsOf = ({ remarks = [] }: CodeRun): string =>
  remarks.flatMap(({ kind, text }) => (kind === 'code' ? [text] : [])).join('\n')
const late = `export const helper = () => console.log('function')
  const server = require('http').createServer((_, response) => (console.log('server'), response.end()))
  setTimeout(() => server.listen(80), 500)`

it('a server that listens late takes over from an exported function, with a warning', async () => {
  const run = await runCode(late, { parts, horizon: 1 })
  const served = run.log.map((line) => `${Number.parseFloat(line) < 500 ? 'before' : 'after'} ${line.split(' ')[1]}`)
  expect([...new Set(served)]).toEqual(['before function', 'after server'])
  expect(warningsOf(run)).toMatch(/^The server of app began to listen at t=0.5 s, and earlier requests went to/)
})

it('the function that "run" names keeps its requests', async () => {
  const run = await runCode(late, { parts, horizon: 1, box: { run: 'helper' } })
  expect([...new Set(run.log.map((line) => line.split(' ')[1]))]).toEqual(['function'])
  expect(warningsOf(run)).toBe('')
})

it.each([
  ['export const createApp = () => require("http").createServer()', /returns an application.* with listen\(\)\.$/],
  ['export default (request, response) => response.end()', /A function of a box gets one request/],
  ['export default () => fetch(`${process.env.API}/users`)', /give it under "env" of the box\.$/],
  ['export default () => new Response("", { status: 500 })', /"respond".*--trace-code/],
])('the advice fits the mistake: %s', async (source, advice) => {
  expect(warningsOf(await runCode(source, { parts, horizon: 1 }))).toMatch(advice)
})

it('a 404 after a query without rows points to the database, and not to the request', async () => {
  const source = `import pg from 'pg'
    const pool = new pg.Pool({ host: 'db' })
    export default async () => (await pool.query('SELECT * FROM users')).rows[0] ?? new Response('', { status: 404 })`
  const around = { ...parts, app: { calls: 'db' }, db: { part: 'station', work: '1ms' } }
  expect(warningsOf(await runCode(source, { parts: around, horizon: 1 }))).toMatch(
    /the status 404\. The code lacked rows from db.*\nThe query "SELECT \* FROM users" never got a row/,
  )
})

it.each([
  ["SELECT to_regclass('jobs') AS name", 'await read()'],
  ['SELECT name FROM pg_settings', 'void read()'],
  ['SELECT name FROM jobs', 'read().catch(() => process.exit(1))'],
  ['INSERT INTO jobs DEFAULT VALUES RETURNING name', 'export default read'],
])('a failure after %s without rows names "sql: empty": %s', async (query, use) => {
  const source = `import pg from 'pg'
    const read = async () => (await new pg.Pool({ host: 'db' }).query("${query}")).rows[0].name
    ${use}`
  const around = { ...parts, app: { calls: 'db' }, db: { part: 'station', work: '1ms' } }
  const message = await runCode(source, { parts: around, horizon: 0.5 }).then(warningsOf, String)
  expect(message).toContain(`"${query}" got no rows`)
  expect(message).toContain('"sql: empty"')
})

it('an exit at the start points to the settings of the box', async () => {
  expect(await failureOf('if (!process.env.DATABASE_URL) process.exit(1)')).toContain(
    'calls process.exit(1). If it starts in Node, check "env"',
  )
})

it('a module under "respond" has to answer for a part', async () => {
  const bundle = await bundleOf('', { 'respond.ts': 'export const database = () => ({})' })
  const around = { parts: { app: { calls: 'db' }, db: { part: 'station', work: '1ms' } } }
  expect(await failureOf(bundle, around)).toMatch(/answers for no part that it calls.*name of a part: db\.$/)
})
