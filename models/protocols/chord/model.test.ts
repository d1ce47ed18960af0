import { describe, expect, it } from 'vitest'
import independent from '../../p2p/chord/model.ts'
import { simulate } from '../../framework/index.ts'
import model from './model.ts'
import { fingerStart, isBetween, size } from './ring.ts'

type Keys = Record<string, string | number>

const run = (parameters: Keys, warmUp: number, horizon: number, replication = 0) =>
  simulate(model, { parameters, warmUp, horizon, replication }).responses

const quick = { nodes: 16, stabilisePeriod: 'uniform(1s, 3s)', fingerPeriod: '1s', arrivalRate: 1 }

it('takes intervals clockwise and without their ends', () => {
  expect([3, 4, 5, 9].map((x) => isBetween(x, 3, 5))).toEqual([false, true, false, false])
  expect([3, 4, 5, 9, 0].map((x) => isBetween(x, 5, 3))).toEqual([false, false, false, true, true])
  expect([3, 4].map((x) => isBetween(x, 3, 3))).toEqual([false, true])
  expect(fingerStart(size - 1, 2)).toBe(3)
})

it.each([0, 5])('answers without a message if it is alone, with a join phase of %s s', (joinPhase) => {
  const responses = run({ ...quick, nodes: 1, joinPhase }, 0, 20)
  expect([responses.meanHops, responses.wrongShare, responses['network.bytesSent']]).toEqual([0, 0, 0])
})

it('misleads lookups while nodes join, and none afterwards', () => {
  expect(run({ ...quick, joinPhase: 10 }, 0, 10).wrongShare).toBeGreaterThan(0)
  expect(run({ ...quick, joinPhase: 10 }, 60, 80).wrongShare).toBe(0)
})

it.each([
  ['half of the nodes crash', 8, '{kind: crash, pick: 8, at: 5s}'],
  ['they come back', 8, '{kind: crash, pick: 8, at: 5s, for: 20s}'],
  ['a node restarts before its only predecessor notices', 1, '{kind: crash, pick: 1, at: 5s, for: 1ms}'],
  ['all nodes restart at once', 8, '{kind: crash, at: 5s, for: 1s}'],
])('repairs all tables after %s', (_, successors, fault) => {
  const responses = run({ ...quick, successors, 'network.faults': `[${fault}]` }, 120, 150)
  expect([responses.wrongShare, responses.timeouts, responses['network.timeouts']]).toEqual([0, 0, 0])
})

describe('beside p2p/chord on the same network', () => {
  const replications = 16
  const shared = { nodes: 200, successors: 16, 'network.latency': 'uniform(10ms, 90ms)' }
  const metrics = { meanHops: 'meanHops', 'lookup.meanLatency': 'meanLatency', timeouts: 'timeouts' } as const

  /** The mean of one value for each ring, and the variance of that mean. */
  function estimate(values: number[]): [mean: number, variance: number] {
    const mean = values.reduce((sum, x) => sum + x, 0) / replications
    return [mean, values.reduce((sum, x) => sum + (x - mean) * (x - mean), 0) / (replications - 1) / replications]
  }

  // The models draw different rings, so their means differ by chance. They must agree within 3.65 standard errors of
  // the difference, the 99.9 % interval of Student's t with 30 degrees of freedom. `widest` keeps that interval narrow.
  it.each([
    { failed: 0, widest: 0.05 },
    { failed: 0.3, widest: 0.25 },
  ])(
    'has the same hops, latency and time-outs if a share of $failed has failed',
    { timeout: 120_000 },
    ({ failed, widest }) => {
      const faults = failed === 0 ? '[]' : `[{kind: crash, pick: ${failed * shared.nodes}, at: 1ms}]`
      const own = { ...shared, stabilisePeriod: '1000h', fingerPeriod: '1000h', 'network.faults': faults }
      const other = {
        ...shared,
        failedFraction: failed,
        routing: 'fingers-and-successors',
        attempts: 1,
        keys: 0,
      } as const
      const pairs = Array.from({ length: replications }, (_, replication) => ({
        ours: run({ ...own, arrivalRate: 0.05 }, 10, 70, replication),
        theirs: simulate(independent, { parameters: { ...other, lookups: 500 }, replication }).responses,
      }))
      for (const [name, theirName] of Object.entries(metrics)) {
        const [mean, variance] = estimate(pairs.map(({ ours }) => ours[name as keyof typeof metrics]!))
        const [expected, itsVariance] = estimate(pairs.map(({ theirs }) => theirs[theirName]!))
        const halfWidth = 3.65 * Math.sqrt(variance + itsVariance)
        expect(Math.abs(mean - expected), `${name}`).toBeLessThanOrEqual(halfWidth)
        expect(halfWidth, `${name}`).toBeLessThanOrEqual(widest * expected)
      }
      expect(pairs.flatMap(({ ours, theirs }) => [ours.wrongShare, theirs.wrongShare]).filter(Boolean)).toEqual([])
    },
  )
})
