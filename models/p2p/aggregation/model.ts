import { defineModel } from '../../framework/model/definition.ts'
import { math, type Simulation } from '../../../engine/index.ts'
import { showInRows } from '../../algorithms/gossip/in-rows.ts'
import { Averaging } from './average.ts'
import { parameters } from './parameters.ts'
import * as theory from './theory.ts'

/** Below this fraction of the initial variance, rounding errors dominate. */
const RESOLUTION = 1e-20

export default defineModel({
  name: 'p2p/aggregation',
  title: 'Gossip aggregation: push-pull averaging',
  source: 'Jelasity, Montresor and Babaoglu, Gossip-based aggregation in large dynamic networks, ACM TOCS 23(3), 2005',
  labels: `variance: Remaining variance; mean: Mean of the values`,
  parameters,
  metrics: {
    convergenceFactor: {
      unit: '1',
      kind: 'number',
      best: 'smallest',
      doc: 'Factor by which one cycle multiplies the variance of the node values (geometric mean over cycles).',
    },
    variance: {
      unit: '1',
      kind: 'number',
      best: 'smallest',
      doc: 'Final variance of the node values divided by their initial variance.',
    },
    mean: {
      unit: '1',
      kind: 'number',
      best: 'none',
      doc: 'Mean of the node values at the end of the run; initially 1.',
    },
    sizeEstimate: {
      unit: '1',
      kind: 'number',
      best: 'none',
      doc: 'Number of nodes as estimated by gossip, divided by the true initial number; 1 is exact. Nodes count themselves by averaging a value that only one holds at first, so lost messages and crashes bias the estimate.',
    },
    exchanges: { unit: 'exchanges', best: 'none', doc: 'Number of gossip exchanges per live node and cycle.' },
  },
  theory: { convergenceFactor: theory.convergenceFactor },
  check: ({ pairing, neighbours }) =>
    pairing === 'each calls once' || neighbours === Infinity
      ? undefined
      : 'random pairs and matchings are drawn from all nodes: neighbours needs pairing = each calls once.',
  run: { horizon: Infinity, replications: 20 },
  build(sim, p) {
    const values = sim.stream('values')
    const initial = (node: number): number =>
      p.start === 'uniform' ? 2 * values.uniform01() : node === 0 ? p.nodes : 0
    const streams = {
      partners: sim.stream('partners'),
      overlay: sim.stream('overlay'),
      failures: sim.stream('failures'),
    }
    const averaging = new Averaging(p, streams, initial)
    showValues(sim, averaging)
    const first = averaging.variance
    let last = first
    /** Cycles whose effect on the variance was measurable. */
    let measured = 0
    let sinceStart = 1
    let cycles = 0
    let nodeCycles = 0

    function cycle(): void {
      averaging.step()
      cycles++
      nodeCycles += averaging.living
      if (averaging.living < 2) return
      last = averaging.variance
      if (last > RESOLUTION * first) {
        measured = cycles
        sinceStart = last / first
      }
      if (cycles < p.cycles) sim.schedule(1, cycle)
    }

    sim.schedule(1, cycle)
    return () => ({
      convergenceFactor: measured > 0 ? math.exp(math.ln(sinceStart) / measured) : undefined,
      variance: last / first,
      mean: averaging.mean,
      sizeEstimate: 1 / averaging.mean,
      exchanges: averaging.exchanges / nodeCycles,
    })
  },
})

/** Shows how far the value of each node is from the mean. */
function showValues(sim: Simulation, averaging: Averaging): void {
  const { value } = averaging
  let event = -1
  let mean = NaN
  showInRows(sim, value.length, ['within 1 % of the mean', 'within 10 %', 'more than 10 % off'], (node) => {
    if (event !== sim.executed) [event, mean] = [sim.executed, averaging.mean]
    const off = Math.abs(value[node]! / mean - 1)
    return off <= 0.01 ? 0 : off <= 0.1 ? 1 : 2
  })
}
