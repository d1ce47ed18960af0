import { Forwarding } from '../../shared/overlay/forwarding.ts'
import { LookupUnderWay } from '../../shared/overlay/lookup.ts'
import type { Kademlia } from './parameters.ts'
import type { Running } from './running.ts'

/** Recursive lookups on a running network: each node forwards to its contact closest to the key, and the last one replies. */
export class Recursive extends Forwarding<LookupUnderWay, Running, Kademlia> {
  protected make(): LookupUnderWay {
    return new LookupUnderWay(this)
  }

  override start(origin: number, key: number): void {
    this.network.buckets.touch(origin, key, this.sim.now)
    super.start(origin, key)
  }

  protected next({ at, before, key, avoid }: LookupUnderWay): number {
    const { network } = this
    if (at !== before) network.hear(at, before)
    for (let wanted = 1, seen = 0; ;) {
      const known = network.buckets.nearest(at, key, wanted, true)
      let missed = -1
      for (let i = 0; i < known && missed < 0; i++) {
        const contact = network.buckets.found[i]!
        if (avoid.includes(contact)) continue
        if (network.roster.isAlive(contact)) return contact
        missed = contact
      }
      if (missed >= 0) {
        avoid.push(missed)
        network.miss(at, missed)
      } else if (known <= seen) return at
      else {
        seen = known
        wanted = known + 1
      }
    }
  }

  protected conclude(lookup: LookupUnderWay, waited: number): void {
    if (lookup.at === lookup.origin) return this.end(lookup, waited)
    lookup.over = true
    this.sim.schedule(waited + this.reply(lookup), lookup)
  }

  protected override finish(lookup: LookupUnderWay): void {
    const { at, origin, answered } = lookup
    if (answered && this.network.roster.isAlive(at)) this.network.hear(origin, at)
    super.finish(lookup)
  }
}
