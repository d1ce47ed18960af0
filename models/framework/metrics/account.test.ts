// A request begins every 0.1 s. Its fate follows from its number, so the right values hold by construction.
import { describe, expect, it } from 'vitest'
import { Quantiles, Simulation } from '../../../engine/index.ts'
import { type AccountOptions, defineModel, RequestAccount, requestMetrics, simulate } from '../index.ts'

interface Setting extends AccountOptions {
  warmUp?: number
  horizon?: number
  timeout?: number
  count?: number
}

function run(timeOf: (number: number) => number, setting: Setting = {}) {
  const { warmUp = 10, horizon = 110, timeout = 1e6, count = Infinity, ...options } = setting
  const model = defineModel({
    name: 'test/account',
    title: 'Requests',
    source: 'our own',
    parameters: {},
    metrics: requestMetrics,
    run: { warmUp, horizon, replications: 1 },
    build(sim) {
      const account = new RequestAccount(sim, 'requests', options)
      const ask = (number: number) => {
        sim.spawn(account.measure(sim.within(timeout, sim.delay(timeOf(number)))))
        if (number + 1 < count) sim.schedule(0.1, () => ask(number + 1))
      }
      sim.schedule(0.05, () => ask(0))
      return () => account.responses
    },
  })
  const { responses, remarks = [] } = simulate(model)
  return { ...responses, kinds: remarks.map(({ kind }) => kind), enough: remarks[0]?.enough }
}

const everyTenth = (time: number) => (number: number) => (number % 10 === 0 ? time : 0.01)

it('counts successes, failures and open requests, and has no warning after an ample warm-up', () => {
  expect(run(everyTenth(1000), { timeout: 5 })).toMatchObject({ success: 0.9, throughput: 9, unfinished: 5, kinds: [] })
})

it('has no warning without a warm-up if all requests take equally long', () => {
  expect(run(() => 20, { warmUp: 0 }).kinds).toEqual([])
})

describe('requests that outlast the warm-up', () => {
  it('make the times lower bounds, and the proposed run is enough', () => {
    const { kinds, enough } = run(everyTenth(60))
    expect(kinds).toEqual(['censored'])
    expect(run(everyTenth(60), enough)).toMatchObject({ kinds: [], meanLatency: expect.closeTo(6.009, 6) })
  })

  it('are found even if there is one, which began in the warm-up', () => {
    expect(run((number) => (number === 0 ? 1000 : 0.01)).kinds).toEqual(['censored'])
  })

  it('count as failed if they wait for a time-out', () => {
    expect(run(everyTenth(1000), { timeout: 80, overdue: 'lost' })).toMatchObject({ success: 0.9, kinds: [] })
  })

  it('count as failed if they hang', () => {
    expect(run(everyTenth(1000), { overdue: 'lost' })).toMatchObject({ success: 0.9, kinds: ['hanging'] })
  })
})

it('warns of a late outage whose requests still wait for their time-out', () => {
  expect(run((number) => (number < 1000 ? 0.01 : 1000), { timeout: 8, overdue: 'lost' }).kinds).toEqual(['censored'])
})

describe('a fixed number of requests', () => {
  it('has a warning if the warm-up drops the fast ones, but not if it drops none', () => {
    expect(run(everyTenth(20), { count: 150 }).kinds).toEqual(['short'])
    expect(run(() => 20, { count: 150 }).kinds).toEqual([])
  })

  it('has a warning if the run ends before the last one', () => {
    expect(run(() => 0.01, { total: 1101 }).kinds).toEqual(['censored'])
  })
})

it('refuses to end a request twice', () => {
  const account = new RequestAccount(new Simulation({ seed: '1' }))
  const since = account.begin()
  account.succeed(since)
  expect(() => account.fail(since)).toThrow('End each request once')
})

it('refuses to end a request with a time at which none began', () => {
  const sim = new Simulation({ seed: 'since' })
  const account = new RequestAccount(sim)
  sim.schedule(1, () => account.begin())
  sim.schedule(2, () => {})
  sim.run()
  expect(() => account.succeed(1.5)).toThrow('has no open request that began at t=1.5 s')
  expect(account.succeed(1 - 1e-15)).toBeUndefined()
})

it('has latencies that can be saved, cloned and compared without their run', () => {
  const { latencies } = new RequestAccount(new Simulation({ seed: '1' }))
  const plain = new Quantiles(latencies.name)
  expect(JSON.stringify(latencies)).toBe(JSON.stringify(plain))
  expect(structuredClone(latencies)).toEqual(structuredClone(plain))
  expect(latencies).toEqual(plain)
})
