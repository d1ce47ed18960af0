import { type LookupRules, type LookupUnderWay, Lookups } from './lookup.ts'
import type { RunningNetwork } from './running.ts'

/** A running network whose nodes learn from lookups. */
interface Learning extends RunningNetwork {
  /** Reports that a node timed out on another during a lookup for a key. */
  miss(node: number, dead: number, key: number): void
  /** Whether a node is the live one closest to a key: global knowledge, which no node has. */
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
    // The node left before the request arrived: the sender times out and tries another.
    lookup.at = lookup.before = network.roster.isAlive(before) ? before : origin
    lookup.over = !network.roster.isAlive(lookup.at)
    this.outcomes.timeouts++
    avoid.push(at)
    if (p.style !== 'iterative') network.miss(lookup.at, at, key)
    this.sim.schedule(p.timeout, lookup)
  }

  /** Next hop, or the current node if it knows none closer. Adds the dead nodes it tries to `avoid`. */
  protected abstract next(lookup: L): number

  /** Ends a lookup that has found its node. @param waited time lost there on time-outs, s */
  protected abstract conclude(lookup: L, waited: number): void
}
