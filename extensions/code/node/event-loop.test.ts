import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { describe, expect, it } from 'vitest'
import { codePart } from '../box/code-part.ts'
import { bundleOf, runCode } from '../testing/run-code.ts'

/** The log of some code that gets requests at 1 s and these ms later, and may call `db`, which takes 5 ms. */
async function logOf(source: string, work: string, later: number[], app = {}): Promise<readonly string[]> {
  const bundle = await bundleOf(`for (const ms of [${later}]) setTimeout(() => fetch('http://app/'), 1000 + ms)`)
  const parts = {
    sender: { part: codePart({ name: 'sender', bundle }).name, calls: 'app' },
    app: { work, calls: 'db', ...app },
    db: { part: 'station', work: '5ms' },
  }
  return (await runCode(source, { parts, others: [{ name: 'sender', bundle }], horizon: 2 })).log
}

describe('callbacks run in the order of Node', () => {
  /** The first request starts some waits. The second and third arrive during its work, the fourth during that of the second. */
  const body = `
    let requests = 0
    const server = require('http').createServer((_, response) => {
      const number = ++requests
      for (const end = Date.now() + Number(process.env.SPIN ?? 0); Date.now() < end; );
      console.log('request', number)
      response.end()
      if (number === 1) setImmediate(() => console.log('immediate 1'))
      if (number !== 2) return
      setTimeout(() => console.log('timer 2'), 1)
      const cleared = setTimeout(() => console.log('cleared'), 1)
      setImmediate(() => (console.log('immediate 2'), clearTimeout(cleared)))
    }).listen(0, '127.0.0.1')`
  const order = ['request 1', 'immediate 1', 'request 2', 'request 3', 'immediate 2', 'timer 2', 'request 4']

  it('in the simulation', async () => {
    const log = await logOf(body, '100ms', [0, 30, 60, 150])
    expect(log).toEqual([1100, 1100, 1200, 1300, 1300, 1300, 1400].map((time, i) => `${time} ${order[i]}`))
  })

  it('in Node', async () => {
    // A client in the same process writes each request during the work of another, so that no timing decides the order.
    const client = `
      const sockets = []
      const send = (...numbers) => numbers.forEach((i) => sockets[i].write('GET / HTTP/1.1\\r\\nhost: a\\r\\n\\r\\n'))
      server.prependListener('request', () => send(...[[1, 2], [3], [], []][requests]))
      server.on('request', () => requests === 4 && process.exit())
      let accepted = 0
      server.on('connection', () => ++accepted === 4 && setTimeout(send, 20, 0))
      server.on('listening', () => {
        for (let i = 0; i < 4; i++) sockets.push(require('net').connect(server.address().port, '127.0.0.1'))
      })`
    const { stdout } = await promisify(execFile)(process.execPath, ['-e', body + client], { env: { SPIN: '20' } })
    expect(stdout.trim().split('\n')).toEqual(order)
  })
})

it.each([
  ['fetch', `await fetch('http://db/')`],
  [
    'node:http',
    `await new Promise((done) => require('http').get('http://db/', (response) => done(response.resume())))`,
  ],
])('an answer to %s waits for the requests that came before it', async (_, call) => {
  const source = `export default async () => { if (Date.now() % 1000 > 100) return; ${call}; console.log('answer') }`
  expect(await logOf(source, '100ms', [0, 101, 102, 110])).toEqual(['1301 answer'])
})

it('a timer goes before an answer that is older, as both have waited for the same request', async () => {
  const source = `export default () => Date.now() % 1000 > 100 ||
    fetch('http://db/', { signal: AbortSignal.timeout(50) }).then(() => 'answer', ({ name }) => name).then(console.log)`
  expect(await logOf(source, '100ms', [0, 101])).toEqual(['1201 TimeoutError'])
})

