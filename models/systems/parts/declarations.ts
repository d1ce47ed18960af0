import { defaultOf } from '../../contract/parameters/defaults.ts'
import type { Metric } from '../../contract/metrics/metric.ts'
import { integer, type Parameter, type PlainValue } from '../../contract/parameters/parameter.ts'
import type { SystemPart } from './system-parts.ts'

/** The parameters that a part adds to its system, by their full names, with what the system says of it as their defaults. */
export function parametersOf({ name, given, kind }: SystemPart): Record<string, Parameter> {
  const all: Record<string, Parameter> = {}
  if (given.copies !== undefined) {
    const doc = 'Number of copies (instances) of the part.'
    all[`${name}.copies`] = integer({ default: given.copies, unit: 'copies', min: 1, doc })
  }
  const written = (key: string, value: unknown): Parameter => {
    const { defaultBy: _defaultBy, ...parameter } = kind.parameters[key]!
    return { ...parameter, default: parameter.parse(value), ofKind: parameter.default }
  }
  for (const [key, parameter] of Object.entries(kind.parameters)) {
    const defaultBy = parameter.defaultBy?.map((by) => ({ ...by, name: `${name}.${by.name}` }))
    const usual: PlainValue = defaultOf(kind.parameters, key, given)
    all[`${name}.${key}`] =
      given[key] === undefined
        ? { ...parameter, default: usual, ofKind: parameter.default, ...(defaultBy && { defaultBy }) }
        : written(key, given[key])
  }
  for (const [one, values] of Object.entries(given.byClass ?? {}))
    for (const [key, value] of Object.entries(values)) all[`${name}.${one}.${key}`] = ofClass(written(key, value), one)
  return all
}

/** A metric of a system, and where a part keeps its value. */
export interface PartMetric {
  /** The full name: `web.utilisation`, `clients.batch.success`. */
  readonly name: string
  readonly metric: Metric
  /** Its name in the part. */
  readonly key: string
  /** The class of requests that it is about; undefined for all requests. */
  readonly of?: string
}

/** The metrics that a part adds to its system: its own, then those by class. */
export function metricsOf({ name, kind, classes }: SystemPart): PartMetric[] {
  const own = Object.entries(kind.metrics).map(([key, metric]) => ({ name: `${name}.${key}`, metric, key }))
  // Clients of a single class have its metrics already.
  const told = kind.isCalled === false && classes.length === 1 ? [] : classes
  const byClass = told.flatMap((of) =>
    (kind.byClass?.metrics ?? []).map((key) => ({
      name: `${name}.${of}.${key}`,
      metric: ofClass(kind.metrics[key]!, of),
      key,
      of,
    })),
  )
  return [...own, ...byClass]
}

const ofClass = <T extends { doc: string }>(declared: T, name: string): T => ({
  ...declared,
  doc: `${declared.doc} Only for the class ${name}.`,
})
