import { fluidPresets, type FluidPresetName } from '../../../engine/index.ts'
import { bandwidth, choice, count, duration, law, rate, type Resolved } from '../../framework/model/definition.ts'

const presets = Object.keys(fluidPresets) as [FluidPresetName, ...FluidPresetName[]]

/** What the model takes; see the README for the table. */
export const parameters = {
  pattern: choice(
    ['single', 'parking-lot', 'incast', 'all-to-all', 'dumbbell'],
    'Topology and traffic pattern. "single": one link; "parking-lot": a chain of links with one long route and a short route per link; "incast": all hosts send to one; "all-to-all": every host sends to every other; "dumbbell": pairs of hosts across one bottleneck.',
  ),
  load: choice(
    ['arrivals', 'batch'],
    'How flows start. "arrivals": as a Poisson process, each on a random route; "batch": all at time 0.',
  ),
  width: count(
    4,
    '1',
    'Size of the topology: the number of links (parking-lot), senders (incast), hosts minus one (all-to-all) or host pairs (dumbbell).',
    { max: 1000 },
  ),
  flowRate: rate(70, 'Arrival rate of flows when load = arrivals, lambda.'),
  flows: count(1, 'flows', 'Number of flows per route if all start together (per one-link route in a chain).', {
    max: 1_000_000,
  }),
  longFlows: count(1, 'flows', 'Number of flows that cross every link of a chain, if all flows start together.', {
    max: 1_000_000,
  }),
  size: law({ default: 'exponential(125kB)', unit: 'B', doc: 'Size of a flow.' }),
  rateLimit: bandwidth('unlimited', 'Maximum rate of each flow, r.'),
  bandwidth: bandwidth('100Mbps', 'Bandwidth of the links, C.'),
  otherBandwidth: bandwidth('100Mbps', "Bandwidth of a chain's links after the first, or of dumbbell access links.", {
    unlimited: true,
  }),
  latency: duration(0, 'Delay of each link; a flow starts using bandwidth after the total delay of its route.'),
  duplex: choice(
    ['full', 'half'],
    'Whether each direction of a link has its own bandwidth ("full") or both share it ("half").',
  ),
  preset: choice(presets, {
    default: 'max-min',
    doc: 'How flows share bandwidth. "max-min" is max-min fairness; "round-trip" weights it by round-trip time; "tcp-cm02" and "tcp-lv08" are the TCP models of SimGrid.',
  }),
}

/** The parameters as the model receives them. */
export type Sharing = Resolved<typeof parameters>

/** What is wrong with the combination, if anything. */
export function parametersProblem(p: Sharing): string | undefined {
  return p.size.mean <= 0 || p.size.name === 'normal' || p.size.name === 'poisson'
    ? `size is ${String(p.size)}: expected a distribution of sizes > 0`
    : undefined
}

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  width: { pattern: { not: 'single' } },
  flowRate: { load: 'arrivals' },
  flows: { load: 'batch' },
  longFlows: { load: 'batch', pattern: 'parking-lot' },
  otherBandwidth: { pattern: ['parking-lot', 'dumbbell'] },
}
