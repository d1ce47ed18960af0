import { describe, expect, it } from 'vitest'
import type { PlainValue } from '../../framework/model/definition.ts'
import { simulate } from '../../framework/model/simulate.ts'
import model from './model.ts'
import { optimalSplit } from './theory.ts'

const run = (parameters: Record<string, PlainValue>, horizon = 30, warmUp = 0) =>
  simulate(model, { parameters, seed: '1', replication: 0, warmUp, horizon }).responses

describe('which replica is picked', () => {
  // A long simulation of its own gave these times, in mean services: random choice takes 10.
  it.each([
    [0, 2.14],
    [5, 12.7],
  ])('takes reports of the load that are up to %d services old, and %d of them for a request', (loadPeriod, time) => {
    const eight = { replicas: 8, service: 'exponential(1s)', arrivalRate: '7.2/s', loadPeriod }
    expect(Math.abs(run(eight, 3000, 200)['serverTime']! / time - 1)).toBeLessThan(0.15)
  })

  it('is shared by capacity where a split cannot do what comes', () => {
    const { busiestShare } = run(
      { choice: 'optimal-split', replicas: 2, capacity: '100:20', arrivalRate: '200/s' },
      200,
    )
    // The first does 100 of 120 that are done, and gets five of six.
    expect(busiestShare).toBeCloseTo(5 / 6, 1)
  })
})

describe('the optimal split', () => {
  it('leaves out a slow server below the load at which it helps', () => {
    const small = (load: number): number => optimalSplit([100, 20], load)[1]!
    expect([small(55.2), small(60)]).toEqual([0, expect.closeTo(1.459, 3)])
    expect(small(55.4)).toBeGreaterThan(0)
  })
})
