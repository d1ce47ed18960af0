/**
 * Keeps the rows of a trace together. A column is stored without its empty cells, and arrival times are sorted. So the
 * columns that a model replays from one file are put into one order: that of its arrival times, or else of its rows.
 * A row is known by its line in the file, whichever reader has found it.
 * A request whose cell is empty gets the mean of the column. `missingCells` finds the columns in which that is too frequent.
 */
import { getOrInsert } from '../../values/maps.ts'
import { keptNumbers, numbersOfValue, numbersValue, sharedNumbers, tellOfFile } from './input-texts.ts'

/** A column, and where its numbers are in their file. */
export interface Rows {
  readonly path: string
  /** Its name, and those of all columns. */
  readonly heading: string
  readonly header: readonly string[]
  /** Of each row; NaN where it is empty. */
  readonly numbers: Float64Array
  /** Of each row; see `Cell`. */
  readonly lines: Int32Array
  /** Whether the numbers stand for classes, of which 0 is the most frequent. */
  readonly areClasses?: boolean
  /** Whether the study says `or skip`: a row with an empty cell is then left out of all columns that are replayed. */
  readonly skipsEmpty?: boolean
  /** Whether these are times whose unit the file does not state. */
  readonly lacksUnit?: boolean
}

/** By the value that stands for a column. Only the process that has read the file knows them, and needs to. */
export const rowsOfColumns = new Map<string, Rows>()

/** The columns that a value replays or draws from, such as `log.csv-work@0123456789abcdef`. */
const columnsIn = (value: unknown, form: 'trace' | 'empirical'): string[] =>
  typeof value === 'string' && value.includes('@')
    ? (value.match(new RegExp(String.raw`(?<=${form}\()[^\s(),]+@[0-9a-f]{16}`, 'g')) ?? [])
    : []

/** What stands for other numbers of the same column. */
const withNumbers = (column: string, numbers: Float64Array, suffix = ''): string =>
  numbersValue(column.slice(0, column.lastIndexOf('@')) + suffix, numbers)

/** The same for `log.csv` and `./log.csv`. */
const fileAt = (path: string): string => new URL(path, 'file:///study/folder/').href

/** Largest share of the cells of a column that may lack a value, unless the study says what they mean. */
export const mostEmpty = 0.01

const skipAdvice = '"or skip" to leave out their rows'
const emptyAdvice = `After the column, write "or 0" to count them as 0, or ${skipAdvice}.`

/** The cells that a column is stored without, unless the study has asked for that. */
function emptyCells(column: string): { readonly text: string; readonly share: number } | undefined {
  const rows = rowsOfColumns.get(column)
  if (rows === undefined || rows.skipsEmpty) return undefined
  const { path, heading, numbers } = rows
  const empty = numbers.length - numbersOfValue(column)!.length
  const text = `${path}: ${empty} of ${numbers.length} cells of "${heading}" have no value`
  return empty === 0 ? undefined : { text, share: empty / numbers.length }
}

/** Reports the cells that a column is stored without. */
export function tellOfEmptyCells(column: string): void {
  const empty = emptyCells(column)
  if (empty !== undefined) tellOfFile(`${empty.text} and are left out.`)
}

/** The file and line of the first negative number in the column of a distribution; undefined if there is none. */
export function negativeCell(value: unknown): string | undefined {
  const [column = ''] = [...columnsIn(value, 'trace'), ...columnsIn(value, 'empirical')]
  const rows = rowsOfColumns.get(column)
  if (rows === undefined) return undefined
  const row = rows.numbers.findIndex((number) => number < 0)
  return row < 0 ? undefined : `${rows.path}:${rows.lines[row]}`
}

/** A column that a parameter replays. */
interface Trace extends Rows {
  readonly name: string
  readonly column: string
  readonly areArrivals: boolean
}

type Values = Readonly<Record<string, unknown>>

const tracesIn = (values: Values, isArrivals: (name: string) => boolean): Trace[] =>
  Object.keys(values).flatMap((name) =>
    columnsIn(values[name], 'trace').flatMap((column): Trace[] =>
      rowsOfColumns.has(column) ? [{ ...rowsOfColumns.get(column)!, name, column, areArrivals: isArrivals(name) }] : [],
    ),
  )

const ofSameFile = (traces: readonly Trace[], { path }: Trace): Trace[] =>
  traces.filter((one) => fileAt(one.path) === fileAt(path))

