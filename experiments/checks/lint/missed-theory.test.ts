import { expect, it } from 'vitest'
import type { SummaryRow } from '../../../analysis/summary.ts'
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
