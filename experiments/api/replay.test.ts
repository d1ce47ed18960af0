// Requests that replay a file get the values of their own rows.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import seedrandom from 'seedrandom'
import { afterAll, describe, expect, it, vi } from 'vitest'
import { scratchFolder } from '../../analysis/scratch-folder.ts'
import { listenToFiles } from '../../models/framework/parameters/data/input-texts.ts'
import { type StudyObject, sweep } from './index.ts'

const folder = scratchFolder('replay')
const told = listenToFiles()
const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
afterAll(() => {
  folder[Symbol.dispose]()
  told.stop()
  warn.mockRestore()
})

let files = 0
function saved(lines: readonly string[], ending = 'csv'): string {
  const file = join(folder.path, `${files++}.${ending}`)
  writeFileSync(file, `${lines.join('\n')}\n`)
  return file
}

const swept = (study: object, horizon = 1000) =>
  sweep({ run: { warmUp: 0, horizon, replications: 1 }, ...study } as StudyObject)

async function requestsOf(study: object, horizon?: number) {
  const rows = []
  for await (const row of (await swept(study, horizon)).requests()) rows.push(row)
  return rows.filter(({ outcome }) => outcome === 'ok').sort((a, b) => a.start - b.start)
}

const pool = (fix: object) => ({ model: 'threads/thread-pool', fix: { load: 'open', threads: 100, cpu: 0, ...fix } })
const rpc = (fix: object) => ({
  model: 'rpc/retries',
  fix: { requestLoss: 0, replyLoss: 0, latency: 0, bandwidth: 1e15, timeout: 50, servers: 100, ...fix },
})
const close = (times: readonly number[]) => times.map((time) => expect.closeTo(time, 6))

interface Request {
  /** Both in ms. */
  readonly at: number
  readonly work: number
  readonly route: string
}

interface Traces {
  readonly time: string
  readonly work: string
  readonly route: string
}

const start = Date.UTC(2026, 0, 5, 9)
const iso = (at: number): string => new Date(start + at).toISOString()
const traces = (file: string, time: string, work: string, route: string): Traces => ({
  time: `trace(${file} ${time})`,
  work: `trace(${file} ${work})`,
  route: `trace(${file} ${route})`,
})

function jmeter(all: readonly Request[]): string {
  const lines = all.map(({ at, work, route }) => `${start + at},${work},${route},200,"OK, ""fine""",Users 1-1,true`)
  return saved(['timeStamp,elapsed,label,responseCode,responseMessage,threadName,success', ...lines], 'jtl')
}

const formats: Record<string, (all: readonly Request[]) => Traces> = {
  'a table': (all) => {
    const lines = all.map(({ at, work, route }) => `"${route}";${iso(at)};${work},0`)
    return traces(saved(['route;time;work (ms)', ...lines]), 'time', 'work', 'route')
  },
  "JMeter's arrivals and own columns": (all) => traces(jmeter(all), '', 'elapsed (ms)', 'label'),
  "JMeter's own times and latencies": (all) => traces(jmeter(all), 'timeStamp', '(ms)', 'path'),
  'a log in JSON with keys of its own': (all) => {
    const entry = ({ at, work, route }: Request) => ({
      start_time: iso(at),
      status: 200,
      path: '/',
      route,
      db_ms: work,
    })
    const lines = all.flatMap((one) => [JSON.stringify(entry(one)), '{"message":"no request"}'])
    return traces(saved(lines, 'log'), 'time', 'db_ms', 'route')
  },
}

/** Each has so many servers that a request takes just its work. */
const models: Record<string, (from: Traces) => object> = {
  pool: ({ time, work, route }) => pool({ arrivalRate: time, blocking: work, class: route }),
  RPC: ({ time, work, route }) => rpc({ arrivalRate: time, executionTime: work, class: route }),
  system: ({ time, work, route }) => ({
    system: {
      clients: { part: 'open-clients', rate: time, class: route, calls: 'link' },
      // Requests overtake each other on their way.
      link: { part: 'station', servers: 100, work: 0, byClass: { cart: { work: 5 } }, calls: 'balancer' },
      balancer: { part: 'balancer', calls: 'web' },
      web: { part: 'station', copies: 3, servers: 100, work },
    },
  }),
}

