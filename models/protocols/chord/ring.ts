/** The circle of identifiers, and the view of the whole ring that no node has. */
import type { RandomStream } from '../../../engine/index.ts'

/** Bits of an identifier, m. */
export const bits = 30
/** Number of identifiers. */
export const size = 1 << bits

/**
 * Clockwise distance, from 1 to `size`: an identifier is a full circle away from itself. `size` is a power of two, so
 * `& (size - 1)` is modulo `size`, also for a negative difference. The - 1 and + 1 turn a distance of 0 into `size`.
 */
const distance = (from: number, to: number): number => ((to - from - 1) & (size - 1)) + 1

/** Whether x is in the open interval (from, to) of the circle. */
export const isBetween = (x: number, from: number, to: number): boolean => distance(from, x) < distance(from, to)

/** Whether x is in the half-open interval (from, to] of the circle. */
export const isUpTo = (x: number, from: number, to: number): boolean => distance(from, x) <= distance(from, to)

/** The last entry of a table in the open interval (from, to), other than those to skip. */
export function lastBetween<P extends Entry<unknown>>(table: P[], from: number, to: number, skip: P[]): P | undefined {
  for (let i = table.length - 1; i >= 0; i--) {
    const entry = table[i]!
    if (isBetween(entry.id, from, to) && !skip.includes(entry)) return entry
  }
  return undefined
}

/** A list without some entries. It is copied only if there are any, since most lookups meet no silent node. */
export const without = <P>(list: P[], skip: P[]): P[] =>
  skip.length === 0 ? list : list.filter((entry) => !skip.includes(entry))

/** The identifier whose successor is finger i of a node, for i from 0 to `bits` - 1. */
export const fingerStart = (id: number, i: number): number => (id + (1 << i)) % size

const fingerIndices = Array.from({ length: bits }, (_, i) => i)

/** All hosts with their identifiers. It gives the tables of a converged ring, and the true owner of a key. */
export class Ring<Address> {
  /** By the index of the host. A host keeps its identifier when it restarts, as with a hash of its address. */
  readonly entries: readonly Entry<Address>[]
  private readonly sorted: readonly Entry<Address>[]

  constructor(addresses: readonly Address[], stream: RandomStream) {
    const ids = stream.sampleIndices(size, addresses.length)
    this.entries = addresses.map((address, i) => Object.freeze({ id: ids[i]!, address }))
    this.sorted = this.entries.toSorted((a, b) => a.id - b.id)
  }

  /** The tables of a node when all hosts are on the ring, with a successor list of some length. */
  converged(id: number, length: number) {
    const rank = this.rankOf(id)
    return {
      predecessor: this.at(rank + this.sorted.length - 1),
      successors: Array.from({ length }, (_, i) => this.at(rank + 1 + i)),
      fingers: fingerIndices.map((i) => this.at(this.rankOf(fingerStart(id, i)))),
    }
  }

  /** The first host at or after a key that is on the ring; undefined if none is. */
  owner(key: number, isOnRing: (entry: Entry<Address>) => boolean): Entry<Address> | undefined {
    const first = this.rankOf(key)
    for (let rank = first; rank < first + this.sorted.length; rank++) if (isOnRing(this.at(rank))) return this.at(rank)
    return undefined
  }

  private at(rank: number): Entry<Address> {
    return this.sorted[rank % this.sorted.length]!
  }

  /** The number of identifiers below a key. */
  private rankOf(key: number): number {
    let low = 0
    let high = this.sorted.length
    while (low < high) {
      const middle = (low + high) >>> 1
      if (this.sorted[middle]!.id < key) low = middle + 1
      else high = middle
    }
    return low
  }
}

/** An entry of a routing table. Each host has one, so entries can be compared with `===`. */
export interface Entry<Address> {
  readonly id: number
  readonly address: Address
}