/** By the value of a joined column in which too many requests have got the mean: what the user has to state. */
const overfilled = new Map<string, string>()

/**
 * The traces of a design point that must change, so that the i-th value of each belongs to the i-th request.
 * @param isArrivals whether a parameter takes arrival times
 */
export function joinedRows(values: Values, isArrivals: (name: string) => boolean): Record<string, string> {
  if (rowsOfColumns.size === 0) return {}
  const given = tracesIn(values, isArrivals)
  const traces = given.map((trace) =>
    ofSameFile(given, trace)
      .filter(({ skipsEmpty }) => skipsEmpty)
      .reduce(withoutEmptyRows, trace),
  )
  const changes: Record<string, string> = {}
  for (const [i, trace] of traces.entries()) {
    const { name } = trace
    const column = trace.areArrivals ? trace.column : joinedColumn(trace, ofSameFile(traces, trace))
    changes[name] = (changes[name] ?? String(values[name])).replace(given[i]!.column, column)
  }
  return changes
}

/** What stands for the numbers of a trace in the order of its leader. */
function joinedColumn(trace: Trace, ofFile: readonly Trace[]): string {
  const { name, path, heading } = trace
  const leader = leaderOf(trace, ofFile)
  const found = leader && joinedOnce(leader, trace)
  if (!leader || !found) {
    tellOfEmptyCells(trace.column)
    return trace.column
  }
  const { column, count, empty } = found
  const emptyText = `${path}: ${empty} of ${count} replayed requests have no value of "${heading}"`
  if (empty > 0) tellOfFile(`${emptyText}, and get the mean of that column.`)
  if (empty > mostEmpty * count) overfilled.set(column, `${emptyText}. ${emptyAdvice}`)
  // A class may replay its own rows only.
  const absent = trace.areClasses || !ofFile.some(({ areClasses }) => areClasses) ? found.absent : 0
  const absentText = `${path}: ${name} lacks ${absent} of the ${count} rows that ${leader.name} replays, so these requests do not get a value of their own. Give both the same "where".`
  if (absent > 0) tellOfFile(absentText)
  if (absent > mostEmpty * count) overfilled.set(column, absentText)
  return column
}

/**
 * The parameters whose columns lack too many values, each with a sentence that says what to state.
 * @param values of a design point, after `joinedRows`
 */
export function missingCells(values: Values, isArrivals: (name: string) => boolean): { name: string; text: string }[] {
  if (rowsOfColumns.size === 0) return []
  const traces = tracesIn(values, isArrivals)
  const isJoined = (trace: Trace): boolean => {
    const leader = trace.areArrivals ? undefined : leaderOf(trace, ofSameFile(traces, trace))
    return leader !== undefined && joinedOnce(leader, trace) !== null
  }
  return Object.keys(values).flatMap((name) => {
    const alone = traces.filter((trace) => trace.name === name && !isJoined(trace)).map(({ column }) => column)
    const advice = isArrivals(name) ? `After the column, write ${skipAdvice}.` : emptyAdvice
    const leftOut = [...alone, ...columnsIn(values[name], 'empirical')]
      .map(emptyCells)
      .flatMap((empty) => (empty !== undefined && empty.share > mostEmpty ? `${empty.text}. ${advice}` : []))
    const filled = columnsIn(values[name], 'trace').flatMap((column) => overfilled.get(column) ?? [])
    return [...leftOut, ...filled].map((text) => ({ name, text }))
  })
}

/** By the lines of a column and of one that skips rows: what stands for the rest. */
const shortened = new WeakMap<Int32Array, WeakMap<Int32Array, string>>()

/** A trace without the rows in which another has no value. */
function withoutEmptyRows(trace: Trace, skipping: Trace): Trace {
  const bySkipping = getOrInsert(shortened, trace.lines, () => new WeakMap())
  const column = getOrInsert(bySkipping, skipping.lines, () => {
    const partners = byLine(trace, skipping) ?? byPosition(trace, skipping)
    const isKept = (_: number, row: number): boolean => !Number.isNaN(skipping.numbers[partners?.[row] ?? -1])
    const numbers = keptNumbers(trace.numbers, isKept)
    if (numbers === trace.numbers) return trace.column
    const present = keptNumbers(numbers, (number) => !Number.isNaN(number))
    const value = withNumbers(trace.column, present, '-kept')
    rowsOfColumns.set(value, { ...rowsOfColumns.get(trace.column)!, numbers, lines: trace.lines.filter(isKept) })
    return value
  })
  return { ...trace, ...rowsOfColumns.get(column)!, column }
}

