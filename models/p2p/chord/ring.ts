import { bitsOf, idBits, idSpace } from '../../algorithms/overlay/identifiers.ts'

export { clockwise, idBits, idSpace, randomId, randomIds } from '../../algorithms/overlay/identifiers.ts'

/** Finger levels kept beyond log2 of the node count. Shorter fingers would nearly always point to the successor. */
const spareBits = 8

/** Finger tables are indexed by level, the longest finger first: the finger of level i spans 2^(51 - i). */
export const levelOf = (exponent: number): number => idBits - 1 - exponent
export const exponentOf = (level: number): number => idBits - 1 - level
export const spanOf = (level: number): number => idSpace / 2 / (1 << level)

/** `count` ids in ascending order, as far apart as they can be. */
export function evenIds(count: number): Float64Array {
  return Float64Array.from({ length: count }, (_, i) => Math.floor((i / count) * idSpace))
}

/**
 * A static ring: positions 0 to size - 1 in id order, each with correct tables. The tables need no memory:
 * a successor list is the positions that follow, and a finger is found from the ids when it is needed.
 */
export class Ring {
  readonly size: number
  /** Id of each position, ascending. */
  readonly ids: Float64Array
  /** Fingers of each position. */
  readonly levels: number
  /** First position whose id lies in or after each of equally wide slices of the id space: finds owners in O(1). */
  private readonly slices: Uint32Array
  private readonly sliceWidth: number
  /** The table of all fingers, once a policy has chosen them. */
  private chosen: Uint32Array | undefined = undefined

  /**
   * @param ids distinct, ascending, at least one
   * @param expected number of nodes that the ring may grow to, which decides how many fingers are kept
   */
  constructor(ids: Float64Array, expected = ids.length) {
    this.size = ids.length
    this.ids = ids
    this.levels = Math.min(idBits, bitsOf(expected) + spareBits)
    this.slices = new Uint32Array(1 << bitsOf(ids.length))
    this.sliceWidth = idSpace / this.slices.length
    this.fillSlices()
  }

  /** The position responsible for an id: the first at or after it. */
  ownerOf(id: number): number {
    let position = this.slices[Math.floor(id / this.sliceWidth)]!
    while (position < this.size && this.ids[position]! < id) position++
    return position === this.size ? 0 : position
  }

  /** Distance from one position to another, a full circle from a position to itself. */
  distance(from: number, to: number): number {
    const distance = this.ids[to]! - this.ids[from]!
    return distance <= 0 ? distance + idSpace : distance
  }

  /** The finger of a position that spans 2^exponent; undefined if the table keeps no finger that short. */
  finger(position: number, exponent: number): number | undefined {
    const level = levelOf(exponent)
    if (level >= this.levels) return undefined
    if (this.chosen !== undefined) return this.chosen[position * this.levels + level]
    const start = this.ids[position]! + spanOf(level)
    return this.ownerOf(start - Number(start >= idSpace) * idSpace)
  }

  /** Writes all fingers into a table, that of position p and level i at p * levels + i. */
  copyFingers(table: Uint32Array | Int32Array): void {
    const { size, levels } = this
    for (let position = 0; position < size; position++) {
      for (let level = 0; level < levels; level++)
        table[position * levels + level] = this.finger(position, exponentOf(level))!
    }
  }

  /**
   * Replaces each finger by what a function gives for it.
   * @param choose gets its position, its span and the finger as it is
   */
  replaceFingers(choose: (position: number, span: number, first: number) => number): void {
    const { size, levels } = this
    const fingers = new Uint32Array(size * levels)
    this.copyFingers(fingers)
    this.chosen = fingers
    for (let position = 0; position < size; position++) {
      const next = this.successor(position, 2)
      // An interval that ends before the second successor has at most one node.
      for (
        let level = 0, span = idSpace / 2;
        level < levels && 2 * span > this.distance(position, next);
        level++, span /= 2
      )
        fingers[position * levels + level] = choose(position, span, fingers[position * levels + level]!)
    }
  }

  /** The position `step` places further round the ring. */
  successor(position: number, step = 1): number {
    const next = position + step
    return next < this.size ? next : next % this.size
  }

  private fillSlices(): void {
    let position = 0
    for (let slice = 0; slice < this.slices.length; slice++) {
      while (position < this.size && this.ids[position]! < slice * this.sliceWidth) position++
      this.slices[slice] = position
    }
  }
}

/** Largest exponent b with 2^b < distance, for a distance of 2 to idSpace. */
export function exponentBelow(distance: number): number {
  const last = distance - 1
  // `clz32` takes 32 bits, so look at the upper 32 of the 52 first: 0x100000 is 2^20.
  const high = Math.floor(last / 0x100000)
  return high > 0 ? 51 - Math.clz32(high) : 31 - Math.clz32(last)
}
