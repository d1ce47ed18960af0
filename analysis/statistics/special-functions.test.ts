import { expect, it } from 'vitest'
import { incompleteGamma } from './special-functions.ts'

// pgamma(x, a) of R 4.2.2.
it.each([
  [0.5, 0.02, 0.158519418878206],
  [0.5, 4, 0.995322265018953],
  [3.7, 1.2, 0.0505973984985625],
  [3.7, 9, 0.984814088344306],
  [250, 230, 0.100434198567074],
  [250, 290, 0.992389074359429],
  [0.001, 0.5, 0.999439933343529],
])('gives the probability of at most x: a = %d, x = %d', (a, x, probability) => {
  expect(incompleteGamma(a, x) / probability).toBeCloseTo(1, 12)
})

it('is 0 up to 0 and 1 far beyond the mean', () => {
  expect([incompleteGamma(2, -1), incompleteGamma(2, 0), incompleteGamma(2, 1e4)]).toEqual([0, 0, 1])
})
