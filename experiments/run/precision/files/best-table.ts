import { join } from 'node:path'
import { writeWholeFile } from '../../../../analysis/atomic-file.ts'
import { type Columns, factorText } from '../../../../analysis/csv/factor-table.ts'
import type { Quantity } from '../../../../analysis/record.ts'
import type { StandingRow } from '../until-best.ts'

/** File in a results folder that says how the design points stand against the best. */
export const bestFile = 'best.csv'

/** Writes a row per design point, in study order. `behind` bounds the gap to the best; empty if unknown. */
export function writeBest(
  out: string,
  factors: readonly Quantity[],
  metric: Quantity,
  rows: readonly StandingRow[],
): void {
  const columns: Columns<StandingRow> = {
    metric: () => metric.name,
    unit: () => metric.unit,
    replications: ({ count }) => count,
    mean: ({ mean }) => mean,
    behind: ({ behind }) => (Number.isFinite(behind) ? behind : null),
    standing: ({ standing }) => standing,
  }
  writeWholeFile(join(out, bestFile), factorText(factors, { point: ({ point }) => point }, columns, rows))
}
