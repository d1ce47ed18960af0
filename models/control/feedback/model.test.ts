import { describe, expect, it } from 'vitest'
import { resolveParameters } from '../../framework/model/resolve.ts'
import type { PlainValue } from '../../framework/model/definition.ts'
import { simulate } from '../../framework/model/simulate.ts'
import model from './model.ts'

const run = (parameters: Record<string, PlainValue>) =>
  simulate(model, { parameters, seed: '1', replication: 0, warmUp: 0, horizon: 3000 }).responses

describe('a loop that adds servers', () => {
  it('does nothing where there are as many as are needed', () => {
    expect(run({ start: 60 })).toEqual({ servers: 60, error: 0, settling: 0, overshoot: 0, growth: 0, changes: 0 })
    expect(run({ controller: 'proportional', gain: 0, start: 0 })['changes']).toBe(0)
  })

  it('takes no server away while the metric is below its target by just what is tolerated', () => {
    const above = { controller: 'threshold', start: 80 }
    expect(run({ ...above, tolerance: 0.25 })['changes']).toBe(0)
    expect(run({ ...above, tolerance: 0.24 })['changes']).toBeGreaterThan(0)
  })

  it('goes too far when servers start late and it adds one at a time', () => {
    const late = { controller: 'threshold', startUp: '60s' }
    expect(run(late)['overshoot']).toBeGreaterThan(0.3)
    expect(run({ ...late, startUp: 0 })['overshoot']).toBe(0)
  })

  it('never settles when it takes away what it has just added', () => {
    const waiting = { controller: 'threshold', goal: 'waiting', target: 0.2, load: 10, start: 10 }
    expect(run({ ...waiting, tolerance: 0.05 })['settling']).toBeNull()
    expect(run({ ...waiting, tolerance: 0.5 })['settling']).toBeGreaterThan(0)
  })

  it('swings between one server, of whom too many wait, and the two that would do', () => {
    const few = { controller: 'hpa', goal: 'waiting', target: 0.1, load: 0.2, start: 1 }
    const { settling, overshoot, changes } = run(few)
    expect([settling, overshoot]).toEqual([null, 0])
    expect(changes).toBe(200)
  })

  it('swings between the limits of what it may order', () => {
    const { growth, settling } = run({ integralGain: 3, max: 100 })
    expect(growth).toBeCloseTo(1, 2)
    expect(settling).toBeNull()
  })

  it('asks for limits that leave something to order', () => {
    expect(() => resolveParameters(model, { min: 10, max: 5 })).toThrow('min is above max')
    expect(run({ min: 55, max: 55 })['servers']).toBe(55)
    expect(() => resolveParameters(model, { goal: 'waiting', target: 1 })).toThrow('fraction of requests')
  })
})
