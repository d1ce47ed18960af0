import { describe, expect, it } from 'vitest'
import { system } from '../../../parts/index.ts'
import { simulate } from '../../model/simulate.ts'
import { resolveParameters } from '../../model/resolve.ts'
import type { System } from '../../model/description.ts'

function modelOf(parts: System['parts'], faults: System['faults'] = 'none') {
  return system({ name: 'test/overload', title: 'Overload', parts, faults })
}

/** What is known beforehand, and what a run says. */
function told(parts: System['parts'], faults?: System['faults']): { before: unknown[]; after: string[] } {
  const model = modelOf(parts, faults)
  const before = model.overloads!(resolveParameters(model, {}).resolved)
  const run = { parameters: {}, seed: 'overload', replication: 0, warmUp: 0, horizon: 60 }
  const { remarks = [] } = simulate(model, run)
  return {
    before: before.map(({ part, comes, does, needs }) => [part, comes, does, Number(needs.toPrecision(3))]),
    after: remarks.flatMap(({ kind, text }) => (kind === 'short' ? [] : text)),
  }
}

const clients = { part: 'open-clients', rate: '100/s' }

describe('a part that is overloaded', () => {
  it('is a queue with too few consumers', () => {
    const { before, after } = told({
      clients: { ...clients, calls: 'mails' },
      mails: { part: 'queue', calls: 'senders' },
      senders: { part: 'station', servers: 8, work: 'exponential(50ms)' },
    })
    expect(before).toEqual([['mails', 100, 20, 5]])
    expect(after).toEqual([
      expect.stringMatching(/^mails is overloaded: \d+ jobs .* mails\.consumers=6 would be enough\./),
    ])
  })

  it('is the one at the end of the calls, though others fill up before it', () => {
    const { before, after } = told({
      clients: { ...clients, calls: 'balancer' },
      balancer: { part: 'balancer', calls: 'web' },
      web: { part: 'station', copies: 2, servers: 2, work: '10ms', calls: { to: 'database', times: 2 } },
      database: { part: 'station', work: '6ms' },
    })
    expect(before).toEqual([['database', 200, 166.66666666666666, 1.2]])
    expect(after).toEqual([
      expect.stringMatching(/^web is overloaded, because database is: .* database\.servers=2 would be enough\./),
    ])
  })

  it('is not looked for behind a queue, which answers at once', () => {
    const { before, after } = told({
      clients: { ...clients, calls: 'web' },
      web: { part: 'station', work: '20ms', calls: 'mails' },
      mails: { part: 'queue', calls: 'senders' },
      senders: { part: 'station', work: '40ms' },
    })
    expect(before).toEqual([
      ['web', 100, 50, 2],
      // As many as come once web can do its load.
      ['mails', 100, 25, 4],
      ['senders', 100, 25, 4],
    ])
    expect(after).toEqual([
      expect.stringMatching(/^web is overloaded: .* web\.servers=3, and senders\.servers=5 would be enough\./),
      expect.stringMatching(/^mails is overloaded: .* mails\.consumers=7, and senders\.servers=5 would be enough\./),
    ])
  })

  it('is the one that is full by itself, also where that comes and goes', () => {
    const shop = {
      clients: { ...clients, calls: 'web' },
      web: { part: 'station', servers: 8, work: '10ms', calls: [{ to: 'pool', share: 0.3 }] },
      pool: { part: 'bulkhead', size: 4, calls: 'database' },
      database: { part: 'station', work: '20ms' },
    }
    const { before, after } = told(shop, [{ kind: 'load', part: 'clients', by: 5, at: '40s', for: '20s' }])
    expect(before).toEqual([['database', 150, 50, 3]])
    expect(after).toContainEqual(
      expect.stringMatching(/^web is overloaded, because database is: .* database\.servers=4 would be enough\./),
    )
  })

  it('is none where nobody knows how much is cached, kept back or given up', () => {
    const slow = { part: 'station', work: '1s' }
    for (const between of [
      { part: 'cache', calls: 'server' },
      { part: 'rate-limiter', rate: 1, calls: 'server' },
      { part: 'retry', timeout: '5ms', cancels: 'all', calls: 'server' },
    ]) {
      const model = modelOf({ clients: { ...clients, calls: 'between' }, between, server: slow })
      expect(model.overloads!(resolveParameters(model, {}).resolved)).toEqual([])
    }
  })

  it('is known behind a part that sends jobs to several services, too', () => {
    const before = (between: System['parts'][string]) =>
      told({
        clients: { ...clients, calls: 'pool' },
        pool: { part: 'bulkhead', size: 2, calls: 'between' },
        between: { calls: ['fast', 'slow'], ...between },
        fast: { part: 'station', servers: 100, work: '20ms' },
        slow: { part: 'station', servers: 100, work: '80ms' },
      }).before
    // All wait for the slow one; each for one of both; three of four for the slow one.
    expect(before({ part: 'fan-out' })).toEqual([['pool', 100, 25, 8]])
    expect(before({ part: 'balancer', policy: 'round-robin' })).toEqual([['pool', 100, 40, 5]])
    expect(before({ part: 'balancer', policy: 'round-robin', weights: '1:3' })).toEqual([['pool', 100, 2 / 0.065, 6.5]])
    // Whoever is slow is called less often, and how much less is not known.
    expect(before({ part: 'balancer', policy: 'least-loaded' })).toEqual([])
  })

  it('is full for clients who wait, once answers take more than three times as long as they could', () => {
    const before = (number: number, more?: System['parts'][string], faults?: System['faults']) => {
      const closed = { part: 'closed-clients', number, think: '930ms', calls: 'web', ...more }
      const web = { part: 'station', servers: 100, work: '20ms', calls: 'database' }
      const model = modelOf({ clients: closed, web, database: { part: 'station', work: '50ms' } }, faults)
      return model.overloads!(resolveParameters(model, {}).resolved)
    }
    // N x 50 ms - 930 ms beyond the knee: 170 ms of 22 clients, and 220 ms of 23, where 70 ms are possible.
    expect(before(22)).toEqual([])
    const [found, ...others] = before(23)
    expect(others).toEqual([])
    expect(found).toMatchObject({ part: 'database', comes: 23, does: 20, enough: 2, isClosed: true })
    // N x 50 ms - 310 ms while they think for a third of the time.
    const hurry: System['faults'] = [{ kind: 'load', part: 'clients', by: 3, at: '40s', for: '20s' }]
    expect(before(10, undefined, hurry)).toEqual([])
    expect(before(11, undefined, hurry)).toMatchObject([{ part: 'database', from: 40, until: 60, isClosed: true }])
    // They are there to keep it busy.
    expect(before(23, { part: 'closed-clients', think: '0s' })).toEqual([])
  })

  it('is told of once where clients wait for their answers, of whom as many wait at the end as at all times', () => {
    const closed = { part: 'closed-clients', number: 200, think: '1s', calls: 'web' }
    const { before, after } = told({ clients: closed, web: { part: 'station', work: '20ms' } })
    expect(before).toEqual([['web', 200 / 1.02, 50, 3.92]])
    expect(after).toEqual([])
  })

  it('is none where clients without think time keep it busy, unless they leave their jobs behind', () => {
    const closed = { part: 'closed-clients', number: 200, think: '0s', calls: 'web' }
    const web = { part: 'station', servers: 2, work: 'exponential(100ms)' }
    expect(told({ closed, web })).toEqual({ before: [], after: [] })
    expect(told({ closed, web, open: { ...clients, rate: '1/s', calls: 'web' } }).after).toEqual([])
    const retry = { part: 'retry', timeout: '2s', calls: 'web' }
    expect(told({ closed: { ...closed, calls: 'retry' }, retry, web }).after[0]).toMatch(/^web is overloaded/)
  })

  it('is none for clients of whom nobody knows how long they wait', () => {
    const model = modelOf({
      clients: { part: 'closed-clients', number: 100, think: '1s', calls: 'web' },
      web: { part: 'station', work: '20ms', holds: false, calls: 'cache' },
      cache: { part: 'cache', calls: 'database' },
      database: { part: 'station', servers: 100, work: '10s' },
    })
    expect(model.overloads!(resolveParameters(model, {}).resolved)).toEqual([])
  })

  it('is one, too, where jobs are refused or given up and not kept waiting', () => {
    for (const between of [
      { part: 'station', servers: 200, work: '1ms', room: 200, calls: 'server' },
      { part: 'bulkhead', size: 50, wait: '1s', calls: 'server' },
      { part: 'circuit-breaker', calls: 'server' },
      { part: 'retry', timeout: '1s', cancels: 'queued', calls: 'server' },
    ]) {
      const server = { part: 'station', servers: 2, room: 20, work: '50ms' }
      const model = modelOf({ clients: { ...clients, calls: 'between' }, between, server })
      const found = model.overloads!(resolveParameters(model, {}).resolved)
      expect(found).toEqual([{ part: 'server', comes: 100, does: 40, places: 'server.servers', needs: 5, enough: 6 }])
    }
  })

  it('needs more servers, not more copies, where every copy gets every job', () => {
    const shards = { part: 'station', copies: 5, work: 'exponential(15ms)' }
    const advice = (between: System['parts'][string]): string | undefined =>
      told({ clients: { ...clients, calls: 'between' }, between: { ...between, calls: 'shards' }, shards }).after[0]
    // Each of 100 jobs a second takes 15 ms of each shard: 1.5 servers.
    expect(advice({ part: 'fan-out' })).toMatch(/ shards\.servers=2 would be enough\./)
    expect(advice({ part: 'fan-out', width: 5, picks: 'random' })).toMatch(/shards\.servers=2 or shards\.copies=10 /)
  })

  it('has enough connections only where callers seldom wait for one in vain', () => {
    const enough = (wait: string): number[] => {
      const model = modelOf({
        clients: { part: 'open-clients', rate: '40/s', calls: 'pool' },
        pool: { part: 'bulkhead', size: 4, wait, calls: 'database' },
        database: { part: 'station', servers: 50, work: 'exponential(120ms)' },
      })
      return model.overloads!(resolveParameters(model, {}).resolved).map((one) => one.enough)
    }
    // In M/M/7 with an offered load of 4.8, 0.28 exp(-2.2 x 100 / 120) = 5 % wait over 100 ms; in M/M/8, 1 %.
    expect(enough('10s')).toEqual([6])
    expect(enough('100ms')).toEqual([8])
  })

  it('needs the mean work of the classes that come to it', () => {
    const needs = (parts: System['parts']): number[] => {
      const web = { part: 'station', work: '4ms', byClass: { batch: { work: '50ms' } } }
      const model = modelOf({ ...parts, web })
      return model.overloads!(resolveParameters(model, {}).resolved).map((one) => Number(one.needs.toPrecision(3)))
    }
    // 75/s at 4 ms and 25/s at 50 ms, from one source or from two; 90/s and 10/s need 0.86 servers.
    expect(needs({ clients: { ...clients, class: 'read 75%, batch 25%', calls: 'web' } })).toEqual([1.55])
    expect(
      needs({
        people: { ...clients, rate: '75/s', calls: 'web' },
        jobs: { ...clients, rate: '25/s', class: 'batch', calls: 'web' },
      }),
    ).toEqual([1.55])
    expect(needs({ clients: { ...clients, class: 'read 90%, batch 10%', calls: 'web' } })).toEqual([])
  })

  it('has enough servers only where callers seldom give up', () => {
    const enough = (timeout: string): number[] => {
      const model = modelOf({
        clients: { part: 'open-clients', rate: '75/s', calls: 'retry' },
        retry: { part: 'retry', timeout, calls: 'api' },
        api: { part: 'station', servers: 4, work: 'exponential(60ms)' },
      })
      return model.overloads!(resolveParameters(model, {}).resolved).map((one) => one.enough)
    }
    // In M/M/5 at offered load 4.5, 0.76 exp(-0.5 t / 60 ms) wait longer than t: 2 % for 440 ms, about 0 for 10 s.
    expect(enough('10060ms')).toEqual([5])
    expect(enough('500ms')).toEqual([6])
  })
})

it('a part that has not recovered when the run ends says how long it has had', () => {
  const after = (rate: string): string[] =>
    told({ clients: { ...clients, rate, calls: 'web' }, web: { part: 'station', work: '10ms' } }, [
      { kind: 'partition', part: 'web', at: '10s', for: '10s' },
    ]).after
  // A backlog of 900 jobs drains at 10/s, one of 200 at 80/s.
  expect(after('90/s')).toContainEqual(expect.stringMatching(/^web has not recovered .* more than 40 s/))
  expect(after('20/s')).toEqual([])
})
