import { expect, it } from 'vitest'
import { readObjective } from '../study/read-objective.ts'
import { judge } from './objective.ts'

const model = {
  metrics: { success: { unit: '1', doc: '' }, wait: { unit: 's', doc: '' }, gain: { unit: 's', doc: '' } },
}
const record = {
  id: '',
  study: '',
  model: '',
  point: '',
  seed: '1',
  warmUp: 0,
  horizon: 10,
  parameters: {},
  events: 1,
  stop: 'horizon',
  fingerprint: '',
} as const

it('gives shares and waits intervals in which they can lie', () => {
  const runs = [0.1, 0.9, 1, 1, 1].map((success, i) => ({
    ...record,
    replication: i,
    responses: { success, wait: i === 0 ? 10 : 0, gain: i === 0 ? 10 : -1 },
  }))
  const { figures, holds } = judge(model, runs, readObjective('success > 0.5 and wait < 9 and gain < 99', model), 0.95)
  expect(figures.map(({ high }) => high > 1)).toEqual([false, true, true])
  expect(figures.map(({ low }) => low < 0)).toEqual([false, false, true])
  expect(holds).toBe(false)
})

it.each([
  ['success > 1 and wiat < 1s', 'character 17: there is no "wiat". Did you mean "wait"?'],
  ['max(wait, gain)', 'character 1: it is a number'],
  ['2 < 3', 'it names no metric'],
])('%s is no objective', (text, message) => {
  expect(() => readObjective(text, model)).toThrow(message)
})
