import { describe, expect, it } from 'vitest'
import type { PlainValue } from '../../framework/model/definition.ts'
import { simulate } from '../../framework/model/simulate.ts'
import model from './model.ts'

type Setting = Record<string, PlainValue>

/** Twenty hosts, at two sites in turn. */
const small = {
  nodes: 20,
  keys: 0,
  successors: 4,
  'network.topology': 'line(2)',
  'network.linkLatency': '1ms',
  'network.place': 'in-turn',
}

/** No churn of its own. A round takes 2 s, and each node looks up a key every 5 s. */
const running = { protocol: 'running', churn: false, stabilisePeriod: 2, lookupInterval: 5, lookups: 1e9 }

function result(faults: string, more: Setting, warmUp = 0, horizon = Infinity) {
  const parameters = { ...small, 'network.faults': `[${faults}]`, ...more }
  return simulate(model, { parameters, seed: 'crashes', replication: 0, warmUp, horizon })
}

const run = (...given: Parameters<typeof result>) => result(...given).responses as Record<string, number>

/** Four standard errors of a share of independent lookups. */
const expectShare = (found: number | undefined, share: number, lookups: number) =>
  expect(Math.abs(found! - share)).toBeLessThan(4 * Math.sqrt((share * (1 - share)) / lookups))

const levels = ['latency', 'flows', 'packets']
const styles = ['iterative', 'recursive']

describe('a static ring', () => {
  const even = { placement: 'even', successors: 19, lookups: 1000, arrivalRate: 100 }

  it.each(levels)(
    'has lost the keys of hosts that are down, and finds the next live node, at the level %s',
    (level) => {
      const { lostShare, failedShare, timeouts } = run('{kind: crash, pick: 5}', { ...even, 'network.level': level })
      expectShare(lostShare, 5 / 20, 1000)
      expect(failedShare).toBe(0)
      expect(timeouts).toBeGreaterThan(0)
    },
  )

  it.each([false, true])('adds crashed hosts to failed ones, with stabilised = %s', (stabilised) => {
    // All hosts restart at 1 s, and the quarter that has failed stays dead.
    const more = { ...even, virtualNodes: 2, failedFraction: 0.25, stabilised, lookups: 2000 }
    expectShare(run('{kind: crash, for: 1s}', more, 10).lostShare, 0.25, 1000)
  })

  it.each(['{kind: crash, pick: 5, for: 2s}', '{kind: partition, groups: [site1, rest], for: 2s}'])(
    'is whole again after %s',
    (faults) => {
      expect(run(faults, { ...even, lookups: 2000 }, 15)).toMatchObject({ timeouts: 0, failedShare: 0, lostShare: 0 })
    },
  )

  it.each(styles)('leaves out the open %s lookups of a host that crashes, however short that is', (style) => {
    // All lookups begin within 0.2 s, and a message takes 1 s. Only those that need none end before the crash.
    const slow = { style, lookups: 100, arrivalRate: 1000, 'network.accessLatency': '500ms', deadline: 100 }
    const { meanLatency, failedShare } = run('{kind: crash, at: 500ms, for: 1ms}', slow)
    expect([meanLatency, failedShare]).toEqual([0, 0])
  })

  it('fails the lookups that are due while all hosts are down', () => {
    expectShare(run('{kind: crash, at: 5s, for: 5s}', { ...even, lookups: 1e9 }, 0, 20).failedShare, 5 / 20, 2000)
  })
})

