import type { Resource, Simulation, TimeWeighted } from '../../../engine/index.ts'
import type { Service } from '../../contract/parts/service.ts'

/** A station, or something else with servers. */
export type Scaled = Service & { readonly servers: Resource; readonly workers?: TimeWeighted | undefined }

/** What an autoscaler may look at: the metrics of a station of these names. */
export const followed = ['utilisation', 'working', 'queueLength'] as const

/** Level times time since it was made, of one copy. What is decided by it must not depend on when somebody begins to observe. */
const integrals: Readonly<Record<(typeof followed)[number], (copy: Scaled) => number>> = {
  utilisation: ({ servers }) => servers.busy.lifetimeIntegral / servers.capacity,
  working: ({ servers, workers }) => (workers ?? servers.busy).lifetimeIntegral / servers.capacity,
  queueLength: ({ servers }) => servers.queue.lifetimeIntegral,
}

/**
 * Measures what copies have to do. Each call of the result gives the sum over copies of their mean level since the last one: their mean times
 * their number, where some came in between too. It gives undefined when no time has passed.
 */
export function loadMeter(sim: Simulation, follows: (typeof followed)[number]) {
  let last = { at: sim.now, integrals: new Map<Scaled, number>() }
  return (copies: readonly Scaled[]): number | undefined => {
    const { at, integrals: before } = last
    const now = new Map(copies.map((copy) => [copy, integrals[follows](copy)]))
    last = { at: sim.now, integrals: now }
    if (sim.now === at) return undefined
    return copies.reduce((sum, copy) => sum + now.get(copy)! - (before.get(copy) ?? 0), 0) / (sim.now - at)
  }
}
