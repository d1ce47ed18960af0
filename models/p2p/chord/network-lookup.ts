/** Chord's lookup in messages, on a static or a running ring. */
import type { Messenger, Purpose } from '../../shared/overlay/messages.ts'
import { iterative, type OnFound, recursive, type Route, type Step, type Visit } from '../../shared/overlay/routed.ts'
import { none, type Overlay } from './overlay.ts'
import type { Chord } from './parameters.ts'
import { closestPrecedingNode, distanceToKey, ownerInList, ownsAsFarAsItKnows } from './routing.ts'

/** Looks a key up. @param first the node to ask first, if the origin is still joining */
export type Find = (origin: number, key: number, done: OnFound, purpose?: Purpose, first?: number) => void

/**
 * A lookup that ends at the predecessor answers with its successor list. The answer is right if the first live node in
 * it owns the key: whoever uses the answer tries them in turn.
 * @param miss a node learns that an entry of its tables did not answer
 */
export function finder(
  messenger: Messenger,
  overlay: Overlay,
  p: Chord,
  miss: (node: number, silent: number) => void = () => {},
): Find {
  const travel = p.style === 'iterative' ? iterative : recursive
  return (origin, key, done, purpose = 'lookup', first = origin) =>
    travel(messenger, new Lookup(overlay, p, miss, origin, first, purpose, key), done)
}

/** One lookup. It is an object because, in a large ring, each closure would cost a cache miss at every step. */
class Lookup implements Route {
  readonly miss: Route['miss']
  readonly origin: number
  readonly first: number
  readonly purpose: Purpose
  private readonly overlay: Overlay
  private readonly p: Chord
  private readonly key: number

  constructor(
    overlay: Overlay,
    p: Chord,
    miss: Route['miss'],
    origin: number,
    first: number,
    purpose: Purpose,
    key: number,
  ) {
    this.miss = miss
    this.origin = origin
    this.first = first
    this.purpose = purpose
    this.overlay = overlay
    this.p = p
    this.key = key
  }

  step({ at, isOwner }: Visit, avoid: readonly number[]): Step {
    const { overlay, p, key, origin, purpose } = this
    if (p.atDead === 'give up' && purpose === 'lookup' && avoid.length > 0) return this.answer(none)
    if (isOwner) {
      const before = overlay.predecessor(at)
      const walks = p.walkBack === 'always' && !ownsAsFarAsItKnows(overlay, at, key) && !avoid.includes(before)
      return walks ? { kind: 'owner', node: before } : this.answer(at)
    }
    const distance = distanceToKey(overlay, at, key)
    const next = closestPrecedingNode(overlay, at, distance, avoid, p.routing === 'fingers-and-successors')
    if (next !== none) return { kind: 'next', node: next }
    // A node that has lost its successors does not know the owner, unless it is alone.
    if (overlay.successor(at, 1) === at && overlay.predecessor(at) !== at) return this.answer(none)
    // A joining node needs a successor that is known to be alive.
    const toOwner = purpose === 'lookup' ? p.destination === 'owner' : this.first !== origin
    if (!toOwner && purpose === 'lookup') return this.answer(ownerInList(overlay, at, distance))
    const owner = firstUntried(overlay, at, distance, avoid)
    if (!toOwner) return this.answer(owner)
    return owner === origin && p.walkBack !== 'always' ? this.answer(owner) : { kind: 'owner', node: owner }
  }

  private answer(node: number): Step {
    return { kind: 'answer', node, right: node !== none && this.overlay.isOwner(node, this.key) }
  }
}

/** The first entry of a successor list at or after the key that has not timed out; otherwise `none`. */
function firstUntried(overlay: Overlay, node: number, distance: number, avoid: readonly number[]): number {
  for (let step = 1; step <= overlay.listed; step++) {
    const entry = overlay.successor(node, step)
    if (entry !== none && overlay.distance(node, entry) >= distance && !avoid.includes(entry)) return entry
  }
  return overlay.complete ? node : none
}
