/**
 * Fields: parameters that stand for one value inside a larger one, such as `faults.errors.share`, `clients.class.write` or
 * `web.calls.db.share`. A model has a field only where a study names it, so other studies keep their columns and run ids.
 * A field is known by its name alone, so a worker finds it again from the parameters of a run.
 *
 * A design point keeps a list and its fields apart, since both may be factors. `resolveParameters` joins them, so a model
 * and every reader of resolved values see the changed list. Who reads plain values calls `withFieldsApplied` first.
 * The fields of parts are applied by their system: see `systems/parts/part-fields.ts`. `slo` and `failures` are fields
 * of the accounts of requests: see `latency-keys.ts`.
 */
import { faultField, faultLists, withFaultFields } from '../parameters/faults/fields.ts'
import { entryField, splitEntry, withEntries } from '../parameters/entry-fields.ts'
import { asField, type FoundField, UNCHANGED } from '../parameters/field.ts'
import {
  choice,
  type Parameter,
  type Parameters,
  type ParameterValues,
  type PlainValue,
} from '../parameters/parameter.ts'
import { caught, ValueProblem } from '../values/value-problem.ts'
import type { Model } from './declaration.ts'
import { latencyKey, withLatencyKeys } from './latency-keys.ts'
import { withFieldsApplied } from './resolve.ts'
import { classField, withClassEntries } from '../parameters/by-class.ts'
import { withClassesInUse } from './classes-in-use.ts'

/**
 * The field that a name stands for, unless it is a parameter or metric already.
 * @param levelsOf the canonical values that a parameter may have; at least one
 */
export function findField(model: Model, name: string, levelsOf: (name: string) => readonly PlainValue[]): FoundField {
  const { parameters, metrics } = model
  if (Object.hasOwn(parameters, name) || Object.hasOwn(metrics, name)) return undefined
  const ofAccount = latencyKey(model, name)
  if (ofAccount !== undefined || !name.includes('.')) return ofAccount
  return (
    entryField(parameters, name, levelsOf) ??
    classField(parameters, name, levelsOf) ??
    model.fieldOfPart?.(name) ??
    faultField(parameters, name, levelsOf)
  )
}

/** A model with more fields as its last parameters. */
export function withFields(model: Model, fields: ReadonlyMap<string, Parameter>): Model {
  if (fields.size === 0) return model
  const parameters = { ...model.parameters, ...Object.fromEntries(fields) }
  return {
    ...withLatencyKeys(model, Object.fromEntries(fields)),
    parameters,
    changesByFields: (values) => changesByFields(parameters, values),
  }
}

/** The field of a fault that is not listed, which can only be `default`. */
export const absentField = asField(
  choice([UNCHANGED], 'A field of a fault that is not listed.'),
  { within: 'fault' },
  UNCHANGED,
)

/**
 * A model with the fields and the common names that some settings use.
 * @param settings values of any parameters, as given or canonical
 * @param named further names that may be fields
 * @throws {RangeError} for a name that looks like a field and is none
 */
export function withFieldsOf(
  declared: Model,
  settings: readonly Readonly<Record<string, unknown>>[],
  named: readonly string[] = [],
): Model {
  const names = new Set([...settings.flatMap(Object.keys), ...named])
  const model = withClassesInUse(declared, [...names])
  const levelsOf = (name: string): PlainValue[] => {
    const { parse, default: usual } = model.parameters[name]!
    const given = new Set(settings.map((values) => values[name]).filter((value) => value !== undefined))
    const read = [...given].map((value) => caught(ValueProblem, () => parse(value)))
    const levels = read.flatMap((value) => (value instanceof ValueProblem ? [] : value))
    return levels.length === 0 ? [usual] : levels
  }
  const fields = new Map<string, Parameter>()
  for (const name of names) {
    const found = findField(model, name, levelsOf)
    if (typeof found === 'object') fields.set(name, found)
    else if (found === undefined) continue
    else if (settings.some((values) => values[name] === UNCHANGED)) fields.set(name, absentField)
    else throw new RangeError(`${name}: ${found}.`)
  }
  return withFields(model, fields)
}

/** The last model that `withFieldsOfRun` has made of each. */
const latest = new WeakMap<Model, { readonly key: string; readonly model: Model }>()

/** A model with the fields of a run. The replications of a design point get the same object. */
export function withFieldsOfRun(model: Model, values: ParameterValues): Model {
  if (Object.keys(values).every((name) => Object.hasOwn(model.parameters, name))) return model
  const key = JSON.stringify(values)
  if (latest.get(model)?.key !== key) latest.set(model, { key, model: withFieldsOf(model, [values]) })
  return latest.get(model)!.model
}

/** See `Model.changesByFields`. */
function changesByFields(
  parameters: Parameters,
  values: ParameterValues,
): ParameterValues | [name: string, problem: string] {
  const set = Object.keys(values).filter((name) => parameters[name]?.field !== undefined && values[name] !== UNCHANGED)
  const ofFaults = set.filter((name) => parameters[name]!.field!.within === 'fault')
  const lists = ofFaults.length === 0 ? {} : withFaultFields(parameters, values, ofFaults)
  if (Array.isArray(lists)) return lists
  const changes: Record<string, PlainValue> = { ...lists }
  const entries = set.filter((name) => parameters[name]!.field!.within === 'entry')
  for (const whole of new Set(entries.map((name) => splitEntry(name)[0]))) {
    const entriesOfWhole = entries.filter((name) => splitEntry(name)[0] === whole)
    const value = withEntries(parameters, values, whole, entriesOfWhole)
    if (Array.isArray(value)) return value
    changes[whole] = value
  }
  const ofClasses = set.filter((name) => parameters[name]!.field!.within === 'class')
  if (ofClasses.length > 0) changes['byClass'] = withClassEntries(parameters, values, ofClasses)
  return changes
}

/** The names of the fields of faults that a model has. */
export const faultFieldsOf = ({ parameters }: Model): string[] =>
  Object.keys(parameters).filter((name) => parameters[name]!.field?.within === 'fault')

/**
 * Completes changes that replace a list of faults, for a command that made the new list from the resolved one. The fields
 * must not apply to it again, and those of the other lists stay in effect.
 * @param values canonical, of all parameters before the changes
 */
export function replacingFaults(model: Model, values: ParameterValues, changes: ParameterValues): ParameterValues {
  const fields = faultFieldsOf(model)
  const lists = fields.length === 0 ? [] : faultLists(model.parameters)
  if (!lists.some((list) => Object.hasOwn(changes, list))) return changes
  const applied = withFieldsApplied(model, values)
  const kept = [...lists.map((list) => [list, applied[list]!]), ...fields.map((name) => [name, UNCHANGED])]
  return { ...Object.fromEntries(kept), ...changes }
}
