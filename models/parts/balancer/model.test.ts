import { describe, expect, it } from 'vitest'
import { Simulation } from '../../../engine/index.ts'
import { answer } from '../../framework/systems/calls/service.ts'
import { Balancer, copies, Job, type Service, Station, system } from '../index.ts'
import { callsAt, type Sent } from '../testing/calls-at.ts'
import { resolveParameters } from '../../framework/model/resolve.ts'
import { simulate } from '../../framework/model/simulate.ts'
import { ownParameters } from './parameters.ts'
import type { ParameterValues } from '../../framework/parameters/parameter.ts'

/** Stations that no job leaves in time. */
const stations = (sim: Simulation, count: number): ReturnType<typeof copies<Station>> =>
  copies('web', count, (name) => new Station(sim, { name, work: '1h' }))

/**
 * Sends jobs to a balancer.
 * @returns how many are inside each station afterwards
 */
function spread(options: object, count: number, sent: readonly Sent[]): number[] {
  let members: readonly Station[] = []
  const balancer = (sim: Simulation): Balancer => {
    const web = stations(sim, count)
    members = web.members
    return new Balancer(sim, { name: 'balancer', ...options, calls: web })
  }
  callsAt(balancer, sent, 100)
  return members.map(({ inside }) => inside)
}

const times = (count: number): number[] => Array.from({ length: count }, (_, i) => i / count)

describe('a balancer', () => {
  it('fills its stations evenly when it takes turns or calls the least loaded', () => {
    expect(spread({ policy: 'round-robin' }, 3, times(30))).toEqual([10, 10, 10])
    expect(spread({ policy: 'least-loaded' }, 3, times(30))).toEqual([10, 10, 10])
    // It looks at all there are.
    expect(spread({ policy: 'best-of-2' }, 2, times(30))).toEqual([15, 15])
  })

  it('prefers none of those that are equally loaded', () => {
    const counts = [0, 0, 0]
    const balancer = (sim: Simulation): Balancer => {
      const count = (name: string): Service => {
        const place = Number(name.at(-1)) - 1
        return { name, inside: 0, call: () => (counts[place]!++, answer(undefined)) }
      }
      return new Balancer(sim, { name: 'balancer', policy: 'least-loaded', calls: copies('web', 3, count) })
    }
    callsAt(balancer, times(300))
    // 100 each, with a standard deviation of 8.
    for (const count of counts) expect(Math.abs(count - 100)).toBeLessThan(30)
  })

  it('looks at stations that differ', () => {
    // The least loaded of two among four: six pairs, of which three have the first and two more the second.
    // All the others likewise: sets of so many with the first, with the second but not the first, and so on.
    for (const [policy, sets] of [
      ['best-of-2', [3, 2, 1, 0]],
      ['best-of-3', [6, 3, 1, 0, 0]],
      ['best-of-5', [15, 5, 1, 0, 0, 0, 0]],
    ] as const) {
      const sim = new Simulation({ seed: '1' })
      const calls = sets.map((_, inside) => ({ name: `web.${inside + 1}`, inside, call: () => answer(undefined) }))
      const balancer = new Balancer(sim, { name: 'balancer', policy, calls })
      const chosen = sets.map(() => 0)
      for (let i = 0; i < 2000; i++) chosen[balancer.pick(new Job(i, 0)).inside]! += 1 / 2000
      const all = sets.reduce((sum: number, each) => sum + each, 0)
      for (const [i, each] of sets.entries())
        if (each === 0) expect(chosen[i]).toBe(0)
        else expect(Math.abs(chosen[i]! - each / all)).toBeLessThan(0.05)
    }
  })

  it('calls the only one there is, and fails where there is none', () => {
    const ends = [1, 0].map((count) =>
      callsAt((sim) => new Balancer(sim, { name: 'balancer', calls: stations(sim, count) }), [0]),
    )
    expect(ends).toEqual([[[3600, undefined]], [[0, 'down']]])
  })

  it('has inside it what is inside all that it calls', () => {
    const sim = new Simulation({ seed: '1' })
    const balancer = new Balancer(sim, { name: 'balancer', calls: stations(sim, 2) })
    for (let i = 0; i < 5; i++) sim.spawn(balancer.call(new Job(i, 0)))
    sim.run(1)
    expect(balancer.inside).toBe(5)
  })

  it('weights each in its order, and begins with the first weight again', () => {
    const [a = 0, b = 0, c = 0] = spread({ policy: 'round-robin', weights: '1:8' }, 3, times(1000))
    expect(b).toBeGreaterThan(700)
    expect(Math.abs(a - c)).toBeLessThan(60)
    expect(() => spread({ weights: '3:0' }, 2, [])).toThrow(
      'balancer.weights is "3:0": expected numbers > 0 separated by colons, such as 3:1.',
    )
  })

  it('sends equal keys the same way, and moves none but to who joins', () => {
    let moved = 0
    for (const seed of ['1', '2', '3', '4']) {
      const sim = new Simulation({ seed })
      const web = stations(sim, 8)
      const balancer = new Balancer(sim, { name: 'balancer', policy: 'hash', calls: web })
      const owners = (): string[] =>
        Array.from({ length: 1000 }, (_, key) => {
          const before = web.members.map(({ inside }) => inside)
          sim.spawn(balancer.call(Object.assign(new Job(key, 0), { key })))
          sim.run(sim.now + 0.001)
          return web.members.find(({ inside }, i) => inside > before[i]!)!.name
        })
      const first = owners()
      expect(owners()).toEqual(first)
      web.add()
      const changed = owners().filter((owner, key) => owner !== first[key])
      expect(new Set(changed)).toEqual(new Set(['web.9']))
      moved += changed.length / 1000 / 4
    }
    expect(Math.abs(moved - 1 / 9)).toBeLessThan(0.03)
  })

  it('leaves out who is to be avoided, unless all are', () => {
    const sim = new Simulation({ seed: '1' })
    const web = stations(sim, 2)
    const balancer = new Balancer(sim, { name: 'balancer', policy: 'round-robin', calls: web })
    const [one, two] = web.members as [Station, Station]
    const send = (): void => {
      for (let i = 0; i < 4; i++) sim.spawn(balancer.call(new Job(i, 0)))
      sim.run(sim.now + 0.001)
    }
    balancer.avoid(one, true)
    send()
    expect([one.inside, two.inside]).toEqual([0, 4])
    balancer.avoid(two, true)
    send()
    expect([one.inside, two.inside]).toEqual([2, 6])
    balancer.avoid(one, false)
    send()
    expect([one.inside, two.inside]).toEqual([6, 6])
  })
})

