import type { RandomStream } from '../../../engine/index.ts'
import { copy, type Entries, put } from './entries.ts'

/** Partial views of all nodes in typed arrays: up to `size` entries each, of a peer and its descriptor's freshness. */
export class Views {
  readonly nodes: number
  readonly size: number
  /** Places from the first entry of a node to that of the next. */
  readonly stride: number
  /** `peer[node * stride + i]` for i below `count[node]`. */
  readonly peer: Int32Array
  /** Same index, larger is fresher: the creation cycle of the descriptor, or minus its age or hop count. */
  readonly freshness: Int32Array
  /** Both arrays in the shape of a message, which keeps functions monomorphic and fast. */
  readonly entries: Entries
  readonly count: Int32Array
  /** 1 for a node that lives, 0 for one that has not joined or has crashed. */
  readonly alive: Uint8Array

  /** No node lives, and no view has an entry. */
  constructor(nodes: number, size: number) {
    this.nodes = nodes
    this.size = size
    this.stride = 2 * size
    // The arrays are interleaved in one buffer, half a row apart, so each view is contiguous in memory.
    const memory = new ArrayBuffer(4 * nodes * this.stride)
    this.peer = new Int32Array(memory)
    this.freshness = new Int32Array(memory, 4 * size)
    this.entries = { peer: this.peer, freshness: this.freshness }
    this.count = new Int32Array(nodes)
    this.alive = new Uint8Array(nodes)
  }

  /** Appends an entry to a view that has room for it. */
  add(node: number, peer: number, freshness: number): void {
    put(this.entries, node * this.stride + this.count[node]!++, peer, freshness)
  }

  /** Replaces the view of a node with `length` entries starting at `from`. */
  replace(node: number, entries: Entries, from: number, length: number): void {
    copy(entries, from, this.entries, node * this.stride, length)
    this.count[node] = length
  }

  /** All descriptors in a view grow older by one. */
  age(node: number): void {
    const { freshness, stride, count } = this
    for (let i = node * stride, end = i + count[node]!; i < end; i++) freshness[i]!--
  }

  /** A random peer of a view that is not empty. */
  anyPeer(node: number, stream: RandomStream): number {
    return this.peer[node * this.stride + ((stream.uniform01() * this.count[node]!) | 0)]!
  }

  has(node: number, peer: number): boolean {
    const from = node * this.stride
    const end = from + this.count[node]!
    for (let i = from; i < end; i++) if (this.peer[i] === peer) return true
    return false
  }

  /** All nodes live, and each knows random others: the random graph that protocols are measured against. */
  fillRandomly(stream: RandomStream): void {
    const { nodes, size } = this
    this.alive.fill(1)
    const wanted = Math.min(size, nodes - 1)
    for (let node = 0; node < nodes; node++) {
      while (this.count[node]! < wanted) {
        const peer = (stream.uniform01() * nodes) | 0
        if (peer !== node && !this.has(node, peer)) this.add(node, peer, 0)
      }
    }
  }

  /** All nodes live, and each knows the nearest on a ring, half of them to either side. */
  fillLattice(): void {
    const { nodes, size } = this
    this.alive.fill(1)
    const wanted = Math.min(size, nodes - 1)
    for (let node = 0; node < nodes; node++) {
      for (let step = 1; this.count[node]! < wanted; step++) {
        this.add(node, (node + step) % nodes, 0)
        if (this.count[node]! < wanted) this.add(node, (node - step + nodes) % nodes, 0)
      }
    }
  }
}
