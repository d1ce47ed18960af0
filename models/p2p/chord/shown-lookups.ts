import { idBits, idSpace } from '../../shared/overlay/identifiers.ts'
import type { LookupUnderWay } from '../../shared/overlay/lookup.ts'
import { type LookupPath, spectatorOf } from '../../contract/model/spectator.ts'
import { ChordLookups } from './lookup.ts'
import { none } from './overlay.ts'
import { exponentBelow } from './ring.ts'

/** The lookups of an observed run. Each that is answered after a hop or more reports its path. */
export class ShownLookups extends ChordLookups {
  private readonly paths = new Map<LookupUnderWay, LookupPath>()
  private readonly place = (node: number) => [this.network.idOf(node) / idSpace, 0] as const

  protected override contact(lookup: LookupUnderWay, next: number): number {
    const path = this.paths.get(lookup) ?? this.newPath(lookup)
    this.paths.set(lookup, { ...path, hops: [...path.hops, [this.place(lookup.at), this.place(next)]] })
    return super.contact(lookup, next)
  }

  protected override finish(lookup: LookupUnderWay): void {
    const path = this.paths.get(lookup)
    if (path && lookup.answered) spectatorOf(this.sim)!.lookup!(path)
    this.paths.delete(lookup)
    super.finish(lookup)
  }

  private newPath({ origin, key }: LookupUnderWay): LookupPath {
    const { network, place } = this
    const fingers = new Set([network.successor(origin, 1)])
    for (let exponent = exponentBelow(network.successorDistance(origin)) + 1; exponent < idBits; exponent++)
      fingers.add(network.finger(origin, exponent) ?? none)
    const entries = [...fingers].filter((node) => node !== none && node !== origin && !network.isDead(node)).map(place)
    return { origin: place(origin), key: [key / idSpace, 0], hops: [], table: { name: 'live fingers', entries } }
  }
}
