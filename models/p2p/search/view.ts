import type { Simulation } from '../../../engine/index.ts'
import { spectatorOf } from '../../systems/parts/spectator.ts'
import { showInRows } from '../../shared/gossip/in-rows.ts'
import type { QueriedObjects } from './queried-objects.ts'
import type { Counters } from './counters.ts'

/** Shows the nodes that hold the object of the latest query, and those the query has reached. */
export function showSearches(sim: Simulation, nodes: number, objects: QueriedObjects, load: Counters): void {
  if (spectatorOf(sim) === undefined) return
  const before = new Float64Array(nodes)
  const { ask } = objects
  objects.ask = (stream) => {
    ask.call(objects, stream)
    for (let node = 0; node < nodes; node++) before[node] = load.get(node)
  }
  const state = (node: number): number => (objects.holds(node) ? 1 : load.get(node) > before[node]! ? 0 : 2)
  showInRows(sim, nodes, ['reached', 'with a copy', 'not reached'], state)
}