describe('workPerCall', () => {
  const twoCalls = `export default async ({ number }) => { for (const i of [1, 2]) { await fetch('http://db/'); console.log(i) } }`

  it('holds the event loop before the code gets each answer, in turn with requests', async () => {
    // Both requests work first. The answers to the one come at 15 and 45 ms, those to the other at 25 and 65 ms.
    expect(await logOf(twoCalls, '10ms', [0, 1], { workPerCall: '20ms' })).toEqual([
      '1040 1',
      '1060 1',
      '1080 2',
      '1100 2',
    ])
  })

  it('draws on the CPU limit, as work does', async () => {
    const parts = {
      clients: { part: 'closed-clients', number: 5, think: '0s', calls: 'app' },
      app: { work: '4ms', workPerCall: '3ms', cpu: '250m', calls: 'db' },
      db: { part: 'station', work: '1ms' },
    }
    const { responses } = await runCode(twoCalls, { parts, horizon: 20, isTraced: false })
    expect(responses['app.calls']).toBeCloseTo(0.25 / 0.01, 0)
    expect(responses['app.throttled']).toBeGreaterThan(0.99)
  })

  it('delays timers, and counts as processor time', async () => {
    const source = `export default () => { fetch('http://db/'); setTimeout(() => console.log(process.cpuUsage().user), 10) }`
    expect(await logOf(source, '0s', [0], { workPerCall: '30ms' })).toEqual(['1035 30000'])
  })

  it('counts for the size that is advised if only a class has it', async () => {
    const parts = {
      clients: { part: 'open-clients', rate: '20/s', class: 'a', calls: 'app' },
      app: { work: '1ms', byClass: { a: { workPerCall: '200ms' } }, calls: 'db' },
      db: { part: 'station', servers: 2, work: '50ms' },
    }
    const { remarks } = await runCode(twoCalls, { parts, horizon: 60, isTraced: false })
    const [, copies] = /app.copies=(\d+) would be enough/.exec(remarks!.map(({ text }) => text).join())!
    // The load is 20/s times 0.4 s.
    expect(Number(copies)).toBeGreaterThan(8)
  })

  it('gives the mean latency of an open Jackson network', async () => {
    const parts = {
      clients: { part: 'open-clients', rate: '200/s', calls: 'app' },
      app: { work: 'exponential(1ms)', workPerCall: 'exponential(1ms)', calls: 'db' },
      db: { part: 'station', servers: 1000, work: '5ms' },
    }
    const { responses } = await runCode(twoCalls, { parts, horizon: 100, isTraced: false })
    // Three visits of 1 ms to a server with a utilisation of 0.6, and two delays.
    expect(responses['clients.meanLatency']! / (0.003 / (1 - 0.6) + 0.01)).toBeCloseTo(1, 1)
    expect(responses['app.utilisation']).toBeCloseTo(0.6, 1)
  })

  it('is blamed for the overload that it causes', async () => {
    const parts = {
      clients: { part: 'open-clients', rate: '20/s', calls: 'app' },
      app: { work: '1ms', workPerCall: '200ms', calls: 'db' },
      db: { part: 'station', servers: 2, work: '50ms' },
    }
    const { remarks } = await runCode(twoCalls, { parts, horizon: 60, isTraced: false })
    const [, copies] = /app is overloaded: .*app.copies=(\d+) would be enough/.exec(
      remarks!.map(({ text }) => text).join(),
    )!
    // The load is 20/s times 0.4 s.
    expect(Number(copies)).toBeGreaterThan(8)
  })

  it('ends with the process in a crash', async () => {
    const source = `for (const _ of [1, 2, 3]) fetch('http://db/')`
    const parts = { app: { workPerCall: '3s', calls: 'db' }, db: { part: 'station', servers: 3, work: '0s' } }
    const faults = [{ kind: 'crash', part: 'app', at: 4, for: 100 }] as const
    const { responses } = await runCode(source, { parts, faults })
    expect(responses['app.utilisation']).toBeCloseTo(0.4, 9)
  })
})

it('perf_hooks sees the work of requests', async () => {
  const source = `import { monitorEventLoopDelay, performance } from 'node:perf_hooks'
    const delay = monitorEventLoopDelay({ resolution: 30 })
    delay.enable()
    let before
    setTimeout(() => (before = performance.eventLoopUtilization()), 500)
    setTimeout(() => {
      const shares = [undefined, before].map((since) => performance.eventLoopUtilization(since).utilization.toFixed(3))
      console.log(...shares, Math.round(delay.min / 1e6), Math.round(delay.max / 1e6))
    }, 1500)
    export default () => {}`
  const log = await logOf(source, '300ms', [0])
  // The last tick before the request is at 990 ms.
  expect(log).toEqual(['1500 0.200 0.300 30 310'])
})

