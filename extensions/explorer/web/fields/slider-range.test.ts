import { expect, it } from 'vitest'
import { integer, real } from '../../../../models/framework/model/definition.ts'
import { placeAmong, stopsOf } from './slider-range.ts'

const rate = real({ default: 120, unit: '1/s', above: 0, doc: 'Load.' })
const servers = integer({ default: 1, unit: 'servers', min: 1, doc: 'Servers.' })

it('covers the levels of the study in round steps, and stops at each level', () => {
  const stops = stopsOf(rate, [80, 133, 240], 120)
  expect([stops[0], stops[1], stops.at(-1)]).toEqual([80, 82, 240])
  expect(stops).toContain(133)
})

it('gives a wide range equal ratios', () => {
  expect(placeAmong(stopsOf(rate, [1, 10_000], 1), 100)).toBeCloseTo(0.5, 1)
})

it('stops only at values that the parameter accepts', () => {
  expect(stopsOf(servers, [], 1)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])
  expect(stopsOf(servers, [1, 3], 2)).toEqual([1, 2, 3])
  expect(stopsOf(servers, [], 'unlimited')).toEqual([])
})

it('places a value between two stops, and one beyond them at the end', () => {
  expect([0, 15, 99].map((value) => placeAmong([10, 20, 40], value))).toEqual([0, 0.25, 1])
})
