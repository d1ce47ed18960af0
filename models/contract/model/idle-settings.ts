import { type Idle, idleParameters, surplusEntries } from '../parameters/dependencies.ts'
import type { Model } from './declaration.ts'
import type { PlainValue } from '../parameters/parameter.ts'

/**
 * Settings of a model that have no effect at any of the given design points.
 * @param points canonical values of all parameters at each; at least one
 */
export function idleSettings(model: Model, points: readonly Readonly<Record<string, PlainValue>>[]): Idle[] {
  const [first = [], ...others] = points.map(
    (values) => model.idle?.(values) ?? [...idleParameters(model, values), ...surplusEntries(model, values)],
  )
  return first.filter(({ name }) => others.every((idle) => idle.some((one) => one.name === name)))
}
