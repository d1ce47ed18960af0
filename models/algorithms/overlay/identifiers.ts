import type { RandomStream } from '../../../engine/index.ts'
import { mixed } from '../../framework/formulas/mixed.ts'

/** Number of identifiers, 2^52: every id, and the sum of two, is an exact double. */
export const idSpace = 4503599627370496
/** Bits of an identifier. */
export const idBits = 52
/** 2^26: half of the bits, as many as the bit operations of the language can take. */
const half = 67_108_864

/** One identifier, uniform. */
export function randomId(stream: RandomStream): number {
  return Math.floor(stream.uniform01() * idSpace)
}

/** `count` distinct ids in ascending order, uniform and independent. */
export function randomIds(count: number, stream: RandomStream): Float64Array {
  let ids: Float64Array = new Float64Array(count)
  for (let i = 0; i < count; i++) ids[i] = randomId(stream)
  for (;;) {
    ids = bucketSorted(ids)
    let repeated = false
    for (let i = 1; i < count; i++) {
      if (ids[i] !== ids[i - 1]) continue
      ids[i - 1] = randomId(stream)
      repeated = true
    }
    if (!repeated) return ids
  }
}

/** Uniform ids in ascending order, in linear time: a counting sort by their leading bits, then an insertion sort. */
function bucketSorted(ids: Float64Array): Float64Array {
  const buckets = 1 << bitsOf(ids.length)
  const scale = buckets / idSpace
  const starts = new Uint32Array(buckets + 1)
  for (let i = 0; i < ids.length; i++) starts[Math.floor(ids[i]! * scale) + 1]!++
  for (let bucket = 1; bucket < buckets; bucket++) starts[bucket]! += starts[bucket - 1]!
  const sorted = new Float64Array(ids.length)
  for (let i = 0; i < ids.length; i++) sorted[starts[Math.floor(ids[i]! * scale)]!++] = ids[i]!
  for (let i = 1; i < sorted.length; i++) {
    const id = sorted[i]!
    let at = i
    for (; at > 0 && sorted[at - 1]! > id; at--) sorted[at] = sorted[at - 1]!
    sorted[at] = id
  }
  return sorted
}

/** Bitwise exclusive or of two ids: the distance of Kademlia, 0 to idSpace - 1. */
export function xorDistance(a: number, b: number): number {
  const highA = Math.floor(a / half)
  const highB = Math.floor(b / half)
  return (highA ^ highB) * half + ((a - highA * half) ^ (b - highB * half))
}

/** Clockwise distance from one id to another, 0 to idSpace - 1. */
export function clockwise(from: number, to: number): number {
  // No branch: the processor would mispredict it for random ids.
  return to - from + Number(to < from) * idSpace
}

/** Bits needed for `count` distinct ids: the smallest b with 2^b >= count. */
export function bitsOf(count: number): number {
  let bits = 0
  for (let power = 1; power < count; power *= 2) bits++
  return bits
}

/** Leading bits that two ids have in common, 0 to 52. */
export function sharedBits(a: number, b: number): number {
  const highA = Math.floor(a / half)
  const highB = Math.floor(b / half)
  // A half has 26 bits, so clz32 counts 6 zeros too many; for the low half, 26 - 6 = 20 are added.
  if (highA !== highB) return Math.clz32(highA ^ highB) - 6
  const low = (a - highA * half) ^ (b - highB * half)
  return low === 0 ? idBits : Math.clz32(low) + 20
}

/** First position in [from, to) of ascending ids whose id is not below the given one; `to` if there is none. */
export function lowerBound(ids: Float64Array, id: number, from: number, to: number): number {
  let low = from
  let high = to
  while (low < high) {
    const middle = (low + high) >>> 1
    if (ids[middle]! < id) low = middle + 1
    else high = middle
  }
  return low
}

/** Reproducible draws from a seed: routing tables are recomputed on demand, so a million nodes need no storage. */
export class Redraw {
  private state = 0

  /** Begins the draws that belong to a seed and two numbers. */
  begin(seed: number, a: number, b: number): void {
    this.state = mixed(mixed(seed ^ mixed(a + 0x9e3779b9)) ^ mixed(b + 0x85ebca6b))
  }

  /** The next draw, 0 to count - 1, for a count of at most 2^26: no number is preferred by more than 2^-6 of its share. */
  below(count: number): number {
    this.state = (this.state + 0x9e3779b9) | 0
    return Math.floor(((mixed(this.state) >>> 0) / 4294967296) * count)
  }

  /**
   * Chooses `size` distinct numbers below `count`, all sets equally likely, and puts them into `chosen` from its start; all
   * numbers when there are no more than that. Returns how many.
   * @source Floyd's algorithm, Bentley, Programming pearls: a sample of brilliance, Communications of the ACM 30(9), 1987
   */
  sample(count: number, size: number, chosen: Int32Array): number {
    if (count <= size) {
      for (let i = 0; i < count; i++) chosen[i] = i
      return count
    }
    let found = 0
    for (let last = count - size; last < count; last++) {
      const pick = this.below(last + 1)
      let fresh = true
      for (let i = 0; i < found; i++) if (chosen[i] === pick) fresh = false
      chosen[found++] = fresh ? pick : last
    }
    return size
  }
}
