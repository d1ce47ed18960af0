import { defaultOf } from '../parameters/defaults.ts'
import { hasNetwork, isOfNetwork, replacedBy } from '../network/stated.ts'
import type { Metrics } from '../metrics/metric.ts'
import type { Parameter, ParameterValues, Parameters, PlainValue } from '../parameters/parameter.ts'
import { whatItHas } from '../values/suggest.ts'
import { caught, placeText, show, ValueProblem } from '../values/value-problem.ts'
import type { Model, Resolved } from './declaration.ts'
import { toAddToBox } from './description.ts'
import { joinedRows } from '../parameters/data/joined-rows.ts'
import { varyingKey } from '../parameters/widened.ts'

interface ParameterErrorOptions extends ErrorOptions {
  readonly reason?: string
  readonly about?: { readonly name: string; readonly index?: number }
}

/** Parameters that a model does not have or cannot take. */
export class ParameterError extends Error {
  override readonly name = 'ParameterError'
  // Private, so that two errors with the same message stay equal in a user's test.
  readonly #options: ParameterErrorOptions

  constructor(message?: string, options: ParameterErrorOptions = {}) {
    super(message, options)
    this.#options = options
  }

  /** The message without the name of the model and the given values. */
  get reason(): string {
    return this.#options.reason ?? this.message
  }

  /** Where a model rejects a combination: the word that its check begins with, by convention a parameter such as `faults[0]`. */
  get about(): ParameterErrorOptions['about'] {
    return this.#options.about
  }
}

/**
 * Completes given parameters with the defaults of the model, in the order of the model, and checks them.
 * Values may be text with units (`10ms`) or plain; the resulting `values` are canonical and plain (they go into files),
 * `resolved` are what `build` receives.
 * @throws {ParameterError} on an unknown name, an unacceptable value, or a combination that the model rejects.
 */
export function resolveParameters<P extends Parameters, M extends Metrics>(
  model: Model<P, M>,
  given: Readonly<Record<string, unknown>>,
): { values: Record<string, PlainValue>; resolved: Resolved<P> } {
  const names = Object.keys(model.parameters)
  const unknown = Object.keys(given).find((name) => !Object.hasOwn(model.parameters, name))
  if (unknown !== undefined)
    throw new ParameterError(
      `Model "${model.name}" has no parameter "${unknown}".${toAddToBox(model.system, unknown)}${whatItHas(unknown, names)}.`,
    )
  const values: Record<string, PlainValue> = {}
  const resolved: Record<string, unknown> = {}
  for (const name of names) {
    const parameter = model.parameters[name]!
    const isGiven = Object.hasOwn(given, name) && parameter.isDerived !== true
    const input = isGiven ? given[name] : defaultOf(model.parameters, name, given)
    const value = caught(ValueProblem, () => parameter.parse(input))
    if (value instanceof ValueProblem) {
      const reason = `parameter "${name}"${refusal(input, value)}.`
      throw new ParameterError(`Model "${model.name}", ${reason}`, { reason })
    }
    values[name] = value
  }
  Object.assign(
    values,
    joinedRows(values, (name) => model.parameters[name]!.unit === '1/s'),
  )
  for (const name of names) resolveInto(resolved, name, model.parameters[name]!, values[name]!)
  const changes = model.changesByFields?.(values) ?? {}
  if (Array.isArray(changes)) {
    const reason = `${changes.join(': ')}.`
    throw new ParameterError(`Model "${model.name}": ${reason}`, { reason, about: { name: changes[0] } })
  }
  for (const [name, value] of Object.entries(changes)) resolveInto(resolved, name, model.parameters[name]!, value)
  // The mapped type cannot be built up name by name; every name of P was just set by the parameter that types it.
  const complete = resolved as Resolved<P>
  const singleProblems = names.map((name) => model.parameters[name]!.problem?.(resolved[name], name))
  const problem = singleProblems.find((text) => text !== undefined) ?? model.check?.(complete)
  if (problem !== undefined) {
    // Many defaults would bury the message.
    const hasFew = model.system === undefined && names.length <= 12
    const isShown = ([name, value]: [string, PlainValue]): boolean =>
      hasFew || value !== defaultOf(model.parameters, name, values)
    const shown = describeParameters(model, Object.fromEntries(Object.entries(values).filter(isShown)))
    const [, name = '', index] = /^(\w+(?:\.\w+)*)(?:\[(\d+)\])?/.exec(problem) ?? []
    throw new ParameterError(`Model "${model.name}": ${problem}${shown === '' ? '' : ` Given: ${shown}.`}`, {
      reason: problem,
      about: { name, ...(index !== undefined && { index: Number(index) }) },
    })
  }
  return { values, resolved: complete }
}

/** @param shared the resolved value, if it can be shared */
function resolveInto(
  resolved: Record<string, unknown>,
  name: string,
  parameter: Parameter,
  value: PlainValue,
  shared?: unknown,
): void {
  resolved[name] = shared ?? parameter.resolve(value)
  const varying = parameter.varying?.(value)
  if (varying !== undefined) resolved[varyingKey(name)] = varying
}

/** Only the last point of each model is kept, since a system can have tens of thousands of parameters. */
const lastResolved = new WeakMap<object, { readonly point: object; readonly resolved: object }>()

/**
 * The resolved parameters of a design point, for formulas, checks and diagnoses. Consecutive callers share it, so neither the
 * point nor the result may be changed. A run gets a copy from `resolveAgain`.
 */
