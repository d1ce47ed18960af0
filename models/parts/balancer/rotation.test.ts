import { describe, expect, it } from 'vitest'
import { Simulation } from '../../../engine/index.ts'
import type { Tried } from '../../framework/systems/calls/job.ts'
import { answer } from '../../framework/systems/calls/service.ts'
import type { BalancedServer, BalancingPolicy } from '../../framework/policies/balancing.ts'
import { balancing, definePolicy } from '../../framework/policies/index.ts'
import { Balancer, copies, Job, Station } from '../index.ts'
import { ownParameters } from './parameters.ts'

/** Services called a, b, c and so on, and a balancer before them. */
function before(count: number, options: object) {
  const sim = new Simulation({ seed: '1' })
  const showWork = () => ({ left: { work: 0 }, lawOf: () => '', draw: () => 0 })
  const calls = [...'abcdefg']
    .slice(0, count)
    .map((name) => ({ name, inside: 0, call: () => answer(undefined), showWork }))
  const balancer = new Balancer(sim, { name: 'balancer', ...options, calls })
  /** The names of those that so many jobs go to. */
  const picks = (jobs: number, differs: Partial<Job> = {}): string =>
    Array.from({ length: jobs }, (_, key) => balancer.pick(Object.assign(new Job(key, 0), { key }, differs)).name).join(
      '',
    )
  return { sim, calls, balancer, picks }
}

const shareOf = (name: string, picks: string): number => (picks.split(name).length - 1) / picks.length
const tried = (avoids: Tried['avoids']): Tried => ({ avoids, balancer: undefined, services: [] })
const policies = ownParameters.policy.choices

describe('balancers before the same copies', () => {
  function twoBefore(options: object) {
    const sim = new Simulation({ seed: '1' })
    const calls = copies('web', 2, (name) => new Station(sim, { name, servers: 1, work: 'deterministic(1s)' }))
    const [one, other] = ['one', 'other'].map((name) => new Balancer(sim, { name, ...options, calls }))
    return { sim, calls, one: one!, other: other! }
  }
  const usedBy = (balancer: Balancer): string[] =>
    [...new Set(Array.from({ length: 50 }, () => balancer.pick(new Job(0, 0)).name))].sort()

  it('each have their own health checks, and all follow the copies that join and leave', () => {
    const { calls, one, other } = twoBefore({ policy: 'random' })
    one.avoid(calls.members[0]!, true)
    calls.remove()
    calls.add()
    expect([usedBy(one), usedBy(other)]).toEqual([['web.3'], ['web.1', 'web.3']])
  })

  it('each count their own calls', () => {
    const inside: number[] = []
    const policy = ([first]: BalancedServer[]): BalancedServer => (inside.push(first!.inside), first!)
    const { sim, one, other } = twoBefore({ policy, load: 'own-calls' })
    for (const balancer of [one, one, other]) sim.begin(balancer.call(new Job(0, 0)), undefined)
    expect(inside).toEqual([0, 1, 0])
  })

  it("each show a user's policy objects of their own", () => {
    const shown = new Set<BalancedServer>()
    const { one, other } = twoBefore({ policy: ([first]: BalancedServer[]) => (shown.add(first!), first!) })
    for (const balancer of [one, other, one, other]) balancer.pick(new Job(0, 0))
    expect(shown.size).toBe(2)
  })

  it('give the reply to ended', () => {
    const seen: unknown[] = []
    const ended: BalancingPolicy['ended'] = (...all) => void seen.push(all[3])
    const policy = definePolicy(balancing, { start: () => ({ choose: ([first]) => first!, ended }) })
    const { sim, other } = twoBefore({ policy })
    sim.begin(other.call(new Job(0, 0)), undefined)
    sim.run()
    expect(seen).toEqual([{ inside: 0, wait: 0, work: 1, note: undefined }])
  })
})

describe('balancers with the same services', () => {
  /** For each of 2100 balancers, the services of its first seven jobs. */
  function turnsOf(options: object): string[] {
    const { sim, calls } = before(3, { policy: 'random' })
    return Array.from({ length: 2100 }, (_, i) => {
      const balancer = new Balancer(sim, { name: `balancer${i}`, policy: 'round-robin', ...options, calls })
      return Array.from({ length: 7 }, () => balancer.pick(new Job(0, 0)).name).join('')
    })
  }

  it.each([
    [{}, 'abc'],
    [{ smooth: true }, 'abc'],
    [{ like: 'envoy' }, 'abc'],
    [{ weights: '5:1:1' }, 'aabacaa'],
    [{ weights: '0.25:0.125:0.125' }, 'abca'],
  ])('begin at every turn of the cycle equally often under %j, but for the first balancer', (options, cycle) => {
    const all = turnsOf(options)
    const from = (turn: number): string => cycle.repeat(4).slice(turn, turn + 7)
    expect(all[0]).toBe(from(0))
    expect(new Set(all).size).toBe(cycle.length)
    // Four standard deviations of a binomial share are at most 0.042.
    for (let turn = 0; turn < cycle.length; turn++)
      expect(Math.abs(all.filter((one) => one === from(turn)).length / 2100 - 1 / cycle.length)).toBeLessThan(0.042)
  })

  it.each([{ inStep: true }, { like: 'nginx' }, { like: 'haproxy' }])('stay in step under %j', (options) => {
    expect(new Set(turnsOf(options))).toEqual(new Set(['abcabca']))
  })
})

