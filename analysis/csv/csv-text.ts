/**
 * The CSV tables of a results folder, as text. Numbers are written so that they read back to the same bits.
 *
 * This file writes cells. `table.ts` reads any table, also as a spreadsheet saves it, and `csv-lines.ts` adds the
 * checks for our own files. `runs-text.ts` and `parse-records.ts` write and read `runs.csv`. The tables with a column
 * for each factor (summary, series, theory, measured, formulas) have a file each, built on `factor-table.ts`.
 * `estimates-text.ts` writes the summary in wide form.
 *
 * Only `files/` touches the disk, so the rest runs in a browser.
 * @module
 */
import { stringify } from '#csv-stringify'
import { AnalysisError } from '../errors.ts'
import type { PlainValue } from '../record.ts'

/** A cell: null and NaN are written as an empty one. */
export type Cell = PlainValue | null

/**
 * Text that a spreadsheet would run as a formula, after any apostrophes. Text that begins with + or - counts only if it has a
 * function call, a link to another program or arithmetic, so `+batching` does not.
 * @source OWASP, CSV Injection
 */
export const formula = /^'*(?:[=@].|[-+](?:.*(?:\w\(|[|!])|[\d\s.()]+[-+*/^&]))/s

/** The text of a cell without the apostrophe that `csvText` puts before a formula. */
export const unescaped = (cell: string): string => (cell[0] === "'" && formula.test(cell) ? cell.slice(1) : cell)

/**
 * CSV text (RFC 4180, UTF-8, `\n`). Numbers have the shortest digits that read back to the same bits; a missing value
 * is an empty cell, never 0; infinities are `Infinity` and `-Infinity`, which R, pandas and DuckDB read as numbers.
 * Text that looks like a formula gets an apostrophe before it.
 * @param header Column names.
 * @param rows Cells in the order of the header.
 * @throws AnalysisError when two columns have one name, because readers would silently mix them up.
 */
export function csvText(header: readonly string[], rows: readonly (readonly Cell[])[]): string {
  const seen = new Set<string>()
  const twice = header.find((name) => seen.size === seen.add(name).size)
  if (twice !== undefined) {
    throw new AnalysisError(
      `The CSV would have two columns named "${twice}": a parameter or metric has the name of another column. ` +
        `Rename it in the model.`,
    )
  }
  return stringify([header, ...rows], {
    record_delimiter: 'unix',
    cast: {
      string: (value) => (formula.test(value) ? `'${value}` : value),
      boolean: (value) => (value ? 'true' : 'false'),
      number: (value) => (Number.isNaN(value) ? '' : String(value)),
    },
  })
}
