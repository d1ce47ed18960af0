import { degreeSpread, type DegreeSpread } from '../../shared/graph/measures.ts'
import { type Graph, undirectedGraph } from '../../shared/graph/rows.ts'
import type { Views } from '../../shared/gossip/views.ts'

/** In how many live views each node is. */
export function degreesOf({ nodes, stride, peer, count, alive }: Views): Int32Array {
  const degree = new Int32Array(nodes)
  for (let node = 0; node < nodes; node++) {
    if (alive[node] === 0) continue
    for (let i = node * stride; i < node * stride + count[node]!; i++) degree[peer[i]!]!++
  }
  return degree
}

/** In-degrees of the nodes that live: entries in live views that point to them. */
export function inDegrees(views: Views): DegreeSpread {
  return degreeSpread(degreesOf(views), views.alive)
}

/** Entries of live nodes that point to crashed ones, per live node. */
export function deadLinks({ nodes, stride, peer, count, alive }: Views): number {
  let dead = 0
  let living = 0
  for (let node = 0; node < nodes; node++) {
    if (alive[node] === 0) continue
    living++
    for (let i = node * stride; i < node * stride + count[node]!; i++) if (alive[peer[i]!] === 0) dead++
  }
  return dead / living
}

/** The overlay as an undirected graph among live nodes: joined wherever one knows the other. */
export function overlayOf({ nodes, stride, peer, count, alive }: Views): Graph {
  return undirectedGraph(nodes, (link) => {
    for (let node = 0; node < nodes; node++) {
      if (alive[node] === 0) continue
      for (let i = node * stride; i < node * stride + count[node]!; i++) if (alive[peer[i]!] === 1) link(node, peer[i]!)
    }
  })
}
