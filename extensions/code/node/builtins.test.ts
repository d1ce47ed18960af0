import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { unreviewedExports } from '../testing/node-exports.ts'
import { failureOf, runCode } from '../testing/run-code.ts'

const outputOf = (source: string): string =>
  execFileSync(process.execPath, ['--no-warnings', '-e', source], {
    encoding: 'utf8',
    env: { ...process.env, FORCE_COLOR: '0' },
  }).trim()

it('every export of a simulated module is replaced, or known to need no clock', async () => {
  expect(await unreviewedExports()).toEqual([])
})

it('each function that is not simulated has its own warning', async () => {
  const source = `const [os, v8] = [require('os'), require('v8')]
    for (const read of [os.freemem, os.loadavg, v8.getHeapStatistics, process.memoryUsage, process.availableMemory, process.resourceUsage]) read()`
  expect(new Set((await runCode(source)).remarks!.map(({ text }) => text)).size).toBe(6)
})

it('constructors work without "new", through util.inherits and as base classes', async () => {
  const { log } = await runCode(`
    require('fs').writeFileSync('a', '')
    const all = { net: 'Socket Stream Server', tls: 'TLSSocket Server', http: 'Agent Server', https: 'Agent Server',
      fs: 'ReadStream WriteStream FileReadStream FileWriteStream', tty: 'ReadStream WriteStream', console: 'Console',
      zlib: 'Deflate Inflate Gzip Gunzip DeflateRaw InflateRaw Unzip BrotliCompress BrotliDecompress' }
    for (const [from, names] of Object.entries(all))
      for (const name of names.split(' ')) {
        const module = process.getBuiltinModule(from), Parent = module[name]
        const given = { fs: 'a', tty: 1, console: process.stdout }[from]
        function Old() { Parent.call(this, given) }
        require('util').inherits(Old, Parent)
        class New extends Parent {}
        const made = [Parent(given), module[name](given), new Old(), new New(given)]
        const isWhole = (one) => one instanceof Parent && Object.keys(new Parent(given)).every((key) => key in one)
        if (!made.every(isWhole) || made[3].constructor !== New) console.log(from, name)
      }
    console.log('done')`)
  expect(log).toEqual(['0 done'])
})

it('what inherits from a server, a socket or a request is on the simulated network', async () => {
  const source = `const http = require('http'), net = require('net')
    class Server extends http.Server { listen() { return super.listen(80) } }
    new Server((_, response) => response.end()).listen()
    function Socket() { net.Socket.call(this) }
    require('util').inherits(Socket, net.Socket)
    new Socket().connect(80, 'db').once('data', () => console.log('socket')).write('GET / HTTP/1.1\\r\\n\\r\\n')
    setTimeout(() => new http.ClientRequest('http://db/', () => console.log('request')).end(), 100)`
  const parts = {
    clients: { part: 'open-clients', rate: '1/s', calls: 'app' },
    app: { calls: 'db' },
    db: { part: 'station', work: 'deterministic(10ms)' },
  }
  const { log, responses } = await runCode(source, { parts })
  expect([...log, responses['clients.success']]).toEqual(['10 socket', '110 request', 1])
})

it('instruments measure a simulated wait', async () => {
  const { log, remarks = [] } = await runCode(`
    import fs from 'node:fs'
    import { createHistogram, PerformanceMark } from 'node:perf_hooks'
    const [deltas, histogram] = [createHistogram(), createHistogram()]
    new PerformanceObserver((list) => console.log(...list.getEntries().map((one) => one.duration))).observe({ entryTypes: ['measure', 'function'] })
    const [start, date] = [performance.mark('a').startTime, Date.now()]
    deltas.recordDelta()
    console.time('a')
    await performance.timerify(() => new Promise((done) => setTimeout(done, 250)), { histogram })()
    console.timeEnd('a')
    deltas.recordDelta()
    performance.measure('a', 'a')
    fs.appendFileSync('a', '')
    console.log(Math.round(deltas.max / 1e6), Math.round(histogram.max / 1e6), new PerformanceMark('b').startTime - start,
      performance.nodeTiming.idleTime, fs.statSync('a').mtimeMs - date)`)
  expect([...log, ...remarks]).toEqual(['250 a: 250ms', '250 250 250 250 250 250', '250 250 250'])
})

it.each([
  [
    'observers get entries',
    `performance.mark('early', { startTime: 9, detail: 1 })
    new PerformanceObserver((list, observer) => {
      console.log(JSON.stringify(list.getEntries()), list.getEntriesByName('late', 'measure').length)
      observer.disconnect()
      performance.mark('unseen')
    }).observe({ type: 'mark', buffered: true })
    console.log(performance.mark('late', { startTime: 3 }) instanceof PerformanceMark)`,
  ],
  [
    'the diagnostics channels of the code carry messages and stores',
    `const { channel, hasSubscribers, subscribe, unsubscribe, tracingChannel } = require('diagnostics_channel')
    const store = new (require('async_hooks').AsyncLocalStorage)()
    subscribe('a', console.log)
    channel('a').publish('heard')
    console.log(hasSubscribers('a'), unsubscribe('a', console.log), hasSubscribers('a'))
    channel('tracing:b:start').bindStore(store, ({ id }) => id)
    tracingChannel('b').subscribe({ end: ({ result }) => console.log(result) })
    tracingChannel('b').traceSync(() => store.getStore(), { id: 7 })`,
  ],
])('as in Node, %s', async (_, source) => {
  const { log } = await runCode(source)
  expect(log.map((line) => line.slice(2)).join('\n')).toBe(outputOf(source))
})

it('an exception in a subscriber of a diagnostics channel ends only the run', async () => {
  const source = `const one = require('diagnostics_channel').channel('a'); one.subscribe(() => missing); one.publish()`
  expect(await failureOf(source)).toContain('has an uncaught exception: ReferenceError')
})

it('new events and files have simulated time stamps, and code may have an Event of its own', async () => {
  const { log } = await runCode(`class Event extends globalThis.Event {}
    new EventTarget().dispatchEvent(new Event('a'))
    console.log(new Event('a').timeStamp - performance.now(), new File([], 'a').lastModified - Date.now())`)
  expect(log).toEqual(['0 0 0'])
})
