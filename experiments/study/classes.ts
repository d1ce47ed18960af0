import type { PlainValue } from '../../models/contract/parameters/parameter.ts'
import type { PartOf, System } from '../../models/contract/model/description.ts'
import type { PartKind } from '../../models/systems/parts/part.ts'
import { partsOf } from '../../models/systems/parts/system-parts.ts'
import { readMap, withArticle } from './part-values.ts'
import { choices, type Place } from './place.ts'

/** Reads the `byClass` of a part. @param parameter reads the value of any of its parameters */
export function readByClass(place: Place, kind: PartKind, parameter: (at: Place) => PlainValue): PartOf['byClass'] {
  const keys: readonly string[] = kind.byClass?.parameters ?? []
  if (keys.length === 0)
    throw place.keyError(
      `${withArticle(kind.name)} treats all classes of requests alike; remove "byClass", and give each class its own ${kind.name}`,
    )
  const expected = `a map from classes of requests to their parameters, such as { batch: { ${keys[0]}: ... } }`
  return readMap(place, expected, (one) =>
    readMap(one, `a map of parameters, such as { ${keys[0]}: ... }`, (at) => {
      if (keys.includes(at.key)) return parameter(at)
      throw at.keyError(
        `"${at.key}" of ${withArticle(kind.name)} cannot differ by class.${choices(at.key, keys, 'These can:')}`,
      )
    }),
  )
}

/** Rejects a `byClass` for a class that no client sends. */
export function checkClasses(place: Place, parts: System['parts'], kinds: ReadonlyMap<string, PartKind>): void {
  for (const { name, given, kind, classes } of partsOf({ parts }, kinds)) {
    const unknown = Object.keys(given.byClass ?? {}).find((one) => !classes.includes(one))
    if (unknown === undefined) continue
    const who = kind.isCalled === false ? `${name} sends no requests of` : 'no client has'
    const known =
      classes.length === 0 ? ` Give it to some clients: class: ${unknown}` : choices(unknown, classes, 'Classes:')
    throw place.at(name, 'byClass', unknown).keyError(`${who} the class "${unknown}".${known}`)
  }
}
