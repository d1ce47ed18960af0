import { columnName } from './column-name.ts'
import { numbersOf, unitIn, valuesOf } from './data-column.ts'
import { type Column, readColumn } from './input-texts.ts'
import { caught, ValueProblem } from '../values/value-problem.ts'

/** When the rows of a table are from, as another of its columns says. */
export interface RowTimes {
  /** Name of that column. */
  readonly name: string
  /** Seconds, by the line of the row. */
  readonly at: ReadonlyMap<number, number>
  /** Whether they are dates or have a unit: bare numbers may count minutes. */
  readonly isKnown: boolean
}

/** Words in the names of columns with dates. */
const dateName = /(?:^|[^a-z])(?:date|datetime|day|time|timestamp|ts|when|start|from|bucket|datum|zeit)s?(?![a-z])/i
/** Names of columns whose numbers are times of the rows: a `response time` is none. */
const timeName = /^_?(?:time(?:[ _]?stamp)?|ts|t|epoch|second|minute|hour|day|interval|bucket)s?$/i
/** Of the year 2000, in seconds since 1970: no other time is as large. */
const since1970 = 946_684_800

/**
 * Looks for the times of a column's rows in the columns beside it.
 * @param condition by which its rows were chosen, ` where host = a`, or empty
 * @returns undefined where no column says them
 * @throws RangeError for times that cannot be read
 */
export function rowTimes(path: string, { header, name }: Column, condition: string): RowTimes | undefined {
  for (const [i, cell] of header.entries()) {
    const mayBe = i === 0 || dateName.test(cell) || timeName.test(cell)
    const times = mayBe && (cell !== name || name === '') ? timesIn(path, `${i + 1}${condition}`) : undefined
    if (times !== undefined) return times
  }
  return undefined
}

function timesIn(path: string, called: string): RowTimes | undefined {
  const column = readColumn(path, called, 's')!
  const cells = valuesOf(column)
  // Dates have been read as seconds.
  const areDates = cells.length > 0 && cells.every(({ text }) => text.endsWith(' s'))
  if (!areDates && !timeName.test(nameOf(column))) return undefined
  const { numbers } = numbersOf(column, path, 's')
  const isKnown = areDates || numbers[0]! >= since1970 || unitIn(column, path, 's') !== undefined
  if (!areDates && numbers.some((time, i) => time <= numbers[i - 1]!)) return undefined
  return { name: column.name, at: new Map(cells.map(({ line }, i) => [line, numbers[i]!])), isKnown }
}

/** Without its unit, be that one that can be read or not. */
function nameOf({ name }: Column): string {
  const parts = caught(ValueProblem, () => columnName(name, 's'))
  return parts instanceof ValueProblem ? name.replace(/\s*[([].*$/, '') : parts.name
}
