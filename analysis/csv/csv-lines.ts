import { AnalysisError } from '../errors.ts'
import type { Factor, PlainValue } from '../record.ts'
import { asNumber, exactValue, plainValue } from './cell-values.ts'
import { unescaped } from './csv-text.ts'
import { type TableRow, tableRows } from './table.ts'
import { toDigits } from '../../models/framework/values/numbers.ts'

/**
 * The rows of a CSV text that Meanwhile wrote, the header first, also when a spreadsheet or an editor has saved it again.
 * @param file Its name, for messages.
 * @throws AnalysisError naming file and line when the text is cut off or no table.
 */
export function csvLines(text: string, file: string): TableRow[] {
  const fail = (line: number, problem: string): AnalysisError =>
    new AnalysisError(`${file}, line ${line}: ${problem}. Delete the file and run the study again.`)
  // Cells are trimmed only if the header has a space beside a separator, as after reformatting by another program.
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
  return text.includes("'") ? rows.map((row) => ({ ...row, cells: row.cells.map(unescaped) })) : rows
}

/** Levels that a message lists. */
const listed = 6

/**
 * Reads a cell in the column of a factor.
 * @param where file and line, for messages
 */
export type LevelReader = (cell: string, where: string) => PlainValue

/**
 * Reads the levels of a factor, also as a spreadsheet has saved them: `1E+05`, `TRUE`, or with fewer digits than there were.
 * A number may stand for a constant distribution.
 * @returns what throws an AnalysisError for a cell that is none of them: its run would be left out of its design point
 */
export function levelReader({ name, levels }: Factor): LevelReader {
  const known = new Map(levels.map((level) => [String(level), exactValue(String(level))]))
  return (cell, where) => {
    let level = known.get(cell)
    if (level === undefined) {
      const found = [...new Set(known.values())].filter((one) => matchesLevel(cell, asNumber(one)))
      if (found.length !== 1) throw noLevel(cell, where, name, levels)
      known.set(cell, (level = found[0]!))
    }
    return level
  }
}

/** Whether a cell is a level in other digits, or rounded to those that it has. */
function matchesLevel(cell: string, level: PlainValue): boolean {
  const value = plainValue(cell)
  if (value === level) return true
  const number = Number(cell)
  if (cell.trim() === '' || Number.isNaN(number) || typeof level === 'boolean' || level === '') return false
  // A spreadsheet turns a text such as 007 into a number.
  if (typeof level === 'string') return number === Number(level)
  const digits = cell.replace(/e.*$/i, '').replace(/^[-+0.]+|[-+.]/g, '').length
  return digits >= 3 && digits <= 100 && toDigits(level, digits) === number
}

function noLevel(cell: string, where: string, name: string, levels: readonly PlainValue[]): AnalysisError {
  const some = levels.slice(0, listed).join(', ') + (levels.length > listed ? ', ...' : '')
  const found = cell.trim() === '' ? 'is empty' : `is ${JSON.stringify(cell)}`
  return new AnalysisError(
    `${where}: ${name} ${found}; expected one of its levels, ${some}. Correct the cell, or delete the file and run the study again.`,
  )
}
