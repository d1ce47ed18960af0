import { expect, it } from 'vitest'
import type { SummaryRow } from '../../../analysis/summary.ts'
import { loadStudy } from '../../study/files/load-study.ts'
import { lintSummary } from './lint.ts'
import { missedTheory } from './missed-theory.ts'

it('does not call runs too short for an estimate that rests on few events', () => {
  const at = { point: 'a', metric: 'meanWait', confidence: 0.95, replications: 10 }
  const summary = (flags: string[]) =>
    [
      { ...at, method: 'replication-t', estimate: 4e-9, low: -5e-9, high: 13e-9, flags },
      { ...at, method: 'theory', estimate: 29e-9, low: NaN, high: NaN, flags: [] },
    ] as unknown as SummaryRow[]
  expect(missedTheory(summary([]))).toHaveLength(1)
  expect(missedTheory(summary(['FEW-EVENTS', 'WIDE']))).toEqual([])
})

it('blames the length of unflagged runs only in a bundled model', async () => {
  const at = { point: 'a', metric: 'meanWait', factors: {}, confidence: 0.95, replications: 10, flags: [] }
  const summary = [
    { ...at, method: 'replication-t', estimate: 2.45, low: 2.41, high: 2.49 },
    { ...at, method: 'theory', estimate: 2, low: NaN, high: NaN },
  ] as unknown as SummaryRow[]
  const bundled = await loadStudy('queueing/mmc')
  const own = { ...bundled, model: { ...bundled.model, program: 'model.mjs@0123456789abcdef' } }
  expect([bundled, own].map((study) => lintSummary(study, '', summary).map(({ text }) => text))).toEqual([
    [expect.stringContaining('The runs are too short')],
    [expect.stringContaining('the model or the formula is wrong')],
  ])
})
