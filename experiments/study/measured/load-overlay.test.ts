import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, describe, expect, it } from 'vitest'
import { parseStudy } from '../files/load-study.ts'
import type { Study } from '../study.ts'
import { overlayOfStudy } from './load-overlay.ts'
import { requestWindows } from './observe-file.ts'

const folder = mkdtempSync(join(tmpdir(), 'overlay-'))
afterAll(() => rmSync(folder, { recursive: true }))

const system = {
  users: { part: 'open-clients', rate: '100/s', calls: 'web' },
  web: { part: 'station', servers: 4, calls: 'database' },
  database: { part: 'station' },
}
const overRate = { id: 'tail', kind: 'line', x: 'users.rate', y: 'users.p99Latency' }

async function studyWith(keys: object): Promise<Study> {
  const content = {
    title: 'T',
    system,
    vary: { 'users.rate': [50, 100] },
    charts: [overRate],
    measured: 'test.csv',
    ...keys,
  }
  return await parseStudy({ name: 'shop', file: join(folder, 'shop.yaml') }, JSON.stringify(content))
}

/** Each point of a table as its factors and the values of its metrics. */
async function read(table: string, keys: object = {}): Promise<object[]> {
  writeFileSync(join(folder, 'test.csv'), `${table}\n`)
  return overlayOfStudy(await studyWith(keys)).points.map(({ factors, metrics }) => ({
    ...factors,
    ...Object.fromEntries(Object.entries(metrics).map(([name, { value }]) => [name, value])),
  }))
}

it('a study is read without its measurements, which a page cannot read and a run does not need', async () => {
  expect((await studyWith({ measured: 'absent.csv' })).description).toEqual(
    (await studyWith({ measured: undefined })).description,
  )
})

describe('a measured load', () => {
  it('is the rate of the clients, whatever they are called', async () => {
    expect(await read('rps,p99 (ms)\n70,25')).toEqual([{ 'users.rate': 70, 'users.p99Latency': 0.025 }])
  })

  it('is their pace where that varies', async () => {
    const keys = { vary: { 'users.pace': [1, 2] }, charts: [{ ...overRate, x: 'users.pace' }] }
    expect(await read('rps,p99 (ms)\n150,25', keys)).toMatchObject([{ 'users.pace': 1.5 }])
  })

  it('is the number of closed-loop clients', async () => {
    const closed = { ...system, users: { part: 'closed-clients', calls: 'web' } }
    const keys = { system: closed, vary: { 'users.number': [1, 9] }, charts: [{ ...overRate, x: 'users.number' }] }
    expect(await read('VUs,p99 (ms)\n8,25', keys)).toMatchObject([{ 'users.number': 8 }])
  })

  it('is the arrival rate of a model, and latency its time in system', async () => {
    const charts = [{ ...overRate, x: 'arrivalRate', y: 'meanTimeInSystem' }]
    const keys = { system: undefined, model: 'queueing/mmc', vary: { arrivalRate: [0.2, 0.5] }, charts }
    expect(await read('rate,latency (s)\n0.3,2', keys)).toEqual([{ arrivalRate: 0.3, meanTimeInSystem: 2 }])
  })

  it('gives the factor that the rate is derived from', async () => {
    const charts = [{ ...overRate, x: 'web.servers' }]
    const keys = { vary: { 'web.servers': [1, 2] }, derive: { 'users.rate': '40 * web.servers' }, charts }
    expect(await read('rps,p99 (ms)\n79,25\n60,20', keys)).toEqual([{ 'web.servers': 2, 'users.p99Latency': 0.025 }])
  })
})

