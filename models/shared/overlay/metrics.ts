import type { Simulation } from '../../../engine/index.ts'
import type { Outcomes } from './outcomes.ts'
import type { RunningNetwork } from './running.ts'
import { watchEntries } from './staleness.ts'

/** Metrics of every overlay whose protocol can run, alike in name and meaning. */
export const runningMetrics = {
  failedShare: { unit: '1', doc: 'Share of lookups that ended without an answer or with a wrong one.' },
  bandwidth: { unit: 'B/s', doc: 'Bytes that a living node sends per second; no value at rest.' },
  maintenanceBandwidth: { unit: 'B/s', doc: 'Those among them that keep the overlay; no value at rest.' },
  lookupBandwidth: { unit: 'B/s', doc: 'Those among them that carry lookups; no value at rest.' },
  deadShare: {
    unit: '1',
    doc: 'Share of the routing entries that name a node which has left, over time; no value at rest.',
  },
  livingNodes: { unit: 'nodes', doc: 'Mean number of living nodes; no value at rest.' },
} as const

/**
 * Begins to observe an overlay.
 * @param network undefined at rest
 * @returns what reads the responses of `runningMetrics`, and the means over the lookups
 */
export function observe(sim: Simulation, outcomes: Outcomes, network?: RunningNetwork) {
  const deadShare = network && watchEntries(sim, network.roster, (node, count) => network.inspect(node, count))
  const traffic = network?.traffic
  return () => ({
    ...outcomes.responses,
    bandwidth: traffic && traffic.maintenance + traffic.lookups,
    maintenanceBandwidth: traffic?.maintenance,
    lookupBandwidth: traffic?.lookups,
    deadShare: deadShare?.(),
    livingNodes: traffic?.nodes,
  })
}
