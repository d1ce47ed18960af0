import { createHmac, generateKeyPairSync, webcrypto } from 'node:crypto'
import { expect, it } from 'vitest'
import { bundleOf, failureOf, runCode } from '../testing/run-code.ts'

// What packages from npm need of Node, each in the few lines that need it.

const parts = { app: { calls: 'api' }, api: { part: 'station', work: '100ms' } }

it('what Node keeps under symbols of the real global object is out of sight (undici)', async () => {
  void new Response()
  const key = 'undici.globalDispatcher.1'
  expect(Symbol.for(key) in globalThis).toBe(true)
  expect((await runCode(`console.log(globalThis[Symbol.for('${key}')])`)).log).toEqual(['0 undefined'])
})

it('fetch goes through the dispatcher that it is given, or the global one, and follows redirects (undici)', async () => {
  const { log } = await runCode(`
    import { Readable } from 'node:stream'
    const dispatcher = {
      request: async ({ method, path, body }) => ({
        statusCode: path === '/old' ? 303 : 200,
        headers: { location: '/new' },
        body: Readable.from([Buffer.from([method, path, body].join(' '))]),
      }),
    }
    console.log(await (await fetch('http://api/a', { method: 'PUT', body: 'b', dispatcher })).text())
    globalThis[Symbol.for('undici.globalDispatcher.1')] = dispatcher
    console.log(await (await fetch('http://api/old', { method: 'POST' })).text())`)
  expect(log).toEqual(['0 PUT /a b', '0 GET /new'])
})

it('additions to Reflect end with the process (reflect-metadata)', async () => {
  await runCode('Reflect.getMetadata = () => {}')
  expect('getMetadata' in Reflect).toBe(false)
})

it('a limit on stacks ends with the run', async () => {
  const { stackTraceLimit } = Error
  await runCode('Error.stackTraceLimit++', { parts: { app: { copies: 2 } } })
  expect(Error.stackTraceLimit).toBe(stackTraceLimit)
})

it('a form with a file is sent within the instant', async () => {
  const source = `const body = new FormData()
    body.set('file', new Blob(['text']))
    console.log((await fetch('http://api/', { method: 'POST', body })).status)`
  expect((await runCode(source, { parts })).log).toEqual(['100 200'])
})

it('crypto.subtle signs and verifies as that of Node does (jose)', async () => {
  const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const key = await webcrypto.subtle.importKey('jwk', privateKey.export({ format: 'jwk' }), algorithm, false, ['sign'])
  const signature = Buffer.from(await webcrypto.subtle.sign(algorithm, key, Buffer.from('text'))).toString('hex')
  const { log } = await runCode(`
    const { subtle } = crypto
    const secret = await subtle.importKey('raw', Buffer.from('key'), { name: 'HMAC', hash: 'SHA-256' }, false, ['sign'])
    console.log(Buffer.from(await subtle.sign('HMAC', secret, Buffer.from('text'))).toString('hex'))
    const algorithm = ${JSON.stringify(algorithm)}
    const key = await subtle.importKey('jwk', ${JSON.stringify(publicKey.export({ format: 'jwk' }))}, algorithm, false, ['verify'])
    for (const text of ['text', 'other'])
      console.log(await subtle.verify(algorithm, key, Buffer.from('${signature}', 'hex'), Buffer.from(text)))`)
  expect(log).toEqual([`0 ${createHmac('sha256', 'key').update('text').digest('hex')}`, '0 true', '0 false'])
})

it('a polyfill that an earlier run has installed still works', async () => {
  const bundle = await bundleOf(
    'Array.prototype.polyfill ??= function () { return this.length }; console.log([1].polyfill())',
  )
  try {
    for (const _ of [1, 2]) expect((await runCode(bundle)).log).toEqual(['0 1'])
  } finally {
    Reflect.deleteProperty(Array.prototype, 'polyfill')
  }
})

it('a TLS socket has the internal that http2-wrapper reads (got)', async () => {
  const { log } = await runCode(`console.log(typeof new (require('tls').TLSSocket)()._handle._parentWrap.constructor)`)
  expect(log).toEqual(['0 function'])
})

it('the classes of zlib work within the instant', async () => {
  const { log } = await runCode(`
    import zlib from 'node:zlib'
    new zlib.Gunzip().on('data', (bytes) => console.log(String(bytes))).end(zlib.gzipSync('text'))`)
  expect(log).toEqual(['0 text'])
})

it('an upgrade to a WebSocket is refused (ws)', async () => {
  const source = `require('http').get('http://api/', { headers: { connection: 'upgrade', upgrade: 'websocket' } })`
  expect(await failureOf(source, { parts })).toContain('upgrades a connection to websocket, which is not simulated')
})
