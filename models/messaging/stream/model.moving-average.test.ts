import { expect, it } from 'vitest'
import { MovingAverage } from './model.ts'

const after = (weight: number, values: readonly number[]): MovingAverage => {
  const average = new MovingAverage(weight)
  for (const value of values) average.record(value)
  return average
}

it('is the plain mean of the first numbers, however little the latest one weighs', () => {
  expect(after(0.001, [2, 4, 9]).mean).toBeCloseTo(5, 12)
})

it('forgets old values', () => {
  const { mean, deviation } = after(0.1, [...Array<number>(100).fill(50), ...Array<number>(400).fill(3)])
  expect([mean, deviation]).toEqual([expect.closeTo(3, 6), expect.closeTo(0, 6)])
})
