import { choice, count, duration, durations, type Resolved } from '../../definition.ts'
import { lookupParameters, runningDependencies, runningParameters } from '../../shared/overlay/parameters.ts'

export const parameters = {
  nodes: count(1024, 'nodes', 'Nodes in the network, N.', { max: 4_000_000 }),
  digitBits: choice(['1', '2', '4'], { default: '4', doc: 'Bits of a digit, b.' }),
  leafSet: count(16, 'nodes', 'Size of the leaf set, an even number, L: half of it on either side.', {
    min: 2,
    max: 128,
  }),
  candidates: count(
    1,
    'nodes',
    'Nodes of which the nearest becomes an entry of the routing table; 1: a random one. While the protocol runs, above 1: the nearest of all that a node hears of.',
    { max: 64 },
  ),
  style: choice(
    ['one-way', 'recursive', 'iterative'],
    'The message is passed on and stays at its destination (as in the paper), or that replies, or the origin asks each hop itself.',
  ),
  ...lookupParameters,
  timeout: duration('500ms', 'Wait for a dead node before another is tried.'),
  leafSetPeriod: durations(
    'constant(30s)',
    'Time between two rounds in which a node asks its leaf set who is alive, and fills gaps, while the protocol runs.',
  ),
  tablePeriod: durations(
    'constant(20min)',
    'Time between two rounds in which a node checks and repairs its routing table.',
  ),
  ...runningParameters,
  countedHops: count(3, 'hops', 'Number of hops that shareAtHops counts; changes nothing else.', { min: 0, max: 255 }),
}

/** The parameters with the digit as a number. */
export type Pastry = Omit<Resolved<typeof parameters>, 'digitBits'> & { readonly digitBits: number }

/** Which of them have an effect only with others. */
export const dependsOn = {
  latency: { underlay: 'pairs' },
  leafSetPeriod: { protocol: 'running' },
  tablePeriod: { protocol: 'running' },
  ...runningDependencies,
}
