import { studyRows } from '../table/study-table.ts'
import { readLoadTable } from './formats/load-table.ts'
import { columnsOf } from './formats/table-columns.ts'
import type { Measurements } from './measured-load.ts'
import { MeasurementError } from './measurement-error.ts'
import { distinctLoads } from './repeated-loads.ts'

/**
 * Reads the output of a load tester, an access log or a table of loads. The format is recognised by the content.
 * @param path for messages
 * @throws RangeError that says where, what and what to do
 */
export function readMeasurements(path: string, text: string): Measurements {
  const [header, ...rows] = studyRows(text, (line, problem) => new MeasurementError(`${path}:${line}`, problem))
  if (header === undefined || rows.length === 0) throw new MeasurementError(path, 'has no measurements')
  const table = readLoadTable(path, columnsOf(header, rows))
  return { ...table, loads: distinctLoads(table.loads) }
}