describe.each(ownParameters.policy.choices!)('a balancer with the policy %s', (policy) => {
  const model = system({
    name: 'test/policies',
    title: 'A balancer that is not the only caller of its servers',
    parts: {
      clients: { part: 'open-clients', rate: 300, keys: 50, calls: 'balancer' },
      others: { part: 'open-clients', rate: 50, calls: 'random' },
      random: { part: 'balancer', policy: 'random', calls: 'web' },
      balancer: { part: 'balancer', policy, calls: 'web' },
      web: { part: 'station', copies: 6, servers: 1, work: 'exponential(10ms)' },
    },
  })
  const latency = (parameters: ParameterValues) =>
    simulate(model, { parameters, seed: '1', replication: 0, warmUp: 0, horizon: 0.3 }).responses['clients.meanLatency']

  it('is told that a setting has no effect only if it has none', () => {
    const changes = { load: 'own-calls', smooth: true, distinctSamples: false, decay: '1ms', points: 3 }
    const before = latency({})
    expect(before).toBeGreaterThan(0)
    const misjudged = Object.entries(changes).filter(([name, value]) => {
      const changed = { [`balancer.${name}`]: value }
      const ineffective = model.idle!(resolveParameters(model, changed).values)
      return ineffective.some((one) => one.name in changed) && latency(changed) !== before
    })
    expect(misjudged).toEqual([])
  })
})
