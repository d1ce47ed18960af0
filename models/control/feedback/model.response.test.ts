import { expect, it } from 'vitest'
import { growth, settling } from './model.ts'

it('tells steps that grow or shrink from a loop that stops at once', () => {
  const halves = Array.from({ length: 12 }, (_, i) => 1 - 0.5 ** i)
  for (const many of [1, 1e-6, 1e6]) expect(growth(halves.map((one) => many * one))).toBeCloseTo(0.5, 9)
  const still = Array.from({ length: 10 }, () => 0.15)
  expect(growth([0, 0.05, 0.1, ...still])).toBe(0)
  // Still for the last tenth of the time alone, it may yet go on.
  expect(growth([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 9])).toBe(1)
})

it('has settled when it is within 2 % of its way, not before', () => {
  expect(settling([0, 49, 50])).toBeCloseTo(1, 12)
  expect(settling([0, 48, 50])).toBe(2)
  expect(settling([50, 50])).toBe(0)
})
