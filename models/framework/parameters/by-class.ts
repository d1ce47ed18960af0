/** The parameter `byClass` of a model, and its entries as parameters of their own: `long.cpu`. */
import { whatItHas } from '../values/suggest.ts'
import { caught, readOrRefuse, ValueProblem } from '../values/value-problem.ts'
import { type ClassShare } from './class-mix.ts'
import { splitEntry } from './entry-fields.ts'
import { readFlow } from './faults/flow-text.ts'
import { asField, type FoundField, UNCHANGED } from './field.ts'
import { define, type Parameter, type Parameters, type ParameterValues, type PlainValue } from './parameter.ts'
import { varyingKey } from './widened.ts'

/** For each class of requests, the resolved parameters in which it differs from the model's own. */
export type ClassValues = ReadonlyMap<string, Readonly<Record<string, unknown>>>

type Table = Record<string, Record<string, PlainValue>>

const NONE = 'none'

const isMap = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/**
 * A parameter that gives classes of requests their own values of other parameters: `{ long: { cpu: 100ms } }`.
 * @param keys those other parameters
 */
export function byClass(keys: Parameters): Parameter<ClassValues> {
  const names = Object.keys(keys)
  const expects = `values for classes, such as { long: { ${names[0]}: 100ms } }, or ${NONE}`
  const doc = `Values of ${names.join(', ')} for individual classes, such as { long: { ${names[0]}: 100ms } }. To set a single value, use long.${names[0]}.`
  const read = (input: unknown): Table => {
    if (input === NONE) return {}
    const given = typeof input === 'string' ? readOrRefuse(input, expects, () => readFlow(input)) : input
    if (!isMap(given) || !Object.values(given).every(isMap)) throw new ValueProblem(input, expects)
    return mapped(given, (values, name) => mapped(values as object, (value, key) => valueOf(value, name, key)))
  }
  const valueOf = (value: unknown, name: string, key: string): PlainValue => {
    if (!names.includes(key)) throw new ValueProblem(key, `one of ${names.join(', ')}`, undefined, [name, key])
    const parsed = caught(ValueProblem, () => keys[key]!.parse(value))
    if (!(parsed instanceof ValueProblem)) return parsed
    throw new ValueProblem(value, parsed.expected, parsed.found, [name, key])
  }
  const resolve = (value: PlainValue): ClassValues =>
    new Map(Object.entries(mapped(read(value), (values) => resolved(keys, values))))
  const format = (value: PlainValue): string => textOf(read(value), (one, key) => keys[key]!.format(one))
  return {
    ...define('text', { doc, default: NONE, unit: '' }, expects, (input) => textOf(read(input)), resolve, format),
    classKeys: keys,
    problem: (classes) =>
      [...classes]
        .flatMap(([name, values]) =>
          names.map((key) => key in values && keys[key]!.problem?.(values[key], `${name}.${key}`)),
        )
        .find((problem) => typeof problem === 'string'),
  }
}

function mapped<T, U>(map: Record<string, T> | object, change: (value: T, key: string) => U): Record<string, U> {
  return Object.fromEntries(Object.entries(map).map(([key, value]) => [key, change(value, key)]))
}

/** A value of a class hides all of the model's own, also what varies of it. */
function resolved(keys: Parameters, values: ParameterValues): Record<string, unknown> {
  const entries = Object.entries(values).flatMap(([key, value]) => [
    [key, keys[key]!.resolve(value)],
    ...(keys[key]!.varying ? [[varyingKey(key), keys[key]!.varying(value)]] : []),
  ])
  return Object.fromEntries(entries)
}

/** Sorted, so that equal tables have equal texts. */
function textOf(table: Table, write: (value: PlainValue, key: string) => string = String): string {
  const braced = <T>(map: Record<string, T>, text: (value: T, key: string) => string): string =>
    `{${Object.keys(map)
      .toSorted()
      .map((key) => `${key}: ${text(map[key]!, key)}`)
      .join(', ')}}`
  return Object.keys(table).length === 0 ? NONE : braced(table, (values) => braced(values, write))
}

/** The canonical values of each class, in a value of `byClass`. */
export const classTable = (value: PlainValue): Table => (value === NONE ? {} : (readFlow(String(value)) as Table))

/**
 * The entry of `byClass` that a name such as `long.cpu` stands for.
 * @param levelsOf the values that a parameter may have
 */
export function classField(
  parameters: Parameters,
  name: string,
  levelsOf: (name: string) => readonly PlainValue[],
): FoundField {
  const [ofClass, key] = splitEntry(name)
  const keys = parameters['byClass']?.classKeys
  if (keys === undefined || Object.hasOwn(parameters, ofClass)) return undefined
  const mixes = levelsOf('class').flatMap((level) => parameters['class']!.resolve(level) as ClassShare[])
  const classes = [...new Set(mixes.map((one) => one.name))]
  if (!Object.hasOwn(keys, key))
    return classes.includes(ofClass) ? `a class can differ only in ${Object.keys(keys).join(', ')}` : undefined
  if (!classes.includes(ofClass))
    return `there is no class "${ofClass}".${classes.length === 0 ? ' Name the classes under "class"' : whatItHas(ofClass, classes)}`
  return asField(
    { ...keys[key]!, doc: `${keys[key]!.doc} Only for the class ${ofClass}.` },
    { within: 'class' },
    UNCHANGED,
  )
}

/** The value of `byClass` with some of its entries replaced by the fields of these names. */
export function withClassEntries(
  parameters: Parameters,
  values: ParameterValues,
  names: readonly string[],
): PlainValue {
  const table = classTable(values['byClass']!)
  for (const name of names) {
    const [ofClass, key] = splitEntry(name)
    table[ofClass] = { ...table[ofClass], [key]: values[name]! }
  }
  return parameters['byClass']!.parse(table)
}
