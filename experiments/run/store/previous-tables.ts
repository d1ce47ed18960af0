/**
 * The tables that the last change of the results replaced. They are kept in a subfolder, for `meanwhile compare`.
 * There is one such set. Its observations are not copied: the journal above it still has them.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { deleteResults, writeWholeFile } from '../../../analysis/atomic-file.ts'
import { csvLines } from '../../../analysis/csv/csv-lines.ts'
import { previousFolder, readManifest } from '../../../analysis/manifest.ts'
import { chunksOf, describesItself, namesIn } from '../../../analysis/own-files.ts'
import { tableNames } from '../../../analysis/write-guard.ts'
import { caught } from '../../../models/framework/values/value-problem.ts'
import { inputsFolder } from './input-files.ts'

/**
 * Copies the tables and input files of a locked results folder before a sweep replaces them, unless the results stay
 * the same. A sweep that only adds runs or metrics leaves an earlier copy in place: it replaces no run.
 * The copy gets its manifest last, and a sweep that was killed after that does not copy again.
 * @param next the texts that are about to be written
 * @returns whether the copy is of the tables that are being replaced
 */
export function keepPreviousTables(out: string, next: { readonly runs: string; readonly summary: string }): boolean {
  const previous = join(out, previousFolder)
  const present = timeOfSweep(out)
  const kept = timeOfSweep(previous)
  if (present === undefined) return false
  // A sweep writes its manifest last: the tables beside this one may be partly new.
  if (present === kept) return true
  const runs = textIn(join(out, 'runs.csv'))
  const summary = textIn(join(out, 'summary.csv'))
  if (runs === undefined || (runs === next.runs && (summary ?? next.summary) === next.summary)) return false
  if (kept !== undefined && onlyAdds(runs, next.runs)) return false
  deleteResults(out, (name) => name.startsWith(`${previousFolder}/`))
  const inputs = namesIn(join(out, inputsFolder)).map((name) => `${inputsFolder}/${name}`)
  for (const name of [...inputs.filter((one) => describesItself(out, one)), ...tableNames])
    if (existsSync(join(out, name))) writeWholeFile(join(previous, name), chunksOf(join(out, name)))
  return true
}

/** Undefined for a folder without a readable manifest. */
function timeOfSweep(folder: string): string | undefined {
  const manifest = caught(Error, () => readManifest(folder))
  return manifest instanceof Error ? undefined : manifest.created
}

function textIn(file: string): string | undefined {
  return existsSync(file) ? readFileSync(file, 'utf8').replaceAll('\r\n', '\n') : undefined
}

/** Whether a table has further rows or columns, and all that it had before. */
function onlyAdds(before: string, after: string): boolean {
  const earlier = after.length > before.length ? caught(Error, () => csvLines(before, 'runs.csv')) : []
  if (earlier instanceof Error || earlier.length === 0) return false
  const later = csvLines(after, 'runs.csv')
  const columns = earlier[0]!.cells.map((name) => later[0]!.cells.indexOf(name))
  const rows = new Set(later.map(({ cells }) => JSON.stringify(columns.map((column) => cells[column]))))
  return earlier.every(({ cells }) => rows.has(JSON.stringify(cells)))
}
