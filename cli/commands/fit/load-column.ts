import { onDisk } from '../../../experiments/study/files/library.ts'
import { inputReader } from '../../../experiments/study/input-reader.ts'
import { columnName } from '../../../models/contract/data/column-name.ts'
import { referenceText } from '../../../models/contract/data/column-reference.ts'
import { namedColumn, unitIn } from '../../../models/contract/data/data-column.ts'
import { withFiles } from '../../../models/contract/data/input-texts.ts'
import { formatQuantity, roundedQuantity } from '../../../models/contract/values/quantity.ts'
import { rowTimes } from '../../../models/contract/data/row-times.ts'
import { isThing } from '../../../models/contract/values/units.ts'
import { arrivalPattern } from '../../../models/definition.ts'
import type { FittedColumn } from './fit-report.ts'

/** The study line for a column of arrival counts per interval (a fit would lose their timing); else undefined. */
export function loadColumn(file: string, name: string | undefined): FittedColumn | undefined {
  const place = referenceText({ path: file, name, unit: undefined }, '1/s')
  const written = `profile(${place})`
  const parameter = arrivalPattern({ default: 1, doc: 'Arrivals.' })
  const value = withFiles(inputReader(onDisk('.').readText), () =>
    isLoad(place) ? parameter.parse(written) : undefined,
  )
  if (value === undefined) return undefined
  const { rate, rates, peak } = parameter.resolve(value)
  const { changes, period } = rates
  const shown = (perSecond: number): string => roundedQuantity(perSecond, '1/s')
  const length = formatQuantity(period / changes.length, 's')
  const highest = peak()
  const head = `${name ?? file}: ${changes.length} intervals of ${length}, mean ${shown(rate)}, peak ${shown(highest.rate)} at ${formatQuantity(highest.from, 's')}`
  const line = `fix: { arrivalRate: ${JSON.stringify(written)} }`
  const text = `${head}\n\n  ${line}\n\nThese are arrival counts per interval; a study uses them as its load profile.`
  return { text, json: { line, intervals: changes.length, mean: rate, peak: highest, unit: '1/s' }, warnings: [] }
}

/** Whether a column counts things, or says a rate, in rows that have times. */
function isLoad(place: string): boolean {
  try {
    const { path, name = '', column } = namedColumn(place, '1/s')
    if (column.areArrivals) return /^(?:requests|arrivals)\b/i.test(name)
    const counts = isThing(columnName(column.name, '1/s', column.header).name.split(/[\s_]/).at(-1)!)
    return (counts || unitIn(column, path, '1/s') !== undefined) && rowTimes(path, column, '')?.isKnown === true
  } catch {
    // Whatever is wrong with it is said where it is fitted.
    return false
  }
}