describe.each(Object.keys(formats))('%s, in any order', (format) => {
  it.each(Object.keys(models))('gives each request of the %s its own work and class', async (model) => {
    const random = seedrandom(`${format} ${model}`)
    const whole = (below: number): number => Math.floor(random() * below)
    const all = Array.from({ length: 40 }, (_, i) => ({
      at: 700 * i + (i && whole(700)),
      work: 1 + whole(3000),
      route: ['/home', '/cart'][whole(2)]!,
    }))
    const shuffled = all.map((one) => ({ one, key: random() })).sort((a, b) => a.key - b.key)
    const rows = await requestsOf(models[model]!(formats[format]!(shuffled.map(({ one }) => one))))
    expect(rows.map((row) => row.start)).toEqual(close(all.map(({ at }) => at / 1000)))
    const delay = ({ route }: Request): number => (model === 'system' && route === '/cart' ? 5 : 0)
    expect(rows.map((row) => row.latency)).toEqual(close(all.map((one) => one.work / 1000 + delay(one))))
    expect(rows.map((row) => `/${row.class}`)).toEqual(all.map(({ route }) => route))
  })
})

describe('the rows of a file', () => {
  const file = saved(['time (s),work (ms),kind', '2,300,b', '0,100,a', '1,200,a', '3,200,b'])
  const latencies = async (fix: object, horizon?: number) =>
    (await requestsOf(pool(fix), horizon)).map(({ latency }) => latency)

  it('stay together where only the arrivals are filtered', async () => {
    const fix = { arrivalRate: `trace(${file} time where kind = b)`, blocking: `trace(${file} work)` }
    expect(await latencies(fix)).toEqual(close([0.3, 0.2]))
  })

  it('stay together for a class that replays only its own', async () => {
    const byClass = { b: { blocking: `trace(${file} work where kind = b)` } }
    const fix = { arrivalRate: `trace(${file} time)`, class: `trace(${file} kind)`, blocking: 1, byClass }
    expect(await latencies(fix)).toEqual(close([1, 1, 0.3, 0.2]))
  })

  it('stay together without its arrival times', async () => {
    const fix = { load: 'closed', clients: 1, think: 0, blocking: `trace(${file} work)`, class: `trace(${file} kind)` }
    const rows = await requestsOf(pool(fix), 1.15)
    expect(rows.map((row) => row.class).join('')).toBe('baabb')
    expect(rows.map((row) => row.latency)).toEqual(close([0.3, 0.1, 0.2, 0.2, 0.3]))
  })

  it('are refused if their times of day may pass midnight', async () => {
    const night = saved(['time', '23:59:58', '23:59:59', '00:00:01'])
    await expect(swept(pool({ arrivalRate: `trace(${night})` }))).rejects.toThrow(
      ':4: "00:00:01" can be of the same day',
    )
  })
})

describe('empty cells', () => {
  // nginx has answered two of these requests itself.
  const file = saved(['time (s),upstream (ms),kind', '0,100,a', '3,300,b', '1,-,b', '2,-,a', '4,200,a'])
  const arrivalRate = `trace(${file} time)`
  const replayed = async (ifEmpty: string) =>
    (
      await requestsOf(
        pool({ arrivalRate, blocking: `trace(${file} upstream ${ifEmpty})`, class: `trace(${file} kind)` }),
      )
    ).map((row) => `${row.start} s: ${row.class} ${Math.round(1000 * row.latency!)} ms`)

  it.each([
    [{ arrivalRate, blocking: `trace(${file} upstream)` }, /2 of 5 replayed requests have no value.*"or 0".*"or skip"/],
    [{ blocking: `trace(${file} upstream)` }, /2 of 5 cells .* have no value.*"or 0".*"or skip"/],
    [{ blocking: `empirical(${file} upstream)` }, /2 of 5 cells .* have no value.*"or 0".*"or skip"/],
    [{ arrivalRate: `trace(${saved(['time (s)', '0', '-', '2'])})` }, 'After the column, write "or skip"'],
    [{ arrivalRate, blocking: `trace(${file} time where kind = a)` }, 'Give both the same "where"'],
  ])('are refused above 1 %%, case %#', (fix, message) => expect(swept(pool(fix))).rejects.toThrow(message))

  it('count as 0 if the study says so', async () => {
    expect((await replayed('or 0')).join(', ')).toBe(
      '0 s: a 100 ms, 1 s: b 0 ms, 2 s: a 0 ms, 3 s: b 300 ms, 4 s: a 200 ms',
    )
  })

  it('take their rows out of all columns if the study says so', async () => {
    expect((await replayed('(ms) or skip')).join(', ')).toBe('0 s: a 100 ms, 3 s: b 300 ms, 4 s: a 200 ms')
  })

  it('do not matter in rows that are not replayed', async () => {
    const other = saved(['time (s),work (ms),kind', '0,100,a', '1,-,b', '2,300,a'])
    const rows = await requestsOf(
      pool({ arrivalRate: `trace(${other} time where kind = a)`, blocking: `trace(${other} work)` }),
    )
    expect(rows.map(({ latency }) => latency)).toEqual(close([0.1, 0.3]))
  })

  it('get the mean and one message up to 1 %', async () => {
    const long = saved(['time (s),work (ms)', ...Array.from({ length: 100 }, (_, i) => `${i},${i === 7 ? '' : 50}`)])
    told.take()
    const rows = await requestsOf(pool({ arrivalRate: `trace(${long} time)`, blocking: `trace(${long} work)` }))
    expect(rows[7]!.latency).toBeCloseTo(0.05, 9)
    expect(told.take()).toEqual([expect.stringMatching(/1 of 100 replayed requests have no value .* get the mean/)])
  })
})

