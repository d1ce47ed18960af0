import { defineModel } from '../../framework/model/definition.ts'
import type { Simulation } from '../../../engine/index.ts'
import { spectatorOf } from '../../framework/model/spectator.ts'
import { inRows } from '../../algorithms/gossip/in-rows.ts'
import { idealSampling, newscastSampling, TopologyManager } from './manager.ts'
import { dependsOn, parameters, type TMan } from './parameters.ts'
import { targetOf } from './target.ts'
import * as theory from './theory.ts'

export default defineModel({
  name: 'p2p/t-man',
  title: 'T-Man: gossip-based topology construction',
  source:
    'Jelasity, Montresor and Babaoglu, T-Man: gossip-based fast overlay topology construction, Computer Networks 53, 2009',
  labels: `target: Topology; random: Random peers; view: View size; missing: Share of missing links
    growth: Convergence speed`,
  parameters,
  dependsOn,
  metrics: {
    missing: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of the links of the desired topology not yet found at the end.',
    },
    complete: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      proportion: true,
      doc: '1 if the desired topology is fully built at the end, else 0.',
    },
    lastCycle: {
      unit: 'cycles',
      best: 'smallest',
      doc: 'Number of cycles to complete the topology; no value if never complete.',
    },
    nearlyAll: {
      unit: 'cycles',
      best: 'smallest',
      doc: 'Number of gossip cycles until 99 % of the links of the desired topology are found; no value if never.',
    },
    growth: {
      unit: '1',
      kind: 'number',
      best: 'largest',
      doc: 'Peak convergence speed: nodes gossip to find their neighbours in a desired topology, such as a ring, and this is the largest factor by which the number of neighbours found grew in one round.',
    },
  },
  theory: { missing: theory.missing },
  run: { horizon: Infinity, replications: 10 },
  check(p) {
    const side = Math.round(Math.sqrt(p.nodes))
    if (p.target === 'torus' && (side * side !== p.nodes || side < 3))
      return `a torus needs a square number of at least 9 nodes, such as ${Math.max(3, side) * Math.max(3, side)}; got ${p.nodes}.`
    if (p.sampling === 'newscast' && p.samplingView >= p.nodes)
      return `samplingView ${p.samplingView} must be less than nodes ${p.nodes}.`
    return undefined
  },
  build(sim, p) {
    const below = sim.stream('sampling')
    const sampling =
      p.sampling === 'ideal' ? idealSampling(p.nodes, below) : newscastSampling(p.nodes, p.samplingView, below)
    // As in the published runs, the sampling layer is warmed up first.
    if (p.sampling === 'newscast') for (let cycle = 0; cycle < 50; cycle++) sampling.cycle()
    const manager = new TopologyManager(p, targetOf(p.target, p.nodes), sampling, sim.stream('exchanges'))
    showTopology(sim, manager, p)
    let missing = manager.missing()
    let nearlyAll = missing <= 0.01 ? 0 : NaN
    let lastCycle = missing === 0 ? 0 : NaN
    let growth = NaN
    let cycle = 0

    function step(): void {
      manager.cycle()
      cycle++
      const before = 1 - missing
      missing = manager.missing()
      const factor = (1 - missing) / before
      if (before > 0 && !(factor <= growth)) growth = factor
      if (missing <= 0.01 && Number.isNaN(nearlyAll)) nearlyAll = cycle
      if (missing === 0) lastCycle = cycle
      else if (cycle < p.cycles) sim.schedule(1, step)
    }

    if (p.cycles > 0 && missing > 0) sim.schedule(1, step)
    return () => ({ missing, complete: missing === 0 ? 1 : 0, lastCycle, nearlyAll, growth })
  },
})

/** Nearest peers of each node that are drawn: as many neighbours as it has in the target. */
const neighbours = { ring: 2, torus: 4, tree: 3 }

/** Shows the nodes at their positions in the target, linked to their current closest peers. */
function showTopology(sim: Simulation, manager: TopologyManager, { nodes, target }: TMan): void {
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
