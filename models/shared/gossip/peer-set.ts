/** A small set of nodes, cleared in O(1). Unlike a mark for each of a million nodes, it fits in the CPU cache. */
export class PeerSet {
  private readonly key: Int32Array
  /** Generation in which each slot was written. */
  private readonly filling: Int32Array
  private readonly mask: number
  private current = 1

  /** @param capacity maximum size of the set */
  constructor(capacity: number) {
    let size = 16
    while (size < 3 * capacity) size *= 2
    this.key = new Int32Array(size)
    this.filling = new Int32Array(size)
    this.mask = size - 1
  }

  clear(): void {
    if (++this.current < 2_000_000_000) return
    this.filling.fill(0)
    this.current = 1
  }

  /** Adds a node. @returns false if it was already present */
  add(node: number): boolean {
    const { key, filling, mask, current } = this
    // Golden-ratio hashing; the upper bits are the mixed ones.
    let at = (Math.imul(node, 0x9e3779b1) >>> 15) & mask
    while (filling[at] === current) {
      if (key[at] === node) return false
      at = (at + 1) & mask
    }
    filling[at] = current
    key[at] = node
    return true
  }
}
