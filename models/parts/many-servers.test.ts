import { expect, it } from 'vitest'
import { balancing, definePolicy, discipline } from '../policies.ts'
import { simulate } from '../run-model.ts'
import { system } from './index.ts'

// A user's policy is asked about every job or server, and so is the reference for the shortcuts of the built-in ones.
const run = (parts: object) =>
  simulate(system({ name: 'test/many', title: 'Many servers', parts } as never), { warmUp: 0, horizon: 3 }).responses

it.each([
  ['exponential work', { work: 'exponential(50ms)' }],
  ['constant work', { work: '50ms' }],
  ['work that crowding slows down', { work: 'exponential(50ms)', crowding: 0.001 }],
])('preempts the same jobs under SRPT as a ranking of all of them, with %s', (_, keys) => {
  const under = (policy: unknown) =>
    run({
      clients: { part: 'open-clients', rate: 900, calls: 'retry' },
      retry: { part: 'retry', attempts: 1, timeout: '150ms', cancels: 'all', calls: 'pool' },
      pool: { part: 'station', servers: 40, preempts: true, discipline: policy, ...keys },
    })
  const { 'pool.meanWait': wait, 'clients.meanLatency': latency } = under('srpt')
  expect(wait).toBeGreaterThan(0)
  expect(under(definePolicy(discipline, (job) => job.remaining))).toMatchObject({
    'pool.meanWait': wait,
    'clients.meanLatency': latency,
  })
})

it.each(['jobs', 'own-calls'])('picks the same least-loaded server as a look at all of them, by %s', (load) => {
  const under = (policy: unknown) =>
    run({
      clients: { part: 'open-clients', rate: 700, calls: 'spray' },
      spray: { part: 'balancer', policy: 'random', calls: 'balancer' },
      balancer: { part: 'balancer', copies: 2, policy, ...(load === 'own-calls' && { load }), calls: 'web' },
      web: { part: 'station', copies: 40, work: 'exponential(50ms)' },
    })['clients.meanLatency']
  const scan = definePolicy(balancing, {
    start: ({ random }) => ({
      choose(servers) {
        const least = servers.reduce((low, { inside }) => Math.min(low, inside), Infinity)
        const tied = servers.filter(({ inside }) => inside === least)
        return tied[tied.length === 1 ? 0 : Math.floor(random.uniform01() * tied.length)]!
      },
    }),
  })
  expect(under('least-loaded')).toBe(under(scan))
})
