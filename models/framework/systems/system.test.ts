import { expect, it } from 'vitest'
import { defineModel } from '../model/definition.ts'
import { Balancer, Cache, copies, OpenClients, Retry, Station, system } from '../../parts/index.ts'
import { simulate } from '../model/simulate.ts'

const run = { parameters: {}, seed: 'same', replication: 1, warmUp: 5, horizon: 65 }

it('is the same run whether it is described or written in code', () => {
  const described = system({
    name: 'test/described',
    title: 'Described',
    parts: {
      clients: { part: 'open-clients', rate: '200/s', keys: 'zipf(1000, 0.9)', calls: 'retry' },
      retry: { part: 'retry', attempts: 3, timeout: '100ms', calls: 'balancer' },
      balancer: { part: 'balancer', policy: 'least-loaded', calls: 'web' },
      web: { part: 'station', copies: 4, servers: 2, work: 'exponential(20ms)', calls: 'cache' },
      cache: { part: 'cache', size: 100, calls: 'database' },
      database: { part: 'station', servers: 8, work: 'erlang(4, 30ms)' },
    },
  })
  const written = defineModel({
    name: 'test/written',
    title: 'Written',
    source: 'None',
    parameters: {},
    metrics: {
      p99Latency: { unit: 's', doc: 'Latency.', quantile: 0.99 },
      utilisation: { unit: '1', doc: 'Of the web servers.' },
      tries: { unit: 'attempts', doc: 'Attempts.' },
    },
    run: { horizon: 1, replications: 1 },
    build(sim) {
      const database = new Station(sim, { name: 'database', servers: 8, work: 'erlang(4, 30ms)' })
      const cache = new Cache(sim, { name: 'cache', size: 100, calls: database })
      const web = copies(
        'web',
        4,
        (name) => new Station(sim, { name, servers: 2, work: 'exponential(20ms)', calls: cache }),
      )
      const balancer = new Balancer(sim, { name: 'balancer', policy: 'least-loaded', calls: web })
      const retry = new Retry(sim, { name: 'retry', attempts: 3, timeout: '100ms', calls: balancer })
      const clients = new OpenClients(sim, { name: 'clients', rate: 200, keys: 'zipf(1000, 0.9)', calls: retry })
      return () => ({
        p99Latency: clients.seen.p99Latency,
        utilisation: web.members[0]!.seen.utilisation,
        tries: retry.seen.tries,
      })
    },
  })
  const one = simulate(described, run)
  const other = simulate(written, run)
  expect(one.fingerprint).toBe(other.fingerprint)
  expect(other.responses).toEqual({
    p99Latency: one.responses['clients.p99Latency'],
    utilisation: one.responses['web.utilisation'],
    tries: one.responses['retry.tries'],
  })
  expect(other.responses['tries']).toBeGreaterThan(1)
})

it('refuses a key of a part that is nearly one of its parameters', () => {
  const parts = { clients: { part: 'open-clients', rate: 1, calls: 'web' }, web: { part: 'station', servrs: 3 } }
  expect(() => system({ name: 'test/slip', title: 'A slip', parts })).toThrow(
    'web has no "servrs". Did you mean "servers"?',
  )
})
