import { describe, expect, it } from 'vitest'
import { codeKindOf } from '../../../models/framework/model/description.ts'
import { type Around, bundleOf, runCode } from '../testing/run-code.ts'

/** Runs some code as `app`, which calls the part `api`, and other code as the box `back`. */
async function logOf(app: string, back: string, { parts, ...around }: Around = {}): Promise<readonly string[]> {
  const { back: own, ...others } = parts ?? {}
  const isDirect = others['api'] === undefined
  const { log } = await runCode(app, {
    ...around,
    box: { hosts: isDirect ? { api: 'back' } : {} },
    others: [{ name: 'back', bundle: await bundleOf(back) }],
    parts: {
      app: { calls: isDirect ? 'back' : 'api' },
      back: { part: codeKindOf('back'), work: '10ms', ...own },
      ...others,
    },
  })
  return log
}

const calls = (...paths: string[]): string => `
  for (const path of ${JSON.stringify(paths)})
    await fetch('http://api' + path).then(async (response) => console.log(response.status, await response.text()), (error) => console.log(error.message))`
const server = (handle: string): string =>
  `import http from 'node:http'; let n = 0; http.createServer((request, response) => { ${handle} }).listen(80)`

describe('a request to other code', () => {
  it.each([
    [
      'a function',
      `export default ({ method, path, headers, body }) => new Response([method, path, headers.token, body.a].join(), { status: 201, headers: { id: '7' } })`,
    ],
    [
      'an object with fetch',
      `export default { fetch: async (request) => new Response([request.method, request.url.slice(10), request.headers.get('token'), (await request.json()).a].join(), { status: 201, headers: { id: '7' } }) }`,
    ],
    [
      'a server',
      server(
        `request.on('data', (body) => response.writeHead(201, { id: 7 }).end([request.method, request.url, request.headers.token, JSON.parse(body).a].join()))`,
      ),
    ],
  ])('arrives whole at %s, and so does the response', async (_, back) => {
    const app = `
      const response = await fetch('http://api/a?b', { method: 'PUT', headers: { token: 't', 'content-type': 'application/json' }, body: '{"a":1}' })
      console.log(response.status, response.headers.get('id'), await response.text())`
    expect(await logOf(app, back)).toEqual(['10 201 7 PUT,/a?b,t,1'])
  })

  it('gets the status of an error, and 500 for an exception', async () => {
    const back = `export default ({ path }) => { if (path === '/throw') throw new Error('no'); return new Response('gone', { status: 410 }) }`
    expect(await logOf(calls('/throw', '/'), back)).toEqual(['10 500 {"error":"failed"}', '20 410 gone'])
  })

  it('gets a response that the server has written in chunks, or has ended by closing', async () => {
    const back = server(`
      if (request.url === '/raw') return request.socket.end('HTTP/1.1 200 OK\\r\\n\\r\\nraw')
      if (request.url === '/close') response.setHeader('connection', 'close')
      response.write('one '); setTimeout(() => response.end('two'), 5)`)
    expect(await logOf(calls('/', '/close', '/raw', '/'), back)).toEqual([
      '15 200 one two',
      '30 200 one two',
      '40 200 raw',
      '55 200 one two',
    ])
  })

  it('fails when the box crashes, which then starts with nothing in memory', async () => {
    const faults = [{ kind: 'crash', part: 'back', at: 0.015, for: 0.001 }] as const
    const app = `${calls('/', '/')}\nawait new Promise((done) => setTimeout(done, 5))${calls('/')}`
    expect(await logOf(app, server('response.end(String(++n))'), { faults })).toEqual([
      '10 200 1',
      '15 fetch failed',
      '30 200 1',
    ])
  })
})

describe('through a retry', () => {
  const retry = (more: object): Around => ({
    parts: { api: { part: 'retry', backoff: 'none', calls: 'back', ...more } },
  })

  it('the caller gets the response of the last attempt', async () => {
    const back = server(`response.writeHead(++n === 2 ? 200 : 502).end('attempt ' + n)`)
    expect(await logOf(calls('/', '/'), back, retry({ attempts: 2 }))).toEqual(['20 200 attempt 2', '40 502 attempt 4'])
  })

  it('an exception in the last attempt does not show the response of the one before', async () => {
    const back = `let n = 0; export default () => { if (++n === 2) throw new Error('no'); return new Response('first', { status: 502 }) }`
    expect(await logOf(calls('/'), back, retry({ attempts: 2 }))).toEqual(['20 500 {"error":"failed"}'])
  })

  it('the late response of an attempt that has timed out does not count', async () => {
    const back = server(`const mine = ++n; setTimeout(() => response.end('attempt ' + mine), mine === 1 ? 65 : 5)`)
    const parts = {
      api: { part: 'remote', latency: '20ms', calls: 'retry' },
      retry: retry({ timeout: '50ms' }).parts!['api']!,
    }
    expect(await logOf(calls('/'), back, { parts })).toEqual(['105 200 attempt 2'])
  })
})