it.each([0, 10])('a request that finds no room adds nothing to %i ms of work', async (work) => {
  const source = `setTimeout(() => console.log(process.cpuUsage().user / 1000), 1900)
    export default () => new Promise((done) => setTimeout(done, 500))`
  expect(await logOf(source, `${work}ms`, [0, 100], { room: 1 })).toEqual([`1900 ${work}`])
})

it('marks and measures take the times that they are given', async () => {
  const source = `performance.mark('a', { startTime: 5 })
    for (const options of [{ start: 'a', duration: 7 }, { end: 'a', duration: 2 }, { start: 1, end: 'a' }]) {
      const { startTime, duration } = performance.measure('b', options)
      console.log(startTime, duration)
    }`
  expect((await runCode(source)).log).toEqual(['0 5 7', '0 3 2', '0 1 4'])
})

it('process.cpuUsage counts the work of requests', async () => {
  const source = `export default () => console.log(process.cpuUsage({ user: 1000, system: 0 }).user)`
  expect(await logOf(source, '300ms', [0, 10])).toEqual(['1300 299000', '1600 599000'])
})

it.each([
  [`new (require('perf_hooks').PerformanceObserver)(() => {}).observe({ type: 'gc' })`, 'entries (gc), and gets none'],
  ['process.memoryUsage()', 'app reads process.memoryUsage, which is a constant here'],
  [`require('os').loadavg()`, 'os.loadavg'],
  [`require('diagnostics_channel').subscribe('undici:request:create', () => {})`, 'gets no messages'],
  [`require('diagnostics_channel').channel('http.client.request.start').subscribe(() => {})`, 'gets no messages'],
  [`require('diagnostics_channel').tracingChannel('net.server.listen').subscribe({ start() {} })`, 'gets no messages'],
  [`new PerformanceObserver(() => {}).observe({ entryTypes: ['mark', 'http'] })`, 'entries (http), and gets none'],
  [`performance.getEntriesByType('resource')`, 'entries (resource), and gets none'],
  [`require('os').cpus()[0].times`, 'the times of os.cpus'],
  [`require('vm').runInNewContext('Date.now()')`, 'node:vm code with Date'],
  [`require('v8').takeCoverage()`, 'v8.takeCoverage, which is not simulated and has no effect'],
  [`try { new (require('v8').GCProfiler)() } catch {}`, 'v8.GCProfiler, which is not simulated'],
  [`require('v8').getHeapSpaceStatistics()`, 'v8.getHeapSpaceStatistics'],
])('%s is not simulated, and gives one warning', async (source, text) => {
  const { remarks } = await runCode(source, { parts: { app: { copies: 2 } } })
  expect(remarks).toMatchObject([{ text: expect.stringContaining(text) }])
})

it('a subscriber of a diagnostics channel does not hear a later run, and what is traced still runs', async () => {
  const source = `import { channel, tracingChannel } from 'node:diagnostics_channel'
    channel('b').publish(1)
    channel('b').subscribe(() => { throw new Error('heard') })
    const tracing = tracingChannel('b')
    console.log(tracing.traceSync(Math.abs, {}, null, -1), tracing.start.runStores({}, Math.abs, null, -2), tracing.traceCallback(Math.abs, 1, {}, null, -3))`
  for (const _ of [1, 2]) expect((await runCode(source)).log).toEqual(['0 1 2 3'])
})

it('the constructor of a date is the simulated one, and only while the code runs', async () => {
  const source = `for (const date of [new Date(), structuredClone(new Date())]) console.log(date.constructor === Date, +new date.constructor() === Date.now())`
  expect((await runCode(source)).log).toEqual(['0 true true', '0 true true'])
  expect(new Date().constructor).toBe(Date)
})
