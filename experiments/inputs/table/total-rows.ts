import type { TableRow } from '../../../analysis/csv/table.ts'

/** What spreadsheets and load tests call a last row that sums up the others. */
const label =
  /^(?:(?:grand|sub)[ -]?)?(?:totals?|sum|aggregated?|overall|average|avg|mean|median|count|min(?:imum)?|max(?:imum)?|std(?:dev)?|summe|gesamt|insgesamt)\s*[:=]?$/i

/**
 * Takes the last rows away that sum up those above: a total is no value.
 * @param index of the column that is read
 * @returns the other rows, and those taken away
 */
export function withoutTotals(
  rows: readonly TableRow[],
  index: number,
): { rows: readonly TableRow[]; totals: TableRow[] } {
  let end = rows.length
  while (end > 1 && sumsUp(rows[end - 1]!, rows.slice(0, end - 1), index)) end--
  return { rows: rows.slice(0, end), totals: rows.slice(end) }
}

function sumsUp({ cells }: TableRow, above: readonly TableRow[], index: number): boolean {
  const all = cells.map((cell, i) => ({ cell, i }))
  if (all.some(({ cell, i }) => label.test(cell) && above.every((row) => row.cells[i] !== cell))) return true
  // Without a word for it: nothing stands beside the sum, where all rows above have something.
  const others = all.filter(({ i }) => i !== index)
  const value = Number(cells[index])
  const isBare =
    others.length > 0 && others.every(({ cell, i }) => cell === '' && above.every((row) => row.cells[i] !== ''))
  if (!isBare || !(value > 0)) return false
  const sum = above.reduce((total, row) => total + Number(row.cells[index]), 0)
  return Math.abs(sum - value) <= 1e-6 * value
}
