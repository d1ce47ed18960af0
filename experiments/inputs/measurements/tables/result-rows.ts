import type { TableRow } from '../../../../analysis/csv/table.ts'
import { isUnit } from '../../../../models/contract/data/column-name.ts'
import { studyRows } from '../../table/study-table.ts'
import { MeasurementError } from '../measurement-error.ts'

/**
 * The header and rows of a table as people keep their results: below a title, in Markdown, with a row of units, or joined from
 * several files with a header each.
 */
export function resultRows(path: string, text: string): TableRow[] {
  const fail = (line: number, problem: string): Error => new MeasurementError(`${path}:${line}`, problem)
  const [first, ...others] = studyRows(withoutTitle(withoutMarkdown(text.replace(/\r\n?/g, '\n'))), fail)
  if (first === undefined) return []
  // k6 writes p(95), which is no unit in brackets.
  const header = { ...first, cells: first.cells.map((name) => name.replace(/p\(([\d.]+)\)/, 'p$1')) }
  const rows = others.filter(({ cells }) => cells.some((cell, i) => cell !== first.cells[i]))
  if (header.cells.includes('# Samples')) return ofJMeterReport(header, rows)
  const units = rows[0]?.cells.map((cell) => cell.replace(/^[([](.*)[)\]]$/, '$1')) ?? []
  if (!units.some((cell) => isUnit(cell, 's')) || units.some((cell) => /^[-+]?[\d.]+$/.test(cell)))
    return [header, ...rows]
  const named = (name: string, i: number): string =>
    isUnit(units[i] ?? '', undefined) ? `${name} (${units[i]})` : name
  return [{ ...header, cells: header.cells.map(named) }, ...rows.slice(1)]
}

/** The totals of JMeter's aggregate or summary report, whose times are in ms. */
function ofJMeterReport(header: TableRow, rows: readonly TableRow[]): TableRow[] {
  const cells = header.cells.map((name) => (/^(?:Average|Median|\d+% Line)$/.test(name) ? `${name} (ms)` : name))
  const totals = rows.filter((row) => row.cells[0] === 'TOTAL')
  return [{ ...header, cells }, ...(totals.length > 0 ? totals : rows)]
}

function withoutMarkdown(text: string): string {
  const rule = /^[ |:-]*\|[ :]*--[ |:-]*$/m
  const bare = text.replace(/^```.*$/gm, '')
  if (!rule.test(bare.slice(0, 65_536))) return bare
  const cellsIn = (line: string): string =>
    line
      .trim()
      .replace(/^\||\|$|\*\*|`/g, '')
      .replaceAll('|', '\t')
  return bare.replace(/^.+$/gm, (line) => (line.includes('|') && !rule.test(line) ? cellsIn(line) : ''))
}

/** Empties the first lines while they have a single cell, where a line with several follows. */
function withoutTitle(text: string): string {
  const lines = text.split('\n', 10)
  const header = lines.findIndex((line) => /[,;\t] *[^\s,;]/.test(line.replace(/"[^"]*"/g, 'x')))
  return header <= 0 || /^sep=/i.test(text)
    ? text
    : '\n'.repeat(header) + text.slice(lines.slice(0, header).join('\n').length + 1)
}
