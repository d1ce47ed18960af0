import { math } from '../../../engine/index.ts'
import type { Reality } from './reality.ts'
import { octave } from './theory.ts'

/** Counts neighbours, peers and volumes of the zones that are there, over all realities; see the metrics of the model. */
export function surveyOf(realities: readonly Reality[], countedVolume: number) {
  let [zones, faces, nodes, pairs, counted, largest] = [0, 0, 0, 0, 0, 0]
  for (const { partition, counts, neighbours } of realities) {
    zones += partition.live
    faces += neighbours.length
    let least = Infinity
    for (let zone = 0; zone < partition.zones; zone++) {
      if (!partition.has(zone)) continue
      const depth = partition.depthOf(zone)
      if (octave(depth, partition.live) === countedVolume) counted++
      least = Math.min(least, depth)
      nodes += counts[zone]!
      pairs += counts[zone]! * (counts[zone]! - 1)
    }
    largest = Math.max(largest, partition.live * math.pow(2, -least))
  }
  return {
    neighbours: (faces / zones) * realities.length,
    peers: pairs / nodes,
    shareAtVolume: counted / zones,
    largestVolume: largest,
  }
}
