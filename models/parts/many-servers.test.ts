import { describe, expect, it } from 'vitest'
import { Simulation } from '../../engine/index.ts'
import { balancing, definePolicy, discipline } from '../framework/policies/index.ts'
import { simulate, startPolicy } from '../framework/index.ts'
import { system } from './index.ts'

// A user's policy that builds on a built-in one is asked about every job or server, and so is the reference for its shortcuts.
function run(parts: object, more: object = {}, parameters = {}) {
  const model = system({ name: 'test/many', title: 'Many servers', parts, ...more } as never)
  const { responses, events } = simulate(model, { parameters, warmUp: 0, horizon: 3 })
  return { events, latency: responses['clients.meanLatency'], wait: responses['web.meanWait'] }
}

describe.each(['srpt', 'least-attained', 'priority', 'shortest-first', 'lifo', 'earliest-deadline'] as const)(
  '%s',
  (name) => {
    it.each([
      ['exponential work', { work: 'exponential(50ms)' }],
      ['constant work', { work: '50ms' }],
      ['a quantum', { work: 'exponential(50ms)', quantum: '7ms' }],
      ['a cost of preemption', { work: 'exponential(50ms)', preemptionCost: '1ms' }],
      ['work that crowding slows down', { work: 'exponential(50ms)', crowding: 0.001 }],
    ])('preempts the same jobs as a ranking of all of them, with %s', (_, keys) => {
      const under = (policy: unknown) =>
        run({
          clients: { part: 'open-clients', rate: 900, priority: 'empirical(0 1, 1 1)', calls: 'retry' },
          retry: { part: 'retry', attempts: 1, timeout: '150ms', cancels: 'all', calls: 'web' },
          web: { part: 'station', servers: 40, preempts: true, quantum: '1s', discipline: policy, ...keys },
        })
      const found = under(name)
      expect(found.wait).toBeGreaterThan(0)
      expect(under(definePolicy(discipline, { start: (context) => discipline.builtIn[name].start(context) }))).toEqual(
        found,
      )
    })
  },
)

const crashes = { faults: [{ kind: 'crash', part: 'web.3', at: '1s', for: '500ms' }] }
const rollout = {
  faults: [{ kind: 'rollout', part: 'web', at: '500ms', startUp: '200ms', maxSurge: 1, maxUnavailable: 0 }],
}

describe.each(['least-loaded', 'least-work-left', 'random', 'round-robin', 'best-of-3', 'peak-ewma'] as const)(
  '%s',
  (name) => {
    it.each<[string, object, object?, object?, object?]>([
      ['equal weights', {}],
      ['weights', { weights: '5:1:2' }],
      ['weights that are fractions', { weights: '0.3:1' }],
      ['its own calls as the load', { load: 'own-calls', weights: '1:2' }],
      ['few connections', { maxConnections: 1, wait: '1s', weights: '1:2' }],
      ['backups', { backups: 3, attempts: 2, weights: '1:2' }],
      [
        'an ejection and a slow start',
        { attempts: 2, maxFails: 1, ejectionTime: '300ms', slowStart: '400ms' },
        crashes,
      ],
      ['a rollout, which shifts the weights', { weights: '5:1:2' }, rollout],
      ['a short ejection', { maxFails: 1, ejectionTime: '100us', slowStart: '1s' }, crashes],
      ['work that ends as a job arrives', {}, {}, {}, { work: '31.25ms' }],
      ['a network', { weights: '1:2' }, { network: {} }, { 'network.latency': '2ms' }],
    ])('picks the same servers as a look at all of them, with %s', (_, keys, more, parameters, web) => {
      const arrivals = web && { part: 'closed-clients', number: 30, think: '15.625ms' }
      const under = (policy: unknown) =>
        run(
          {
            clients: { ...(arrivals ?? { part: 'open-clients', rate: 700 }), calls: 'spray' },
            spray: { part: 'balancer', policy: 'random', calls: 'balancer' },
            // A time-out makes both follow their calls.
            balancer: { part: 'balancer', copies: 2, policy, timeout: '10s', load: 'all-jobs', ...keys, calls: 'web' },
            web: { part: 'station', copies: 40, work: 'exponential(50ms)', ...web },
          },
          more,
          parameters,
        )
      expect(under(definePolicy(balancing, { start: (context) => balancing.builtIn[name].start(context) }))).toEqual(
        under(name),
      )
    })
  },
)

it.each(['random', 'round-robin', 'best-of-2'])('%s sees that a model changes a list of its own in place', (name) => {
  const settings = { isEven: false, distinctSamples: true } as never
  const { choose } = startPolicy(new Simulation({ seed: '1' }), balancing, name, { name, settings })
  const servers = Array.from({ length: 40 }, (_, id) => ({ id, weight: 1, inside: 0, load: 0 }))
  const chosen = () => Array.from({ length: 1000 }, () => choose(servers as never, {} as never).id)
  expect(chosen()).toContain(39)
  servers.pop()
  servers[0]!.weight = 38
  const after = chosen()
  expect(after).not.toContain(39)
  expect(after.filter((id) => id === 0).length).toBeGreaterThan(400)
})
