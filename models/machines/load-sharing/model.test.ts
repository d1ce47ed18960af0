import { describe, expect, it } from 'vitest'
import { resolveParameters } from '../../framework/model/resolve.ts'
import type { PlainValue } from '../../framework/model/definition.ts'
import { simulate } from '../../framework/model/simulate.ts'
import model from './model.ts'
import { formulas, sharedResponse } from './theory.ts'

const run = (parameters: Record<string, PlainValue>) =>
  simulate(model, { parameters, seed: '1', replication: 0, warmUp: 0, horizon: 40 }).responses

describe('machines that share their load', () => {
  it('leave a process where it is when nobody else is there', () => {
    expect(run({ arrivalRate: 0.001, work: '1s' })).toMatchObject({ meanLatency: 1, placed: 0, moved: 0 })
  })

  it('move nothing where they are told not to', () => {
    expect(run({ moves: 'none' })).toMatchObject({ placed: 0, moved: 0 })
    expect(run({ moves: 'running' })['placed']).toBe(0)
    expect(run({ probes: 0 })).toEqual(run({ moves: 'none' }))
    expect(run({ nodes: 1 })).toEqual(run({ moves: 'none', nodes: 1 }))
  })

  it('do not migrate a process that is too young to repay the transfer', () => {
    const slow = { moves: 'running', nodes: 10, transfer: '1000s' }
    expect(run(slow)['moved']).toBe(0)
  })

  it('are as many single queues where the threshold is never reached', () => {
    expect(sharedResponse(0.8, 200, 3)).toBeCloseTo(5, 9)
    expect(sharedResponse(0.8, 1, 1)).toBeCloseTo(25 / 9, 9)
  })

  it('predict the residual lifetime of a process from its age', () => {
    const left = (work: string, age: number) => formulas.residual(resolveParameters(model, { work, age }).resolved)
    expect(left('pareto(1, 1s)', 7)).toBe(7)
    expect(left('pareto(1, 1s)', 0.5)).toBeUndefined()
    expect(left('exponential(2s)', 7)).toBeCloseTo(2 * Math.log(2), 12)
  })
})
