import { describe, expect, it } from 'vitest'
import { type Around, bundleOf, runCode } from '../testing/run-code.ts'

const station = (more: object = {}): object => ({ part: 'station', work: '10ms', ...more })
const run = (code: Parameters<typeof runCode>[0], { parts, ...around }: Around = {}) =>
  runCode(code, { ...around, parts: { app: { calls: 'api' }, api: station(), ...parts } })
const logOf = async (...given: Parameters<typeof run>): Promise<readonly string[]> => (await run(...given)).log

describe('a failure of a part', () => {
  const twice = bundleOf(`
    const call = () => fetch('http://api/').then(
      async (response) => console.log(response.status, response.ok, await response.text()),
      (error) => console.log(error.name, error.message, error.cause.code))
    call()
    setTimeout(call, 5)`)
  const before = (api: object): object => ({ api: { ...api, calls: 'back' }, back: station() })
  const broken = 'TypeError fetch failed ECONNRESET'

  it.each<[string, Around, string]>([
    ['refused', { parts: { api: station({ room: 1 }) } }, '5 503 false {"error":"refused"}'],
    [
      'limited',
      { parts: { ...before({ part: 'rate-limiter', rate: 1, burst: 1 }) } },
      '5 429 false {"error":"limited"}',
    ],
    [
      'timed-out',
      { parts: { ...before({ part: 'retry', attempts: 1, timeout: '2ms' }) } },
      '2 504 false {"error":"timed-out"}',
    ],
    [
      'open',
      { parts: { ...before({ part: 'circuit-breaker', failures: 1, timeout: '2ms' }) } },
      '5 503 false {"error":"open"}',
    ],
    ['failed', { faults: [{ kind: 'fail', part: 'api', at: 0.001 }] }, '5 500 false {"error":"failed"}'],
    ['a status', { faults: [{ kind: 'fail', part: 'api', with: 404 }] }, '5 404 false {"error":"failed"}'],
    ['a crash', { faults: [{ kind: 'crash', part: 'api', at: 0.002 }] }, `2 ${broken}`],
    ['down', { faults: [{ kind: 'crash', part: 'api', at: 0.002 }] }, '5 TypeError fetch failed ECONNREFUSED'],
    [
      'down behind the part',
      { parts: { ...before(station()) }, faults: [{ kind: 'crash', part: 'back' }] },
      '10 500 false {"error":"failed"}',
    ],
    [
      'lost',
      {
        parts: { ...before({ part: 'remote', brokenAfter: '1s' }) },
        faults: [{ kind: 'loss', part: 'api', probability: 1, at: 0.004 }],
      },
      `1005 ${broken}`,
    ],
  ])('is a status, or breaks the connection: %s', async (_, around, line) => {
    expect(await logOf(await twice, around)).toContain(line)
  })
})

describe('an aborted request', () => {
  it('rejects at once, and the part still does the work', async () => {
    const log = await logOf(`
      await fetch('http://api/', { signal: AbortSignal.timeout(3) }).catch((error) => console.log(error.name))
      console.log((await fetch('http://api/')).status)`)
    expect(log).toEqual(['3 TimeoutError', '20 200'])
  })

  it('is not sent if its signal was aborted before', async () => {
    const { log, responses } = await run(
      `await fetch(new Request('http://api/', { signal: AbortSignal.abort() })).catch((error) => console.log(error.name))`,
    )
    expect([log, responses['api.calls']]).toEqual([['0 AbortError'], 0])
  })
})

