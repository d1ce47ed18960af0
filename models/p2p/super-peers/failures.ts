import type { Simulation } from '../../../engine/index.ts'
import type { Clusters } from './clusters.ts'
import type { SuperPeers } from './parameters.ts'
import type { Traffic } from './traffic.ts'

/** Fails each super-peer independently and replaces it with a peer of its cluster, starting in the steady state. */
export function failSuperPeers(sim: Simulation, p: SuperPeers, clusters: Clusters, traffic: Traffic): void {
  if (p.uptime === Infinity) return
  const stream = sim.stream('failures')
  const size = new Int32Array(clusters.count)
  for (const cluster of clusters.cluster) if (cluster >= 0) size[cluster]!++
  const fail = (cluster: number): void => {
    traffic.up[cluster]!--
    sim.schedule(stream.exponential(p.replacement), () => {
      traffic.replace(cluster, size[cluster]!)
      last(cluster)
    })
  }
  const last = (cluster: number): void => {
    sim.schedule(stream.exponential(p.uptime), () => fail(cluster))
  }
  for (let cluster = 0; cluster < clusters.count; cluster++) {
    for (let partner = 0; partner < clusters.partners; partner++) {
      if (stream.uniform01() * (p.uptime + p.replacement) < p.replacement) fail(cluster)
      else last(cluster)
    }
  }
}