describe('a column of classes', () => {
  const classesOf = async (labels: readonly string[]) => {
    const file = saved(['time (s),status', ...labels.map((label, i) => `${i},${label}`)])
    return (await requestsOf(pool({ arrivalRate: `trace(${file} time)`, class: `trace(${file} status)` }))).map(
      (row) => row.class,
    )
  }

  it('has its values made into names', async () => {
    const labels = ['GET /api/items?page=2', '/items/17', '/items/18', '/', '404', 'Home Page', 'homePage', '']
    expect((await classesOf(labels)).join(' ')).toBe(
      'getApiItems itemsId itemsId root status404 homePage2 homePage unknown',
    )
  })

  it('is refused with too many values', async () => {
    const labels = Array.from({ length: 201 }, (_, i) => `user${i}`)
    await expect(classesOf(labels)).rejects.toThrow(':202: "user200" is value number 201 of its column')
  })
})

describe('a hedge', () => {
  // Every tenth page takes 1 s. A report always does, and so gains nothing by a hedge.
  const rows = Array.from({ length: 2000 }, (_, i) => `${i / 10},${i % 2 ? 'report,1' : `page,${i % 20 ? 0.01 : 1}`}`)
  const file = saved(['time (s),kind,work (s)', ...rows])
  const { time, work, route } = traces(file, 'time', 'work', 'kind')
  const system = {
    clients: { part: 'open-clients', rate: time, class: route, calls: 'hedge' },
    hedge: { part: 'hedge', after: 0.03, calls: 'web' },
    web: { part: 'station', copies: 2, servers: 100, work },
  }

  it.each([
    ['RPC', rpc({ arrivalRate: time, executionTime: work, class: route, hedgeAfter: 0.03 })],
    ['a system', { system }],
  ])('in %s takes the time of a random row of its class', async (_, study) => {
    const all = await requestsOf(study)
    const slow = (name: string): number => all.filter((row) => row.class === name && row.latency! > 0.99).length
    expect(slow('report')).toBe(1000)
    // Of the 100 slow pages a tenth stay slow: binomial, with a standard deviation of 3.
    expect(Math.abs(slow('page') - 10)).toBeLessThan(10)
  })
})

describe('the Standard Workload Format', () => {
  const job = (number: number, submit: number, run: number, status = 1): string =>
    `${String(number).padStart(5)} ${String(submit).padStart(7)}\t-1 ${run}  1 -1 -1 1 -1 -1 ${status} 7 -1 -1 -1 -1 -1 -1 `
  const header = ['; Version: 2.2', '; Computer: A "small" cluster, of 1 node', ';', '']
  const jobs = [job(1, 0, 100), job(2, 10, 50), job(2, 10, 20, 2), job(3, 15, -1, 5), job(4, 20, 30), job(5, 200, 10)]

  it.each([
    ['the numbers of its fields', header, '2', '4'],
    ['their names', header, 'submit time', 'run time'],
    ['its jobs alone', [], '2', '4 (s)'],
  ])('is read by %s, without parts of jobs and jobs that never ran', async (_, above, time, work) => {
    const file = saved([...above, ...jobs], 'swf')
    const fix = { threads: 1, arrivalRate: `trace(${file} ${time})`, blocking: `trace(${file} ${work})` }
    expect((await requestsOf(pool(fix))).map(({ latency }) => latency)).toEqual(close([100, 140, 160, 10]))
  })
})
