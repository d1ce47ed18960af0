import { describe, expect, it } from 'vitest'
import { idleSettings } from '../../framework/model/idle.ts'
import { resolveParameters } from '../../framework/model/resolve.ts'
import type { PlainValue } from '../../framework/parameters/parameter.ts'
import { simulate } from '../../framework/model/simulate.ts'
import model from './model.ts'

const run = (parameters: Record<string, PlainValue>, replication = 0) =>
  simulate(model, {
    parameters: { keys: 0, lookups: 2000, ...parameters },
    seed: 'behaviour',
    replication,
    warmUp: 0,
    horizon: Infinity,
  }).responses

describe('a Chord ring', () => {
  it('warns that it has fewer time-outs than table III only in the setting of that table', () => {
    const ring = { nodes: 20, keys: 0, lookups: 5, churnRate: 0.01, 'network.latency': '1ms' }
    const warns = (refresh: object) =>
      simulate(model, {
        parameters: { ...ring, ...refresh },
        seed: 'behaviour',
        replication: 0,
        warmUp: 0,
        horizon: 10,
      }).remarks?.some(({ subject }) => subject === 'refresh') === true
    const setting = { refresh: 'one entry', join: 'announced', departure: 'graceful' }
    expect([warns(setting), warns({ refresh: 'one entry' }), warns({})]).toEqual([true, false, false])
  })

  it('answers every lookup at once when it has a single node', () => {
    expect(run({ nodes: 1, keys: 100 })).toMatchObject({
      meanHops: 0,
      meanLatency: 0,
      messages: 0,
      keysMax: 100,
      keylessShare: 0,
    })
  })

  it('takes no hop or one in a ring of two', () => {
    const { meanHops, p99Hops } = run({ nodes: 2, placement: 'even' })
    expect(p99Hops).toBe(1)
    expect(Math.abs(meanHops! - 0.5)).toBeLessThan(0.05)
  })

  it('gives the same paths to both styles, and the recursive one fewer messages and a shorter wait', () => {
    const iterative = run({ nodes: 500, latency: 'constant(10ms)' })
    const recursive = run({ nodes: 500, latency: 'constant(10ms)', style: 'recursive' })
    expect(recursive['meanHops']).toBe(iterative['meanHops'])
    expect(iterative['meanLatency']).toBeCloseTo(0.02 * iterative['meanHops']!, 9)
    expect(recursive['messages']).toBeLessThan(iterative['messages']!)
    expect(recursive['meanLatency']).toBeLessThan(iterative['meanLatency']!)
  })

  it('holds the latency to the messages: with constant delays each message of the origin is waited for', () => {
    const { messages, meanLatency } = run({
      nodes: 500,
      latency: 'constant(10ms)',
      style: 'recursive',
      destination: 'owner',
    })
    expect(meanLatency).toBeCloseTo(0.01 * messages!, 9)
  })

  it('has longer paths and more time-outs the more nodes have failed', () => {
    const runs = [0, 0.2, 0.4].map((failedFraction) =>
      run({ nodes: 500, routing: 'fingers-and-successors', failedFraction }),
    )
    for (const metric of ['meanHops', 'timeouts', 'meanLatency', 'lostShare']) {
      const values = runs.map((responses) => responses[metric]!)
      expect(values).toEqual(values.toSorted((a, b) => a - b))
      expect(new Set(values).size).toBe(3)
    }
  })

  it('has neither time-outs nor stuck lookups once it has stabilised, and shorter paths than before', () => {
    const before = run({ nodes: 500, failedFraction: 0.5 })
    const after = run({ nodes: 500, failedFraction: 0.5, stabilised: true })
    expect(after).toMatchObject({ timeouts: 0, unansweredShare: 0 })
    expect(after['meanHops']).toBeLessThan(before['meanHops']!)
    // The keys are gone all the same.
    expect(after['lostShare']).toBe(before['lostShare'])
  })

  it('gets stuck with a successor list of one entry when half of the nodes fail', () => {
    expect(run({ nodes: 500, failedFraction: 0.5, successors: 1 })['unansweredShare']).toBeGreaterThan(0.1)
  })

  it('spreads keys more evenly over hosts with more positions, and most evenly over evenly spaced ones', () => {
    const loads = [1, 5, 20].map(
      (virtualNodes) => run({ nodes: 200, keys: 20_000, virtualNodes, lookups: 1 })['keysMax']!,
    )
    expect(loads).toEqual(loads.toSorted((a, b) => b - a))
    expect(run({ nodes: 200, keys: 20_000, placement: 'even', lookups: 1 })['keysMax']).toBeLessThan(150)
  })

  it('stores the same keys whatever is looked up', () => {
    const few = run({ keys: 5000, lookups: 1 })
    const many = run({ keys: 5000, lookups: 3000 })
    expect([few['keysP99'], few['keysMax'], few['keylessShare']]).toEqual([
      many['keysP99'],
      many['keysMax'],
      many['keylessShare'],
    ])
  })

  it('has no load without keys', () => {
    expect(run({})).toMatchObject({ keysMean: 0, keysP99: null, keylessShare: null })
  })

  it('answers lookups that walk back under churn, hardly ever wrongly, and runs into more dead nodes the faster they leave', () => {
    const churn = { nodes: 300, successors: 12, routing: 'fingers-and-successors', lookups: 4000, arrivalRate: 4 }
    const runs = [0.02, 0.2].map((churnRate) => run({ ...churn, churnRate, walkBack: 'always' }))
    expect(runs.map(({ unansweredShare }) => unansweredShare)).toEqual([0, 0])
    // Table III of the ToN paper has at most 16 failures in 10 000 lookups.
    for (const { wrongShare } of runs) expect(wrongShare).toBeLessThan(0.0016)
    expect(runs[1]!['timeouts']).toBeGreaterThan(3 * runs[0]!['timeouts']!)
    expect(runs[1]!['meanHops']).toBeGreaterThan(runs[0]!['meanHops']!)
  })

  it('goes on answering in a ring of a handful of nodes under churn', () => {
    expect(run({ nodes: 3, churnRate: 0.01, lookups: 500, arrivalRate: 1 })['meanLatency']).toBeGreaterThan(0)
  })

  it('is built by its own protocol: nodes that join one after the other find their places and fill their tables', () => {
    const built = { protocol: 'running', churn: false, lookupInterval: 10, nodes: 200, lookups: 1500, successors: 8 }
    const joined = simulate(model, {
      parameters: { keys: 0, ...built, lookups: 1e9, joinPhase: 300 },
      seed: 'behaviour',
      replication: 0,
      warmUp: 2000,
      horizon: 2075,
    }).responses
    expect(joined).toMatchObject({ failedShare: 0, misledShare: 0, deadShare: 0, livingNodes: 200, timeouts: 0 })
    const complete = run(built)
    expect(Math.abs(joined['meanHops']! / complete['meanHops']! - 1)).toBeLessThan(0.05)
  })

  it('counts the bytes of its rounds exactly where nothing else happens', () => {
    // Every 30 s: a request, a reply with predecessor and 4 successors, and a notice that names the sender. Fingers are left alone.
    const quiet = { protocol: 'running', churn: false, nodes: 50, successors: 4, stabilisePeriod: 'constant(30s)' }
    const { responses } = simulate(model, {
      parameters: { keys: 0, ...quiet, fingerRounds: 255, lookupInterval: 1e12 },
      seed: 'behaviour',
      replication: 0,
      warmUp: 45,
      horizon: 3045,
    })
    expect(responses['bandwidth']).toBeCloseTo((3 * 20 + 6 * 4) / 30, 9)
    expect(responses['maintenanceBandwidth']).toBe(responses['bandwidth'])
  })

  it('by default gives the old owner of a key until the predecessor of a new node has stabilised', () => {
    const { wrongShare } = run({ nodes: 1000, churnRate: 0.4, lookups: 40_000, arrivalRate: 10 })
    // A node lives for 2500 s, and waits for the rest of a period of 15 to 45 s: E[T²] / 2 E[T] = 16.25 s.
    expect(wrongShare! / (16.25 / 2500)).toBeCloseTo(1, 0)
  })

  it('goes on answering while nodes come and go after heavy-tailed lifetimes', () => {
    const sessions = {
      protocol: 'running',
      nodes: 150,
      downtime: 'exponential(10min)',
      lookupInterval: 60,
      lookups: 3000,
      walkBack: 'always',
    }
    for (const lifetime of ['weibull(0.5, 300s)', 'pareto(1.5, 200s)', 'empirical(60s 0.5, 1200s 0.5)']) {
      const { meanHops, failedShare, timeouts, deadShare, livingNodes } = run({ ...sessions, lifetime })
      expect(meanHops!).toBeGreaterThan(2)
      expect(failedShare!).toBeLessThan(0.02)
      expect(timeouts!).toBeGreaterThan(0)
      expect(deadShare!).toBeGreaterThan(0)
      expect(livingNodes!).toBeLessThan(150)
    }
  })

  it('mends itself although whole successor lists die between two rounds', () => {
    const { responses } = simulate(model, {
      parameters: {
        keys: 0,
        protocol: 'running',
        nodes: 120,
        successors: 4,
        lookupInterval: 100,
        lookups: 1e9,
        lifetime: 'exponential(500s)',
        downtime: 'exponential(500s)',
        stabilisePeriod: 'constant(200s)',
      },
      seed: 'behaviour',
      replication: 0,
      warmUp: 10_000,
      horizon: 20_000,
    })
    expect(responses['livingNodes']).toBeGreaterThan(50)
    expect(responses['unansweredShare']).toBeLessThan(0.1)
  })
})

