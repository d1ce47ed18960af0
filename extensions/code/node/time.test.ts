import { describe, expect, it } from 'vitest'
import { bundleOf, runCode } from '../testing/run-code.ts'

const logOf = async (source: string): Promise<readonly string[]> => (await runCode(source)).log

describe('timers', () => {
  it('fire on the simulated clock, after whole milliseconds and at least one', async () => {
    const log = await logOf(`
      for (const delay of [2500, 0, 7.9, NaN]) setTimeout(console.log, delay, String(delay))
      setImmediate(() => console.log('immediate'))`)
    expect(log).toEqual(['0 immediate', '1 0', '1 NaN', '7 7.9', '2500 2500'])
  })

  it('can be cleared, also by their numbers, and refreshed', async () => {
    const log = await logOf(`
      clearTimeout(+setTimeout(() => console.log('cleared'), 5))
      let ticks = 0
      const every = setInterval(() => { console.log('tick'); if (++ticks === 2) clearInterval(every) }, 10)
      const idle = setTimeout(() => console.log('idle'), 30)
      setTimeout(() => idle.refresh(), 25)`)
    expect(log).toEqual(['10 tick', '20 tick', '55 idle'])
  })

  it('are the same from node:timers, as promises, on globalThis and in AbortSignal.timeout', async () => {
    const log = await logOf(`
      import { setTimeout as later } from 'node:timers'
      import { setTimeout as sleep, setInterval as every } from 'node:timers/promises'
      import { promisify } from 'node:util'
      await new Promise((done) => later(done, 10))
      await new Promise((done) => globalThis.setTimeout(done, 10))
      await promisify(setTimeout)(10)
      console.log(await sleep(10, 'slept'))
      await sleep(5000, '', { signal: AbortSignal.timeout(60) }).catch((error) => console.log(error.name, error.cause.name))
      for await (const word of every(100, 'tick')) { console.log(word); break }`)
    expect(log).toEqual(['40 slept', '100 AbortError TimeoutError', '200 tick'])
  })

  it('keep the value of an AsyncLocalStorage', async () => {
    const log = await logOf(`
      import { AsyncLocalStorage } from 'node:async_hooks'
      const storage = new AsyncLocalStorage()
      for (const id of [1, 2]) storage.run(id, () => setTimeout(async () => { await null; console.log(storage.getStore()) }, id))`)
    expect(log).toEqual(['1 1', '2 2'])
  })
})

it('promises and ticks settle within the event that caused them, in the order of Node', async () => {
  const log = await logOf(`
    setTimeout(() => {
      void Promise.resolve().then(() => { console.log('promise'); process.nextTick(console.log, 'its tick') })
      process.nextTick(console.log, 'tick')
    }, 5)
    setTimeout(console.log, 5, 'next timer')`)
  expect(log).toEqual(['5 tick', '5 promise', '5 its tick', '5 next timer'])
})

it('every clock tells the simulated time', async () => {
  const log = await logOf(`
    import { performance as fromModule } from 'node:perf_hooks'
    const read = () => [Date.now(), +new Date(), performance.now(), fromModule.now(), Number(process.hrtime.bigint()) / 1e6, process.uptime() * 1000]
    const before = read()
    setTimeout(() => {
      console.log(read().map((time, i) => Math.round(time - before[i])).join(' '))
      class Day extends Date {}
      console.log(new Day().toISOString(), new Date(0) instanceof Date, new Intl.DateTimeFormat('en', { timeZone: 'UTC' }).format())
    }, 1500)`)
  expect(log).toEqual(['1500 1500 1500 1500 1500 1500 1500', '1500 2026-01-01T00:00:01.500Z true 1/1/2026'])
})

it('random numbers follow the seed, and differ between copies', async () => {
  const bundle = await bundleOf(`
    import { randomBytes, randomInt } from 'node:crypto'
    console.log(Math.random(), crypto.randomUUID(), randomBytes(4).toString('hex'), randomInt(1e9), crypto.getRandomValues(new Uint32Array(1))[0])`)
  const drawn = async (seed: string) => (await runCode(bundle, { seed, parts: { app: { copies: 2 } } })).log
  const first = await drawn('a')
  const again = await drawn('a')
  const other = await drawn('b')
  expect(again).toEqual(first)
  expect(first[0]).toMatch(/ [0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12} /)
  const words = [...first, ...other].flatMap((line) => line.split(' ').slice(1))
  expect(new Set(words).size).toBe(20)
})

it('each copy and each run has the state of its modules and its globals to itself', async () => {
  const bundle = await bundleOf(`
    let loads = 0
    globalThis.starts = (globalThis.starts ?? 0) + 1
    console.log(++loads, starts)`)
  for (const _ of [1, 2])
    expect((await runCode(bundle, { parts: { app: { copies: 2 } } })).log).toEqual(['0 1 1', '0 1 1'])
  expect('starts' in globalThis).toBe(false)
})

it('a crash ends the timers of a copy, and it starts again with nothing in memory', async () => {
  const faults = [{ kind: 'crash', part: 'app', at: 2.5, for: 2 }] as const
  const { log } = await runCode(`let n = 0; setInterval(() => console.log(++n), 1000)`, { faults, horizon: 6 })
  expect(log).toEqual(['1000 1', '2000 2', '5500 1'])
})

it('Temporal tells the simulated time, in the zone and the language of the process', async () => {
  const source = `const { Now } = Temporal
    const start = Now.instant()
    await new Promise((done) => setTimeout(done, 100))
    console.log(start.until(Now.instant()).total('milliseconds'))
    console.log(Object.getOwnPropertyNames(Now).sort().map((name) => Now[name]()).join(' '))
    console.log(start.toLocaleString(), '|', Now.plainDateISO('America/Lima').toLocaleString())`
  const env = { TZ: 'Asia/Tokyo', LANG: 'de_DE' }
  expect((await runCode(source, { box: { env } })).log).toEqual([
    '100 100',
    '100 2026-01-01T00:00:00.1Z 2026-01-01 2026-01-01T09:00:00.1 09:00:00.1 Asia/Tokyo 2026-01-01T09:00:00.1+09:00[Asia/Tokyo]',
    '100 1.1.2026, 09:00:00 | 31.12.2025',
  ])
})

it('a signal of AbortSignal.timeout works wherever a real one does', async () => {
  const log = await logOf(`
    import { once, setMaxListeners } from 'node:events'
    const signal = AbortSignal.timeout(20)
    setMaxListeners(50, signal)
    signal.onabort = () => console.log('handler', signal instanceof AbortSignal, signal.reason.name)
    AbortSignal.any([signal, new AbortController().signal]).addEventListener('abort', () => console.log('any'))
    const request = new Request('http://example.invalid', { signal: AbortSignal.timeout(30) })
    await once(request.signal, 'abort')
    const unseen = AbortSignal.timeout(10)
    setTimeout(() => { try { unseen.throwIfAborted() } catch (error) { console.log(error.name, request.signal.aborted) } }, 15)`)
  expect(log).toEqual(['20 handler true TimeoutError', '20 any', '45 TimeoutError true'])
})

it('classes and functions keep their names, also where two files use the same', async () => {
  const own = 'export class Late extends Error {}\nexport const later = () => {}\nexport function Old() {}'
  const source = `import * as other from './other.ts'\n${own}\nconsole.log(Late.name, other.Late.name, Old.name, other.Old.name, other.later.name)`
  expect((await runCode(await bundleOf(source, { 'other.ts': own }))).log).toEqual(['0 Late Late Old Old later'])
})
