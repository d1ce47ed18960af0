import { describe, expect, it } from 'vitest'
import { failureOf, runCode } from '../testing/run-code.ts'

const open = { part: 'open-clients', rate: '20/s', calls: 'app' }
const closed = { part: 'closed-clients', clients: 3, think: '100ms', calls: 'app' }
const sleep = 'const sleep = (ms) => new Promise((done) => setTimeout(done, ms));\n'
const stuck = /^app \(app.ts\) has a promise that never settles: request \d+ has waited since t=[\d.]+ s/

describe.each([
  ['open-loop clients', { parts: { clients: open } }],
  ['closed-loop clients', { parts: { clients: closed } }],
  ['a time series', { parts: { clients: open }, intervals: 5 }],
])('with %s, a promise that never settles ends the run', (_, around) => {
  it.each([
    ['for all requests', 'export default () => new Promise(() => {})'],
    ['for some', `${sleep}export default ({ id }) => id % 10 === 5 ? new Promise(() => {}) : sleep(10)`],
    ['beside an interval', 'setInterval(() => {}, 1000); export default () => new Promise(() => {})'],
    ['in a server', 'require("http").createServer(() => {}).listen(80)'],
  ])('%s', async (_what, source) => expect(await failureOf(source, around)).toMatch(stuck))
})

it('in code that is never idle, a request that is left behind gets a warning', async () => {
  const source = `${sleep}(async () => { for (;;) await sleep(500) })()
    export default ({ id }) => id === 5 ? new Promise(() => {}) : sleep(10)`
  const { remarks = [] } = await runCode(source, { parts: { clients: open } })
  expect(remarks.map(({ text }) => text)).toContainEqual(expect.stringMatching(/^In app, request 5 has waited since/))
})

it.each([
  ['overload', `${sleep}let last; export default () => (last = Promise.resolve(last).then(() => sleep(1000)))`],
  ['a wait longer than the run', `${sleep}export default () => sleep(60_000)`],
  [
    'batches by size',
    'let all = []; export default () => new Promise((done) => all.push(done) === 70 && all.splice(0).forEach((one) => one()))',
  ],
  [
    'batches by time',
    'let all = []; setInterval(() => all.splice(0).forEach((one) => one()), 6000); export default () => new Promise((done) => all.push(done))',
  ],
  [
    'a first batch after the run',
    'let all = []; setInterval(() => all.splice(0).forEach((one) => one()), 60_000); export default () => new Promise((done) => all.push(done))',
  ],
])('there is no false alarm for %s', async (_, source) => {
  const { remarks = [] } = await runCode(source, { parts: { clients: open } })
  expect(remarks.filter(({ kind }) => kind === 'code')).toEqual([])
})

it.each([
  [
    'export const checkout = () => {}',
    'chekout',
    'exports no function "chekout". Did you mean "checkout"? It exports checkout.',
  ],
  [
    'export const a = () => {}, b = () => {}',
    undefined,
    'has nothing that serves requests. Name one of its exports with "run": a, b.',
  ],
  ['const a = 1', undefined, 'has nothing that serves requests. Export a function, or start a server with listen().'],
  ['await new Promise(() => {})', undefined, 'never finishes its start: request 0 has waited since'],
])('a box that cannot serve says why: %s', async (source, run, message) => {
  for (const clients of [open, closed])
    expect(await failureOf(source, { box: { run }, parts: { clients } })).toContain(`app (app.ts) ${message}`)
})
