import { onDisk } from '../../../experiments/study/files/library.ts'
import { inputReader } from '../../../experiments/study/input-reader.ts'
import { numbersOf, unitIn, valuesOf } from '../../../models/contract/data/data-column.ts'
import { isBare, parseQuantity } from '../../../models/contract/values/quantity.ts'
import { dimensions } from '../../../models/contract/values/units.ts'
import { ValueProblem } from '../../../models/contract/values/value-problem.ts'

/** The numbers of a column, in the base unit of what they measure. */
export interface ColumnValues {
  readonly numbers: Float64Array
  /** `s`, `B`, `bit/s`, `1/s` or `1`; undefined where nothing says it. */
  readonly unit: string | undefined
  /** Base units of 1 in a bare number. */
  readonly factor: number
  /** Cells without a value. */
  readonly missing: number
}

/**
 * Reads a column of a table as studies do.
 * @param name of the column; undefined where there is only one, and for the usual one of a log
 * @param known.given unit of bare numbers, as the user says
 * @param known.areArrivals whether the column holds arrival times
 * @throws Error that says where, what and what to do
 */
export function columnValues(
  path: string,
  name: string | undefined,
  { given, areArrivals }: { readonly given: string | undefined; readonly areArrivals: boolean },
): ColumnValues {
  const base = areArrivals ? 's' : undefined
  const column = inputReader(onDisk('.').readText).column(path, name, base, areArrivals)
  if (column === undefined) throw new Error(`There is no file "${path}".`)
  const [first] = valuesOf(column)
  if (first === undefined) throw new Error(`${path} has no values${name === undefined ? '' : ` in "${name}"`}.`)
  // A study takes what says nothing for a time.
  const written = given ?? unitIn(column, path, base) ?? unitIn(column, path, 's')
  const quantity = written === undefined ? first.text : `1 ${written}`
  const unit = base ?? (isBare(quantity) ? undefined : unitOf(quantity))
  if (unit === undefined && given !== undefined)
    throw new Error(`--unit ${given}: there is no such unit; expected one such as ms, s, KiB, Mbps or %.`)
  const { numbers, missing } = withAdvice(() => numbersOf(column, path, unit ?? '1', given))
  const factor = unit === undefined || written === undefined ? 1 : parseQuantity(`1 ${written}`, unit)
  return { numbers: Float64Array.from(numbers), unit, factor, missing }
}

function withAdvice<T>(read: () => T): T {
  try {
    return read()
  } catch (problem) {
    if (!(problem instanceof RangeError && problem.cause instanceof ValueProblem)) throw problem
    throw new Error(`${problem.message}. Clear these cells or remove their rows.`, { cause: problem })
  }
}

/** The base unit of a quantity; undefined for a count of things. */
function unitOf(quantity: string): string | undefined {
  return Object.keys(dimensions).find((unit) => {
    try {
      parseQuantity(quantity, unit)
      return true
    } catch {
      return false
    }
  })
}
