import { groupBy } from '../../../analysis/group-by.ts'
import type { PlainValue } from '../../../analysis/record.ts'
import { columnName, withUnitOf } from '../../../models/contract/data/column-name.ts'
import { numbersOf, valuesOf } from '../../../models/contract/data/data-column.ts'
import type { Column } from '../../../models/contract/data/input-texts.ts'
import { caught, ValueProblem } from '../../../models/contract/values/value-problem.ts'
import { latencyMetric, roleOf } from '../../inputs/measurements/tables/column-roles.ts'
import { readLoadTable } from '../../inputs/measurements/tables/load-table.ts'
import { lacksUnit } from '../../inputs/measurements/tables/table-columns.ts'
import type { MeasuredLoad } from '../../inputs/measurements/measured-load.ts'
import { MeasurementError } from '../../inputs/measurements/measurement-error.ts'
import { distinctLoads } from '../../inputs/measurements/loads/repeated-loads.ts'
import type { NamedColumn } from './named-columns.ts'
import { type Observed, observationOf } from './observation.ts'
import { loadParameters, metricFor, type OverlayTarget, type Setting, valueOf, varies } from './overlay-target.ts'

/** Values by the line of their row. */
type Values<T> = ReadonlyMap<number, T>

/** A column that is added for the reader of load tests, to tell from which line each of its loads comes. */
const lineColumn = 'table.line'

/**
 * A table with columns for parameters or metrics of the study. Rows with the same setting are averaged.
 * @throws RangeError that names file and line
 */
export function readStudyTable(
  target: OverlayTarget,
  path: string,
  all: readonly Column[],
  named: readonly NamedColumn[],
): Observed {
  const isMetric = ({ quantity }: NamedColumn): boolean => target.description.metrics.some((one) => one === quantity)
  const metrics = named.filter(isMetric).map((one) => [one.quantity.name, numbersIn(path, one)] as const)
  const levels = named
    .filter((one) => !isMetric(one))
    .map((one) => [one.quantity.name, levelsIn(target, path, one)] as const)
  const isTaken = (column: Column): boolean =>
    named.some((one) => one.column === column || one.quantity.name === metricFor(target, keyOf(column) ?? ''))
  const rest = all.filter((column) => keyOf(column) !== undefined && !isTaken(column))
  const { loads, notes } = otherColumns(target, path, all[0]!, rest, new Map(levels))
  const rows = loads.map(({ metrics: { [lineColumn]: line, ...others }, ...load }) => {
    const at = <T>(columns: readonly (readonly [string, Values<T>])[]): [string, T][] =>
      columns.flatMap(([name, values]) => (values.has(line!.value) ? [[name, values.get(line!.value)!]] : []))
    const own = Object.fromEntries(at(metrics).map(([name, value]) => [name, { value }]))
    return { setting: Object.fromEntries(at(levels)) as Setting, load: { ...load, metrics: { ...others, ...own } } }
  })
  const observations = [...groupBy(rows, ({ setting }) => JSON.stringify(setting)).values()].flatMap((same) =>
    distinctLoads(same.map(({ load }) => load)).map((load) => {
      const { setting, ...observation } = observationOf(target, load)
      return { ...observation, setting: { ...setting, ...same[0]!.setting } }
    }),
  )
  const unitless = named.filter(
    ({ quantity, column, unit }) => unit === undefined && quantity.unit === 's' && lacksUnit(column, path, 's'),
  )
  const assumed = unitless.map(({ column }) => `"${column.name}" has no unit and is read in seconds.`)
  return { observations, names: all.map(({ name }) => `"${name}"`), notes: [...assumed, ...notes] }
}

/** What the reader of load tests takes a column for. */
const keyOf = ({ name }: Column): string | undefined => latencyMetric(name) ?? roleOf(name)

/**
 * What the reader of load tests makes of the columns that it knows, a load for each row. It needs a column with the load, so it
 * gets one where the table has none, or has one under a name of the study.
 */
function otherColumns(
  target: OverlayTarget,
  path: string,
  first: Column,
  rest: readonly Column[],
  levels: ReadonlyMap<string, Values<PlainValue>>,
): { loads: readonly MeasuredLoad[]; notes: readonly string[] } {
  const column = (name: string, text: (line: number) => PlainValue): Column => {
    return { ...first, name, cells: first.cells.map(({ line }) => ({ line, text: String(text(line)) })) }
  }
  const { rate = '', pace = '', clients = '' } = loadParameters(target)
  const has = (...keys: string[]): boolean => rest.some((one) => keys.includes(keyOf(one)!))
  const isNamed = [rate, pace, clients].some((name) => levels.has(name))
  const isInferred = !isNamed && has('perSecond', 'throughput') && [rate, pace].some((name) => varies(target, name))
  const lines = column(lineColumn, (line) => line)
  if (has('rate') || (has('clients') && !isNamed) || isInferred) return readLoadTable(path, [...rest, lines])
  const offered = column('rate', (line) => Number(levels.get(rate)?.get(line)) || 1)
  const { loads, notes } = readLoadTable(path, [offered, ...rest, lines])
  return { loads: loads.map(({ rate: _, ...load }) => load), notes }
}

function numbersIn(path: string, { quantity, column, unit }: NamedColumn): Values<number> {
  const cells = valuesOf(column)
  const numbers = cells.length === 0 ? [] : numbersOf(column, path, quantity.unit, unit).numbers
  return new Map(cells.map(({ line }, i) => [line, numbers[i]!]))
}

function levelsIn(target: OverlayTarget, path: string, named: NamedColumn): Values<PlainValue> {
  const { quantity, column } = named
  const isLevel = (text: string): boolean => target.points.some((point) => point[quantity.name] === text)
  // `none` is a missing number, but may be a level.
  const filled = new Set(valuesOf(column))
  const cells = column.cells.filter((cell) => filled.has(cell) || isLevel(cell.text))
  return new Map(
    cells.map(({ text, line }) => {
      const value = caught(ValueProblem, () => {
        const unit = named.unit ?? columnName(column.name, quantity.unit, column.header).unit
        return valueOf(target, quantity.name, withUnitOf({ unit }, text))
      })
      if (!(value instanceof ValueProblem)) return [line, value]
      throw new MeasurementError(
        `${path}:${line}`,
        `"${column.name}" is "${text}"; as ${quantity.name}, expected ${value.expected}`,
      )
    }),
  )
}
