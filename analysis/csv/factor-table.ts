import { AnalysisError } from '../errors.ts'
import type { PlainValue, StudyDescription } from '../record.ts'
import { csvLines, type LevelReader, levelReader } from './csv-lines.ts'
import { cellsOf, numberOf, plainValue } from './cell-values.ts'
import { type Cell, csvText } from './csv-text.ts'

/** Columns by their names, with the cell that a row has in each. */
export type Columns<Row> = Readonly<Record<string, (row: Row) => Cell>>

/**
 * A CSV with a column for each factor between others.
 * @throws AnalysisError when a column name would appear twice
 */
export function factorText<Row extends { readonly factors: Readonly<Record<string, PlainValue>> }>(
  factors: readonly { readonly name: string; readonly levels?: readonly PlainValue[] }[],
  before: Columns<Row>,
  after: Columns<Row>,
  rows: readonly Row[],
): string {
  const ofFactors = factors.map(({ name, levels }) => {
    const cellOf = cellsOf(levels)
    return [name, (row: Row) => cellOf(row.factors[name])] as const
  })
  const columns = [...Object.entries(before), ...ofFactors, ...Object.entries(after)]
  return csvText(
    columns.map(([name]) => name),
    rows.map((row) => columns.map(([, cell]) => cell(row))),
  )
}

/**
 * Reads a number with a unit, `5.9 ms`, in a base unit.
 * @throws Error when that is no unit of it
 */
export type QuantityReader = (text: string, unit: string) => number

/** What is known of the study that a table belongs to. */
export interface TableOwner {
  readonly study: Pick<StudyDescription, 'factors' | 'metrics'>
  /** Reads the units of tables that others have made; without it they are refused. */
  readonly readQuantity?: QuantityReader | undefined
}

/**
 * The layout of a CSV table that has a column for each factor (a parameter that the study varies) between the fixed
 * columns `before` and `after`.
 */
export interface FactorTable {
  readonly before: readonly string[]
  readonly after: readonly string[]
  /** Said of a table with other columns, such as `this is not a summary of Meanwhile`. */
  readonly otherwise: string
  /** Whether a numeric factor may have any value, not only one of its declared levels. */
  readonly isBetweenLevels?: boolean
}

/** A row of a table that has a column for each factor of a study among others. */
export interface FactorLine {
  /** File and line, for messages. */
  readonly where: string
  readonly factors: Readonly<Record<string, PlainValue>>
  /** The cell of another column. */
  text(column: string): string
  /**
   * The same as a number; NaN when it is empty.
   * @throws AnalysisError when it is no number.
   */
  number(column: string): number
  /**
   * A cell as a number in the unit `base`. It is converted from the unit in the column's header, or else from `unit`.
   */
  quantity(column: string, base: string | undefined, unit?: string): number
}

/**
 * The unit of the metric that a row is about.
 * @param column that has its name
 * @throws AnalysisError when the study has no such metric: the row would be about nothing
 */
export function unitOfRow({ text, where }: FactorLine, column: string, owner: TableOwner | undefined): string {
  if (owner === undefined) return text('unit')
  const { metrics } = owner.study
  const metric = metrics.find(({ name }) => name === text(column))
  if (metric !== undefined) return metric.unit
  const names = metrics.map(({ name }) => name).join(', ')
  throw new AnalysisError(`${where}: ${column} is ${JSON.stringify(text(column))}; expected one of ${names}.`)
}

interface Column {
  readonly name: string
  /** Behind its name, as in `value (ms)`. */
  readonly unit: string | undefined
}

/**
 * The rows of a table whose columns are `before`, one for each factor, and `after`. Factor cells that read as a number,
 * `true` or `false` become one; any other is text.
 * @param file Its name, for messages.
 * @param owner Holds the factors against those of its study; without it any will do.
 * @throws AnalysisError naming file and line when the text is cut off or is no such table.
 */
