import { describe, expect, it } from 'vitest'
import { type Around, bundleOf, type CodeRun, failureOf, runCode } from '../testing/run-code.ts'
import { parameters } from './code-kind.ts'

const server = await bundleOf(`
  let logins = 0
  require('http').createServer(async (request, response) => {
    const { method, url, headers, socket } = request
    const body = Buffer.concat(await request.toArray()).toString()
    console.log(JSON.stringify({ request: method + ' ' + url, body, ...headers, address: socket.remoteAddress }))
    if (url === '/login') await new Promise((done) => setTimeout(done, 300))
    if (url === '/login') response.setHeader('set-cookie', ['a=1; Expires=Thu, 01 Jan 2027 00:00:00 GMT', 'b=2'])
    response.statusCode = url === '/flaky' && ++logins === 1 ? 503 : Number(url.slice(1)) || 200
    response.end(JSON.stringify(url === '/login' ? { user: { token: 't' + body } } : url === '/errors' ? { errors: [{}] } : { items: [7] }))
  }).listen(80)`)

function run(app: object, clients: object = {}, around: Around = {}): Promise<CodeRun> {
  const parts = { clients: { part: 'open-clients', rate: '50/s', calls: 'app', ...clients }, app }
  return runCode(server, { parts, horizon: 1.05, ...around })
}
const seenIn = ({ log }: CodeRun): Record<string, string>[] => log.map((line) => JSON.parse(line.replace(/^\S+ /, '')))
const warningsOf = ({ remarks = [] }: CodeRun): string => remarks.map(({ text }) => text).join('\n')

it('a request has headers, and a body below them', async () => {
  const [first] = seenIn(
    await run({ request: 'PUT /a\nAuthorization: Bearer {id}\nContent-Type: text/csv\n\na: 1\nb' }),
  )
  expect(first).toMatchObject({
    request: 'PUT /a',
    authorization: 'Bearer 0',
    'content-type': 'text/csv',
    body: 'a: 1\nb',
  })
})

it.each([
  ['POST /a\nname: Ann', '', true],
  ['PUT /a\nname: Ann\nand more', 'and more', true],
  ['POST /a\n\nname: Ann\nage: 7', 'name: Ann\nage: 7', false],
  ['POST /a\nname: Ann\nAccept: */*', '', false],
  ['GET /a\nname: Ann', '', false],
])('a header that may be meant as the body gives a warning: %j', async (request, body, warns) => {
  const result = await run({ request })
  expect(seenIn(result)[0]).toMatchObject({ body })
  expect(/the line "name: \.\.\." .* as a header/.test(warningsOf(result))).toBe(warns)
})

it('a request may be written as it is sent, with its version and without a space after a colon', async () => {
  const [first] = seenIn(await run({ request: 'GET /a HTTP/1.1\nAuthorization:Bearer 1' }))
  expect(first).toMatchObject({ request: 'GET /a', authorization: 'Bearer 1', body: '' })
})

it('a mix has its shares, and divides the rest equally', async () => {
  const seen = seenIn(await run({ request: ['60% GET /a', 'GET /b', 'POST /c'] }, { rate: '2000/s' }))
  // 4 standard deviations of a share among 2100 requests are at most 0.044.
  for (const [request, share] of Object.entries({ 'GET /a': 0.6, 'GET /b': 0.2, 'POST /c': 0.2 }))
    expect(Math.abs(seen.filter((one) => one.request === request).length / seen.length - share)).toBeLessThan(0.044)
})

it('each key has its own address', async () => {
  const seen = seenIn(await run({ request: 'GET /users/{key}' }, { keys: 'uniform(300, 400)', wholeKeys: true }))
  expect(seen.map(({ address }) => address)).toEqual(
    seen.map(({ request }) => `10.0.1.${Number(request!.slice(-3)) - 255}`),
  )
  expect(warningsOf(await run({ request: 'GET /429' }))).toContain('all came from one address')
})

