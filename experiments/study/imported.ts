/* The key `imported` records what the traces behind a study show. An answer that needs more carries the sentences that are made here. */
import * as z from 'zod'
import { groupBy } from '../../analysis/group-by.ts'
import { list } from '../../analysis/methods/words.ts'
import { text } from '../../analysis/schema-parts.ts'
import type { Law } from '../../engine/index.ts'
import type { Values } from '../../models/contract/model/load.ts'
import type { Model } from '../../models/definition.ts'
import { flowsOf } from '../../models/systems/capacity/flow.ts'
import { traffic } from '../../models/systems/capacity/traffic.ts'
import { type SpreadDemand, spreadOverCopies } from '../../models/systems/capacity/uneven-load.ts'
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
    'Services in which one copy had far more calls than others, with the copies for which the study has that. In a list, it has not.',
    z.union([mapOf('a map such as { api: 3 }', z.int().min(1)), listOf('a list of parts', text('a part'))], {
      error: 'a map such as { api: 3 }',
    }),
  ),
  containers: optional(
    'Services with a further container that has a CPU limit, with the calls to one copy at which that is full.',
    mapOf('a map such as { api: 120/s }', quantity('a rate')),
  ),
  failed: optional('Share of the traced requests that failed.', quantity('a percentage')),
})

export type Imported = z.infer<typeof importedSchema>

/** @throws {StudyError} if the key names a part that is not there, or has a rate that cannot be read */
export function checkImported(place: Place, imported: Imported, { system }: Model): void {
  for (const [part, rate] of Object.entries(imported.rates))
    place.at('rates', part).checked(() => numberOf(rate, '1/s'))
  for (const key of ['unmeasured', 'containers'] as const)
    for (const [part, rate] of Object.entries(imported[key] ?? {})) {
      const at = place.at(key, part)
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

/** The load of each part, and the rate at which its busiest copy is full. */
export function demandsOf(model: Model, p: Values): SpreadDemand[] {
  if (model.system === undefined) return []
  const graph = flowsOf(model, p)
  return spreadOverCopies(traffic(graph, p)(), graph, p, [])
}

/** The limits of a system, and the multiple of its load at which each is reached, the lowest first. */
export function limitsFound(model: Model, p: Values): { part: string; parameter: string; fullAt: number }[] {
  const all = demandsOf(model, p).flatMap(({ part, capacity, wanted, limits }) => {
    const [tightest] = limits
    if (tightest === undefined)
      return {
        part,
        parameter: model.system!.parts[part]!.part === 'bulkhead' ? 'size' : '',
        fullAt: capacity / wanted,
      }
    return limits.map(({ parameter, size, time }) => ({
      part,
      parameter,
      fullAt: ((capacity / wanted) * (size / time)) / (tightest.size / tightest.time),
    }))
  })
  return all
    .filter(({ parameter, fullAt }) => parameter !== '' && fullAt < Infinity)
    .sort((a, b) => a.fullAt - b.fullAt)
}

/** What an answer beyond the traced load covers. */
export function upperBoundText(model: Model, p: Values): string {
  const names = limitsFound(model, p).map(({ part, parameter }) => `${part}.${parameter}`)
  const shown = names.length > 12 ? [...names.slice(0, 10), `${names.length - 10} more`] : names
  const found = names.length > 0 ? `only the limits that were found: ${list(shown)}` : 'no limit, since none was found'
  return `Beyond the traced load, this is an upper bound on capacity. It covers ${found}.\n${unseenLimits}`
}

export const unevenText = (parts: readonly string[]): string =>
  `One copy of ${list(parts)} had far more than its share of the calls. The busiest sets the limit, and more copies may not help.`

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

/** From this share of its limit on, a container delays calls. */
const busyContainer = 0.8

/**
 * Why the traces behind a study do not support an answer about a setting, each reason with its remedy.
 * @param isBusier whether a service may have more to do for each copy than was traced
 * @param isStruck whether a fault strikes it
 */
export function importDoubts(
  { fit, failed, uneven = {}, unmeasured = {}, containers = {} }: Imported,
  p: Values,
  demands: readonly SpreadDemand[],
  { isBusier, isStruck }: Record<'isBusier' | 'isStruck', (part: string) => boolean>,
): string[] {
  const capacities = capacityTexts(missingCapacity(Object.keys(unmeasured).filter(isBusier), p))
  const respread = Array.isArray(uneven)
    ? []
    : demands.flatMap(({ part, copies }) =>
        Object.hasOwn(uneven, part) && (copies !== uneven[part] || isStruck(part)) ? part : [],
      )
  const crowded = demands.flatMap(({ part, copies, wanted, capacity }) => {
    const full = Object.hasOwn(containers, part) ? copies * numberOf(containers[part]!, '1/s') : Infinity
    return wanted > busyContainer * full && capacity > 1.05 * full ? part : []
  })
  return [
    capacities.length > 0 &&
      `${capacities.join(' ')} If you know that a service has spare capacity, remove it from imported.unmeasured.`,
    Array.isArray(uneven) &&
      uneven.length > 0 &&
      `One copy of ${list(uneven)} had far more than its share of the calls, so the model, which spreads them evenly, overstates the capacity. Import the traces again.`,
    respread.length > 0 &&
      `One copy of ${list(respread)} had far more than its share of the calls, and it is unknown how other copies would share them. Even out the real load, or raise the CPU limit. If you know the shares, remove it from imported.uneven.`,
    crowded.length > 0 &&
      `Another container of ${list(crowded)} is full or nearly so, and the study has only one. Add copies, or raise the limits of both and remove it from imported.containers.`,
    fit === 'undecided' && 'The traces are too few to show that the imported model fits. Import several thousand.',
    fit === 'does not fit' &&
      'The imported model does not reproduce the traced latencies. Import traces of a steady load with their CPU usage, or calibrate it.',
    failed !== undefined &&
      `${failed} of the traced requests failed, and the model has no such failures. Add a fault of the kind fail if they matter, and remove imported.failed.`,
  ].filter((one) => one !== false)
}
