import { expect, it } from 'vitest'
import type { PlainValue } from '../../framework/model/definition.ts'
import { resolveParameters } from '../../framework/model/resolve.ts'
import { simulate } from '../../framework/model/simulate.ts'
import model from './model.ts'

it('treats machines without stealing as independent queues', () => {
  const said = (parameters: Record<string, PlainValue>) => {
    const { resolved } = resolveParameters(model, { attempts: 0, taskTime: 'exponential(2s)', ...parameters })
    return [
      model.theory?.meanLatency?.(resolved),
      model.theory?.steals?.(resolved),
      model.theory?.failedAttempts?.(resolved),
      model.theory?.utilisation?.(resolved),
    ]
  }
  expect(said({ load: 0.5 })).toEqual([4, 0, 0, 0.5])
  for (const load of [1, 1.5, 2]) expect(said({ load })).toEqual([undefined, 0, 0, 1])
})

it('completes all tasks, including those in transit', () => {
  const run = { seed: '1', replication: 0, warmUp: 20, horizon: 100 }
  const parameters = { machines: 500, load: 0.5, stealTime: '1s' }
  const { utilisation, steals } = simulate(model, { ...run, parameters }).responses
  expect(steals).toBeGreaterThan(0.1)
  // 20,000 tasks with exponential times bring a work that varies by 1 %.
  expect(Math.abs(utilisation! / 0.5 - 1)).toBeLessThan(0.04)
})
