import { expect, it } from 'vitest'
import type { StudyDescription } from '../record.ts'
import { withFormerDefaults } from './defaults.ts'

const study = { model: 'system/s', shownParameters: [] } as unknown as StudyDescription
const studies = { asked: study, stored: study }
const point = { 'a.like': 'istio', 'a.detection': 'consecutive', 'a.backoffCap': 10 }
const stored = { 'a.like': 'istio', 'a.detection': 'recent', 'a.backoffCap': 0.25 }

it('gives a pack the values that its presets had', () => {
  expect(withFormerDefaults(point, studies, stored, true, [])).toEqual(stored)
})

it('gives other results only the former values of presets that have no effect', () => {
  expect(withFormerDefaults(point, studies, stored, false, ['a.detection'])).toEqual({ ...stored, 'a.backoffCap': 10 })
})
