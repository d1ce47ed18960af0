import { expect, it } from 'vitest'
import { overflowProbability } from './overflow.ts'

it('reaches two customers unless the first passes all three stations before the next arrival', () => {
  expect(overflowProbability(2, 1, [2, 3, 4])).toBeCloseTo(1 - (2 / 3) * (3 / 4) * (4 / 5), 9)
})

it('is that of an M/M/1 queue where two stations take no time', () => {
  expect(overflowProbability(8, 1, [1e9, 1e9, 2]) * 255).toBeCloseTo(1, 6)
})
