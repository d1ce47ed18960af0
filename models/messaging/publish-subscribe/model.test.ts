import { describe, expect, it } from 'vitest'
import { resolveParameters } from '../../framework/model/resolve.ts'
import type { PlainValue } from '../../framework/model/definition.ts'
import { simulate } from '../../framework/model/simulate.ts'
import model from './model.ts'

type Given = Record<string, PlainValue>

function run(parameters: Given, horizon = 1000) {
  return simulate(model, { parameters, seed: '1', replication: 0, warmUp: 0, horizon }).responses
}

describe('an event', () => {
  it('takes a message for each subscriber, for each node, or none of its own', () => {
    const given = { nodes: 20, subscribers: 5 }
    expect(run({ ...given, style: 'event-service' })['messagesPerEvent']).toBe(5)
    expect(run({ ...given, style: 'broadcast' })['messagesPerEvent']).toBe(20)
    const [rare, frequent] = ['0.1/s', '10/s'].map((eventRate) => run({ ...given, style: 'polling', eventRate }))
    expect(rare!['messageRate']).toBe(frequent!['messageRate'])
  })

  it('reaches the last subscriber when the sender has worked on all messages', () => {
    const { staleness, untilAll } = run({ subscribers: 4, sendTime: '1s', latency: '3s', eventRate: '0.0001/s' }, 1e5)
    expect(staleness).toBeCloseTo(2.5 + 3, 9)
    expect(untilAll).toBeCloseTo(4 + 3, 9)
  })
})

describe('a subscriber that polls', () => {
  const given = { style: 'polling', subscribers: 1, pollInterval: '10s', latency: '1s' }

  it('learns of an event within an interval plus the delay of the reply', () => {
    const { untilAll } = run({ ...given, eventRate: '0.01/s' }, 1e5)
    expect(untilAll).toBeGreaterThan(1)
    expect(untilAll).toBeLessThan(11)
  })

  it('first polls within one interval', () => {
    // A question and its reply in ten seconds.
    expect(run(given, 10)['messageRate']).toBeCloseTo(0.2, 12)
  })

  it('gets an empty reply when nothing has happened', () => {
    expect(run({ ...given, eventRate: '0.001/s' }, 1e5)['useless']).toBeGreaterThan(0.98)
    expect(run({ ...given, eventRate: '10/s' })['useless']).toBe(0)
  })

  it('waits for the replies to others when these take time', () => {
    const quick = run({ ...given, subscribers: 9 })['staleness']!
    expect(run({ ...given, subscribers: 9, sendTime: '1s' })['staleness']).toBeGreaterThan(quick + 0.9)
  })
})

describe('its parameters', () => {
  it('have no more subscribers than the nodes of a broadcast, and any number otherwise', () => {
    expect(() => resolveParameters(model, { style: 'broadcast', nodes: 5, subscribers: 6 })).toThrow(
      /subscribers = 6: expected at most/,
    )
    expect(resolveParameters(model, { style: 'polling', subscribers: 500 }).values['subscribers']).toBe(500)
  })
})
