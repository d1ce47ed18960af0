/** Parallel arrays of peers and the freshness of their descriptors: a message, or the views of all nodes. */
export interface Entries {
  readonly peer: Int32Array
  readonly freshness: Int32Array
}

/** Allocates `room` entries. */
export function entries(room: number): Entries {
  return { peer: new Int32Array(room), freshness: new Int32Array(room) }
}

/** Puts an entry in a place. */
export function put(into: Entries, at: number, peer: number, freshness: number): void {
  into.peer[at] = peer
  into.freshness[at] = freshness
}

/** Copies `length` entries front to back, so they may move towards the front of the same arrays. */
export function copy({ peer, freshness }: Entries, from: number, into: Entries, at: number, length: number): void {
  const { peer: intoPeer, freshness: intoFreshness } = into
  for (let i = 0; i < length; i++) {
    intoPeer[at + i] = peer[from + i]!
    intoFreshness[at + i] = freshness[from + i]!
  }
}

/** Swaps two entries. */
export function swap({ peer, freshness }: Entries, a: number, b: number): void {
  const [peerA, freshA] = [peer[a]!, freshness[a]!]
  peer[a] = peer[b]!
  freshness[a] = freshness[b]!
  peer[b] = peerA
  freshness[b] = freshA
}

/** Index of the oldest descriptor in [from, end); ties go to `preferred`, else to the first. */
export function oldest({ freshness }: Entries, from: number, end: number, preferred: number): number {
  let found = preferred
  for (let i = from; i < end; i++) if (freshness[i]! < freshness[found]!) found = i
  return found
}