describe('weights', () => {
  it('are spread evenly over the turns of round-robin', () => {
    expect(before(3, { policy: 'round-robin', weights: '5:1:1' }).picks(14)).toBe('aabacaa'.repeat(2))
  })

  it.each(['random', 'least-loaded', 'best-of-2', 'hash', 'peak-ewma'])(
    'split idle servers 70:30 under %s',
    (policy) => {
      // The standard deviation is 0.015, and 0.035 with the ring of 200 points.
      expect(Math.abs(shareOf('a', before(2, { policy, weights: '70:30' }).picks(1000)) - 0.7)).toBeLessThan(0.1)
    },
  )

  it('divide the load that least-loaded compares', () => {
    const { balancer, calls } = before(3, { weights: '4:1:1' })
    for (let i = 0; i < 60; i++) (balancer.pick(new Job(i, 0)) as (typeof calls)[0]).inside++
    expect(calls.map(({ inside }) => inside)).toEqual([40, 10, 10])
  })

  it('must be one for each service beside a preset', () => {
    expect(() => before(3, { like: 'nginx', weights: '3:1' })).toThrow(
      'balancer.weights is 3:1: expected 3 numbers, one for each service that it calls.',
    )
  })
})

describe('the attempts of a caller', () => {
  it.each(policies)('go to each server once under %s, and then not to the last', (policy) => {
    for (const weights of ['1', '9:1']) {
      const list = tried('all')
      const { picks } = before(6, { policy, weights })
      const first = picks(5, { tried: list, key: 1 })
      expect(list.hasOthers).toBe(true)
      const all = first + picks(1, { tried: list, key: 1 })
      expect([new Set(all).size, list.hasOthers]).toEqual([6, false])
      expect(picks(1, { tried: list, key: 1 })).not.toBe(all.at(-1))
    }
  })

  it('may return to a server if they avoid only the last', () => {
    const { calls, picks } = before(3, {})
    calls[1]!.inside = 1
    calls[2]!.inside = 2
    expect(picks(4, { tried: tried('last') })).toBe('abab')
  })

  it('concern only the first balancer that they reach', () => {
    const list = tried('all')
    before(2, {}).picks(1, { tried: list })
    before(2, {}).picks(1, { tried: list })
    expect(list.services).toHaveLength(1)
  })
})

describe('the rotation', () => {
  it('has a backup only while no other server is healthy', () => {
    const { balancer, calls, picks } = before(3, { policy: 'round-robin', backups: 1 })
    expect(picks(4)).toBe('abab')
    balancer.avoid(calls[0]!, true)
    expect(picks(2)).toBe('bb')
    balancer.avoid(calls[1]!, true)
    expect(picks(2)).toBe('cc')
    expect(() => before(2, { backups: 2 })).toThrow('backups is 2: expected fewer than the 2 services that it calls.')
  })

  it('has all servers below the panic threshold, and not at it', () => {
    const { balancer, calls, picks } = before(4, { like: 'envoy' })
    for (const service of calls.slice(0, 2)) balancer.avoid(service, true)
    expect(new Set(picks(4))).toEqual(new Set('cd'))
    balancer.avoid(calls[2]!, true)
    expect(new Set(picks(4))).toEqual(new Set('abcd'))
  })

  it('is empty without a healthy server, if the balancer or the health check does not fail open', () => {
    for (const isOfBalancer of [true, false]) {
      const { balancer, calls, picks } = before(1, { failsOpen: !isOfBalancer })
      balancer.avoid(calls[0]!, true, isOfBalancer)
      expect([picks(1), balancer.seen.refused]).toEqual(['balancer', 1])
    }
  })

  it('raises the weight of a recovered server from the floor during its slow start', () => {
    const { sim, balancer, calls, picks } = before(2, { policy: 'round-robin', slowStart: '8s', slowStartFloor: '25%' })
    expect(picks(2)).toBe('ab')
    balancer.avoid(calls[1]!, true)
    balancer.avoid(calls[1]!, false)
    const shares = [1, 4, 8].map((time) => (sim.run(time), shareOf('b', picks(30))))
    expect(shares).toEqual([1 / 5, 1 / 3, 1 / 2])
  })

  it('starts a copy slowly that joins', () => {
    const sim = new Simulation({ seed: '1' })
    const web = copies('web', 1, (name) => new Station(sim, { name, work: '1h' }))
    const balancer = new Balancer(sim, { name: 'balancer', slowStart: '1min', calls: web })
    web.add()
    for (let i = 0; i < 22; i++) sim.spawn(balancer.call(new Job(i, 0)))
    sim.run(1)
    expect(web.members.map(({ inside }) => inside)).toEqual([20, 2])
  })
})
