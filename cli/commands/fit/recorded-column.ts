import { fewestValues } from '../../../analysis/fit/fit-laws.ts'
import type { Ends } from '../../../analysis/fit/sample.ts'
import { roundedQuantity, parseQuantity } from '../../../models/contract/values/quantity.ts'
import { type ColumnValues, columnValues } from './column-values.ts'
import { gapsBetween } from './gaps.ts'
import type { Place } from './study-line.ts'
import { largest, smallest } from '../../../analysis/extremes.ts'

/** What the user says of a column beside its name. */
export interface ColumnOptions {
  readonly interarrival?: boolean
  readonly unit?: string
  readonly ends?: Ends
  /** Only values above and below these are looked at. */
  readonly above?: string
  readonly below?: string
}

/** Recorded values, ready to be fitted. */
export interface RecordedColumn {
  readonly name: string
  readonly place: Place
  readonly values: Float64Array
  /** Values that the user wants to leave out. */
  readonly leftOut: number
  readonly least: number
  readonly most: number
  /** Base unit; `1` for none. */
  readonly unit: string
  /** Ends of what can be, where they are known. */
  readonly ends: Ends | undefined
  readonly mayCount: boolean
  readonly warnings: readonly string[]
  /** A value for people, with its unit. */
  shown(value: number): string
}

/** @throws Error that says where, what and what to do */
export function recordedColumn(file: string, column: string | undefined, options: ColumnOptions): RecordedColumn {
  const areArrivals = options.interarrival === true
  const found = columnValues(file, column, { given: options.unit, areArrivals })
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
  return {
    name,
    place: { file, column, given: options.unit, unit, areArrivals },
    values: gaps,
    leftOut: all.length - gaps.length,
    least,
    most,
    unit,
    ends: endsOf(options.ends, found, [least, most]),
    mayCount: (found.unit ?? '1') === '1' && !areArrivals,
    warnings: warningsOf(found, late, areArrivals),
    shown: (value) => roundedQuantity(value, unit),
  }
}

function within(values: Float64Array, above: number, below: number): Float64Array {
  return values.filter((value) => value > above && value < below)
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

function warningsOf({ unit, missing }: ColumnValues, late: number, areArrivals: boolean): string[] {
  const warnings: string[] = []
  if (missing === 1) warnings.push('1 empty cell is ignored.')
  if (missing > 1) warnings.push(`${missing} empty cells are ignored.`)
  if (late === 1) warnings.push('1 timestamp is out of order: all were sorted.')
  if (late > 1) warnings.push(`${late} timestamps are out of order: all were sorted.`)
  if (unit === undefined && !areArrivals)
    warnings.push(
      'The values have no unit, and a study reads bare times as seconds. Use --unit ms or similar, or --unit 1 for counts.',
    )
  return warnings
}
