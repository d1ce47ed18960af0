import { AnalysisError } from '../errors.ts'
import type { PlainValue } from '../record.ts'
import { type TableRow, tableRows } from './table.ts'

/**
 * The rows of a CSV text that Meanwhile wrote, the header first, also when a spreadsheet or an editor has saved it again.
 * @param file Its name, for messages.
 * @throws AnalysisError naming file and line when the text is cut off or no table.
 */
export function csvLines(text: string, file: string): TableRow[] {
  const fail = (line: number, problem: string): AnalysisError =>
    new AnalysisError(`${file}, line ${line}: ${problem}. Run the study again to rewrite the file.`)
  // Cells keep their spaces, but for those that a program has put at each comma.
  const rows = tableRows(text, fail, { exact: !/^.*( [,;\t]|[,;\t] )/.test(text) })
  const [header] = rows
  if (header === undefined) return []
  const width = header.cells.length
  // The last cell could have lost its end, too.
  if (!/[\r\n]$/.test(text))
    throw fail(
      rows.at(-1)!.line,
      'the file is truncated here, or lacks its final newline: if the row is complete, add one',
    )
  const other = rows.find((row) => row.cells.length !== width)
  if (other !== undefined) throw fail(other.line, `${other.cells.length} cells; expected the ${width} of the header`)
  return rows
}

/** NaN for an empty cell; nothing for a cell that is no number. */
export function numberOf(cell: string): number | undefined {
  if (cell === '') return NaN
  const value = Number(cell)
  return Number.isNaN(value) || cell.trim() !== cell ? undefined : value
}

/** Digits without a zero before them, and no more than a number holds: `12.0` of pandas, `1E+12` of a spreadsheet. */
const inOtherDigits = /^-?(?:0|[1-9]\d{0,14})(?:\.\d+)?(?:e[+-]?\d{1,2})?$/i

/** A cell that reads as a number, `true` or `false` becomes one; any other is text. */
export function plainValue(cell: string): PlainValue {
  // Spreadsheets and pandas write them with capitals.
  if (/^(true|false)$/i.test(cell)) return cell.toLowerCase() === 'true'
  const value = numberOf(cell)
  // Text such as "007" or "0x10" stays text.
  return value !== undefined && (String(value) === cell || inOtherDigits.test(cell)) ? value : cell
}
