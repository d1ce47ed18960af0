import type { Model, Parameter, PlainValue } from '../../../models/framework/model/definition.ts'
import { toAddToBox } from '../../../models/framework/model/description.ts'
import { didYouMean } from '../../../models/framework/values/suggest.ts'
import { noNetwork } from '../network.ts'
import { choices, isMap, type Place } from '../text/place.ts'
import { readEach } from '../text/study-error.ts'
import { knownElsewhere } from '../schema/unknown-key.ts'

/**
 * A map from parameters to one value each, such as `fix`, read by the parameters.
 * @throws {StudyError} for an unknown parameter, or a value that it does not take
 */
export function readValues(map: Place, given: object | undefined, model: Model): Record<string, PlainValue> {
  const places = Object.keys(given ?? {}).map((name) => map.at(name))
  const read = (place: Place): [string, PlainValue] => [place.key, place.readAs(parameterAt(place, model))]
  return Object.fromEntries(readEach(places, read))
}

/**
 * The parameter that a key names.
 * @throws {StudyError} when the model has none of that name
 */
export function parameterAt(place: Place, model: Model): Parameter {
  if (Object.hasOwn(model.parameters, place.key)) return model.parameters[place.key]!
  const dotted = `${place.key}.${Object.keys(isMap(place.value) ? place.value : {})[0]}`
  if (Object.hasOwn(model.parameters, dotted))
    throw place.keyError(`"${place.key}" is no parameter; write ${dotted} as one key, in place of the nested map`)
  const isMisspelt = didYouMean(place.key, Object.keys(model.parameters)) !== ''
  const move = isMisspelt ? '' : knownElsewhere(place)
  const mayBeFree = place.path[0] === 'vary' && !place.key.includes('.') && !isMisspelt && move === ''
  const advice = mayBeFree ? '. A factor of your own must be used under "derive" or "where"' : ''
  throw place.keyError(noParameter(place.key, model, move) + advice)
}

/** The error message for an unknown parameter. */
export function noParameter(name: string, model: Model, advice = ''): string {
  if (name.startsWith('network.') && model.network === undefined && model.system === undefined) return noNetwork(model)
  return `model "${model.name}" has no parameter "${name}".${advice}${toAddToBox(model.system, name)}${choices(name, Object.keys(model.parameters))}`
}

/** The error message for an unknown factor. */
export function noFactor(name: string, factors: readonly string[]): string {
  const choice = factors.length === 0 ? 'The study varies nothing' : `Expected one of ${factors.join(', ')}`
  return `"${name}" is not a factor of this study.${didYouMean(name, factors)} ${choice}`
}