describe('respond', () => {
  it('as a table gives the body of the first pattern that matches, and otherwise {}', async () => {
    const api = { 'POST /users/*': 'made', '/users/*': { name: 'Ann' }, '/none': null, '/zero': 0 }
    const log = await logOf(
      `for (const [method, path] of [['GET', '/users/7?a=1'], ['post', '/users/7'], ['GET', '/other'], ['GET', '/none'], ['GET', '/zero'], ['HEAD', '/users/7']]) {
        const response = await fetch('http://api' + path, { method })
        console.log(response.headers.get('content-type'), await response.text())
      }`,
      { box: { respond: { api } } },
    )
    expect(log).toEqual([
      '10 application/json {"name":"Ann"}',
      '20 text/plain; charset=utf-8 made',
      '30 application/json {}',
      '40 application/json null',
      '50 application/json 0',
      '60 application/json',
    ])
  })

  it('as a module gets each kind of body, and may take time', async () => {
    const respond = `export async function api({ method, path, headers, body }) {
      await new Promise((done) => setTimeout(done, 1))
      return Response.json([method, path, headers['content-type'], body], { status: 201 })
    }`
    const code = `
      const json = { 'Content-Type': 'application/json' }
      for (const init of [{ body: 'text' }, { body: '{"a":1}', headers: json }, { body: '{', headers: json }, { body: new URLSearchParams({ a: 'b' }) }, { body: Buffer.from('bytes') }]) {
        const response = await fetch('http://api/a?b', { method: 'PUT', ...init })
        console.log(response.status, await response.text())
      }`
    expect(await logOf(await bundleOf(code, { 'respond.ts': respond }))).toEqual([
      '11 201 ["PUT","/a?b","text/plain;charset=UTF-8","text"]',
      '22 201 ["PUT","/a?b","application/json",{"a":1}]',
      '33 201 ["PUT","/a?b","application/json","{"]',
      '44 201 ["PUT","/a?b","application/x-www-form-urlencoded;charset=UTF-8","a=b"]',
      '55 201 ["PUT","/a?b",null,"bytes"]',
    ])
  })
})

it('a body can be read once, in any form', async () => {
  const log = await logOf(
    `const get = () => fetch('http://api/')
    const response = await get()
    console.log(response instanceof Response, await response.clone().json(), (await response.arrayBuffer()).byteLength, response.bodyUsed)
    for await (const chunk of (await get()).body) console.log(chunk.length)
    const read = await get()
    await read.text()
    for (const again of ['json', 'arrayBuffer']) await read[again]().catch((error) => console.log(error.name))`,
    { box: { respond: { api: { '/': [1] } } } },
  )
  expect(log).toEqual(['10 true [ 1 ] 3 true', '20 3', '30 TypeError', '30 TypeError'])
})

it('a redirect is a further job, unless the code asks otherwise', async () => {
  const respond = `export const api = ({ method, path, body }) =>
    path === '/new' ? method + body : new Response(null, { status: Number(path.slice(1)) || 302, headers: { location: path === '/loop' ? path : '/new' } })`
  const code = `
    for (const [path, method, redirect] of [['302', 'POST'], ['302', 'PUT'], ['303', 'PUT'], ['307', 'POST'], ['302', 'POST', 'manual'], ['302', 'POST', 'error'], ['loop', 'POST']])
      await fetch('http://api/' + path, { method, body: '!', redirect }).then(
        async (response) => console.log(response.status, response.url, response.redirected, await response.text()),
        (error) => console.log(error.message))`
  expect(await logOf(await bundleOf(code, { 'respond.ts': respond }))).toEqual([
    '20 200 http://api/new true GET',
    '40 200 http://api/new true PUT!',
    '60 200 http://api/new true GET',
    '80 200 http://api/new true POST!',
    '90 302 http://api/302 false',
    '100 fetch failed',
    '310 fetch failed',
  ])
})

describe('a host', () => {
  const parts = { app: { calls: ['api', 'slow'] }, slow: station({ work: '100ms' }) }

  it('stands for the part that "hosts" names, with its port or without', async () => {
    const hosts = { 'Pay.example': 'api', 'pay.example:8080': 'slow', 'other.example:443': 'slow' }
    const log = await logOf(
      `for (const url of ['http://pay.example:81', 'http://pay.example:8080', 'https://other.example']) console.log((await fetch(url)).status)`,
      { box: { hosts }, parts },
    )
    expect(log).toEqual(['10 200', '110 200', '210 200'])
  })

  it('that is no part ends the run, even if the code catches the error', async () => {
    await expect(run(`await fetch('http://pay.example:81/').catch(() => {})`, { parts })).rejects.toThrow(
      'app (app.ts:1) connects to pay.example:81, which is no part that it calls. It calls api, slow.',
    )
  })
})

it('the key of a job stands for the path, and only GET and HEAD read', async () => {
  const log = await logOf(
    `for (const [method, path] of [['GET', 'a'], ['HEAD', 'a'], ['GET', 'b'], ['POST', 'b']]) console.log((await fetch('http://api/' + path, { method })).status)`,
    { parts: { api: { part: 'cache', calls: 'back' }, back: station() } },
  )
  expect(log).toEqual(['10 200', '10 200', '20 200', '30 200'])
})