export function resolvedPoint<P extends Parameters, M extends Metrics>(
  model: Model<P, M>,
  point: Readonly<Record<string, unknown>>,
): Readonly<Resolved<P>> {
  if (lastResolved.get(model)?.point !== point)
    lastResolved.set(model, { point, resolved: resolveParameters(model, point).resolved })
  return lastResolved.get(model)!.resolved as Resolved<P>
}

/** The values of a sound design point, with its lists and mixes as their fields make them: see `fields.ts`. */
export function withFieldsApplied(model: Model, values: ParameterValues): ParameterValues {
  const changes = model.changesByFields?.(values)
  return changes === undefined || Array.isArray(changes) ? values : { ...values, ...changes }
}

/**
 * Refuses a parameter that a network replaces, even if it is given its default. A whole design point names them all, and passes.
 * @param values the values of the run
 */
export function refuseReplaced(model: Model, given: object, values: Readonly<Record<string, unknown>>): void {
  const replaced = Object.entries(model.network?.replaces ?? {}).find(([name]) => Object.hasOwn(given, name))
  if (replaced === undefined || !hasNetwork(values) || Object.keys(model.parameters).every((name) => name in given))
    return
  const reason = replacedBy(...replaced)
  throw new ParameterError(`Model "${model.name}": ${reason}`, { reason })
}

/** What follows the name of a parameter in a message: ` = 2.5: expected an integer`. */
function refusal(input: unknown, { at, given, expected, found }: ValueProblem): string {
  // In a long list, the wrong item says more than the whole list.
  const what = at.length === 0 ? ` = ${show(input)}` : `, ${placeText(at)} = ${show(given)}`
  return `${what}: expected ${expected}${found === undefined ? '' : ` (this ${found})`}`
}

/** Parameters that a description names; a large system has thousands. */
const mostDescribed = 30

/** `arrivalRate=8/s, servers=10`: as it could be typed on a command line. */
export function describeParameters(
  model: Pick<Model, 'parameters' | 'network'>,
  values: Readonly<Record<string, PlainValue>>,
): string {
  const entries = Object.entries(values).filter(
    ([name, value]) => !isOfNetwork(model, name) || value !== defaultOf(model.parameters, name, values),
  )
  const described = entries
    .slice(0, mostDescribed)
    .map(([name, value]) => `${name}=${model.parameters[name]!.format(value)}`)
  return [...described, ...(entries.length > mostDescribed ? [`${entries.length - mostDescribed} more`] : [])].join(
    ', ',
  )
}

// The replications of a design point follow each other, and a system has dozens of parameters for each part. Reading and checking
// these, and solving the traffic equations, would take much of the time of a short run.

export interface Resolution {
  readonly values: ParameterValues
  readonly resolved: ReturnType<typeof resolveParameters>['resolved']
}

/** A parameter at a design point. */
interface CheckedParameter {
  readonly name: string
  readonly parameter: Parameter
  readonly value: PlainValue
  /** Its value after the fields of a study have changed it. */
  readonly applied: PlainValue
  /** Its resolved value, if that is a primitive or frozen. */
  readonly shared: unknown
}

/** The design point at which each model was last resolved. */
const latest = new WeakMap<Model, { readonly values: ParameterValues; readonly checked: readonly CheckedParameter[] }>()
/** The design point that some parameters, plain or resolved, stand for. */
const points = new WeakMap<object, ParameterValues>()

/**
 * Like `resolveParameters`, but does not read and check again the canonical values of the model's last design point.
 * What a model could change in `resolved` is always new.
 */
export function resolveAgain(model: Model, given: Readonly<Record<string, unknown>>): Resolution {
  const { values, resolved: built } = resolveFromLatest(model, given) ?? resolveAndRemember(model, given)
  // V8 keeps an object that has grown key by key as a hash table, which is slow to read in every event. Its copy has
  // plain fields. A spread would change their hidden class after some runs, and V8 would compile the model again.
  // The parts of a system copy their own parameters.
  const resolved = model.system === undefined ? Object.fromEntries(Object.entries(built)) : built
  points.set(resolved, values)
  return { values, resolved }
}

function resolveAndRemember(model: Model, given: Readonly<Record<string, unknown>>): Resolution {
  const { values, resolved } = resolveParameters(model, given)
  const applied = withFieldsApplied(model, values)
  const checked = Object.keys(values).map((name) => {
    const shared = Object.isFrozen(resolved[name]) ? resolved[name] : undefined
    return { name, parameter: model.parameters[name]!, value: values[name]!, applied: applied[name]!, shared }
  })
  latest.set(model, { values, checked })
  points.set(values, values)
  return { values, resolved }
}

function resolveFromLatest(model: Model, given: Readonly<Record<string, unknown>>): Resolution | undefined {
  const last = latest.get(model)
  if (last === undefined || last.checked.some(({ name, value }) => given[name] !== value)) return undefined
  if (Object.keys(given).length !== last.checked.length) return undefined
  const resolved: Record<string, unknown> = {}
  for (const { name, parameter, applied, shared } of last.checked)
    resolveInto(resolved, name, parameter, applied, shared)
  return { values: last.values, resolved }
}

/**
 * A function of the parameters that keeps its last result for the other replications of the design point.
 * It recognises the parameters that `resolveAgain` has returned; with any others it computes anew.
 */
export function oncePerPoint<P extends object, T>(compute: (p: P) => T): (p: P) => T {
  let last: { readonly point: ParameterValues; readonly result: T } | undefined
  return (p) => {
    const point = points.get(p)
    if (point === undefined) return compute(p)
    if (last?.point !== point) last = { point, result: compute(p) }
    return last.result
  }
}