it('a balancer spreads requests over copies that each have their own memory', async () => {
  const parts = { api: { part: 'balancer', policy: 'round-robin', calls: 'back' }, back: { copies: 2 } }
  const log = await logOf(calls('/', '/', '/'), `let n = 0; export default () => process.env.HOSTNAME + ' ' + ++n`, {
    parts,
  })
  expect(log).toEqual(['10 200 back.1 1', '20 200 back.2 1', '30 200 back.1 2'])
})

it('a remote adds its latency both ways, and the time to send the body', async () => {
  const parts = { api: { part: 'remote', latency: '20ms', bandwidth: '1MB/s', calls: 'back' } }
  const app = `console.log(await (await fetch('http://api/', { method: 'POST', body: 'x'.repeat(5000) })).text())`
  expect(await logOf(app, 'export default ({ size }) => size', { parts })).toEqual(['55 5000'])
})

describe('node:net', () => {
  const echo = `
    import net from 'node:net'
    net.createServer((socket) => socket.on('data', (bytes) => setTimeout(() => socket.write(bytes.reverse()), 1)).on('end', () => console.log('end')).on('error', () => {})).listen(7)`
  const client = (then: string): string => `
    import net from 'node:net'
    const socket = net.connect(7, 'api').on('error', (error) => console.log(error.code)).on('close', () => console.log('close'))
    const ask = (bytes) => new Promise((done) => socket.once('data', done).write(Buffer.from(bytes))).then((answer) => console.log([...answer].join()))
    await ask([0, 1]); ${then}`

  it('connects two boxes: the first write is a job, and later bytes pass in no time', async () => {
    expect(await logOf(client('await ask([2, 3]); socket.end()'), echo)).toEqual([
      '11 1,0',
      '12 3,2',
      '12 end',
      '12 close',
    ])
  })

  it('is reset when the other box crashes', async () => {
    const faults = [{ kind: 'crash', part: 'back', at: 0.02 }] as const
    expect(await logOf(client(''), echo, { faults })).toEqual(['11 1,0', '20 ECONNRESET', '20 close'])
  })

  it('can be closed in one direction, and still carry the answer', async () => {
    const back = `import net from 'node:net'; net.createServer({ allowHalfOpen: true }, (socket) => socket.resume().on('end', () => setTimeout(() => socket.end('got ' + socket.bytesRead), 1))).listen(7)`
    const app = `import net from 'node:net'; console.log(String(await net.connect(7, 'api').end('abc').toArray()))`
    expect(await logOf(app, back)).toEqual(['11 got 3'])
  })

  it('reaches a server that speaks first', async () => {
    const greets = `import net from 'node:net'; net.createServer((socket) => socket.end('hello')).listen(7)`
    const app = `import net from 'node:net'; net.connect(7, 'api').on('data', (bytes) => console.log(String(bytes)))`
    expect(await logOf(app, greets)).toEqual(['10 hello'])
  })
})

describe('a failure of code', () => {
  const first = (fails: string): string => server(`if (n++ > 0) return response.end('again'); ${fails}`)
  const limited = `response.writeHead(429, { 'retry-after': 2 }).end('no')`

  it.each([
    ['request.socket.destroy()', 'lost', '20 200 again'],
    ['request.socket.destroy()', 'failed', '10 fetch failed'],
    [`response.write('n', () => request.socket.destroy())`, 'lost', '10 500 {"error":"failed"}'],
    [`response.writeHead(503).end('no')`, '503', '20 200 again'],
    [`response.writeHead(404).end('no')`, '5xx', '10 404 no'],
    [limited, 'limited', '2020 200 again'],
    [limited, 'failed', '10 429 no'],
  ])('has a kind for the parts: %s, with retryOn: %s', async (fails, retryOn, line) => {
    const api = { part: 'retry', backoff: 'none', retryAfter: true, retryOn, calls: 'back' }
    expect(await logOf(calls('/'), first(fails), { parts: { api } })).toEqual([line])
  })
})
