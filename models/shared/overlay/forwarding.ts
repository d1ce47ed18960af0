import { type LookupRules, type LookupUnderWay, Lookups } from './lookup.ts'
import type { RunningNetwork } from './running.ts'

/** A running network whose nodes learn from lookups. */
interface Learning extends RunningNetwork {
  /** A node has waited in vain for another, on behalf of a lookup for a key. */
  miss(node: number, dead: number, key: number): void
  /** Whether a node is the living one closest to a key: what no node can see. */
  isClosest(node: number, key: number): boolean
}

/** Lookups that go from node to node of a running network, each time to one that is closer to the key. */
export abstract class Forwarding<L extends LookupUnderWay, N extends Learning, P extends LookupRules> extends Lookups<
  L,
  N,
  P
> {
  /** The request has arrived somewhere, or the reply at the origin. */
  advance(lookup: L): void {
    const { network, p } = this
    const { at, before, origin, key, avoid } = lookup
    if (lookup.over) return this.finish(lookup)
    if (network.roster.isAlive(at)) {
      const known = avoid.length
      const next = this.next(lookup)
      if (next !== at) return this.forward(lookup, next, known)
      lookup.answered = true
      lookup.right = network.isClosest(at, key)
      return this.conclude(lookup, this.waited(lookup, known))
    }
    // It left before the request came: whoever sent it waits in vain, and looks further.
    lookup.at = lookup.before = network.roster.isAlive(before) ? before : origin
    lookup.over = !network.roster.isAlive(lookup.at)
    this.outcomes.timeouts++
    avoid.push(at)
    if (p.style !== 'iterative') network.miss(lookup.at, at, key)
    this.sim.schedule(p.timeout, lookup)
  }

  /** Where the holder sends the request, itself if it knows nobody closer. The dead that it tries are to be avoided from then on. */
  protected abstract next(lookup: L): number

  /** The lookup has found its node, after waiting there for so long, s. */
  protected abstract conclude(lookup: L, waited: number): void
}
