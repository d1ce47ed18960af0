import { describe, expect, it } from 'vitest'
import { system } from '../../../parts/index.ts'
import { defaultWindows } from '../../model/plan.ts'
import { shortRun } from '../../model/laws.ts'
import { resolveParameters } from '../../model/resolve.ts'
import type { System } from '../../model/description.ts'

const clients = { part: 'open-clients', rate: '95/s', calls: 'web' }
const web = { part: 'station', work: 'exponential(10ms)' }

/** From when to when a system is measured unless somebody says otherwise. */
function windowOf(parts: System['parts'], faults: System['faults'] = 'none') {
  const model = system({ name: 'test/pace', title: 'Pace', parts, faults, run: { horizon: 100, replications: 10 } })
  return defaultWindows(model, [resolveParameters(model, {}).values])[0]!
}

it('a system is run for as long as its busiest queue takes to settle', () => {
  // M/M/1: 1 / (sqrt(100) - sqrt(95))^2 = 15.6 s.
  const { warmUp, horizon } = windowOf({ clients, web })
  expect(horizon - warmUp).toBeGreaterThan(40 * 15.5)
  expect(horizon - warmUp).toBeLessThan(40 * 17)
  expect(windowOf({ clients: { ...clients, rate: '50/s' }, web })).toEqual({ warmUp: 0, horizon: 100 })
})

it('and for twenty failures of parts that go down again and again', () => {
  const calm = { clients: { ...clients, rate: '1/s' }, web: { ...web, copies: 4 } }
  const churn = { kind: 'churn', part: 'web', up: 'exponential(99s)', down: 'exponential(1s)' } as const
  // One in 25 s of four copies.
  const { warmUp, horizon } = windowOf(calm, [churn])
  expect(horizon - warmUp).toBe(500)
})

it('and for longer than a cache keeps what it has, at another part of that time in each replication', () => {
  const cache = { part: 'cache', timeToLive: '2min', calls: 'web' }
  expect(windowOf({ clients: { ...clients, rate: '1/s', calls: 'cache' }, cache, web })).toEqual({
    warmUp: 180,
    horizon: 480,
    turn: 120,
  })
})

describe('the default run of a system', () => {
  function defaultRun(parts: System['parts'], faults: System['faults'] = 'none') {
    const model = system({ name: 'test/pace', title: 'Pace', parts, faults })
    const { values, resolved } = resolveParameters(model, {})
    const window = defaultWindows(model, [values])[0]!
    const remark = (of = window): string | undefined => shortRun(model.laws!, resolved, of)[0]?.text
    return { ...window, remark, overloads: model.overloads!(resolved, window.horizon) }
  }
  const usual = { warmUp: 60, horizon: 660 }
  const few = { ...clients, rate: '4/min' }
  const slow = { part: 'station', servers: 24, work: 'exponential(5min)' }

  it.each<[string, System['parts'], number]>([
    // 300 s (1 + 1 / (24 (1 - sqrt(20 / 24))^2)) = 1946 s.
    ['the queue of web', { clients: few, web: slow }, 1946],
    ['the queue of web', { clients: few, web: { ...slow, room: 1000 } }, 1640],
    ['the service time of web', { clients: few, web: { ...slow, servers: 10 } }, 300],
    [
      'the service time of web',
      { clients: { ...few, calls: 'limit' }, limit: { part: 'rate-limiter', calls: 'web' }, web: slow },
      300,
    ],
    ['the waves of clients', { clients: { part: 'closed-clients', think: '1h', calls: 'web' }, web }, 3600],
    ['the waves of clients', { clients: { part: 'closed-clients', number: 1, think: '1h', calls: 'web' }, web }, 3600],
    [
      'the cycle time of clients',
      { clients: { part: 'closed-clients', number: 1, think: 'exponential(1h)', calls: 'web' }, web },
      3600,
    ],
    [
      'the cycle time of clients',
      { clients: { part: 'closed-clients', number: 240, think: 0, calls: 'web' }, web: slow },
      3000,
    ],
    [
      'the sessions of clients',
      { clients: { part: 'sessions', rate: '1/min', requests: 11, think: '1min', calls: 'web' }, web },
      600,
    ],
  ])('covers %s, for which 11 minutes are too short', (what, parts, lasts) => {
    const { warmUp, horizon, remark } = defaultRun(parts)
    expect(warmUp).toBeGreaterThanOrEqual(2 * lasts)
    expect(horizon - warmUp).toBeGreaterThanOrEqual(4 * lasts)
    expect(remark()).toBeUndefined()
    expect(remark(usual)).toContain(`short for ${what}`)
  })

  it('sees twenty arrivals, however seldom they come', () => {
    expect(defaultRun({ clients: { ...clients, rate: '1/h' }, web })).toMatchObject({ warmUp: 60, horizon: 72_060 })
  })

  it('begins after the time-out that lost messages run into', () => {
    const retry = { part: 'retry', timeout: '10min', calls: 'link' }
    const behind = (loss: number): System['parts'] => ({
      clients: { ...few, calls: 'retry' },
      retry,
      link: { part: 'remote', loss, calls: 'web' },
      web,
    })
    expect(defaultRun(behind(0.01)).warmUp).toBe(600)
    expect(defaultRun(behind(0))).toMatchObject(usual)
  })

  it('has at most 100,000 jobs where it is longer than ten usual runs', () => {
    const { horizon, remark } = defaultRun({ clients: { ...few, rate: '4.7/min' }, web: slow })
    expect((horizon * 4.7) / 60).toBeCloseTo(100_000, -4.5)
    expect(remark()).toContain('Use a warm-up')
  })

  it('covers the jobs of a queue that no run can settle, and advises no absurd length', () => {
    const { horizon, remark } = defaultRun({ clients: { ...few, rate: '4.7999/min' }, web: slow })
    expect(horizon).toBe(3900)
    expect(remark()).toContain('No run of a practical length is long enough.')
  })

  it.each([
    ['4/min', 20],
    ['3.8/min', 19],
    ['4.01/min', 20],
  ])('is overloaded at %s on %d servers, however slowly its backlog grows', (rate, servers) => {
    const { overloads, remark } = defaultRun({ clients: { ...few, rate }, web: { ...slow, servers } })
    expect(overloads).toMatchObject([{ part: 'web' }])
    expect(overloads[0]!.isHidden).toBeUndefined()
    expect(remark()).toBeUndefined()
  })

  it('does not hide a single fault in a long warm-up', () => {
    const run = defaultRun({ clients: few, web: slow }, [{ kind: 'crash', part: 'web', at: '2min', for: '1min' }])
    expect(run).toMatchObject({ warmUp: 0, terminating: true })
  })
})
