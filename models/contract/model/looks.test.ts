import { expect, it } from 'vitest'
import { system } from '../../parts/index.ts'
import { simulate } from '../../simulate.ts'

/** Independent observations in a minute in which no request fails. */
function looks(web: object, limiter: object = {}): number | undefined {
  const parts = {
    clients: { part: 'open-clients', rate: '10/s', calls: 'limiter' },
    limiter: { part: 'rate-limiter', burst: 1000, ...limiter, calls: 'web' },
    web: { part: 'station', servers: 2, work: '10ms', queueLimit: 100, ...web },
  }
  const model = system({ name: 'test/looks', title: 'Looks', parts })
  return simulate(model, { parameters: {}, seed: 'looks', replication: 0, warmUp: 0, horizon: 60 }).looks
}

it('takes the time scale of a system from its arrivals, and not from a limit or from a time that has no effect', () => {
  expect(looks({})).toBe(600)
  expect(looks({}, { rate: '1/min' })).toBe(600)
})

it('counts the same time once it has an effect', () => {
  expect(looks({ maxServers: 4, keepAlive: '30s' })).toBe(2)
})

it('counts a batch of tasks as one observation, however far away the horizon is', () => {
  const parts = { agents: { part: 'agents', tasks: 1, turns: 1, calls: 'llm' }, llm: { part: 'station', work: '10ms' } }
  const model = system({ name: 'test/batch', title: 'Batch', parts })
  expect(simulate(model, { parameters: {}, seed: 'looks', replication: 0, warmUp: 0, horizon: 3600 }).looks).toBe(1)
})
