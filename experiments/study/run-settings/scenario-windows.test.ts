import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { stateOf } from '../../../analysis/state.ts'
import { simulate } from '../../../models/framework/index.ts'
import rpc from '../../../models/rpc/retries/model.ts'
import { sweep } from '../../api/index.ts'
import { planOf } from '../design/plan.ts'
import { loadStudy } from '../files/load-study.ts'
import { variedStudy } from '../files/varied-study.ts'
import { settingOfStudy } from '../setting.ts'

const folder = mkdtempSync(join(tmpdir(), 'scenario-windows-'))
afterAll(() => rmSync(folder, { recursive: true }))

const save = (name: string, text: string): string => (writeFileSync(join(folder, name), text), join(folder, name))
const fileOf = (keys: object): string => save('study.yaml', JSON.stringify({ title: 'Test', ...keys }))

// 600 requests in a minute, and 10 requests in a second.
save('minute.csv', ['time (s)', ...Array.from({ length: 600 }, (_, i) => i / 10 + (i % 2) / 100)].join('\n'))
save('second.csv', ['time (s)', ...Array.from({ length: 10 }, (_, i) => i / 10 + (i % 2) / 100)].join('\n'))
// 400 values, of which the last quarter is ten times as long.
save('work.csv', ['work (ms)', ...Array.from({ length: 400 }, (_, i) => (i < 300 ? 1 : 10))].join('\n'))
const minute = 'trace(minute.csv time)'

const pool = (arrivalRate: string, more: object = {}) => ({
  model: 'threads/thread-pool',
  fix: { load: 'open', threads: 1, cpu: '5ms', blocking: 0, arrivalRate, ...more },
})
const station = (rate: string, clients: object = {}, web: object = {}) => ({
  system: {
    clients: { part: 'open-clients', rate, calls: 'web', ...clients },
    web: { part: 'station', servers: 4, work: '20ms', ...web },
  },
})
const crash = (at: string, more: object = { for: '5s' }) => ({ faults: [{ kind: 'crash', part: 'web', at, ...more }] })
const outage = { outageStart: '5min', outageLength: '5s' }
const besideLog = { system: { ...station(minute).system, others: { part: 'closed-clients', calls: 'web' } } }
const behindWeb = {
  system: {
    ...station('5/s', {}, { calls: { to: 'db', share: '10%' } }).system,
    db: { part: 'station', work: 'trace(work.csv)' },
  },
}
const spike = 'steps(50/s, 300/s at 3min, 50/s at 200s)'

/** The window of each design point, as `warm-up horizon`, with a T if it is terminating. */
async function windowsOf(keys: object): Promise<string[]> {
  const first = planOf(await loadStudy(fileOf(keys))).specs.filter(({ replication }) => replication === 0)
  return first.map(({ warmUp, horizon, terminating }) => `${warmUp} ${horizon}${terminating ? ' T' : ''}`)
}

describe('the default window', () => {
  it.each([
    ['a log', pool(minute), '0 60.01 T'],
    ['a log at twice its pace', station(minute, { pace: 2 }), '0 30.01 T'],
    ['a log, and no crash after its end', { ...station(minute), ...crash('5min') }, '0 60.01 T'],
    [
      'a log, and no outage after its end',
      { model: 'rpc/retries', fix: { arrivalRate: minute, ...outage } },
      '0 60.01 T',
    ],
    ['a crash after a log while other clients go on', { ...besideLog, ...crash('5min') }, '0 340 T'],
    ['a load that stops', pool('steps(50/s, 0/s at 30s)'), '0 30 T'],
    ['stages of a given length', pool('steps(10/s, 20/s, 30/s, each 5min)'), '0 900 T'],
    ['an early spike', pool('steps(40/s, 100/s at 5s, 40/s at 10s)'), '0 120 T'],
    // 2000 requests drain at 150/s until 213 s.
    ['a late spike and its backlog', pool(spike), '0 240 T'],
    ['a step into a lasting overload', pool('steps(50/s, 300/s at 3min)'), '0 280 T'],
    ['a step in the number of clients', { ...pool('1/s'), fix: { clients: 'steps(1, 9 at 1h)' } }, '0 4000 T'],
    ['an early crash', { ...station('50/s'), ...crash('2s') }, '0 660 T'],
    ['a late crash that lasts', { ...station('50/s'), ...crash('20min', {}) }, '0 1800 T'],
    ['an outage from the start', { model: 'rpc/retries', fix: { outageLength: '2s' } }, '0 220 T'],
    ['a fixed number of calls', { model: 'rpc/retries', fix: { calls: 200 } }, '0 86400'],
    ['whole cycles of a load that repeats', pool('steps(1/s for 50min, 9/s for 10min, repeat)'), '20 3620'],
    ['a trace of work under a steady load', pool('1/s', { cpu: 'trace(work.csv)' }), '20 420'],
    ['a trace of work at the rate of its part', behindWeb, '60 860'],
    ['a steady state under a fault that never ends', { ...station('50/s'), ...crash('0s', {}) }, '60 660'],
    ['a pattern of lookups', { model: 'p2p/chord', fix: { arrivalRate: 'steps(9/s, 20/s, each 1h)' } }, '0 7200 T'],
  ])('covers %s', async (_, keys, window) => {
    expect(await windowsOf(keys)).toEqual([window])
  })

  it('keeps the warm-up of a cache if the fault comes after it', async () => {
    const { system } = station('50/s', { calls: 'cache', keys: 'zipf(1000, 1)' })
    const cached = { system: { ...system, cache: { part: 'cache', size: 100, calls: 'web' } } }
    expect(await windowsOf({ ...cached, ...crash('5min') })).toEqual(['60 660 T'])
    expect(await windowsOf({ ...cached, ...crash('5s') })).toEqual(['0 660 T'])
  })

  it('covers the faults that a model has as a parameter of its own', async () => {
    const faults = [{ kind: 'crash', hosts: [0], at: '1000d', for: '1d' }]
    const [window] = await windowsOf({ model: 'network/availability', fix: { faults } })
    expect(Number(window!.split(' ')[1])).toBeGreaterThan(1001 * 86_400)
  })

  it('is shared by the design points, also by those without the fault', async () => {
    const vary = { outageLength: ['0s', '2s', '5min'] }
    const [first, ...others] = await windowsOf({ model: 'rpc/retries', vary })
    expect(others).toEqual([first, first])
    expect(Number(first!.split(' ')[1])).toBeGreaterThan(300)
  })

  it('differs between logs of different lengths', async () => {
    const vary = { 'clients.pace': [1, 2] }
    expect(await windowsOf({ ...station(minute), vary })).toEqual(['0 60.01 T', '0 30.01 T'])
  })

  it.each([
    [{ warmUp: '20s', horizon: '1min' }, '20 60'],
    [{ warmUp: '30s' }, '30 240 T'],
    [{ horizon: '5min' }, '20 300'],
    [{ terminating: true }, '0 240 T'],
    [{ terminating: false }, '0 240'],
  ])('fills in only what %j leaves open', async (run, window) => {
    expect(await windowsOf({ ...pool(spike), run })).toEqual([window])
  })

  it('has no warm-up that would hide a log under a stated horizon', async () => {
    expect(await windowsOf({ ...pool(minute), run: { horizon: '10s' } })).toEqual(['0 10 T'])
  })

  it('follows the values of a single setting, and not those of its study', async () => {
    const study = await loadStudy(fileOf(pool(spike)))
    const { description } = settingOfStudy(study, { parameters: { arrivalRate: '50/s' } })
    expect([description.warmUp, description.horizon, description.terminating]).toEqual([20, 120, undefined])
  })

  it('replaces the window of a bundled study that would miss an outage that the user sets', async () => {
    const { description } = await loadStudy('rpc/retries', { outageStart: '5min', outageLength: '10s' })
    expect([description.warmUp, description.horizon > 310, description.terminating]).toEqual([0, true, true])
  })

  it('applies to a program too', () => {
    const parameters = { arrivalRate: 10, outageStart: 300, outageLength: 100 }
    // The outage is about a quarter of the run.
    expect(simulate(rpc, { parameters }).responses.success).toBeLessThan(0.85)
  })
})