describe.each([{ latency: '50ms' }, { 'network.latency': '50ms' }])('with %j', (latency) => {
  it('a ring of one answers every lookup', () => {
    expect(run({ ...latency, nodes: 1, lookups: 20 })).toMatchObject({ failedShare: 0, meanHops: 0 })
  })

  it('a lookup gives up at a dead owner too', () => {
    const ring = { nodes: 2, placement: 'even', failedFraction: 0.5, destination: 'owner', atDead: 'give up' }
    expect(run({ ...latency, ...ring, lookups: 100 })['unansweredShare']).toBe(1)
  })

  it('a join that fails is repeated, so that the ring does not drain', () => {
    const ring = { nodes: 200, churnRate: 0.4, successors: 1, arrivalRate: 1, lookups: 2000 }
    // The time average of the random walk has a standard deviation of sqrt(2 x 0.4 x 2000 / 3) = 23 nodes.
    expect(run({ ...latency, ...ring })['livingNodes']).toBeGreaterThan(200 - 3 * 23)
  })

  it('quick joins leave wrong answers behind unless lookups walk back', () => {
    const joins = { nodes: 128, keys: 0, protocol: 'running', churn: false, joinPhase: 60, lookupInterval: 10 }
    const wrongWith = (walkBack: string) => {
      const parameters = { ...latency, ...joins, lookups: 1e6, destination: 'owner', walkBack }
      return simulate(model, { parameters, seed: 'joins', replication: 0, warmUp: 180, horizon: 200 }).responses[
        'wrongShare'
      ]
    }
    // Without the walk, a round adds one node to each run of newcomers, which takes many more than four rounds.
    expect(wrongWith('never')).toBeGreaterThan(0.1)
    expect(wrongWith('always')).toBe(0)
  })
})

