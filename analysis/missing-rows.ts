import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { QuantityReader } from './csv/factor-table.ts'
import { readSummary } from './csv/files/read-tables.ts'
import { type Results, resultsOf } from './manifest.ts'
import type { Quantity } from './record.ts'

/**
 * What the tables of a results folder lack against its manifest, such as `12 of 20 runs in runs.csv`; empty when nothing.
 * A table that is not there is no matter: published results have no runs.
 */
export function missingRows(results: string | Results, readQuantity?: QuantityReader): string[] {
  const { folder, manifest } = resultsOf(results)
  const { study, design } = manifest
  const found: string[] = []
  const runs = join(folder, 'runs.csv')
  const rows = existsSync(runs) ? Math.max(0, filledLines(readFileSync(runs)) - 1) : Infinity
  if (rows < design.runs) found.push(`${rows} of ${design.runs} runs in runs.csv`)
  const summary = join(folder, 'summary.csv')
  if (!existsSync(summary)) return found
  const isOfAll = ({ name }: Quantity): boolean =>
    study.variants?.every((one) => one.study.metrics.some((own) => own.name === name)) ?? true
  const points = new Map<string, number>(study.metrics.filter(isOfAll).map(({ name }) => [name, 0]))
  for (const { metric, method } of readSummary(summary, { study, readQuantity }))
    if (method !== 'theory' && points.has(metric)) points.set(metric, points.get(metric)! + 1)
  const [metric, fewest] = [...points].reduce((least, next) => (next[1] < least[1] ? next : least), ['', Infinity])
  if (fewest < design.points) found.push(`${fewest} of ${design.points} design points of ${metric} in summary.csv`)
  return found
}

/**
 * Counts the lines with a letter or digit: roughly, any byte from `0` (0x30) on except `;` (0x3b). Rows of only
 * separators, as spreadsheets leave them, do not count.
 */
function filledLines(bytes: Uint8Array): number {
  let lines = 0
  let filled = false
  for (const byte of bytes) {
    if (byte === 0x0a || byte === 0x0d) {
      if (filled) lines++
      filled = false
    } else if (byte >= 0x30 && byte !== 0x3b) filled = true
  }
  return filled ? lines + 1 : lines
}