export function factorLines(text: string, file: string, table: FactorTable, owner?: TableOwner): FactorLine[] {
  const [header, ...lines] = csvLines(text, file)
  const columns = columnsOf(header?.cells ?? [], file, table, owner)
  const places = new Map(columns.map(({ name }, index) => [name, index]))
  const first = table.before.length
  const end = columns.length - table.after.length
  const readers = columns.slice(first, end).map((column) => factorReader(column, table, owner))
  return lines.map(({ cells, line }) => {
    const where = `${file}, line ${line}`
    const cell = (column: string): string => (cells[places.get(column)!] ?? '').trim()
    const number = (column: string): number => numberIn(cell(column), where, column)
    return {
      where,
      factors: Object.fromEntries(
        readers.map((read, i) => [columns[first + i]!.name, read(cells[first + i] ?? '', where)]),
      ),
      text: cell,
      number,
      quantity(column, base, given = '') {
        const unit = columns[places.get(column)!]!.unit ?? given
        if (unit === '' || unit === base || base === undefined) return number(column)
        return inBase({ cell: cell(column), unit, base, where, column }, owner?.readQuantity)
      },
    }
  })
}

function columnsOf(found: readonly string[], file: string, table: FactorTable, owner?: TableOwner): Column[] {
  const { before, after, otherwise } = table
  const between = found.slice(before.length, Math.max(before.length, found.length - after.length))
  const names = owner?.study.factors.map(({ name }) => name) ?? between
  const factors = between.map((written) => names.find((name) => columnFor(name, written) !== undefined) ?? '')
  const expected = [...before, ...factors, ...after]
  const columns = expected.map((name, i) => columnFor(name, found[i] ?? ''))
  if (found.length === expected.length && columns.every((column) => column !== undefined)) return columns
  const factorNames = owner === undefined ? '<factors>' : names.join()
  const all = [...before, ...(factorNames === '' ? [] : [factorNames]), ...after].join()
  throw new AnalysisError(
    `${file}, line 1: ${otherwise}. Expected the columns ${all}; found ${found.join() || 'nothing'}.`,
  )
}

/** The column of this name, which may have a unit behind it: `value (ms)`, `value_ms`, `value [ms]`. */
function columnFor(name: string, written: string): Column | undefined {
  if (written === name) return { name, unit: undefined }
  if (name === '' || !written.startsWith(name)) return undefined
  const [, bracketed, plain] =
    /^(?:\s*[([]\s*(.+?)\s*[)\]]|(?:\s+in\s+|[\s_]+)(\S.*?))\s*$/.exec(written.slice(name.length)) ?? []
  const unit = bracketed ?? plain
  return unit === undefined ? undefined : { name, unit }
}

function factorReader(
  { name, unit }: Column,
  { isBetweenLevels = false }: FactorTable,
  owner?: TableOwner,
): LevelReader {
  const factor = owner?.study.factors.find((one) => one.name === name)
  if (factor === undefined) return (cell) => plainValue(cell)
  const read =
    isBetweenLevels && factor.levels.every((level) => typeof level === 'number' || level === '')
      ? numberOrFail
      : levelReader(factor)
  if (unit === undefined || unit === factor.unit) return read
  return (cell, where) =>
    read(String(inBase({ cell, unit, base: factor.unit, where, column: name }, owner?.readQuantity)), where)

  function numberOrFail(cell: string, where: string): PlainValue {
    if (cell === '' && factor!.levels.includes('')) return ''
    const value = numberIn(cell, where, name)
    if (!Number.isNaN(value)) return value
    throw new AnalysisError(`${where}: ${name} is empty; expected a number.`)
  }
}

function numberIn(cell: string, where: string, column: string): number {
  const value = numberOf(cell)
  if (value !== undefined) return value
  throw new AnalysisError(`${where}: ${column} is ${JSON.stringify(cell)}; expected a number or nothing.`)
}

interface Written {
  readonly cell: string
  readonly unit: string
  readonly base: string
  readonly where: string
  readonly column: string
}

function inBase({ cell, unit, base, where, column }: Written, read?: QuantityReader): number {
  const value = numberIn(cell, where, column)
  if (!Number.isFinite(value)) return value
  try {
    if (read !== undefined) return read(`${cell} ${unit}`, base)
  } catch {
    // The error below is more useful: it names the file, line and column.
  }
  throw new AnalysisError(
    `${where}: ${column} is ${cell} in the unit ${JSON.stringify(unit)}; expected it in "${base}".`,
  )
}
