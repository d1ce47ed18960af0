// Terminating runs. The coverage of their intervals is checked in bench/statistics/coverage/terminating.ts.
import { expect, it } from 'vitest'
import { type Results, type StudyObject, sweep } from './index.ts'

const run = { terminating: true, horizon: 10, replications: 3 }
const rowOf = ({ summary }: Results, name: string) => summary.find(({ metric }) => metric === name)!
const swept = (study: object) => sweep({ title: 'Test', run, ...study } as StudyObject)

/** Twenty requests in each second at a station that serves ten, unless changed. */
const station = (web: object = {}, more: object = {}) =>
  swept({
    system: {
      clients: { part: 'open-clients', rate: '20/s', calls: 'web' },
      web: { part: 'station', work: '100ms', ...web },
    },
    ...more,
  })

it('counts the throughput in the window, and follows its requests to their end', async () => {
  const results = await station({ servers: 'unlimited', work: '15s' })
  expect(rowOf(results, 'clients.throughput').estimate).toBe(0)
  expect(rowOf(results, 'clients.meanLatency').estimate).toBeCloseTo(15, 9)
  expect(rowOf(results, 'clients.meanLatency').flags).toEqual([])
  expect(rowOf(results, 'clients.success').estimate).toBe(1)
})

it('keeps CENSORED on a time that is not followed', async () => {
  const results = await station()
  expect(rowOf(results, 'web.meanWait').flags).toContain('CENSORED=3')
  expect(rowOf(results, 'clients.meanLatency').flags.join()).not.toMatch(/CENSORED|SHORT|OVERLOADED/)
})

it('keeps CENSORED on a latency whose requests outlast the further time', async () => {
  expect(rowOf(await station({ work: '1s' }), 'clients.meanLatency').flags).toContain('CENSORED=3')
})

it('does not count requests as failed that wait for the end of a long pause', async () => {
  const results = await station({ work: '10ms' }, { faults: [{ kind: 'pause', part: 'web', at: '5s', for: '100s' }] })
  expect(rowOf(results, 'clients.success').estimate).toBe(1)
  expect(rowOf(results, 'clients.meanLatency').flags).toContain('CENSORED=3')
})

it('keeps CENSORED on a slowdown and on the shares of a part, which are not followed', async () => {
  const fix = { load: 'open', arrivalRate: 200, threads: 1, cpu: '10ms', blocking: 0 }
  const pool = await swept({ model: 'threads/thread-pool', fix, measure: ['meanSlowdown'] })
  expect(rowOf(pool, 'meanSlowdown').flags).toContain('CENSORED=3')
  const system = {
    clients: { part: 'open-clients', rate: '20/s', calls: 'retry' },
    retry: { part: 'retry', timeout: '3s', attempts: 3, calls: 'web' },
    web: { part: 'station', work: '100ms' },
  }
  expect(rowOf(await swept({ system }), 'retry.gaveUp').flags).toContain('CENSORED=3')
})

it.each([
  ['threads/thread-pool', { load: 'open', threads: 10, cpu: '1us', blocking: '100ms' }],
  ['queueing/mmc', { servers: 10, serviceRate: 10 }],
])('keeps CENSORED on the share that had to wait in %s, which lacks those that still wait', async (model, fix) => {
  // Over half of the requests arrive in the spike and wait, but few of them have started by the horizon.
  const results = await swept({ model, fix: { ...fix, arrivalRate: 'steps(50/s, 500/s at 8s)' } })
  expect(rowOf(results, 'waitProbability').flags).toContain('CENSORED=3')
  expect(rowOf(results, 'throughput').flags.join()).not.toContain('CENSORED')
  const calm = await swept({ model, fix: { ...fix, arrivalRate: 50 } })
  expect(rowOf(calm, 'waitProbability').flags.join()).not.toContain('CENSORED')
})

it('keeps CENSORED in a model without an account, whose jobs are still in service', async () => {
  const results = await swept({ model: 'queueing/mmc', fix: { arrivalRate: 10, serviceRate: 0.2, servers: 100 } })
  expect(results.summary.find(({ unit }) => unit === 's')!.flags).toContain('CENSORED=3')
  expect(results.summary.map(({ method }) => method)).not.toContain('theory')
})

it('counts the requests that fail after the window', async () => {
  const system = {
    clients: { part: 'open-clients', rate: '20/s', calls: 'retry' },
    retry: { part: 'retry', timeout: '12s', attempts: 1, calls: 'web' },
    web: { part: 'station', servers: 'unlimited', work: 'exponential(12s)' },
  }
  // 600 requests, of which the share 1 - 1 / e succeeds: the standard error is 0.02.
  expect(rowOf(await swept({ system }), 'clients.success').estimate).toBeCloseTo(0.632, 1)
})

it.each([
  ['threads/thread-pool', { load: 'open', arrivalRate: 100, threads: 1, blocking: 0, cpu: '20ms' }, 'meanLatency', 10],
  ['servers/organisation', { arrivalRate: 100, cores: 1, cpu: '20ms', backlog: 'unlimited' }, 'meanLatency', 10],
  [
    'rpc/retries',
    { arrivalRate: 100, servers: 1, executionTime: '20ms', timeout: 30, requestLoss: 0, replyLoss: 0 },
    'meanLatency',
    10,
  ],
  ['p2p/chord', { nodes: 32, keys: 0, 'network.latency': '100ms' }, 'meanLatency', 2],
  ['p2p/bittorrent', { leechers: 4, pieces: 8, fileSize: '1MB' }, 'meanDownload', 10],
])('follows the requests of %s', async (model, fix, metric, horizon) => {
  const { estimate, flags } = rowOf(await swept({ model, fix, run: { ...run, horizon } }), metric)
  expect(estimate).toBeGreaterThan(0)
  expect(flags.filter((flag) => !/^(WIDE|UNANSWERED)/.test(flag))).toEqual([])
})

it('has the trajectory of an ordinary run of its window, and another id', async () => {
  const ordinary = (await station({}, { run: { ...run, terminating: false, warmUp: 0 } })).runs[0]!
  const terminating = (await station()).runs[0]!
  expect(terminating.fingerprint).toBe(ordinary.fingerprint)
  expect(terminating.id).not.toBe(ordinary.id)
  expect(ordinary).not.toHaveProperty('terminating')
})
