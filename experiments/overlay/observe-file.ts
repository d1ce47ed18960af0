import { readFileSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { hasManifest } from '../../analysis/manifest.ts'
import type { Quantity } from '../../analysis/record.ts'
import { textOfFile } from '../../analysis/text-of-file.ts'
import type { Column } from '../../models/contract/input-texts.ts'
import { caught } from '../../models/contract/value-problem.ts'
import { loadMeasurements } from '../measurements/files/load-measurements.ts'
import { columnsOf } from '../measurements/tables/table-columns.ts'
import { MeasurementError } from '../measurements/measurement-error.ts'
import { studyRows } from '../table/study-table.ts'
import { namedColumns } from './named-columns.ts'
import { namesIn, type Observed, observationOf } from './observation.ts'
import { type OverlayTarget, varies } from './overlay-target.ts'
import { requestWindows } from './request-windows.ts'
import { readResultsFolder } from './results-folder.ts'
import { readStudyTable } from './study-table.ts'

/** A larger file is no table of results, B. */
const largestTable = 10e6

/**
 * What a file of a load tester, a log, a table or a results folder holds, in the terms of a study.
 * @param folder where the path starts
 * @param columns the column of a table for each of some parameters and metrics
 * @throws RangeError that says where, what and what to do
 */
export function observeFile(
  target: OverlayTarget,
  path: string,
  folder: string,
  columns: ReadonlyMap<Quantity, string>,
): Observed {
  const file = resolve(folder, path)
  if (statSync(file).isDirectory()) {
    if (hasManifest(file)) return readResultsFolder(target, file)
    throw new MeasurementError(path, 'this folder has no manifest.json; expected finished results, or a list of files')
  }
  const read = caught(RangeError, () => loadMeasurements([path], folder))
  // Only the study knows what columns such as `policy` or `database.utilisation` are.
  const mayBeTable = read instanceof Error || read.format === 'table of loads'
  const all = mayBeTable ? tableIn(file, path) : undefined
  const named = all === undefined ? [] : namedColumns(target, path, all, columns)
  if (named.length > 0) return readStudyTable(target, path, all!, named)
  if (read instanceof Error) throw read
  if (columns.size > 0)
    throw new MeasurementError(path, `"columns" applies to plain tables; remove it for ${read.format}`)
  const loads = read.loads.map((load) => observationOf(target, load))
  const windows = read.requests === undefined ? [] : requestWindows(target, read.requests)
  // A file with one load says to which curve its time series belongs.
  const ofLoad = Object.entries(loads.length === 1 ? loads[0]!.setting : {})
  const setting = Object.fromEntries(ofLoad.filter(([name]) => varies(target, name)))
  const observations = [...loads, ...windows.map((window) => ({ ...window, setting }))]
  return { observations, names: namesIn(read.loads), notes: read.notes }
}

/** Undefined for a file that is no table. */
function tableIn(file: string, path: string): Column[] | undefined {
  if (statSync(file).size > largestTable) return undefined
  const fail = (line: number, problem: string): Error => new MeasurementError(`${path}:${line}`, problem)
  const rows = caught(MeasurementError, () => studyRows(textOfFile(readFileSync(file), fail), fail))
  return rows instanceof MeasurementError || rows.length < 2 ? undefined : columnsOf(rows[0]!, rows.slice(1))
}
