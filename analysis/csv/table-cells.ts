/**
 * The cells of a table by row and column. A table of a million rows is its text and the positions of its cells; a cell
 * becomes a string only when it is asked for. Selections of rows and columns are views of it.
 */

/** A row of a table and the line on which it ends, counted from 1. */
export interface TableRow {
  readonly cells: readonly string[]
  readonly line: number
}

/** Rows and columns are counted from 0. */
export interface Table {
  /** The number of rows. */
  readonly length: number
  /** The line on which a row ends, counted from 1. */
  readonly line: (row: number) => number
  /** The number of cells in a row. */
  readonly width: (row: number) => number
  /** Empty beyond the end of its row. */
  readonly cell: (row: number, column: number) => string
}

export function rowOf({ line, width, cell }: Table, row: number): TableRow {
  const cells: string[] = []
  for (let column = 0, end = width(row); column < end; column++) cells.push(cell(row, column))
  return { cells, line: line(row) }
}

/** The first rows of a table; by default, all. */
export const rowsOf = (table: Table, count = table.length): TableRow[] =>
  Array.from({ length: Math.min(count, table.length) }, (_, row) => rowOf(table, row))

export const tableOfRows = (rows: readonly TableRow[]): Table => ({
  length: rows.length,
  line: (row) => rows[row]!.line,
  width: (row) => rows[row]!.cells.length,
  cell: (row, column) => rows[row]!.cells[column] ?? '',
})

/** Whether all rows from `from` on meet a condition. */
export function everyRow({ length }: Pick<Table, 'length'>, holds: (row: number) => boolean, from = 0): boolean {
  for (let row = from; row < length; row++) if (!holds(row)) return false
  return true
}

/** The rows that meet a condition. */
export function filterRows(table: Table, isKept: (row: number) => boolean): Table {
  const kept = new Int32Array(table.length)
  let length = 0
  for (let row = 0; row < table.length; row++) if (isKept(row)) kept[length++] = row
  if (length === table.length) return table
  return {
    length,
    line: (row) => table.line(kept[row]!),
    width: (row) => table.width(kept[row]!),
    cell: (row, column) => table.cell(kept[row]!, column),
  }
}

/** @param columns ascending */
export const selectColumns = (table: Table, columns: readonly number[]): Table => ({
  ...table,
  width: (row) => columns.findLastIndex((column) => column < table.width(row)) + 1,
  cell: (row, column) => (column < columns.length ? table.cell(row, columns[column]!) : ''),
})

/** A table without its first rows. */
export const skipRows = (table: Table, count: number): Table =>
  count === 0
    ? table
    : {
        length: table.length - count,
        line: (row) => table.line(row + count),
        width: (row) => table.width(row + count),
        cell: (row, column) => table.cell(row + count, column),
      }

/** A table whose first `count` rows are replaced by others. */
export function withHead(table: Table, count: number, change: (rows: TableRow[]) => TableRow[]): Table {
  const before = rowsOf(table, count)
  const head = change(before)
  const shift = before.length - head.length
  if (head.every((row, i) => row === before[i + shift])) return skipRows(table, shift)
  return {
    length: table.length - shift,
    line: (row) => (row < head.length ? head[row]!.line : table.line(row + shift)),
    width: (row) => (row < head.length ? head[row]!.cells.length : table.width(row + shift)),
    cell: (row, column) => (row < head.length ? (head[row]!.cells[column] ?? '') : table.cell(row + shift, column)),
  }
}
