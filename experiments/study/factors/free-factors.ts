/**
 * Free factors: names under `vary` or `fix` that are no parameters of the model, and that `derive` or `where` use, such
 * as a `load` from which a rate follows. Each is added to the model as a parameter that the simulation ignores. So it
 * is set, stored and shown like any other, and is part of the id of a run.
 */
import type { FreeFactor } from '../../../analysis/record.ts'
import { boolean, choice, type Parameter, real } from '../../../models/framework/parameters/parameter.ts'
import type { Model } from '../../../models/framework/model/definition.ts'

/** A model that has these free factors as its first parameters. */
export function withFreeFactors(model: Model, free: readonly FreeFactor[] = []): Model {
  if (free.length === 0) return model
  const added = Object.fromEntries(free.map((factor) => [factor.name, parameterOf(factor)]))
  return { ...model, free, parameters: { ...added, ...model.parameters } }
}

function parameterOf({ name, unit, default: usual, choices }: FreeFactor): Parameter {
  const doc = `${labelOf(name)}: a variable of the study, not of its model.`
  if (choices !== undefined) return choice(choices, doc)
  return typeof usual === 'boolean' ? boolean({ default: usual, doc }) : real({ default: usual, unit, doc })
}

/** `Offered load` for `offeredLoad`. */
export const labelOf = (name: string): string =>
  name[0]!.toUpperCase() + name.slice(1).replaceAll(/(?<=[a-z\d])[A-Z]/g, (capital) => ` ${capital.toLowerCase()}`)
