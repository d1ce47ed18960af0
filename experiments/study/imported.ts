/* The key `imported` records what the traces behind a study show. An answer that needs more carries the sentences that are made here. */
import * as z from 'zod'
import { groupBy } from '../../analysis/group-by.ts'
import { list } from '../../analysis/methods/words.ts'
import { text } from '../../analysis/schema-parts.ts'
import type { Law } from '../../engine/index.ts'
import type { Values } from '../../models/contract/model/load.ts'
import type { Model } from '../../models/definition.ts'
import { calibratedSchema, numberOf } from './calibrated-schema.ts'
import type { Place } from './place.ts'
import { keys, listOf, mapOf, optional, quantity } from './schema-forms.ts'

export const importedSchema = keys('a map as `meanwhile import` writes it', {
  fit: calibratedSchema.shape.fit,
  rates: mapOf('a map such as { users: 20/s }', quantity('a rate')).describe('The traced rate of each client part.'),
  unmeasured: optional(
    'Services whose capacity is unknown, with the traced calls to one copy.',
    mapOf('a map such as { db: 35/s }', quantity('a rate')),
  ),
  uneven: optional(
    'Services in which one copy had far more calls than others.',
    listOf('a list of parts', text('a part')),
  ),
  failed: optional('Share of the traced requests that failed.', quantity('a percentage')),
})

export type Imported = z.infer<typeof importedSchema>

/** @throws {StudyError} if the key names a part that is not there, or has a rate that cannot be read */
export function checkImported(place: Place, { rates, unmeasured = {} }: Imported, { system }: Model): void {
  for (const [part, rate] of Object.entries(rates)) place.at('rates', part).checked(() => numberOf(rate, '1/s'))
  for (const [part, rate] of Object.entries(unmeasured)) {
    const at = place.at('unmeasured', part)
    if (system?.parts[part] === undefined) throw at.keyError(`there is no part "${part}"; rename or remove it here`)
    at.checked(() => numberOf(rate, '1/s'))
  }
}

/** What to measure of each of these services whose CPU no load can saturate. */
export function missingCapacity(parts: readonly string[], p: Values): Record<string, string> {
  const working = new Set(
    Object.keys(p).flatMap((key) =>
      /\.(?:work|overhead)$/.test(key) && Number((p[key] as Law).mean ?? p[key]) > 0 ? key.split('.')[0] : [],
    ),
  )
  return Object.fromEntries(
    parts.flatMap((part) => {
      const has = (key: string): boolean => p[`${part}.${key}`] !== Infinity
      const missing = [
        ...(working.has(part) ? [] : ['CPU usage (--cpu)']),
        ...(has('cpu') || has('cores') ? [] : ['CPU limit (--manifests, or cpu or cores in the study)']),
      ]
      return missing.length === 0 ? [] : [[part, list(missing)]]
    }),
  )
}

export const unevenText = (parts: readonly string[]): string =>
  `One copy of ${list(parts)} had far more than its share of the calls, so the model, which spreads them evenly, overstates the capacity.`

export const hiddenWaits =
  'Imported delays may hold queueing or throttling that more capacity would remove. Import traces of a lower load, or of higher limits.'

export const unseenLimits =
  'Traces do not show every pool, lock or disk, so the real limit may be lower. A load test would show it.'

/** A sentence for each kind of missing evidence. */
export const capacityTexts = (missing: Readonly<Record<string, string>>): string[] =>
  Array.from(
    groupBy(Object.keys(missing), (part) => missing[part]),
    ([what, parts]) => `The capacity of ${list(parts)} is unknown: the import needs the ${what}.`,
  )

/**
 * Why the traces behind a study do not support an answer about a setting, each reason with its remedy.
 * @param isBusier whether a service may have more to do for each copy than was traced
 */
export function importDoubts(
  { fit, failed, uneven = [], unmeasured = {} }: Imported,
  p: Values,
  isBusier: (part: string) => boolean,
): string[] {
  const capacities = capacityTexts(missingCapacity(Object.keys(unmeasured).filter(isBusier), p))
  return [
    capacities.length > 0 &&
      `${capacities.join(' ')} If you know that a service has spare capacity, remove it from imported.unmeasured.`,
    uneven.length > 0 &&
      `${unevenText(uneven)} Even out the real load, or give it fewer copies in the study, and remove imported.uneven.`,
    fit === 'undecided' && 'The traces are too few to show that the imported model fits. Import several thousand.',
    fit === 'does not fit' &&
      'The imported model does not reproduce the traced latencies. Import traces of a steady load with their CPU usage, or calibrate it.',
    failed !== undefined &&
      `${failed} of the traced requests failed, and the model has no such failures. Add a fault of the kind fail if they matter, and remove imported.failed.`,
  ].filter((one) => one !== false)
}
