/** Splits the text of a table into cells. A text without quotes is only indexed; any other goes to the CSV parser. */
import { CsvError, parse } from '#csv-parse'
import type { Fail } from '../text-of-file.ts'
import { type Table, tableOfRows } from './table-cells.ts'

export interface CellForm {
  /** One character. */
  readonly delimiter: string
  readonly trim: boolean
  /** Whether lines that begin with # are skipped. */
  readonly comments: boolean
}

/** Splits a text whose lines end in \n into cells. */
export function splitCells(text: string, form: CellForm, fail: Fail): Table {
  return indexed(text.replace(/^\uFEFF/, ''), form) ?? parsed(text, form, fail)
}

function parsed(text: string, { delimiter, trim, comments }: CellForm, fail: Fail): Table {
  try {
    const options = { bom: true, info: true, relax_column_count: true, record_delimiter: '\n', delimiter, trim }
    const found: unknown = parse(text, { ...options, ...(comments && { comment: '#', comment_no_infix: true }) })
    const records = found as { record: string[]; info: { lines: number } }[]
    return tableOfRows(records.map(({ record, info }) => ({ cells: record, line: info.lines })))
  } catch (error) {
    if (!(error instanceof CsvError)) throw error
    const problem = error.message.replace(/ at line.*| on line.*|\.$/s, '').toLowerCase()
    const line = Number((error as { lines?: number }).lines ?? 1)
    throw fail(line, `this is not valid CSV: ${problem}; expected quotes in pairs, around whole cells`)
  }
}

/** A list of integers that grows outside the heap. */
class Integers {
  values = new Int32Array(256)
  length = 0

  push(value: number): void {
    if (this.length === this.values.length) {
      const larger = new Int32Array(4 * this.length)
      larger.set(this.values)
      this.values = larger
    }
    this.values[this.length++] = value
  }
}

const NEWLINE = 10
const QUOTE = 34

/**
 * Notes where each cell ends, in a fraction of the time and memory of the CSV parser.
 * @returns undefined unless all quotes are around whole cells
 */
function indexed(text: string, { delimiter, trim, comments }: CellForm): Table | undefined {
  const separator = delimiter.charCodeAt(0)
  const comment = trim ? /[^\S\n]*#.*/y : /#.*/y
  /** For each row the position before its first cell, and then the end of each cell. */
  const bounds = new Integers()
  /** For each row, the index of its first bound. */
  const firsts = new Integers()
  const lines = new Integers()
  for (let at = 0, line = 1; at < text.length; line++) {
    comment.lastIndex = at
    if (comments && comment.test(text)) {
      at = comment.lastIndex + 1
      continue
    }
    firsts.push(bounds.length)
    bounds.push(at - 1)
    for (let code = separator; code === separator; at++) {
      const isQuoted = text.charCodeAt(at) === QUOTE
      // A doubled quote is the end of one quoted piece and the start of the next.
      while (text.charCodeAt(at) === QUOTE) {
        while ((code = text.charCodeAt(++at)) !== QUOTE) {
          if (at >= text.length) return undefined
          if (code === NEWLINE) line++
        }
        at++
      }
      while (at < text.length && (code = text.charCodeAt(at)) !== separator && code !== NEWLINE) {
        if (isQuoted || code === QUOTE) return undefined
        at++
      }
      bounds.push(at)
      if (at === text.length) code = NEWLINE
    }
    lines.push(line)
  }
  firsts.push(bounds.length)
  const width = (row: number): number => firsts.values[row + 1]! - firsts.values[row]! - 1
  const cell = (row: number, column: number): string => {
    if (column >= width(row)) return ''
    const index = firsts.values[row]! + column
    const written = text.slice(bounds.values[index]! + 1, bounds.values[index + 1])
    if (written.charCodeAt(0) === QUOTE) return written.slice(1, -1).replaceAll('""', '"')
    return trim ? written.trim() : written
  }
  return { length: lines.length, line: (row) => lines.values[row]!, width, cell }
}