it.each([
  ['arrivalRate', { protocol: 'running', arrivalRate: 5 }],
  ['stabilisePeriod', { stabilisePeriod: '5s' }],
])('says where %s has no effect', (name, given) => {
  expect(idleSettings(model, [resolveParameters(model, given).values])).toMatchObject([{ name }])
})

it('warns of hosts that leave in waves', () => {
  const parameters = { nodes: 20, keys: 0, protocol: 'running', lifetime: '100s', downtime: '50s' }
  const { remarks } = simulate(model, { parameters, seed: 'waves', replication: 0, warmUp: 0, horizon: 10 })
  expect(remarks).toContainEqual(expect.objectContaining({ subject: 'lifetime' }))
})

it('has formulas for churn only where the successor list keeps the ring whole', () => {
  const churn = { protocol: 'running', lifetime: 'exponential(120s)', stabilisePeriod: 'exponential(5s)' }
  const formulasWith = (successors: number) => {
    const { resolved } = resolveParameters(model, { ...churn, fingersPerRound: 'unlimited', successors })
    return [model.theory!.deadShare!(resolved), model.theory!.misledShare!(resolved)]
  }
  expect(formulasWith(1)).toEqual([undefined, undefined])
  expect(formulasWith(8)).toEqual([expect.any(Number), 2 / 27])
})

it.each([
  ['exponential(1h)', true],
  ['exponential(1min)', false],
])('with lifetimes of a minute and a downtime of %s, a warning that the ring shrinks is %s', (downtime, warns) => {
  const parameters = { protocol: 'running', nodes: 32, lifetime: 'exponential(1min)', downtime }
  const { remarks = [] } = simulate(model, { parameters, seed: 'offline', replication: 0, warmUp: 0, horizon: 10 })
  expect(remarks.some(({ subject }) => subject === 'downtime')).toBe(warns)
})

describe('a lookup with several attempts', () => {
  it('meets the dead nodes of a lookup that takes the next-best entry, one in each attempt', () => {
    const ring = { nodes: 200, failedFraction: 0.3, lookups: 300 }
    const nextBest = run(ring)
    const again = run({ ...ring, atDead: 'give up', attempts: 100 })
    expect(again).toMatchObject({ failedShare: 0, timeouts: nextBest['timeouts'], meanHops: nextBest['meanHops'] })
    // Each dead node costs a pause too, and the hops that are repeated.
    expect(again['meanLatency']).toBeGreaterThan(nextBest['meanLatency']! + 0.5 * nextBest['timeouts']!)
    const failed = [1, 2, 3].map((attempts) => run({ ...ring, atDead: 'give up', attempts })['failedShare']!)
    expect(failed[0]! > failed[1]! && failed[1]! > failed[2]! && failed[2]! > 0).toBe(true)
  })

  it.each([{ walkBack: 'never' }, { 'network.latency': '10ms' }])(
    'outlasts the wrong answers of stale tables with %j',
    (form) => {
      // No node leaves, so that repeated requests on a network do not slow down the repairs.
      const joins = { protocol: 'running', churn: false, nodes: 40, joinPhase: 200, stabilisePeriod: '5s', ...form }
      const [once, often] = [1, 30].map((attempts) => run({ ...joins, lookupInterval: 4, lookups: 1000, attempts }))
      expect(once!['wrongShare']).toBeGreaterThan(0.005)
      expect(often!['wrongShare']).toBe(0)
    },
  )
})
