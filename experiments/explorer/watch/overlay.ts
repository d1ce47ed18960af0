import type { Nodes } from '../../../models/systems/parts/spectator.ts'
import type { NodesShown } from '../protocol.ts'

/** Nodes that are drawn at most: of more than these, every so many of them. */
const most = 20_000

/** The nodes of an overlay as they stand now. */
export function nodesShown(nodes: Nodes): NodesShown {
  const found: number[] = []
  const zones: number[] = []
  const links: number[] = []
  const all = Array.from(nodes.present())
  const step = Math.ceil(all.length / most)
  for (let i = 0; i < all.length; i += step) {
    const node = all[i]!
    for (const what of [node, ...nodes.place(node), nodes.state(node)]) found.push(what)
    for (const edge of nodes.zone?.(node) ?? []) zones.push(edge)
    for (const other of nodes.links?.(node) ?? []) links.push(node, other)
  }
  const { shape, states } = nodes
  const [drawn, edges, pairs] = [found, zones, links].map((all) => Float64Array.from(all))
  return { shape, states, step, nodes: drawn!, zones: edges!, links: pairs! }
}
