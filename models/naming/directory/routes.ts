import type { Settings } from './parameters.ts'

/** The servers that a request visits, up to the one with the name; a local request sends no messages. */
export interface Route {
  readonly visits: readonly number[]
  readonly messages: number
}

/** The number of name servers, and the route of a request from a node to the server of a name. */
export function keepersOf({ strategy, nodes, servers }: Settings): {
  readonly count: number
  route(node: number, name: number): Route
} {
  if (strategy === 'everywhere') return { count: nodes, route: (node) => ({ visits: [node], messages: 0 }) }
  if (strategy === 'overlay') return { count: nodes, route: (node, name) => overRing(node, name, nodes) }
  const count = strategy === 'central' ? 1 : servers
  return { count, route: (_node, name) => ({ visits: [name % count], messages: 1 }) }
}

/** Each node forwards to its farthest finger that does not pass the node with the name. */
function overRing(from: number, to: number, nodes: number): Route {
  if (from === to) return { visits: [from], messages: 0 }
  const visits = []
  for (let node = from; node !== to; visits.push(node))
    node = (node + longestFinger(nodes, (to - node + nodes) % nodes)) % nodes
  return { visits, messages: visits.length }
}

/** Longest finger within a distance >= 1: half of the ring, a quarter, ..., or the next node. */
export function longestFinger(nodes: number, distance: number): number {
  let finger = nodes / 2
  while (Math.floor(finger) > distance) finger /= 2
  return Math.max(1, Math.floor(finger))
}
