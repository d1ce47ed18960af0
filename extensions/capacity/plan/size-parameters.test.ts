import { expect, it } from 'vitest'
import { costOf } from './size-parameters.ts'

it.each([
  [{ 'api.cpu': 1.1, 'scale.max': 5 }, 2.5],
  [{ 'scale.max': 5 }, 2],
  [{ 'scale.min': 3 }, 1],
  [{}, 0],
])('under an autoscaler, %j adds %f cores', (chosen, cores) => {
  const size = { part: 'api', price: 1, isPriced: false, isDerived: false }
  const sizes = [
    { ...size, parameter: 'api.cpu' },
    { ...size, parameter: 'scale.min', atMost: 'scale.max' },
  ]
  expect(costOf(sizes, { 'api.cpu': 1, 'scale.min': 2, 'scale.max': 3 }, chosen)).toBeCloseTo(cores)
})
