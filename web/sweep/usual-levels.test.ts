import { expect, it } from 'vitest'
import { choice, integer, real } from '../../models/definition.ts'
import { usualLevels } from './usual-levels.ts'

it.each([
  ['a rate', real({ default: 8, unit: '1/s', above: 0, doc: '' }), '4/s, 5/s, 6/s, 8/s, 10/s, 12/s, 16/s'],
  ['hours', real({ default: 43_200, unit: 's', above: 0, doc: '' }), '6h, 8h, 10h, 12h, 15h, 20h, 1d'],
  ['servers', integer({ default: 2, unit: 'servers', min: 1, doc: '' }), '1, 2, 3, 4'],
  ['a share', real({ default: 0.5, unit: '1', min: 0, max: 1, doc: '' }), '0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8'],
  ['a choice', choice(['in turn', 'any'], { default: 'any', doc: '' }), 'in turn, any'],
])('begins a sweep of %s at levels that people would choose', (_, parameter, levels) => {
  expect(usualLevels(parameter, 7)).toBe(levels)
})
