import type { Simulation } from '../../../engine/index.ts'
import { showInRows } from '../../shared/gossip/in-rows.ts'
import type { Views } from '../../shared/gossip/views.ts'
import { degreesOf } from './survey.ts'

/** Shows the in-degree of each node relative to the view size, which is the mean in-degree. */
export function showInDegrees(sim: Simulation, views: Views, view: number): void {
  let event = -1
  let degrees = new Int32Array(0) as Int32Array
  const states = [`in about ${view} views`, 'in half as many or fewer, or twice as many or more', 'absent']
  showInRows(sim, views.nodes, states, (node) => {
    if (views.alive[node] === 0) return 2
    if (event !== sim.executed) [event, degrees] = [sim.executed, degreesOf(views)]
    return degrees[node]! > view / 2 && degrees[node]! < 2 * view ? 0 : 1
  })
}
