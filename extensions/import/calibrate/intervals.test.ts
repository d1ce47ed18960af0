import { expect, it } from 'vitest'
import { estimatesOf } from './intervals.ts'
import type { Component } from './noise.ts'
import type { Unknown } from './unknowns.ts'

/** The estimate of an unknown at 1, whose logarithm has a standard deviation of 0.1 around the next step of the search. */
function estimateBefore(step: number) {
  const component = { fit: { point: [1] }, step: { by: [step], information: { inverse: () => [[0.01]] } }, share: 1 }
  return estimatesOf(
    [{ kind: 'time', low: 0, high: 99 } as unknown as Unknown],
    [1],
    [],
    [component as unknown as Component],
  ).estimates[0]!
}

it('gives an interval only where the search has converged', () => {
  expect(estimateBefore(0).high).toBeCloseTo(Math.exp(0.196), 3)
  expect(estimateBefore(1)).toMatchObject({ low: null, high: null })
})
