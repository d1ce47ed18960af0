import type { TableRow } from '../../../../analysis/csv/table.ts'
import { columnName } from '../../../../models/contract/data/column-name.ts'
import { numbersOf, unitIn, valuesOf } from '../../../../models/contract/data/data-column.ts'
import type { Column } from '../../../../models/contract/data/input-texts.ts'
import { isBare } from '../../../../models/contract/values/quantity.ts'
import { caught, ValueProblem } from '../../../../models/contract/values/value-problem.ts'
import { MeasurementError } from '../measurement-error.ts'

/** The columns of a table. */
export function columnsOf(header: TableRow, rows: readonly TableRow[]): Column[] {
  return header.cells.map((name, i) => ({
    name,
    header: header.cells,
    line: header.line,
    cells: rows.map(({ cells, line }) => ({ text: cells[i] ?? '', line })),
  }))
}

/** The name of a column without its unit. */
export function nameOf({ name, header }: Column, base?: string): string {
  const parts = caught(ValueProblem, () => columnName(name, base, header))
  return parts instanceof ValueProblem ? name : parts.name
}

/** Whether a column has numbers whose unit neither its name nor they themselves say. */
export function lacksUnit(column: Column, path: string, base: string): boolean {
  const hasBare = valuesOf(column).some(({ text }) => isBare(text) && Number(text) !== 0)
  return hasBare && unitIn(column, path, base) === undefined
}

/**
 * The numbers of a column in the base unit, by the line of their row. Cells without a value are left out.
 * @param otherwise the unit where the file does not say it
 */
export function numbersByLine(column: Column, path: string, base: string, otherwise?: string): Map<number, number> {
  const cells = valuesOf(column)
  const { numbers } = numbersOf(column, path, base, undefined, otherwise)
  return new Map(cells.map(({ line }, i) => [line, numbers[i]!]))
}

/** The error for a column of times that does not say their unit. */
export function missingUnit(path: string, { name, line }: Column): MeasurementError {
  const remedy = `write it into the header, as in "${name} (ms)" or "${name} (s)"`
  return new MeasurementError(`${path}:${line}`, `the column "${name}" has no unit: ${remedy}`)
}
