/** The identity of a design point, which is a hash of its parameters. */
import { shortHash } from '../models/framework/values/hash.ts'
import type { PlainValue } from './record.ts'

type Values = Readonly<Record<string, PlainValue>>

/**
 * 12 hexadecimal digits.
 * @param added see `StudyDescription.added`
 */
export function pointId(parameters: Values, added?: Values): string {
  return shortHash(canonicalJson(withoutAdded(parameters, added)), 12)
}

/**
 * The parameters that an id is made of. `added` lists those that a model gained later, each with the value that earlier
 * runs count as having. At that value a parameter is left out, so that those runs keep their ids.
 */
export function withoutAdded(parameters: Values, added?: Values): Values {
  if (added === undefined) return parameters
  const kept: Record<string, PlainValue> = {}
  for (const name of Object.keys(parameters))
    if (!Object.hasOwn(added, name) || added[name] !== parameters[name]) kept[name] = parameters[name]!
  return kept
}

/** JSON with sorted keys, so equal values give equal text. Infinities become "Infinity" and "-Infinity". */
export function canonicalJson(value: unknown): string {
  return JSON.stringify(sorted(value))
}

/** A copy with sorted keys: faster than a replacer, which `JSON.stringify` would call for every part. */
function sorted(value: unknown): unknown {
  if (typeof value === 'number' && !Number.isFinite(value)) return String(value)
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(sorted)
  const copy = Object.create(null) as Record<string, unknown>
  for (const key of Object.keys(value).sort()) copy[key] = sorted((value as Record<string, unknown>)[key])
  return copy
}
