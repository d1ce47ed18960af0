import { defaultOf } from '../parameters/defaults.ts'
import type { Metrics } from '../metrics/metric.ts'
import type { Model, Resolved } from './declaration.ts'
import type { Parameters, PlainValue } from '../parameters/parameter.ts'
import { toAddToBox } from './description.ts'
import { whatItHas } from '../values/suggest.ts'
import { ValueProblem, caught, placeText, show } from '../values/value-problem.ts'

/** Parameters that a model does not have or cannot take. */
export class ParameterError extends Error {
  override readonly name = 'ParameterError'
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
    const input = Object.hasOwn(given, name) ? given[name] : defaultOf(model.parameters, name, given)
    const value = caught(ValueProblem, () => parameter.parse(input))
    if (value instanceof ValueProblem)
      throw new ParameterError(`Model "${model.name}", parameter "${name}"${refusal(input, value)}.`)
    values[name] = value
    resolved[name] = parameter.resolve(value)
  }
  // The mapped type cannot be built up name by name; every name of P was just set by the parameter that types it.
  const complete = resolved as Resolved<P>
  const ofOne = names.map((name) => model.parameters[name]!.problem?.(resolved[name], name))
  const problem = ofOne.find((one) => one !== undefined) ?? model.check?.(complete)
  if (problem !== undefined) {
    // A system has hundreds of parameters, and its own description gives their defaults.
    const isShown = ([name, value]: [string, PlainValue]): boolean =>
      model.system === undefined || value !== defaultOf(model.parameters, name, values)
    const shown = describeParameters(model, Object.fromEntries(Object.entries(values).filter(isShown)))
    throw new ParameterError(`Model "${model.name}": ${problem}${shown === '' ? '' : ` Given: ${shown}.`}`)
  }
  return { values, resolved: complete }
}

/** What follows the name of a parameter in a message: ` = 2.5: expected an integer`. */
function refusal(input: unknown, { at, given, expected, found }: ValueProblem): string {
  // Of a long list, what is wrong in it says more than the whole.
  const what = at.length === 0 ? ` = ${show(input)}` : `, ${placeText(at)} = ${show(given)}`
  return `${what}: expected ${expected}${found === undefined ? '' : ` (this ${found})`}`
}

/** Parameters that a description names; a large system has thousands. */
const mostDescribed = 30

/** `arrivalRate=8/s, servers=10`: as it could be typed on a command line. */
export function describeParameters(
  model: Pick<Model, 'parameters'>,
  values: Readonly<Record<string, PlainValue>>,
): string {
  const all = Object.entries(values)
  const described = all
    .slice(0, mostDescribed)
    .map(([name, value]) => `${name}=${model.parameters[name]!.format(value)}`)
  return [...described, ...(all.length > mostDescribed ? [`${all.length - mostDescribed} more`] : [])].join(', ')
}
