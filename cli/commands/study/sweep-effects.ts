import { join } from 'node:path'
import { writeWholeFile } from '../../../analysis/atomic-file.ts'
import { readRuns } from '../../../analysis/csv/files/read-tables.ts'
import { effectsCsv, effectTable } from '../../../experiments/run/sweep/effects.ts'
import type { Study } from '../../../experiments/study/study.ts'
import { print, warn } from '../../terminal/terminal.ts'
import { formatNumber, right, table } from '../../terminal/table.ts'

/** Writes and prints the effects of the factors, where the design of the study was made to find them. */
export function reportEffects(study: Study, out: string): void {
  const { rows, twoLevel } = study.design
  if (rows === undefined && twoLevel === undefined) return
  const effects = effectTable(study, readRuns(join(out, 'runs.csv'), study.description))!
  writeWholeFile(join(out, 'effects.csv'), effectsCsv(effects))
  print(`Effects: ${out}/effects.csv`)
  const cell = (value: unknown): string =>
    typeof value === 'number' ? (Number.isNaN(value) ? '' : formatNumber(value)) : String(value)
  const columns = effects.header.map((heading, i) => (i > 2 ? right(heading) : heading))
  const cells = effects.rows.map((row) => row.map(cell))
  print(table(columns, cells))
  effects.notes.forEach(warn)
}
