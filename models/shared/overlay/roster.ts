import type { RandomStream } from '../../../engine/index.ts'
import { bitsOf, idSpace } from './identifiers.ts'
import { enlarge } from './growing.ts'

/** Called for each entry of a node's tables, with whether the node it points to is alive. */
export type EntryCount = (alive: boolean) => void

/** Target number of nodes per stretch (bucket) of the id space. */
const perStretch = 8

/**
 * Global membership of an overlay under churn, which no node sees. Node numbers are never reused, so a stale entry
 * cannot point to another node (12 bytes each). Live nodes also have a reusable slot, which indexes their tables.
 */
export class Roster {
  /** Live nodes. */
  size = 0
  /** Slots given so far: tables need as many rows. */
  slots = 0
  private numbers = 0
  /** By number: id, and slot or -1. */
  private ids: Float64Array
  private slotOfNumber: Int32Array
  /** Live nodes in no order, and the index of each in that list, by slot. */
  private living: Int32Array
  private rank: Int32Array
  private readonly free: number[] = []
  /** Live nodes by stretch of the id space, each stretch sorted by id. */
  private readonly stretches: number[][]
  private readonly width: number

  /** @param expected approximate number of live nodes */
  constructor(expected: number) {
    const count = 1 << bitsOf(expected / perStretch)
    this.stretches = Array.from({ length: count }, () => [])
    this.width = idSpace / count
    this.ids = new Float64Array(expected)
    this.slotOfNumber = new Int32Array(expected)
    this.living = new Int32Array(expected)
    this.rank = new Int32Array(expected)
  }

  /** A node enters. Returns its number: 0, 1, 2, ... in the order of entering; -1 when a live node has this id. */
  enter(id: number): number {
    const stretch = this.stretches[Math.floor(id / this.width)]!
    let place = stretch.length
    while (place > 0 && this.ids[stretch[place - 1]!]! >= id) place--
    if (place < stretch.length && this.ids[stretch[place]!] === id) return -1
    const node = this.numbers++
    if (node === this.ids.length) {
      this.ids = enlarge(this.ids)
      this.slotOfNumber = enlarge(this.slotOfNumber)
    }
    stretch.splice(place, 0, node)
    const slot = this.free.pop() ?? this.slots++
    if (slot === this.rank.length) {
      this.rank = enlarge(this.rank)
      this.living = enlarge(this.living)
    }
    this.ids[node] = id
    this.slotOfNumber[node] = slot
    this.rank[slot] = this.size
    this.living[this.size++] = node
    return node
  }

  /** Removes a live node without notifying any other. */
  leave(node: number): void {
    const slot = this.slotOfNumber[node]!
    const last = this.living[--this.size]!
    this.living[this.rank[slot]!] = last
    this.rank[this.slotOfNumber[last]!] = this.rank[slot]!
    this.slotOfNumber[node] = -1
    this.free.push(slot)
    const stretch = this.stretches[Math.floor(this.ids[node]! / this.width)]!
    stretch.splice(stretch.indexOf(node), 1)
  }

  /** Id of a node, living or not. */
  idOf(node: number): number {
    return this.ids[node]!
  }

  /** Live nodes, in no order. */
  present(): Int32Array {
    return this.living.subarray(0, this.size)
  }

  isAlive(node: number): boolean {
    return this.slotOfNumber[node]! >= 0
  }

  /** Calls `count` for each entry in a range of a table; entries of -1 are empty. */
  inspect(table: Int32Array, start: number, length: number, count: EntryCount): void {
    for (let place = start, end = start + length; place < end; place++) {
      const entry = table[place]!
      if (entry >= 0) count(this.isAlive(entry))
    }
  }

  /** Where the tables of a live node are, 0 to slots - 1. */
  slotOf(node: number): number {
    return this.slotOfNumber[node]!
  }

  /** A live node, each equally likely. There must be one. */
  anyone(stream: RandomStream): number {
    return this.living[stream.integer(0, this.size - 1)]!
  }

  /** The first live node at or after a key, round the circle. There must be one. */
  atOrAfter(key: number): number {
    const { stretches, ids } = this
    let index = Math.floor(key / this.width)
    for (const node of stretches[index]!) if (ids[node]! >= key) return node
    do index = index + 1 === stretches.length ? 0 : index + 1
    while (stretches[index]!.length === 0)
    return stretches[index]![0]!
  }

  /** The last live node before a key, round the circle. There must be one. */
  before(key: number): number {
    const { stretches, ids } = this
    let index = Math.floor(key / this.width)
    const own = stretches[index]!
    for (let place = own.length - 1; place >= 0; place--) if (ids[own[place]!]! < key) return own[place]!
    do index = index === 0 ? stretches.length - 1 : index - 1
    while (stretches[index]!.length === 0)
    return stretches[index]!.at(-1)!
  }

  /** Live nodes in the non-empty stretch of the id space that is nearest to the key by XOR distance. */
  nearestStretch(key: number): readonly number[] {
    const start = Math.floor(key / this.width)
    for (let offset = 0; ; offset++) {
      const stretch = this.stretches[start ^ offset]!
      if (stretch.length > 0) return stretch
    }
  }
}
