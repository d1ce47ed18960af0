import { describe, expect, it } from 'vitest'
import { simulate } from '../../framework/model/simulate.ts'
import { system } from '../index.ts'

/** What a system with given parameters answers between two times, s. */
function responses(
  model: ReturnType<typeof system>,
  parameters: Readonly<Record<string, string | number>>,
  from: number,
  to: number,
) {
  return simulate(model, { seed: 'published', replication: 0, warmUp: from, horizon: to, parameters }).responses
}

describe('a system that broke', () => {
  it('survives an outage when its capacity is that of all attempts: Bronson and others, HotOS 2021', () => {
    const model = system({
      name: 'cases/retry-storm',
      title: 'Retries keep a database full that was slow for a while',
      parts: {
        clients: { part: 'open-clients', rate: '120/s', calls: 'retry' },
        retry: { part: 'retry', attempts: 2, timeout: '1s', backoff: 'none', calls: 'database' },
        database: { part: 'station', servers: 12, work: 'exponential(40ms)' },
      },
      faults: [{ kind: 'slow', part: 'database', by: 10, at: '1min', for: '20s' }],
    })
    // The database does 300 queries a second.
    const success = (rate: number, attempts: number): number =>
      responses(model, { 'clients.rate': rate, 'retry.attempts': attempts }, 170, 180)['clients.success']!
    for (const [rate, attempts] of [
      [240, 1],
      [120, 2],
      [80, 3],
    ] as const)
      expect(success(rate, attempts)).toBeGreaterThan(0.99)
    for (const [rate, attempts] of [
      [160, 2],
      [120, 3],
    ] as const)
      expect(success(rate, attempts)).toBeLessThan(0.01)
  })

  it('sends most requests to the server that fails at once: Site Reliability Engineering, chapter 20', () => {
    const model = system({
      name: 'cases/failing-server',
      title: 'One of ten servers fails',
      parts: {
        clients: { part: 'open-clients', rate: '400/s', calls: 'balancer' },
        balancer: { part: 'balancer', policy: 'least-loaded', calls: 'web' },
        web: { part: 'station', copies: 10, servers: 8, work: 'exponential(50ms)' },
      },
      faults: [{ kind: 'fail', part: 'web.3', share: '100%', at: '0s' }],
    })
    const lost = (rate: number, policy: string): number =>
      1 -
      responses(model, { 'clients.rate': rate, 'balancer.policy': policy }, 5, 5 + 10_000 / rate)['clients.success']!
    // With 10 000 requests, the share is known to 2 percentage points.
    for (const rate of [100, 800]) expect(Math.abs(lost(rate, 'random') - 0.1)).toBeLessThan(0.02)
    for (const [rate, share] of [
      [100, 0.19],
      [200, 0.37],
      [400, 0.61],
      [800, 0.79],
    ] as const)
      expect(Math.abs(lost(rate, 'least-loaded') - share)).toBeLessThan(0.02)
  })

  it('does not recover from a long burst when jobs that wait make work slower: Huang and others, OSDI 2022', () => {
    const model = system({
      name: 'cases/garbage-collection',
      title: 'The more requests wait, the longer each takes',
      parts: {
        clients: { part: 'open-clients', rate: '280/s', calls: 'service' },
        service: { part: 'station', servers: 4, room: 1_000_000, work: 'exponential(10ms)', crowding: '0.02%' },
      },
      faults: [{ kind: 'load', part: 'clients', by: 2, at: '1min', for: '10s' }],
    })
    const throughput = (intensity: number, room: number, from = 150): number =>
      responses(model, { intensity, 'service.room': room }, from, from + 10)['clients.throughput']!
    expect(throughput(0.5, 1_000_000)).toBeGreaterThan(250)
    expect(throughput(1.5, 1_000_000, 400)).toBeLessThan(50)
    expect(throughput(3, 1000)).toBeGreaterThan(250)
  })
})
