import { fewestValues } from '../../../analysis/fit/fit-laws.ts'
import type { Ends } from '../../../analysis/fit/sample.ts'
import { isBare, parseQuantity, roundedQuantity } from '../../../models/framework/values/quantity.ts'
import { secondsSince1970 } from '../../../models/framework/parameters/data/time-scale.ts'
import { spreadWholeSeconds } from '../../../models/framework/parameters/data/whole-seconds.ts'
import { largest, smallest } from '../../../models/framework/values/extremes.ts'
import { arrivalTimes } from '../../../models/framework/parameters/arrivals/arrival-times.ts'
import { keptNumbers } from '../../../models/framework/parameters/data/input-texts.ts'
import { mostEmpty } from '../../../models/framework/parameters/data/joined-rows.ts'
import { findLogOrTraces } from '../../../experiments/inputs/measurements/traces/root-log.ts'
import { onDisk } from '../../../experiments/study/files/library.ts'
import { inputReader } from '../../../experiments/study/input-reader.ts'
import { numbersOf, unitIn, valuesOf } from '../../../models/framework/parameters/data/data-column.ts'
import { dimensions } from '../../../models/framework/values/units.ts'
import { ValueProblem } from '../../../models/framework/values/value-problem.ts'
import type { ColumnSource } from './study-line.ts'

/** What the user says of a column beside its name. */
export interface ColumnOptions {
  readonly interarrival?: boolean
  readonly unit?: string
  readonly pattern?: string
  readonly ends?: Ends
  /** Only values above and below these are looked at. */
  readonly above?: string
  readonly below?: string
}

/** Recorded values, ready to be fitted. */
export interface RecordedColumn {
  readonly name: string
  readonly place: ColumnSource
  readonly values: Float64Array
  /** Values that the user wants to leave out. */
  readonly leftOut: number
  readonly least: number
  readonly most: number
  /** Base unit; `1` for none. */
  readonly unit: string
  /** Ends of what can be, where they are known. */
  readonly ends: Ends | undefined
  /** Whether the values may be counts: they have no dimension and are no interarrival times. */
  readonly mayCount: boolean
  readonly warnings: readonly string[]
  /** A value for people, with its unit. */
  shown(value: number): string
}

/**
 * Reads the values to fit from a column, in base units: the gaps between them with `--interarrival`, and only those
 * within `--above` and `--below`.
 * @throws Error that says where, what and what to do
 */
export function recordedColumn(file: string, column: string | undefined, options: ColumnOptions): RecordedColumn {
  const areArrivals = options.interarrival === true
  const found = columnValues(file, column, { given: options.unit, pattern: options.pattern, areArrivals })
  const { gaps: all, late } = areArrivals ? gapsBetween(found.numbers) : { gaps: found.numbers, late: 0 }
  const gaps = within(all, limitOf('above', options, found) ?? -Infinity, limitOf('below', options, found) ?? Infinity)
  const name = `${areArrivals ? 'gaps of ' : ''}${column ?? file}`
  if (gaps.length < fewestValues) {
    const instead = 'With fewer, estimate the distribution as triangular(min, mode, max)'
    throw new Error(`${name} has ${gaps.length} values; a fit needs at least ${fewestValues}. ${instead}.`)
  }
  const unit = found.unit ?? '1'
  const least = smallest(gaps)
  const most = largest(gaps)
  const hasGaps = found.missing > mostEmpty * (found.missing + found.numbers.length)
  return {
    name,
    place: { file, column, given: areArrivals && found.isLog ? undefined : options.unit, unit, areArrivals, hasGaps },
    values: gaps,
    leftOut: all.length - gaps.length,
    least,
    most,
    unit,
    ends: endsOf(options.ends, found, [least, most]),
    mayCount: (found.unit ?? '1') === '1' && !areArrivals,
    warnings: [...warningsOf(found, late, areArrivals), ...patternAdvice(options)],
    shown: (value) => roundedQuantity(value, unit),
  }
}

function within(values: Float64Array, above: number, below: number): Float64Array {
  return keptNumbers(values, (value) => value > above && value < below)
}

/** A limit with its unit, or in that of the column. */
function limitOf(which: 'above' | 'below', options: ColumnOptions, { unit, factor }: ColumnValues): number | undefined {
  const text = options[which]
  if (text === undefined) return undefined
  const bare = text.trim() === '' ? NaN : Number(text)
  if (!Number.isNaN(bare)) return bare * factor
  try {
    return parseQuantity(text, unit ?? '1')
  } catch (problem) {
    throw new Error(`--${which} ${(problem as Error).message}.`, { cause: problem })
  }
}