describe('the columns of a table', () => {
  const charts = [{ ...overRate, by: 'web.discipline' }]
  const byDiscipline = { vary: { 'users.rate': [50, 100], 'web.discipline': ['fifo', 'lifo'] }, charts }

  it('keep rows of different levels apart, and average the others', async () => {
    expect(await read('discipline,rate,p99 (s)\nfifo,50,1\nLIFO,50,7\nfifo,50,3', byDiscipline)).toEqual([
      { 'users.rate': 50, 'web.discipline': 'fifo', 'users.p99Latency': 2 },
      { 'users.rate': 50, 'web.discipline': 'lifo', 'users.p99Latency': 7 },
    ])
  })

  it('need no load, and a throughput is then none', async () => {
    const keys = { vary: { 'web.servers': [1, 2] }, charts: [{ ...overRate, x: 'web.servers', y: 'web.utilisation' }] }
    expect(await read('servers,throughput,utilisation (%)\n3,60,50', keys)).toEqual([
      { 'web.servers': 3, 'users.throughput': 60, 'web.utilisation': 0.5 },
    ])
  })

  it('may have the full names of the study', async () => {
    expect(await read('users.rate,users.p99Latency (ms),users.success\n50,25,1')).toEqual([
      { 'users.rate': 50, 'users.p99Latency': 0.025, 'users.success': 1 },
    ])
  })

  it('leave out rows at another value of a fixed parameter', async () => {
    expect(await read('web.servers,rate,p99 (s)\n4,50,1\n8,50,2')).toEqual([
      { 'users.rate': 50, 'users.p99Latency': 1 },
    ])
  })

  it('can be named in the study, with a unit, and completed by "at"', async () => {
    const measured = {
      file: 'test.csv',
      columns: { rate: 'a (1/min)', p99Latency: 'b (ms)' },
      at: { discipline: 'lifo' },
    }
    expect(await read('a,b,p99 (ms)\n600,25,1', { ...byDiscipline, measured })).toEqual([
      { 'users.rate': 10, 'web.discipline': 'lifo', 'users.p99Latency': 0.025 },
    ])
  })

  it('are read from every file that a pattern names, packed or not', async () => {
    writeFileSync(join(folder, 'part-1.csv'), 'discipline,rate,p99 (s)\nfifo,50,1\n')
    writeFileSync(join(folder, 'part-2.csv.gz'), gzipSync('discipline,rate,p99 (s)\nlifo,50,2\n'))
    expect(await read('', { ...byDiscipline, measured: 'part-*' })).toMatchObject([
      { 'web.discipline': 'fifo', 'users.p99Latency': 1 },
      { 'web.discipline': 'lifo', 'users.p99Latency': 2 },
    ])
  })

  const both = [{ ...overRate, y: ['web.utilisation', 'database.utilisation'] }]
  it.each([
    [
      'rate,mean (ms)\n50,1',
      {},
      /fits no chart.*they have no users.p99Latency.*It has the request rate and meanLatency/s,
    ],
    ['users,p99 (ms)\n50,1', {}, /they do not give users.rate/],
    ['rate,p99 (ms)\n50,1', { charts: [] }, /fits no chart: the study has none/],
    ['rate,utilisation\n50,1', { charts: both }, /can be web.utilisation or database.utilisation/],
    ['discipline,rate,p99 (s)\nfast,50,1', byDiscipline, /test.csv:2: "discipline" is "fast"/],
    ['a,b\n1,2', { measured: { file: 'test.csv', columns: { rate: 'c' } } }, /no column "c" for users.rate/],
    ['a,b\n1,2', { measured: { file: 'test.csv', at: { 'web.server': 1 } } }, /Did you mean "web.servers"/],
    ['', { measured: { file: 'test.csv', lable: 'x' } }, /Did you mean "label"/],
    ['', { measured: 'absent.csv' }, /shop.yaml:1:\d+: there is no file or folder "absent.csv"/],
  ])('are refused with the reason: %j %#', async (table, keys, message) => {
    await expect(read(table, keys)).rejects.toThrow(message)
  })
})

it('a request counts in the window in which it ends, and a window that the file does not fill is left out', async () => {
  const study = await studyWith({ run: { warmUp: 0, horizon: 30 } })
  const requests = {
    arrivals: Float64Array.of(0, 1, 9, 12, 21),
    latencies: Float64Array.of(1, 5, 2, 4, 1),
    succeeded: Uint8Array.of(1, 0, 1, 1, 1),
  }
  expect(requestWindows({ ...study, windows: 3 }, requests)).toMatchObject([
    {
      time: 5,
      metrics: {
        'users.throughput': { value: 0.1 },
        'users.success': { value: 0.5 },
        'users.p99Latency': { value: 1 },
      },
    },
    { time: 15, metrics: { 'users.throughput': { value: 0.2 }, 'users.meanLatency': { value: 3 } } },
  ])
})
