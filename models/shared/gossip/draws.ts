import type { RandomStream } from '../../../engine/index.ts'

/** Puts nodes in random order, in place. */
export function shuffle(nodes: Int32Array, stream: RandomStream): void {
  for (let i = nodes.length - 1; i > 0; i--) swapNodes(nodes, i, (stream.uniform01() * (i + 1)) | 0)
}

/** Swaps the nodes at two indices. */
export function swapNodes(nodes: Int32Array, a: number, b: number): void {
  const node = nodes[a]!
  nodes[a] = nodes[b]!
  nodes[b] = node
}

/** Calls `take` for exactly this fraction of the nodes, chosen uniformly by selection sampling. */
export function takeShare(share: number, nodes: number, stream: RandomStream, take: (node: number) => void): void {
  for (let node = 0, wanted = Math.round(share * nodes); node < nodes; node++) {
    if (stream.uniform01() * (nodes - node) >= wanted) continue
    take(node)
    wanted--
  }
}