describe('a set-up', () => {
  const request = 'GET /me\nAuthorization: {setUp.user.token}'

  it('runs once for all copies, and gives later requests its fields and cookies', async () => {
    const seen = seenIn(await run({ copies: 2, setUp: ['POST /login ann', 'GET /profile'], request }))
    expect(seen.map((one) => one.request)).toEqual([
      'POST /login',
      'GET /profile',
      ...seen.slice(2).map(() => 'GET /me'),
    ])
    expect(seen.length).toBeGreaterThan(20)
    for (const one of seen.slice(2)) expect(one).toMatchObject({ authorization: 'tann', cookie: 'a=1; b=2' })
  })

  it('runs once for each key that it names', async () => {
    const seen = seenIn(await run({ setUp: 'POST /login {key}', request }, { keys: 'uniform(0, 2)', wholeKeys: true }))
    expect(seen.flatMap(({ body }) => body || []).sort()).toEqual(['0', '1'])
    for (const { authorization, address } of seen.filter(({ body }) => !body))
      expect(authorization).toBe(address === '10.0.0.1' ? 't0' : 't1')
  })

  it('starts anew if its copy has crashed since a step failed', async () => {
    const parts = {
      clients: { part: 'closed-clients', number: 1, think: '1s', calls: 'app' },
      app: { setUp: ['POST /login ann', 'GET /flaky'], request },
    }
    const { log } = await runCode(server, { parts })
    // While the client thinks after the failure, so that no step is under way.
    const at = Number.parseFloat(log[1]!) / 1000 + 0.1
    const seen = seenIn(await runCode(server, { parts, faults: [{ kind: 'crash', part: 'app', at, for: 0.1 }] }))
    expect(seen.map((one) => one.request).slice(0, 3)).toEqual(['POST /login', 'GET /flaky', 'POST /login'])
    expect(seen[2]).not.toHaveProperty('cookie')
  })

  it('that fails takes its request along, and is tried again', async () => {
    const done = await run({ setUp: 'GET /flaky' })
    // Two requests are those of the set-up, and one request of clients has not reached the code.
    const served = seenIn(done).length - 2
    expect(done.responses['clients.success']).toBeCloseTo(served / (served + 1), 9)
  })

  it('does not repeat the steps before one that has failed', async () => {
    const seen = seenIn(await run({ setUp: ['POST /login ann', 'GET /flaky'], request }))
    expect(seen.map((one) => one.request).slice(0, 4)).toEqual(['POST /login', 'GET /flaky', 'GET /flaky', 'GET /me'])
  })

  it('whose copy crashes is done by another', async () => {
    const faults = [{ kind: 'crash', part: 'app.1', at: 0.25 }] as const
    const seen = seenIn(await run({ copies: 2, setUp: 'POST /login ann', request }, {}, { faults }))
    expect(seen.map((one) => one.request).slice(0, 3)).toEqual(['POST /login', 'POST /login', 'GET /me'])
  })

  it.each([
    [{ setUp: 'GET /401' }, 'answers the set-up GET /401 with 401 {"items":[7]}'],
    [
      { setUp: 'GET /a', request },
      '{setUp.user.token}, which no response of a set-up holds. The last response is {"items":[7]}',
    ],
    [{ request }, 'Give the box a "setUp"'],
  ])('ends the run with %j', (app, message) => expect(run(app)).rejects.toThrow(message))

  it('needs a server', async () => {
    const parts = { clients: { part: 'open-clients', rate: '10/s', calls: 'app' }, app: { setUp: 'GET /a' } }
    expect(await failureOf('export default () => {}', { parts })).toContain('serves with a function')
  })
})

describe('a response', () => {
  it.each([
    ['/a', 'body.errors = null and body.items.length > 0 and body.items contains 7', 1],
    ['/errors', 'body.errors = null', 0],
    ['/404', 'status = 200, 404', 1],
    ['/404', 'body contains "items"', 0],
    ['/201', 'status != 200, 201', 0],
    ['/a', 'headers.Content-Length >= 13 and headers.etag = null', 1],
    ['/a', 'headers.Content-Length contains 3', 1],
    ['/a', 'body.count < 5', 0],
  ])('of %s with "%s" succeeds %i of the time', async (path, condition, success) => {
    expect((await run({ request: path, expect: condition })).responses['clients.success']).toBe(success)
  })

  it.each([
    ['gzip', 'gzipSync'],
    ['br', 'brotliCompressSync'],
  ])('in %s is decompressed, also for a set-up', async (encoding, compress) => {
    const source = `export default { fetch: () => new Response(require('zlib').${compress}('{"a":1}'), { headers: { 'content-encoding': '${encoding}' } }) }`
    const app = { setUp: 'GET /', request: 'GET /{setUp.a}', expect: 'body.a = 1' }
    const parts = { clients: { part: 'open-clients', rate: '10/s', calls: 'app' }, app }
    expect((await runCode(source, { parts, horizon: 1.05 })).responses['clients.success']).toBe(1)
  })

  it('of a function is what it returns', async () => {
    const parts = {
      clients: { part: 'open-clients', rate: '10/s', calls: 'app' },
      app: { expect: 'body.id != 0' },
    }
    const { responses } = await runCode('export default ({ id }) => ({ id })', { parts, horizon: 1.05 })
    expect(responses['clients.success']).toBeCloseTo(1 - 1 / (1.05 * responses['app.calls']!), 9)
  })

  it('that lists errors is a warning, with a condition that counts them', async () => {
    const [, condition] = /"expect: (.*)"/.exec(warningsOf(await run({ request: '/errors' })))!
    expect(warningsOf(await run({ request: '/errors', expect: condition }))).toContain(
      'does not meet body.errors = null',
    )
  })
})

it.each([
  ['request', ['60% GET /a', '60% GET /b']],
  ['request', ['100% GET /a', 'GET /b']],
  ['request', []],
  ['setUp', '50% GET /a'],
  ['expect', 'body.errors is null'],
  ['expect', 'status = 200 and'],
] as const)('%s refuses %j', (name, input) => expect(() => parameters[name].parse(input)).toThrow('expected'))

it('the canonical text of requests reads as itself', () => {
  for (const input of ['POST /a\n {"a": 1}', 'GET /a\nA: b', ['12.5% /a', 'PUT /b\nA: b\nbody']]) {
    const text = parameters.request.parse(input)
    expect(parameters.request.parse(text)).toBe(text)
  }
})
