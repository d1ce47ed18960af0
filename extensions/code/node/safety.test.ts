import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { type AddressInfo, connect, createServer } from 'node:net'
import { once } from 'node:events'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, assert, beforeAll, describe, expect, it } from 'vitest'
import { bundleOf, failureOf, runCode } from '../testing/run-code.ts'
import { patience } from '../../../experiments/inputs/user-model/watchdog.ts'

const clients = { part: 'open-clients', rate: '10/s', calls: 'app' }

const sound = await bundleOf(`
  import { createServer, get } from 'node:http'
  createServer((_, response) => get('http://api/', (answer) => answer.pipe(response))).listen(80)`)
const runSound = () =>
  runCode(sound, { parts: { clients, app: { calls: 'api' }, api: { part: 'station', work: '5ms' } }, horizon: 0.5 })
const { trace: usual } = await runSound()

// However a run has ended, the next one in this thread is as any other.
afterEach(async () => {
  const { trace, responses } = await runSound()
  assert.equal(responses['clients.success'], 1)
  assert.deepEqual(trace, usual)
})

describe('a connection to a host that is no part ends the run, and nothing arrives there', () => {
  let arrived = 0
  const server = createServer((socket) => (arrived++, socket.destroy()))
  beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'))
  afterAll(() => void server.close())

  const noPart = /^app \(app.ts:2\) connects to 127.0.0.1:\d+, which is no part that it calls. It calls no part. Add a /
  const real = /^app \(app.ts:2\) opens a real connection/
  it.each([
    ['fetch', 'await fetch(`http://127.0.0.1:${port}/`)', noPart],
    ['node:http', 'require("http").get({ host: "127.0.0.1", port })', noPart],
    ['node:https', 'require("https").get(`https://127.0.0.1:${port}/`)', noPart],
    ['node:net', 'require("net").connect(port, "127.0.0.1")', noPart],
    ['node:tls', 'require("tls").connect({ host: "127.0.0.1", port })', noPart],
    [
      'the real agent of Node',
      'require("http").get({ host: "127.0.0.1", port, agent: Object.getPrototypeOf(require("http").Agent)() })',
      real,
    ],
  ])('by %s, even if the code catches the error', async (_, connects, message) => {
    const { port } = server.address() as AddressInfo
    expect(await failureOf(`const port = ${port}\ntry { ${connects} } catch {}`)).toMatch(message)
    // Connections are accepted in order, so one of the code would have come before this one.
    arrived = 0
    await once(connect(port, '127.0.0.1'), 'close')
    expect(arrived).toBe(1)
  })
})

it.each([
  ['require("child_process").execSync("true")', 'starts a child process. Model that program with a part'],
  ['new (require("worker_threads").Worker)("", { eval: true })', 'starts a worker thread. Model the workers with'],
  ['require("cluster").fork()', 'forks a cluster. Run the code of one worker, and give the box "copies"'],
  ['require("dgram").createSocket("udp4")', 'opens a UDP socket. Only TCP reaches the parts'],
  ['require("http2").connect("http://example.invalid")', 'uses HTTP/2. Only HTTP/1.1 is simulated'],
  ['new WebSocket("ws://example.invalid")', 'uses WebSocket, which is not simulated. Exchange messages by'],
  ['process.exit(1)', 'calls process.exit(1). A box runs until the end of the run'],
])('%s ends the run with its place and a remedy', async (source, message) => {
  expect(await failureOf(`\nsetTimeout(() => { try { ${source} } catch {} }, 5)`)).toContain(
    `app (app.ts:2) ${message}`,
  )
})

describe('a native add-on', () => {
  const others = { 'node_modules/fast/index.js': 'exports.load = () => require("./build/fast.node")' }
  const message = 'app (app.ts:2, through fast/index.js:1) loads a native add-on (fast), which cannot run in simulated'

  it.each(['load()', 'export default () => load()'])('ends the run: %s', async (use) => {
    const bundle = await bundleOf(`import { load } from 'fast'\n${use}`, others)
    expect(await failureOf(bundle, { parts: { clients } })).toContain(message)
  })

  it('can be tried by code that also does without', async () => {
    const bundle = await bundleOf(`import { load } from 'fast'\ntry { load() } catch { console.log('plain') }`, others)
    expect((await runCode(bundle)).log).toEqual(['0 plain'])
  })
})

