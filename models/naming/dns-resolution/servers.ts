import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import type { Settings } from './parameters.ts'

/** Expiry times by name, s; a non-existent name is the negative number of the intended one. */
export type Kept = Map<number, number>

/** The level of the zones, which know addresses; above them are the root, 0, and the top-level domains, 1. */
export const ZONE = 2

export type Servers = ReturnType<typeof serversOf>

/** All name servers, with each level modelled as one. */
export function serversOf(sim: Simulation, p: Settings) {
  /** Queries to the servers of each level. */
  const asked = ['root', 'top', 'zone'].map((level) => sim.counter(`questions to ${level}`))
  /** Queries to the root for non-existent names. */
  const errors = sim.counter('errors of the root')
  /** Queries that a server answered from its cache. */
  const spared = sim.counter('answers kept by servers')
  /** Caches of the root and of the top-level domains. */
  const passedOn: readonly Kept[] = [new Map(), new Map()]

  /**
   * A non-recursive query: the root knows which domains exist, and a zone knows its names.
   * @returns expiry time of the answer, s; undefined for a referral
   */
  function* ask(level: number, name: number, roundTrip = p.roundTrip): ProcessBody<number | undefined> {
    // The TTL counts from the query, so that an answer is never cached for too long.
    const since = sim.now
    asked[level]!.increment()
    yield* sim.delay(roundTrip)
    if (name > 0) return level === ZONE ? since + p.ttl : undefined
    errors.increment()
    return since + p.negativeTtl
  }

  /** A recursive query: each server queries the next one and caches the answer. */
  function* askOn(name: number, level = 0): ProcessBody<number> {
    const own = yield* ask(level, name, level === 0 ? p.roundTrip : p.serverRoundTrip)
    if (own !== undefined) return own
    const kept = passedOn[level]!.get(name)
    if (kept !== undefined && kept > sim.now) {
      spared.increment()
      return kept
    }
    const until = yield* askOn(name, level + 1)
    if (p.serversCache) passedOn[level]!.set(name, until)
    return until
  }
  return { ask, askOn, asked, errors, spared }
}
