import { Forwarding } from '../../shared/overlay/forwarding.ts'
import { LookupUnderWay } from '../../shared/overlay/lookup.ts'
import { nextHop } from './choice.ts'
import type { Pastry } from './parameters.ts'
import type { Running } from './maintenance.ts'

class Routed extends LookupUnderWay {
  /** The key was within the leaf set of a node on the way. */
  near = false
}

/** Lookups on a running network. */
export class Messages extends Forwarding<Routed, Running, Pastry> {
  protected make(): Routed {
    return new Routed(this)
  }

  protected next(lookup: Routed): number {
    const { network, p } = this
    const { at, origin, key, avoid, hops } = lookup
    lookup.near = (lookup.near && hops > 0) || network.state.covers(at, key)
    return nextHop(network.state, network.roster, at, key, lookup.near, avoid, (dead) => {
      avoid.push(dead)
      // In an iterative lookup the origin does not repair the tables of other nodes.
      if (p.style !== 'iterative' || at === origin) network.miss(at, dead, key)
    })
  }

  protected conclude(lookup: Routed, waited: number): void {
    this.end(lookup, waited + this.reply(lookup))
  }

  protected override finish(lookup: Routed): void {
    if (lookup.answered) this.outcomes.direct += this.between(lookup.origin, lookup.at)
    super.finish(lookup)
  }
}
