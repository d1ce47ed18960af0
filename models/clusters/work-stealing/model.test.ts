import { describe, expect, it } from 'vitest'
import type { PlainValue } from '../../framework/model/definition.ts'
import { simulate } from '../../framework/model/simulate.ts'
import model from './model.ts'

function run(parameters: Record<string, PlainValue>, horizon = 100) {
  return simulate(model, { parameters, seed: '1', replication: 0, warmUp: 0, horizon }).responses
}

describe('work stealing', () => {
  it('has nobody to steal from when there is one machine', () => {
    expect(run({ machines: 1, load: 0.5 })).toMatchObject({ steals: 0, failedAttempts: 0 })
  })

  it('leaves the task alone that a machine works on', () => {
    // Two machines and hardly a task: none has to wait, so none can be stolen.
    const { steals, meanLatency } = run({ machines: 2, load: 0.001, taskTime: '1s' }, 10_000)
    expect(steals).toBe(0)
    expect(meanLatency).toBeCloseTo(1, 2)
  })

  it('lets two machines do nearly as well as with one queue', () => {
    const two = { machines: 2, load: 0.8, attempts: 1 }
    // A common queue takes 1 / (1 - 0.64), queues apart 1 / (1 - 0.8).
    const { meanLatency } = run(two, 20_000)
    expect(meanLatency).toBeGreaterThan(2.6)
    expect(meanLatency).toBeLessThan(3.4)
  })
})