describe('a maintained ring', () => {
  const outage = '{kind: crash, pick: 5, at: 20s, for: 40s}'

  it.each(levels.flatMap((level) => styles.map((style) => [level, style])))(
    'lacks the nodes of hosts that are down, and is right again after they have joined: %s, %s',
    (level, style) => {
      const more = { ...running, style: style!, 'network.level': level! }
      // A join takes a few milliseconds.
      expect(run(outage, more, 0, 100).livingNodes).toBeCloseTo(20 - (5 * 40) / 100, 2)
      const right = { failedShare: 0, misledShare: 0, deadShare: 0 }
      expect(run(outage, more, 50, 59)).toMatchObject({ ...right, livingNodes: 15 })
      expect(run(outage, more, 90, 100)).toMatchObject({ ...right, livingNodes: 20 })
    },
  )

  it('gets no notice of a crash, even if departures are graceful', () => {
    const [silent, graceful] = ['silent', 'graceful'].map((departure) =>
      result(outage, { ...running, departure }, 0, 100),
    )
    expect(graceful!.fingerprint).toBe(silent!.fingerprint)
  })

  it('runs as without faults if a crash picks no host', () => {
    const more = { churnRate: 0.2, stabilisePeriod: 2, arrivalRate: 2 }
    expect(result('{kind: crash, pick: 0}', more, 0, 60).fingerprint).toBe(result('', more, 0, 60).fingerprint)
  })

  it('is up for the share of the time that the churn of its hosts gives', () => {
    const churn = '{kind: churn, up: exponential(30s), down: exponential(10s), start: steady}'
    // Over 1000 s the mean has a standard deviation of 0.24. A join that meets a dead node takes a time-out.
    expect(Math.abs(run(churn, running, 0, 1000).livingNodes! - 15)).toBeLessThan(1)
  })

  it('is founded anew after all hosts have been down', () => {
    const faults = '{kind: crash, at: 10s, for: 10s}'
    expect(run(faults, running, 11, 19)).toMatchObject({ livingNodes: 0, failedShare: 1 })
    expect(run(faults, running, 80, 100)).toMatchObject({ livingNodes: 20, failedShare: 0, misledShare: 0 })
  })

  it('ends its run if no host ever restarts', () => {
    expect(result('{kind: crash, at: 1s}', { ...running, lookups: 100 }).stop).toBe('stopped')
  })

  it('gives up a join when its host crashes again', () => {
    // A message takes 1 s, so the host is never up for long enough.
    const slow = { ...running, stabilisePeriod: 20, 'network.accessLatency': '500ms' }
    expect(run('{kind: churn, hosts: [0], up: 1s, down: 100ms}', slow, 2, 60).livingNodes).toBe(19)
  })

  it('lets the sessions of its own churn run on through crashes', () => {
    // Each host is in a session until 100 s and from 200 s on, or else in between. All are down from 50 s to 150 s.
    const waves = { ...running, churn: true, lifetime: 100, downtime: 100 }
    const faults = '{kind: crash, at: 50s, for: 100s}'
    expect(run(faults, waves, 51, 149).livingNodes).toBe(0)
    expect(run(faults, waves, 160, 199).livingNodes).toBe(10)
    expect(run(faults, waves, 220, 249).livingNodes).toBe(20)
  })

  it('has half the nodes of its own churn while half the hosts are down', () => {
    const sessions = { ...running, churn: true, nodes: 40, lifetime: 'exponential(50s)', downtime: 'exponential(50s)' }
    // Twenty hosts are each online for half the time. Over 1000 s their mean has a standard deviation of 0.5.
    expect(Math.abs(run('{kind: crash, sites: [site2]}', sessions, 500, 1500).livingNodes! - 10)).toBeLessThan(2)
  })

  it('places the newcomers of a churnRate on hosts that are up', () => {
    const more = { churnRate: 0.05, stabilisePeriod: 2, arrivalRate: 2, lookups: 1e9 }
    const responses = run('{kind: crash, sites: [site2]}', more, 100, 300)
    expect(responses).toMatchObject({ 'network.bytesBetweenSites': 0, 'network.drops': 0 })
  })

  it('heals after a partition that is shorter than a time-out', () => {
    const faults = '{kind: partition, groups: [site1, rest], at: 10s, for: 400ms}'
    expect(run(faults, running, 60, 100)).toMatchObject({ failedShare: 0, misledShare: 0 })
  })

  it('stays split after a long partition, and warns of it', () => {
    const faults = '{kind: partition, groups: [site1, rest], at: 10s, for: 100s}'
    const { responses, remarks } = result(faults, { ...running, nodes: 60, successors: 10 }, 200, 300)
    // Each ring has half the nodes, and so the true owner of a key is in the other for half of the lookups.
    expectShare(responses['wrongShare']!, 0.5, 1200)
    expect(remarks).toContainEqual(expect.objectContaining({ text: expect.stringContaining('stay split') }))
  })
})
