import type { Law, Simulation } from '../../../engine/index.ts'
import { type Latency, pairLatency } from '../../shared/overlay/underlay.ts'

/** Latencies from a distribution, drawn for each message, or once per pair of hosts for both directions. */
export function latencyModel(sim: Simulation, law: Law, scope: 'pair' | 'message'): Latency {
  const stream = sim.stream('latency')
  if (scope === 'pair' || law.variance === 0) return pairLatency(law, stream)
  return (from, to) => (from === to ? 0 : law.sample(stream))
}
