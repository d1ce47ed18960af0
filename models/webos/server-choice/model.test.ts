import { describe, expect, it } from 'vitest'
import type { PlainValue } from '../../framework/model/definition.ts'
import { simulate } from '../../framework/model/simulate.ts'
import model from './model.ts'

function run(parameters: Record<string, PlainValue>, horizon = 30) {
  return simulate(model, { parameters, seed: '1', replication: 0, warmUp: 0, horizon }).responses
}

describe('who picks the replica', () => {
  it('sends everybody to the nearest one, and makes all who have none near travel', () => {
    const idle = { arrivalRate: '0.5/s', sessionLength: 1, rttMain: '1s', rttNear: 0 }
    for (const policy of ['dns-alias', 'smart-client', 'smart-proxy'])
      expect(run({ ...idle, policy }, 100)['firstResponse']).toBeCloseTo(0.01, 9)
    expect(run({ ...idle, policy: 'central' }, 100)['firstResponse']).toBeCloseTo(2.01, 9)
  })

  it('has a resolver keep the replica that it was told, however busy that is', () => {
    const busy = { choice: 'random', arrivalRate: '150/s', resolvers: 1 }
    const time = (more: Record<string, PlainValue>) => run({ ...busy, ...more })['laterResponse']
    // One replica can do 100 per second, and all together 400.
    expect(time({ policy: 'dns-alias' })).toBeGreaterThan(1)
    expect(time({ policy: 'dns-alias', ttl: 0 })).toBeLessThan(0.2)
    expect(time({ policy: 'smart-client' })).toBeLessThan(0.2)
  })

  it('finds nobody when all are down, and whoever is up when clients look for themselves', () => {
    const down = { replicas: 1, failsAt: 0, arrivalRate: '20/s' }
    expect(run(down, 10)).toMatchObject({ firstResponse: null, served: 0 })
    expect(run({ ...down, replicas: 2 }, 10)).toMatchObject({ served: 1, lost: 0 })
  })

  it('loses nothing where the name server knows at once, and nobody keeps what it has said', () => {
    const known = { policy: 'dns-alias', failsAt: 0, detection: 0 }
    expect(run({ ...known, ttl: 0 })['lost']).toBe(0)
    expect(run({ ...known, ttl: '1min' })['lost']).toBeGreaterThan(100)
    // Each resolver has asked again by then.
    expect(run({ ...known, ttl: '10s' }, 60)['lost']).toBe(run({ ...known, ttl: '10s' }, 30)['lost'])
  })

  it('has a proxy learn once for all of its clients what each of them learns by himself', () => {
    const delayed = (policy: string) => run({ policy, failsAt: 0, clients: 100, clientTimeout: '10ms' })['delayed']!
    expect(delayed('smart-proxy')).toBeLessThan(5)
    expect(delayed('smart-client')).toBeGreaterThan(20)
  })
})

it('refuses requests that take no time', () => {
  expect(() => run({ service: 0 })).toThrow('service is 0: expected a duration > 0')
})