describe('a default run', () => {
  it.each([
    ['the pool', pool('trace(second.csv time)', { cpu: '1min' }), 'meanThreadWait'],
    ['a system', station('trace(second.csv time)', {}, { servers: 1, work: '1min' }), 'web.meanWait'],
  ])('of %s waits for a backlog that outlasts its log by far', async (_, keys, wait) => {
    const { summary } = await sweep(fileOf(keys))
    const row = summary.find(({ metric }) => metric === wait)!
    // The ten requests start after 0 to 9 minutes, and arrive after 0.455 s on average.
    expect([row.estimate, stateOf(row)]).toEqual([expect.closeTo(270 - 0.455, 6), 'measured'])
  })

  it('measures all values of a trace of work', async () => {
    const { summary } = await sweep(fileOf(pool('1/s', { cpu: 'trace(work.csv)' })))
    const row = summary.find(({ metric }) => metric === 'meanLatency')!
    // The mean work is 3.25 ms. The number of requests of a run varies by 5 %, that of ten runs by 2 %.
    expect([row.estimate / 0.00325, stateOf(row)]).toEqual([expect.closeTo(1, 1), 'measured'])
  })

  it('keeps an early spike out of the warm-up that MSER-5 finds', async () => {
    const keys = { ...pool('steps(10/s, 400/s at 5s, 10/s at 6s)'), run: { warmUp: 'mser-5', replications: 2 } }
    const { runs } = await sweep(fileOf({ ...keys, measure: ['meanLatency'] }))
    expect(runs[0]!.warmUp).toBeLessThanOrEqual(5)
  })

  it('bounds unseen failures by the calls of a log, also if their number is limited', async () => {
    const fix = { arrivalRate: minute, calls: 500, requestLoss: 0, replyLoss: 0 }
    const { summary } = await sweep(fileOf({ model: 'rpc/retries', fix, measure: ['success'] }))
    expect(summary[0]!.low).toBeGreaterThan(0.99)
  })

  it('makes all calls of a fixed number', () => {
    const { stop, responses } = simulate(rpc, { parameters: { calls: 200, requestLoss: 0, replyLoss: 0 } })
    expect([stop, responses.success]).toEqual(['stopped', 1])
  })

  it('of Chord goes on beyond its default number of lookups', async () => {
    const fix = { nodes: 8, arrivalRate: 'steps(1000/s for 11s, 100/s for 9s)' }
    const { summary } = await sweep({ model: 'p2p/chord', fix, run: { replications: 1 }, measure: ['throughput'] })
    // 11,900 lookups in 20 s, with a standard deviation of 1 %.
    expect(summary[0]!.estimate / 595).toBeCloseTo(1, 1)
  })
})

it('draws the latency and the throughput of a scenario over time in a one-line sweep', async () => {
  const chartsAt = async (arrivalRate: string): Promise<string[]> => {
    const variation = { vary: { poolSize: '1,2' }, set: { arrivalRate }, metrics: undefined }
    return (await variedStudy('servers/organisation', variation))!.toSave.text.match(/[\w-]+-over-time/g) ?? []
  }
  expect(await chartsAt(spike)).toEqual(['meanLatency-over-time', 'throughput-over-time'])
  expect(await chartsAt('50/s')).toEqual([])
})