/** Ends that the user gave, or those of a share. */
function endsOf(given: Ends | undefined, { unit, factor }: ColumnValues, [least, most]: Ends): Ends | undefined {
  if (given === undefined) return unit === '1' && least >= 0 && most <= 1 ? [0, 1] : undefined
  const ends = [given[0] * factor, given[1] * factor] as const
  if (least >= ends[0] && most <= ends[1]) return ends
  throw new Error(`--ends ${given.join(',')}: the values range from ${least / factor} to ${most / factor}.`)
}

function patternAdvice({ pattern }: ColumnOptions): string[] {
  return pattern === undefined
    ? []
    : [`A study that names this file needs: logs: { pattern: ${JSON.stringify(pattern)} }`]
}

function warningsOf({ unit, missing, isGuessed }: ColumnValues, late: number, areArrivals: boolean): string[] {
  const warnings: string[] = []
  if (missing === 1) warnings.push('1 empty cell is ignored.')
  if (missing > 1) warnings.push(`${missing} empty cells are ignored.`)
  if (late === 1) warnings.push('1 timestamp is out of order: all were sorted.')
  if (late > 1) warnings.push(`${late} timestamps are out of order: all were sorted.`)
  if (isGuessed)
    warnings.push('The times have no unit, and are read as seconds. If they are not, use --unit ms or similar.')
  if (unit === undefined && !areArrivals)
    warnings.push(
      'The values have no unit, and a study reads bare times as seconds. Use --unit ms or similar, or --unit 1 for counts.',
    )
  return warnings
}

/** Seconds since 1970 have no digits for less than this; shorter times are what is left of their rounding. */
const finest = 1e-6

/** Times between arrivals, and how many of these stood later in the file than one that came after them. */
function gapsBetween(times: Float64Array): { gaps: Float64Array; late: number } {
  const { sorted, late } = arrivalTimes(times)
  // Times above 1e8 s (three years) are taken for Unix timestamps.
  const isDate = (sorted.at(-1) ?? 0) > 1e8
  const gaps = sorted.slice(1).map((time, i) => {
    const gap = time - sorted[i]!
    return isDate ? Math.round(gap / finest) * finest : gap
  })
  return { gaps, late }
}

/** The numbers of a column, in the base unit of what they measure. */
interface ColumnValues {
  readonly numbers: Float64Array
  /** `s`, `B`, `bit/s`, `1/s` or `1`; undefined where nothing says it. */
  readonly unit: string | undefined
  /** Base units of 1 in a bare number. */
  readonly factor: number
  /** Cells without a value. */
  readonly missing: number
  readonly isLog?: boolean
  /** Whether they are arrival times whose unit nothing states. */
  readonly isGuessed?: boolean
}

/**
 * Reads a column of a table as studies do.
 * @param name of the column; undefined where there is only one, and for the usual one of a log
 * @param known.given unit of bare numbers, as the user says
 * @param known.areArrivals whether the column holds arrival times
 * @throws Error that says where, what and what to do
 */
function columnValues(
  path: string,
  name: string | undefined,
  { given, pattern, areArrivals }: { given: string | undefined; pattern: string | undefined; areArrivals: boolean },
): ColumnValues {
  const base = areArrivals ? 's' : undefined
  // With arrival times, a unit is that of a table's times, or of the request times that a log subtracts from its own.
  const logs = { pattern, unit: areArrivals ? given : undefined }
  const column = inputReader(onDisk('.').readText, logs, findLogOrTraces).column(path, name, base, areArrivals, given)
  if (column === undefined) throw new Error(`There is no file "${path}".`)
  if (column.seconds !== undefined && (given === undefined || areArrivals || column.name === 'latency')) {
    const numbers = keptNumbers(column.seconds, (value) => value >= 0)
    const factor = areArrivals ? 1 : parseQuantity(`1 ${given ?? 's'}`, 's')
    return { numbers, unit: 's', factor, isLog: true, missing: column.seconds.length - numbers.length }
  }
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
  const isGuessed =
    areArrivals && written === undefined && isBare(first.text) && !(secondsSince1970(Number(first.text)) > 0)
  const values = Float64Array.from(numbers)
  if (areArrivals) spreadWholeSeconds(values, path)
  return { numbers: values, unit, factor, missing, isGuessed }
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
