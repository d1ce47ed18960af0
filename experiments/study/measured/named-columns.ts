import { chartMetrics } from '../../../analysis/chart/check-chart.ts'
import { ofPart } from '../../../analysis/chart/text.ts'
import type { Quantity } from '../../../analysis/record.ts'
import { findColumn } from '../../../models/contract/data/column-name.ts'
import type { Column } from '../../../models/contract/data/input-texts.ts'
import { didYouMean } from '../../../models/contract/values/suggest.ts'
import { latencyMetric, roleOf } from '../../inputs/measurements/tables/column-roles.ts'
import { MeasurementError } from '../../inputs/measurements/measurement-error.ts'
import { loadParameters, metricFor, namesFor, type OverlayTarget, varies } from './overlay-target.ts'

/** A column that holds a parameter or a metric of the study. */
export interface NamedColumn {
  readonly quantity: Quantity
  readonly column: Column
  /** The unit of its numbers, where the study gives it. */
  readonly unit?: string
}

/**
 * The parameter or metric that a name stands for, with or without its part. Of several it is the one that varies or is charted.
 * @throws RangeError when there is none, or more than one
 */
export function quantityNamed(target: OverlayTarget, given: string, among: readonly Quantity[]): Quantity {
  const names = among.map(({ name }) => name)
  const ofClients = names.includes(given) ? undefined : metricFor(target, given)
  const found = ofClients !== undefined && names.includes(ofClients) ? [ofClients] : namesFor(given, names)
  const shown = found.filter((name) => isShown(target, name))
  const [name, ...others] = shown.length > 0 ? shown : found
  if (name === undefined) throw new RangeError(`the study has no "${given}".${didYouMean(given, names)}`)
  if (others.length > 0)
    throw new RangeError(`"${given}" can be ${[name, ...others].join(' or ')}: write the full name`)
  return among.find((one) => one.name === name)!
}

function isShown(target: OverlayTarget, name: string): boolean {
  return (
    varies(target, name) || target.description.charts.some((chart) => [chart.x, ...chartMetrics(chart)].includes(name))
  )
}

/**
 * The columns of a table that `columns` names, and those that are called like a parameter or metric of the study. The others are for the
 * reader of load tests, which knows `rps`, `users` and `p99 (ms)`.
 * @param given the column of each parameter or metric, by its full name
 * @throws RangeError when there is no such column, or a name can mean several things
 */
export function namedColumns(
  target: OverlayTarget,
  path: string,
  all: readonly Column[],
  given: ReadonlyMap<Quantity, string>,
): NamedColumn[] {
  const named = [...given].map(([quantity, name]) => givenColumn(path, all, quantity, name))
  const { parameters, metrics } = target.description
  const loads = Object.values(loadParameters(target))
  const isFree = (quantity: Quantity): boolean => !named.some((one) => one.quantity === quantity)
  for (const column of all.filter((one) => !named.some((other) => other.column === one))) {
    const isCalled = (name: string, unit: string): boolean => findColumn([column.name], name, unit) === 0
    const isKnown = (latencyMetric(column.name) ?? roleOf(column.name)) !== undefined
    const fitting = (quantities: readonly Quantity[], nameOf: (name: string) => string): Quantity[] =>
      quantities.filter((quantity) => isFree(quantity) && isCalled(nameOf(quantity.name), quantity.unit))
    // Percentages and counts of successes are told apart by the reader.
    const others = metrics.filter(({ name }) => name !== 'success')
    const inFull = fitting([...parameters, ...others], (name) => name)
    const varied = parameters.filter(({ name }) => varies(target, name) && !loads.includes(name))
    const found =
      inFull.length > 0 ? inFull : fitting([...varied, ...(isKnown ? [] : metrics)], (name) => ofPart(name)[1])
    const shown = found.filter(({ name }) => isShown(target, name))
    if (shown.length > 1) {
      const names = shown.map(({ name }) => name)
      const remedy = `rename it, or name it in the study, as in columns: { ${names[0]}: ${column.name} }`
      throw new MeasurementError(`${path}:${column.line}`, `"${column.name}" can be ${names.join(' or ')}: ${remedy}`)
    }
    const quantity = shown[0] ?? (found.length === 1 ? found[0] : undefined)
    if (quantity !== undefined) named.push({ quantity, column })
  }
  return named
}

/** @param name of a column, or its number from 1 on; with a unit in brackets behind it where the file has none */
function givenColumn(path: string, all: readonly Column[], quantity: Quantity, name: string): NamedColumn {
  const { header, line } = all[0]!
  const find = (called: string): Column | undefined =>
    all[findColumn(header, called, quantity.unit)] ?? (/^\d+$/.test(called) ? all[Number(called) - 1] : undefined)
  const column = find(name)
  if (column !== undefined) return { quantity, column }
  const [, bare, unit] = /^(.*\S)\s*\(([^()]+)\)$/.exec(name) ?? []
  const withoutUnit = bare === undefined ? undefined : find(bare)
  if (withoutUnit !== undefined) return { quantity, column: withoutUnit, unit: unit! }
  const problem = `there is no column "${name}" for ${quantity.name}.${didYouMean(name, header)}`
  throw new MeasurementError(`${path}:${line}`, `${problem} It has: ${header.join(', ')}`)
}
