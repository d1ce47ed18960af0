import { describe, expect, it } from 'vitest'
import { type Around, bundleOf, runCode } from '../testing/run-code.ts'

const prelude = `
  import http from 'node:http'
  import https from 'node:https'
  const read = (request) => new Promise((resolve) => request
    .on('response', async (response) => resolve(response.statusCode + ' ' + (await response.toArray()).join('')))
    .on('error', (error) => resolve(error.code ?? error.message)))
`
const around = ({ parts, ...more }: Around = {}): Around => ({
  ...more,
  parts: { app: { calls: 'api' }, api: { part: 'station', servers: 10, work: '10ms' }, ...parts },
})
const logOf = async (code: string, more?: Around): Promise<readonly string[]> =>
  (await runCode(prelude + code, around(more))).log

describe('an agent', () => {
  it.each([
    [true, 2],
    [false, 3],
  ])('with maxSockets 2 sends two requests at a time; keepAlive: %s', async (keepAlive, sockets) => {
    const log = await logOf(`
      const agent = new http.Agent({ keepAlive: ${keepAlive}, maxSockets: 2 })
      const sockets = new Set()
      await Promise.all([0, 1, 2, 3, 4].map(async (i) => {
        await read(http.get('http://api/', { agent }).on('socket', (socket) => sockets.add(socket)))
        console.log(i)
      }))
      await new Promise((done) => setTimeout(done, 1))
      await read(http.get('http://api/', { agent }).on('socket', (socket) => sockets.add(socket)))
      console.log(sockets.size)`)
    expect(log).toEqual(['10 0', '10 1', '20 2', '20 3', '30 4', `41 ${sockets}`])
  })

  it('keeps an idle connection for 5 s by default, also for https', async () => {
    const log = await logOf(
      `for (const pause of [4999, 5001, 1]) {
        const request = https.get('https://api/')
        console.log(await read(request), request.reusedSocket)
        await new Promise((done) => setTimeout(done, pause))
      }`,
      { horizon: 20 },
    )
    expect(log).toEqual(['10 200 {} false', '5019 200 {} true', '10030 200 {} false'])
  })
})

describe('a request', () => {
  it('times out when its socket is idle, not counting the wait for the socket, and the part works on', async () => {
    const log = await logOf(
      `const agent = new http.Agent({ maxSockets: 1 })
      for (const timeout of [4, 15, 30]) {
        const request = http.get('http://api/', { agent, timeout })
        read(request.on('timeout', () => request.destroy(new Error('late')))).then(console.log)
      }`,
      { parts: { api: { part: 'station', work: '10ms' } } },
    )
    expect(log).toEqual(['4 late', '19 late', '30 200 {}'])
  })

  it('can be aborted by a signal', async () => {
    const log = await logOf(`console.log(await read(http.get('http://api/', { signal: AbortSignal.timeout(3) })))`)
    expect(log).toEqual(['3 ABORT_ERR'])
  })

  it('gets 503 when it is refused, and a reset when the part is down, after which the agent connects again', async () => {
    const log = await logOf(
      `const get = async () => console.log(await read(http.get('http://api/')))
      await Promise.all([get(), get()])
      setTimeout(get, 10)`,
      {
        parts: { api: { part: 'station', work: '10ms', room: 1 } },
        faults: [{ kind: 'crash', part: 'api', at: 0.005, for: 0.001 }],
      },
    )
    expect(log).toEqual(['0 503 {"error":"refused"}', '5 ECONNRESET', '25 200 {}'])
  })

  it('can send its body in chunks, also after 100 Continue', async () => {
    const code = `${prelude}
      const request = http.request({ host: 'api', method: 'POST', path: '/a' })
      request.write('one ')
      setTimeout(() => request.end('two'), 5)
      console.log(await read(request))
      const asking = http.request({ host: 'api', method: 'PUT', path: '/b', headers: { expect: '100-continue' } })
      console.log(await read(asking.on('continue', () => asking.end('three'))))`
    const respond = 'export const api = ({ method, path, body }) => [method, path, body].join()'
    const { log } = await runCode(await bundleOf(code, { 'respond.ts': respond }), around())
    expect(log).toEqual(['15 200 POST,/a,one two', '25 200 PUT,/b,three'])
  })
})

describe('the class and the priority of a request reach the part', () => {
  const clients = (name: string, priority: number): object => ({
    part: 'closed-clients',
    number: 2,
    think: '0s',
    class: name,
    priority,
    calls: 'app',
  })
  const parts = {
    fast: clients('a', 0),
    slow: clients('b', 1),
    api: { part: 'station', servers: 10, work: '1ms', byClass: { b: { work: '100ms' } } },
  }

  it.each([
    [
      'an agent',
      `const agent = new http.Agent({ keepAlive: true, maxSockets: 1 }); const call = (path) => read(http.get('http://api/' + path, { agent }))`,
    ],
    [
      'p-limit',
      `import pLimit from 'p-limit'; const limit = pLimit(1); const call = (path) => limit(() => fetch('http://api/' + path))`,
    ],
  ])('through the queue of %s', async (_, pool) => {
    const log = await logOf(
      `${pool}; export default async (request) => { await call(request.class); console.log(request.class) }`,
      { parts, horizon: 0.41 },
    )
    expect(log).toEqual(['1 a', '2 a', '102 b', '202 b', '203 a', '204 a', '304 b', '404 b', '405 a', '406 a'])
  })

  it('whose queue serves the urgent ones first', async () => {
    const api = { part: 'station', work: '10ms', discipline: 'priority' }
    const log = await logOf(
      `export default async (request) => { await read(http.get('http://api/')); console.log(request.class) }`,
      { parts: { slow: parts.slow, fast: parts.fast, api }, horizon: 0.035 },
    )
    expect(log).toEqual(['10 b', '20 a', '30 a'])
  })
})
