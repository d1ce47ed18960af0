import { defaultOf } from '../../parameters/defaults.ts'
import type { Parameter, Parameters, PlainValue } from '../../parameters/parameter.ts'
import type { Resolved } from '../../model/declaration.ts'
import { didYouMean } from '../../values/suggest.ts'
import { caught, ValueProblem } from '../../values/value-problem.ts'
import { presetProblem } from './presets.ts'
import type { PassedPolicy } from '../../model/policy/policy.ts'

/** What the constructor of a part takes: its parameters, as text with units or as what `build` of a model receives. */
export type PartOptions<P extends Parameters> = {
  readonly [K in keyof P]?: (P[K] extends Parameter<infer T> ? T : never) | PassedPolicy<P[K]> | PlainValue
}

/**
 * The parameters of a part from what was given for them.
 * @param name of the part, for messages
 * @param check that of its kind
 * @throws RangeError where one is misspelt, and one that names the part, the parameter, what was given and what was expected
 */
export function readOptions<P extends Parameters>(
  name: string,
  parameters: P,
  given: PartOptions<P>,
  check?: (p: Resolved<P>) => string | undefined,
): Resolved<P> {
  refuseMisspelt(name, parameters, given)
  const values: Record<string, unknown> = {}
  for (const key in parameters) {
    const value: unknown = given[key] ?? defaultOf(parameters, key, given)
    // An object is a law or a policy that a program has made, or one that its model was given.
    const isMade = typeof value === 'object' || (typeof value === 'function' && parameters[key]!.decision !== undefined)
    values[key] = isMade ? value : resolved(name, key, parameters[key]!, value)
  }
  const problem = presetProblem(parameters, values) ?? check?.(values as Resolved<P>)
  if (problem !== undefined) throw new RangeError(`${name}.${problem}`)
  // V8 keeps an object that has grown to some twenty keys as a hash table, which is slow to read for every job; its copy has plain fields.
  return { ...values } as Resolved<P>
}

/**
 * The options that are parameters of one part.
 * @param prefix of their names among the options, such as `client.`
 */
export function ownOptions<P extends Parameters>(parameters: P, options: object, prefix = ''): PartOptions<P> {
  const partOptions: Record<string, unknown> = {}
  for (const key in parameters) partOptions[key] = (options as Record<string, unknown>)[prefix + key]
  return partOptions as PartOptions<P>
}

/**
 * A model may pass all its own parameters to a part, so an unknown name is refused only if it resembles a missing one.
 */
export function refuseMisspelt(part: string, parameters: Parameters, given: Readonly<Record<string, unknown>>): void {
  for (const option of Object.keys(given)) {
    if (Object.hasOwn(parameters, option) || connectionKeys.includes(option) || given[option] === undefined) continue
    const names = Object.keys(parameters)
    const missing = names.filter((name) => !Object.hasOwn(given, name))
    if (missing.length === 0) return
    const hint = didYouMean(option, missing)
    if (hint !== '') throw new RangeError(`${part} has no "${option}".${hint} It has: ${names.join(', ')}.`)
  }
}

/** The options that are not parameters: connections such as `calls`, and references such as `scales`. */
const connectionKeys = [
  'name',
  'calls',
  'together',
  'others',
  'queues',
  'isCopy',
  'classes',
  'byClass',
  'scales',
  'watches',
  'tells',
  'ends',
  'origin',
]

/**
 * The last value resolved for each parameter, if it is immutable and needs no file. Without this, short runs mostly
 * parse.
 */
const lastResolved = new WeakMap<Parameter, { readonly value: unknown; readonly read: unknown }>()

function resolved(part: string, key: string, parameter: Parameter, value: unknown): unknown {
  const last = lastResolved.get(parameter)
  if (last !== undefined && Object.is(last.value, value)) return last.read
  const read = caught(ValueProblem, () => parameter.resolve(parameter.parse(value)))
  if (read instanceof ValueProblem) throw new RangeError(`${part}.${key} is ${read.message}.`, { cause: read })
  if (Object.isFrozen(read) && (typeof value !== 'string' || value === parameter.default))
    lastResolved.set(parameter, { value, read })
  return read
}
