import { isCodeKind } from '../../../models/framework/model/description.ts'
import { isMap, type Place, showGiven } from '../text/place.ts'
import { countUpTo, isCount } from '../../../models/framework/values/limits.ts'

/**
 * Reads each entry of a map in a system.
 * @param expected what it has to be, for the error
 */
export function readMap<T>(place: Place, expected: string, read: (entry: Place) => T): Record<string, T> {
  if (!isMap(place.value)) throw wrong(place, expected)
  return Object.fromEntries(Object.keys(place.value).map((key) => [key, read(place.at(key))]))
}

/** Within a system a value is called by its key alone. */
export function wrong(place: Place, expected: string): Error {
  return place.error(`${place.key} is ${showGiven(place.value)}; expected ${expected}`)
}

/** A kind of part as a noun in a sentence. */
export const withArticle = (kind: string): string =>
  isCodeKind(kind) ? 'a box of code' : `${/^[aeiou]/.test(kind) ? 'an' : 'a'} ${kind}`

/** Where a system sets a parameter such as `web.work` or `web.batch.work`; undefined if it does not. */
export function placeInSystem(system: unknown, parameter: string): string[] | undefined {
  const [part = '', ...rest] = parameter.split('.')
  const keys = [[], ['byClass'], ['endpoints']]
    .map((group) => [part, ...group, ...rest])
    .find((path) => path.reduce((value: unknown, key) => (isMap(value) ? value[key] : undefined), system) !== undefined)
  return rest.length === 0 || keys === undefined ? undefined : ['system', ...keys]
}

/** Reads a whole number from 1 to `most`. */
export function readCount(place: Place, most: number): number {
  const count = typeof place.value === 'string' ? Number(place.value) : place.value
  if (isCount(count, most)) return count
  throw wrong(place, countUpTo(most))
}

/** Reads true or false. */
export function readSwitch(place: Place): boolean {
  if (typeof place.value === 'boolean') return place.value
  throw wrong(place, 'true or false')
}
