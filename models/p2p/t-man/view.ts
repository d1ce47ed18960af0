import type { Simulation } from '../../../engine/index.ts'
import { spectatorOf } from '../../systems/parts/spectator.ts'
import { inRows } from '../../shared/gossip/in-rows.ts'
import type { TopologyManager } from './manager.ts'
import type { TMan } from './parameters.ts'

/** Nearest peers of each node that are drawn: as many neighbours as it has in the target. */
const neighbours = { ring: 2, torus: 4, tree: 3 }

/** Shows the nodes at their positions in the target, linked to their current closest peers. */
export function showTopology(sim: Simulation, manager: TopologyManager, { nodes, target }: TMan): void {
  const rows = inRows(nodes)
  spectatorOf(sim)?.nodes?.({
    shape: target === 'torus' ? 'square' : 'ring',
    present: () => new Uint8Array(nodes).keys(),
    place: (node) => (target === 'torus' ? rows(node) : [node / nodes, 0]),
    states: ['present'],
    state: () => 0,
    links: (node) => manager.viewOf(node).slice(0, neighbours[target]),
  })
}
