import { join } from 'node:path'
import { readSummary } from '../../../analysis/csv/files/read-tables.ts'
import type { Manifest } from '../../../analysis/manifest.ts'
import type { RunRecord } from '../../../analysis/record.ts'
import { summarise, type SummaryRow } from '../../../analysis/summary.ts'
import type { Model } from '../../../models/definition.ts'
import type { DesignPoint } from '../../study/design/plan.ts'
import { theoryValues } from '../../study/design/theory.ts'

/** `summary.csv`, computed again. */
export interface Resummarised {
  readonly equal: number
  /** Design points with a row that differs. */
  readonly points: readonly string[]
  /** Descriptions of the rows that differ. */
  readonly different: readonly string[]
  /** Rows that need more than `runs.csv` tells: pooled quantiles. */
  readonly skipped: number
}

/**
 * Computes the summary of a results folder again and compares every estimate to the last bit. Flags are left out: some
 * of them tell of remarks, which are no columns of `runs.csv`.
 * @param records the rows of `runs.csv`, or all repeated runs of some design points
 * @param repeated these design points; then pooled quantiles are compared too
 */
export function resummarise(
  model: Model,
  results: string,
  { study }: Manifest,
  records: readonly RunRecord[],
  repeated?: ReadonlySet<string>,
): Resummarised {
  const points = new Map(records.map(({ point, parameters }) => [point, { id: point, parameters } as DesignPoint]))
  const again = new Map(
    summarise(study, records, theoryValues(model, [...points.values()], study.control)).map((row) => [keyOf(row), row]),
  )
  const before = readSummary(join(results, 'summary.csv'), { study }).filter(
    ({ point }) => repeated?.has(point) ?? true,
  )
  const checkable = before.filter(
    ({ method, flags }) => repeated !== undefined || (method !== 'pooled+jackknife-t' && !flags.includes('UNSTABLE')),
  )
  const wrong = checkable.flatMap((row) => {
    const text = difference(row, again.get(keyOf(row)))
    return text === undefined ? [] : [{ point: row.point, text }]
  })
  return {
    equal: checkable.length - wrong.length,
    points: wrong.map(({ point }) => point),
    different: wrong.map(({ text }) => text),
    skipped: before.length - checkable.length,
  }
}

function keyOf({ point, metric, method }: SummaryRow): string {
  return `${point} ${metric} ${method === 'theory' ? 'theory' : 'estimate'}`
}

const numbers = ['estimate', 'low', 'high', 'confidence', 'replications'] as const

function difference(before: SummaryRow, after: SummaryRow | undefined): string | undefined {
  const where = `point ${before.point}, ${before.metric} (${before.method})`
  if (after === undefined) return `${where}: now missing`
  const column = numbers.find(
    (name) => before[name] !== after[name] && !(Number.isNaN(before[name]) && Number.isNaN(after[name])),
  )
  return column === undefined ? undefined : `${where}: ${column} was ${before[column]}, is ${after[column]}`
}
