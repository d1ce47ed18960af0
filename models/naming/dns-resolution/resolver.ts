import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import { SharedFetches } from '../../shared/fetching/shared-fetches.ts'
import type { Settings } from './parameters.ts'
import { type Kept, type Servers, ZONE } from './servers.ts'

/** Resolves a name for a client. @returns whether it was a hit: the answer was cached or already requested */
export type Resolver = (name: number) => ProcessBody<boolean>

/** A caching resolver. */
export function resolverOf(sim: Simulation, p: Settings, servers: Servers): Resolver {
  const answers: Kept = new Map()
  /** Cached referrals to the servers of top-level domains and of zones. */
  const referrals: readonly Kept[] = [new Map(), new Map()]
  const searches = new SharedFetches<void>(sim)

  /** Follows referrals, starting at the deepest cached one. */
  function* follow(name: number): ProcessBody<number> {
    const zone = name % p.zones
    /** Cache keys of the referrals at each level. */
    const places = [zone % p.topLevels, zone]
    let level = name < 0 ? 0 : ZONE
    while (level > 0 && !(referrals[level - 1]!.get(places[level - 1]!)! > sim.now)) level--
    for (;;) {
      const until = yield* servers.ask(level, name)
      if (until !== undefined) return until
      referrals[level]!.set(places[level]!, sim.expiry(p.nsTtl))
      level++
    }
  }
  function* search(name: number): ProcessBody {
    answers.set(name, yield* p.resolution === 'recursive' ? servers.askOn(name) : follow(name))
  }

  return function* find(name) {
    if (answers.get(name)! > sim.now) return true
    const isAsked = searches.has(name)
    yield* searches.get(name, () => search(name))
    return isAsked
  }
}