/** The trace of the same file whose order another one follows; undefined if it keeps its own. */
function leaderOf(trace: Trace, ofFile: readonly Trace[]): Trace | undefined {
  const times = ofFile.filter(({ areArrivals }) => areArrivals)
  if (times.length === 0) {
    const alike = ofFile.filter(({ lines, areClasses }) => areClasses || lines.length === trace.lines.length)
    return alike.length > 1 ? (alike.find(({ areClasses }) => areClasses) ?? alike[0]) : undefined
  }
  if (times.every(({ column }) => column === times[0]!.column)) return times[0]
  // Of several kinds of clients, each replays its own rows.
  return times.find(({ name }) => name.split('.')[0] === trace.name.split('.')[0])
}

interface Joined {
  /** What stands for the numbers, one for each request. */
  readonly column: string
  readonly count: number
  /** Requests whose cell is empty, and those whose row the column does not have. Both get its mean. */
  readonly empty: number
  readonly absent: number
}

/** By the lines of a column and of its leader: all design points share the result. */
const joined = new WeakMap<Int32Array, WeakMap<Int32Array, Joined | null>>()

const joinedOnce = (leader: Trace, trace: Trace): Joined | null =>
  getOrInsert(
    getOrInsert(joined, trace.lines, () => new WeakMap()),
    leader.lines,
    () => inOrderOf(leader, trace),
  )

/** A column with a number for each row of another, in its order; null if their rows cannot be paired. */
function inOrderOf(leader: Trace, trace: Trace): Joined | null {
  const own = numbersOfValue(trace.column)!
  const hasSameRows = own.length === leader.lines.length && trace.lines.every((line, row) => line === leader.lines[row])
  if (hasSameRows && (!leader.areArrivals || isAscending(leader.numbers)))
    return { column: trace.column, count: own.length, empty: 0, absent: 0 }
  const partners = byLine(leader, trace) ?? byPosition(leader, trace)
  if (partners === undefined) return null
  const mean = trace.areClasses ? 0 : own.reduce((sum, number) => sum + number, 0) / own.length
  const order = leader.areArrivals ? ascending(leader.numbers) : indices(partners.length)
  const numbers = sharedNumbers(order.length)
  let empty = 0
  let absent = 0
  order.forEach((row, i) => {
    const number = trace.numbers[partners[row]!]
    if (number === undefined) absent++
    else if (Number.isNaN(number)) empty++
    numbers[i] = number === undefined || Number.isNaN(number) ? mean : number
  })
  return { column: withNumbers(trace.column, numbers), count: order.length, empty, absent }
}

/** For each row of the leader, the row of a column on the same line, or -1; undefined if they have no line in common. */
function byLine(leader: Rows, { lines }: Rows): Int32Array | undefined {
  const rowAt = new Int32Array(lines.reduce((last, line) => Math.max(last, line), 0) + 1).fill(-1)
  lines.forEach((line, row) => line > 0 && (rowAt[line] = row))
  const partners = leader.lines.map((line) => rowAt[line] ?? -1)
  return partners.some((row) => row >= 0) ? partners : undefined
}

/** The same where each request has several lines, as in the output of k6: the i-th line of one goes with that of the other. */
function byPosition(leader: Rows, { lines }: Rows): Int32Array | undefined {
  if (lines.length !== leader.lines.length) return undefined
  const rows = ascending(lines)
  const partners = new Int32Array(lines.length)
  ascending(leader.lines).forEach((row, i) => (partners[row] = rows[i]!))
  return partners
}

const indices = (length: number): Int32Array => new Int32Array(length).map((_, i) => i)

const isAscending = (numbers: Float64Array): boolean =>
  numbers.every((number, i) => number >= numbers[Math.max(0, i - 1)]!)

/** The indices of numbers in ascending order, without those of NaN. Equal numbers keep their order. */
function ascending(numbers: Float64Array | Int32Array): Int32Array {
  return indices(numbers.length)
    .filter((i) => !Number.isNaN(numbers[i]))
    .sort((a, b) => numbers[a]! - numbers[b]! || a - b)
}
