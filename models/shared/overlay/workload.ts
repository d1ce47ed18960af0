import { arrivals, laws, type RandomStream, type Simulation } from '../../../engine/index.ts'
import { randomId } from './identifiers.ts'
import { anyoneAlive } from './membership.ts'
import type { RunningParameters } from './parameters.ts'
import type { Roster } from './roster.ts'

/**
 * Makes every live node look up uniform keys as a Poisson process.
 * @param start starts a lookup at a node for a key
 */
export function lookUpEverywhere(
  sim: Simulation,
  roster: Roster,
  { nodes: hosts, lookupInterval, lookups }: Pick<RunningParameters, 'nodes' | 'lookupInterval' | 'lookups'>,
  start: (origin: number, key: number) => void,
): void {
  const origins = sim.stream('lookup origins')
  const keys = sim.stream('lookup keys')
  let left = lookups
  // One Poisson process for all hosts, thinned: an arrival at a host that is down is skipped.
  const source = arrivals(
    sim,
    { law: laws.exponential(lookupInterval / hosts), stream: sim.stream('lookup arrivals') },
    () => {
      if (origins.integer(0, hosts - 1) >= roster.size) return
      if (--left === 0) source.stop()
      start(roster.anyone(origins), randomId(keys))
    },
  )
}

/**
 * Makes `lookups` lookups from random live nodes, one at a time.
 * @param failed 1 for each failed node
 * @param lookUp makes a lookup from a node for a key from the stream, and reports the time until the next one, s
 */
export function lookUpInTurn(
  sim: Simulation,
  failed: Uint8Array,
  lookups: number,
  lookUp: (origin: number, keys: RandomStream, next: (after: number) => void) => void,
): void {
  const origins = sim.stream('lookup origins')
  const keys = sim.stream('lookup keys')
  let left = lookups
  const next = (after: number): void => {
    if (left-- > 0) sim.schedule(after, begin)
  }
  const begin = (): void => lookUp(anyoneAlive(failed, origins), keys, next)
  next(0)
}
