/** Typed access to the parameters of a built-in part, for diagnoses and advice that are about its kind. */
import type { Resolved } from '../framework/model/declaration.ts'
import type { PlainValue } from '../framework/parameters/parameter.ts'
import type { builtInKinds } from './all-kinds.ts'

type Kinds = typeof builtInKinds

/** A parameter with the kind that declares it, such as `retry.attempts`. */
type KindKey = { [Kind in keyof Kinds]: `${Kind}.${keyof Kinds[Kind]['parameters'] & string}` }[keyof Kinds]

type ValueOf<Key> = Key extends `${infer Kind extends keyof Kinds}.${infer Name}`
  ? Resolved<Kinds[Kind]['parameters']>[Name & keyof Kinds[Kind]['parameters']]
  : never

/** Some parameters of a kind by their short names, as a study has them. */
export type SettingsOf<Kind extends keyof Kinds> = { readonly [Name in keyof Kinds[Kind]['parameters']]?: PlainValue }

/** The name of a part's parameter in its system: `web.servers` for `station.servers`. A renamed key is a type error. */
export const keyOf = (part: string, key: KindKey): string => part + key.slice(key.indexOf('.'))

/** The resolved value of such a parameter; undefined if the part has none of that name. */
export function settingOf<Key extends KindKey>(
  resolved: Readonly<Record<string, unknown>>,
  part: string,
  key: Key,
): ValueOf<Key> | undefined {
  return resolved[keyOf(part, key)] as ValueOf<Key> | undefined
}
