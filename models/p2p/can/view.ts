import type { Simulation } from '../../../engine/index.ts'
import { spectatorOf } from '../../systems/parts/spectator.ts'
import type { Latency } from '../../shared/overlay/underlay.ts'
import type { Router } from './router.ts'
import type { Space } from './space.ts'

/** Shows the zones in the first two dimensions of the first reality, and the path of each message. */
export function showZones(sim: Simulation, { realities, failed }: Space, router: Router, between: Latency): void {
  const spectator = spectatorOf(sim)
  if (spectator === undefined) return
  const { partition, zoneOf } = realities[0]!
  const { boxes, dimensions } = partition
  const edges = (node: number): readonly [number, number, number, number] => {
    const first = zoneOf[node]! * dimensions * 2
    const [left, right] = boxes.subarray(first, first + 2)
    const [bottom, top] = dimensions > 1 ? boxes.subarray(first + 2, first + 4) : [0, 1]
    return [left!, right!, bottom!, top!]
  }
  spectator.nodes?.({
    shape: 'square',
    present: () => failed.keys(),
    place(node) {
      const [left, right, bottom, top] = edges(node)
      return [(left + right) / 2, (bottom + top) / 2]
    },
    states: ['present', 'failed'],
    state: (node) => failed[node]!,
    zone: edges,
  })
  const tell = spectator.message
  if (tell === undefined) return
  // Wraps the methods of the router, which computes the whole path in one step.
  const { walk, enter } = router
  let way: number[] = []
  router.enter = (node, reality, zone) => {
    way.push(node)
    enter.call(router, node, reality, zone)
  }
  router.walk = (origin, point) => {
    way = []
    walk.call(router, origin, point)
    let at = sim.now
    for (const [i, node] of way.slice(1).entries()) tell(way[i]!, node, at, (at += between(way[i]!, node)))
  }
}
