import { describe, expect, it } from 'vitest'
import type { Model } from '../../../models/framework/model/definition.ts'
import raft from '../../../models/coordination/raft-election/model.ts'
import availability from '../../../models/network/availability/model.ts'
import { type PartOf, system } from '../../../models/parts/index.ts'
import { vocabularyOf } from '../levels/vocabulary.ts'
import { frame, type Framed } from './frame.ts'
import type { GivenQuestion } from './read-question.ts'

const usual = { seed: '1', confidence: 0.95, warmUp: 0, horizon: 100 }
const queue = {
  clients: { part: 'open-clients', rate: 3, calls: 'web' },
  web: { part: 'station', work: 'exponential(100ms)' },
}
const longQueue = { level: 'web.inside', to: 25 }
const surge = (when: string): string => `{kind: load, parts: [clients], by: 3, ${when}}`
const monthly = surge('every: exponential(30d), for: exponential(20s)')

function framed(faults: string, words: GivenQuestion, parts: Record<string, PartOf> = queue): Framed {
  const model = system({ name: 'test/faults', title: 'Faults', parts, faults: `[${faults}]` })
  return frame(vocabularyOf(model, {}), words, usual)
}

describe('a fault that too few paths would meet', () => {
  it('is refused with a question for each cause, which is not refused', () => {
    const once = surge('at: 20s, for: exponential(20s)')
    expect(() => framed(monthly, longQueue)).toThrow(
      `  all other causes: --set 'faults=none'\n  one load fault, which occurs once in 30 days (divide the probability by that time): --set 'faults=[${once}]' --period 200s`,
    )
    expect(framed(once, { ...longQueue, within: 200 }).framing.within).toBe(200)
  })

  it.each<[string, Partial<GivenQuestion>]>([
    [monthly, { within: '1min', warmUp: 0 }],
    [monthly, { before: 'web.inside == 0' }],
    [surge('every: uniform(50s, 1000s), for: 20s'), { within: '1min', warmUp: 0 }],
    ['{kind: partition, part: web, every: 1min, for: 1s}', {}],
    ['{kind: churn, part: web, up: exponential(1d), down: 1min, silent: true}', { within: '1y' }],
  ])('is refused: %s, %o', (fault, words) => {
    expect(() => framed(fault, { ...longQueue, ...words })).toThrow('Too few paths would meet a fault')
  })

  it('is refused if it is one of the network', () => {
    const model = system({ name: 'test/faults', title: 'Faults', parts: queue, network: {} })
    const delay = '[{kind: delay, by: 1s, every: exponential(30d), for: 20s}]'
    const vocabulary = vocabularyOf(model, { 'network.latency': '1ms', 'network.faults': delay })
    expect(() => frame(vocabulary, longQueue, usual)).toThrow(
      "'network.faults=[{kind: delay, by: 1s, at: 20s, for: 20s}]'",
    )
  })

  it('counts the hosts that churn, also where their sites are drawn', () => {
    const web = { ...queue.web, copies: 6 }
    const parts = { clients: { ...queue.clients, calls: 'pick' }, pick: { part: 'balancer', calls: 'web' }, web }
    const faults = '[{kind: churn, zone: site1, up: exponential(30d), down: 20s}]'
    const model = system({ name: 'test/faults', title: 'Faults', parts, faults, network: {} })
    const ofZone = vocabularyOf(model, { 'network.topology': 'line(2)', 'network.linkLatency': '1ms' })
    expect(() => frame(ofZone, { ...longQueue, within: 60 }, usual)).toThrow('once in 10 days')
    const churn = '[{kind: churn, role: servers, up: exponential(30d), down: 20s}]'
    const ofRole = vocabularyOf(raft as unknown as Model, {
      servers: 5,
      crashAfter: 'unlimited',
      'network.latency': '5ms',
      'network.faults': churn,
    })
    expect(() => frame(ofRole, { level: 'network.dropped', to: 50, within: 60 }, usual)).toThrow('once in 6 days')
  })

  it('is refused if it begins after the run', () => {
    expect(() => framed(surge('at: 1h, for: 20s'), longQueue)).toThrow('Give a --period above 1h.')
  })

  it('is refused if it takes down all hosts at once, but not if it cannot change the level', () => {
    const besideChurn = (fault: string): Framed => {
      const faults = `[{kind: churn, hosts: all, up: exponential(1d), down: 1min}, {${fault}, every: exponential(300d), for: 1min}]`
      const words = { level: 'hosts.down', to: 5, before: 'hosts.down == 0' }
      return frame(vocabularyOf(availability as unknown as Model, { faults }), words, usual)
    }
    expect(() => besideChurn('kind: crash, hosts: all')).toThrow('one crash fault')
    expect(() => besideChurn('kind: loss, probability: 1')).not.toThrow()
  })

  it('does not matter in parts that have no connection to the level', () => {
    const parts = { ...queue, others: { ...queue.clients, calls: 'api' }, api: queue.web }
    expect(() => framed(monthly, { level: 'api.inside', to: 25, before: 'api.inside == 0' }, parts)).not.toThrow()
  })
})

describe('a frequent fault', () => {
  it('is met at a random point of its cycle', () => {
    const { framing, excursions } = framed(surge('every: 40s, for: 20s'), longQueue)
    expect(framing.excursion!.skipped).toBeGreaterThanOrEqual(Math.floor(60 * excursions!.perSecond))
  })

  it('is followed within a time', () => {
    const words = { ...longQueue, within: '1min', warmUp: 0 }
    expect(() => framed(surge('every: exponential(1min), for: 20s'), words)).not.toThrow()
  })
})

it('begins paths all over a cycle of the load, whose peak enough of them meet', () => {
  const clients = { ...queue.clients, rate: 'steps(2/s for 20s, 5/s for 20s, repeat)' }
  const { framing } = framed('', longQueue, { ...queue, clients })
  // A busy period begins at the rate r (1 - r / 10): 32 times in the first half, and 50 times in the second.
  expect(framing.excursion!.skipped / 82).toBeCloseTo(1, 1)
})