describe('an endless loop ends the run with its place', () => {
  const before = { ...patience }
  beforeAll(() => void Object.assign(patience, { seconds: 0.01, waits: 500 }))
  afterAll(() => void Object.assign(patience, before))

  it.each([
    'while (true);',
    'for (;;) try { for (;;); } catch {}',
    'for (;;) await null',
    'const again = () => Promise.resolve().then(again, again); again()',
    'const again = () => process.nextTick(again); again()',
    'const again = () => queueMicrotask(again); again()',
    'const again = () => setImmediate(again); again()',
    'const end = Date.now() + 5; while (Date.now() < end);',
    'process.on("uncaughtException", () => {}); setTimeout(() => { do {} while (true) })',
  ])('%s', async (loop) => {
    expect(await failureOf(`\n${loop}`)).toMatch(
      /^app \(app.ts:2\) loops without letting simulated time pass. The clock/,
    )
  })

  it.each(['for (;;);', 'Promise.resolve().then(spin)', 'await null; void spin()', 'process.nextTick(spin)'])(
    'in a package: %s',
    async (body) => {
      const others = { 'node_modules/spin/index.js': `module.exports = async function spin() { ${body} }` }
      expect(await failureOf(await bundleOf(`import spin from 'spin'; spin()`, others))).toMatch(
        /spin\/index.js:1\) loops/,
      )
    },
  )

  it('before it has filled the memory', async () => {
    Object.assign(patience, { seconds: 5, bytes: 2 ** 20 })
    const source = 'const all = []; while (all.length < 3e7) all.push(1)'
    expect(await failureOf(source)).toMatch(/^app \(app.ts:1\) loops/)
  })
})

it.each([
  ['in a timer', 'setTimeout(() => { throw new Error("oh") }, 5)', 'has an uncaught exception'],
  ['in a tick', 'process.nextTick(() => { throw new Error("oh") })', 'has an uncaught exception'],
  [
    'in an HTTP handler',
    'require("http").createServer(() => { throw new Error("oh") }).listen(80)',
    'has an uncaught exception',
  ],
  [
    'in a promise without a handler',
    'setTimeout(async () => { throw new Error("oh") })',
    'rejects a promise that has no handler',
  ],
  ['at the top level', 'throw new Error("oh")', 'fails while it starts'],
])('an exception %s ends the run', async (_, source, what) => {
  expect(await failureOf(`\n${source}`, { parts: { clients } })).toContain(`app (app.ts:2) ${what}: Error: oh. `)
})

it('code that listens for uncaught exceptions and rejections goes on', async () => {
  const { log } = await runCode(`
    for (const event of ['uncaughtException', 'unhandledRejection']) process.on(event, (error) => console.log(event, error))
    setTimeout(() => { throw 1 }, 1)
    setTimeout(async () => { throw 2 }, 2)`)
  expect(log).toEqual(['1 uncaughtException 1', '2 unhandledRejection 2'])
})

describe('files', () => {
  it('are read from the bundle, and one that is not there has a remedy', async () => {
    const source = `
      import { readFileSync } from 'node:fs'
      if (readFileSync(new URL('./price.txt', import.meta.url), 'utf8') === '3') readFileSync('cost' + '.txt')`
    expect(await failureOf(await bundleOf(source, { 'price.txt': '3' }))).toContain(
      `open '/app/cost.txt' (if simulated code has to read it, list it under "files" of its box)`,
    )
  })

  it('are written to memory, never to the disk', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'meanwhile-files-'))
    const { log } = await runCode(`
      import fs from 'node:fs'
      import { pipeline } from 'node:stream/promises'
      const [a, b] = ['a', 'b'].map((name) => ${JSON.stringify(folder)} + '/' + name)
      await fs.promises.writeFile(a, 'text')
      await pipeline(fs.createReadStream(a), new fs.WriteStream(b).on('open', () => console.log('open')))
      console.log(fs.readFileSync(b, 'utf8'))
      await fs.promises.rm(${JSON.stringify(folder)}, { recursive: true })`)
    expect(log).toEqual(['0 open', '0 text'])
    expect(existsSync(folder) && readdirSync(folder)).toEqual([])
    rmSync(folder, { recursive: true })
  })
})
