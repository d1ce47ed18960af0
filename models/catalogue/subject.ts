import type { Model } from '../contract/model/declaration.ts'

/**
 * Whether a parameter or metric is what a model is about. That of a part, as `parts/retry`, has clients and servers around it, each with a
 * model of its own: it is about the first part of its kind. Faults, which any part may suffer, are what `parts/faults` is about.
 */
export function subjectOf({ name, system }: Pick<Model, 'name' | 'system'>): (declared: string) => boolean {
  if (name === 'parts/faults') return isOfFaults
  const parts = name.startsWith('parts/') ? Object.entries(system?.parts ?? {}) : []
  const own = parts.find(([, { part }]) => name === `parts/${part}`)?.[0]
  return own === undefined ? () => true : (declared) => declared.startsWith(`${own}.`) && !isOfFaults(declared)
}

/** See `addedByFaults`. */
function isOfFaults(declared: string): boolean {
  return declared === 'faults' || declared === 'intensity' || declared.endsWith('.recovery')
}
