import { clockwise, idSpace } from '../../shared/overlay/identifiers.ts'
import type { Traffic } from '../../shared/overlay/traffic.ts'
import { exponentBelow } from './ring.ts'

/** Where a lookup is, and what it looks for. */
export interface Request {
  readonly at: number
  readonly key: number
}

/** The current routing tables. Nodes are numbers; -1 means none. */
export interface Overlay {
  /** Counts the bytes of messages; undefined for a static ring. */
  readonly traffic: Traffic | undefined
  idOf(node: number): number
  /** Distance from one node to another, a full circle from a node to itself. */
  distance(from: number, to: number): number
  /** Distance from a node to the first entry of its successor list, which is never empty. */
  gap(node: number): number
  /** The finger that spans 2^exponent, -1 where it is empty, undefined where only the successor can be meant. */
  finger(node: number, exponent: number): number | undefined
  /** Length of the successor lists. */
  readonly listed: number
  /** Entry of the successor list, from 1 to `listed`. */
  successor(node: number, step: number): number
  /** The predecessor that the node knows of, if it is alive. */
  predecessor(node: number): number
  /** True where the successor list goes round the whole ring. */
  readonly complete: boolean
  /** Only for speed: reads the tables of the first `count` requests ahead (prefetch.ts). */
  prefetch(requests: readonly Request[], count: number): number
  /** Not visible to the nodes: they find out by time-outs. */
  isDead(node: number): boolean
  /** Not visible to the nodes: whether this node is the right answer now. */
  isOwner(node: number, key: number): boolean
}

/** Distance from a node to a key. Its own id is a full circle away, so that lookup is routed like any other. */
export function distanceToKey(overlay: Overlay, node: number, key: number): number {
  return clockwise(overlay.idOf(node), key) || idSpace
}

/**
 * The largest entry of a node strictly before the key, leaving out the nodes to avoid; -1 if there is none.
 * @param distance from the node to the key
 * @param shortcuts take the best of fingers and successor list; otherwise the list serves where no finger does
 */
export function closestBefore(
  overlay: Overlay,
  node: number,
  distance: number,
  avoid: readonly number[],
  shortcuts: boolean,
): number {
  if (overlay.gap(node) >= distance) return -1
  const finger = closestFinger(overlay, node, distance, avoid)
  return finger >= 0 && !shortcuts ? finger : closestListed(overlay, node, distance, avoid, finger)
}

/** The last entry of the successor list before the key, or `finger` if that is closer to the key. */
function closestListed(
  overlay: Overlay,
  node: number,
  distance: number,
  avoid: readonly number[],
  finger: number,
): number {
  for (let step = overlay.listed; step > 0; step--) {
    const entry = overlay.successor(node, step)
    if (entry < 0 || overlay.distance(node, entry) >= distance || isAmong(avoid, entry)) continue
    return finger >= 0 && overlay.distance(node, finger) > overlay.distance(node, entry) ? finger : entry
  }
  return finger
}

/** Fingers that do not reach beyond the successor mean the successor: they are not kept. */
function closestFinger(overlay: Overlay, node: number, distance: number, avoid: readonly number[]): number {
  const nearest = exponentBelow(overlay.gap(node))
  for (let exponent = exponentBelow(distance); exponent > nearest; exponent--) {
    const finger = overlay.finger(node, exponent)
    if (finger === undefined) return -1
    if (finger >= 0 && overlay.distance(node, finger) < distance && !isAmong(avoid, finger)) return finger
  }
  const successor = overlay.successor(node, 1)
  return isAmong(avoid, successor) ? -1 : successor
}

/** Skips the call of `includes` in the common case that a lookup has met no dead node. */
function isAmong(avoid: readonly number[], node: number): boolean {
  return avoid.length > 0 && avoid.includes(node)
}

/**
 * The owner of a key as far as its predecessor knows: the first live entry of the list at or after the key; -1 if all
 * are dead.
 * @param distance from the node to the key
 * @param contacted gains the dead entries that were tried first
 */
export function firstBehind(overlay: Overlay, node: number, distance: number, contacted?: number[]): number {
  for (let step = 1; step <= overlay.listed; step++) {
    const entry = overlay.successor(node, step)
    if (entry < 0 || overlay.distance(node, entry) < distance) continue
    if (!overlay.isDead(entry)) return entry
    if (contacted !== undefined && !contacted.includes(entry)) contacted.push(entry)
  }
  // A list that covers the whole ring shows that no other node is alive.
  return overlay.complete ? node : -1
}

/** True when the key lies between the live predecessor that a node knows of and the node, or when it knows of none. */
export function ownsAsFarAsItKnows(overlay: Overlay, node: number, key: number): boolean {
  const before = overlay.predecessor(node)
  return before < 0 || distanceToKey(overlay, before, key) <= overlay.distance(before, node)
}
