import type { RandomStream } from '../../../engine/index.ts'
import { Newscast } from '../../shared/gossip/newscast.ts'
import { Views } from '../../shared/gossip/views.ts'

/** The peer-sampling layer: gives a node random peers. */
export interface Sampling {
  /** A cycle passes. */
  cycle(): void
  /** A random peer as the node sees it, perhaps the node itself. */
  peerOf(node: number): number
}

/** Peers drawn from all nodes, each equally likely: what sampling services come close to. */
export function idealSampling(nodes: number, stream: RandomStream): Sampling {
  return { cycle() {}, peerOf: () => (stream.uniform01() * nodes) | 0 }
}

/**
 * Sampling from Newscast views, which start random and change with each cycle of T-Man.
 * @param size peers that a node keeps, fewer than nodes
 */
export function newscastSampling(nodes: number, size: number, stream: RandomStream): Sampling {
  const views = new Views(nodes, size)
  views.fillRandomly(stream)
  const protocol = new Newscast(views, stream)
  let cycles = 0
  return {
    cycle() {
      cycles++
      for (let node = 0; node < nodes; node++) protocol.exchange(node, cycles)
    },
    peerOf: (node) => views.anyPeer(node, stream),
  }
}
