import { choice, count, duration, durations, type Resolved } from '../../framework/model/definition.ts'
import { lookupParameters, runningDependencies, runningParameters } from '../../algorithms/overlay/parameters.ts'

export const parameters = {
  nodes: count(1024, 'nodes', 'Number of nodes in the network, N.', { max: 4_000_000 }),
  digitBits: choice(['1', '2', '4'], { default: '4', doc: 'Number of bits per digit of a node id, b.' }),
  leafSet: count(16, 'nodes', 'Size of the leaf set (nodes with the closest ids), L; even, half on each side.', {
    min: 2,
    max: 128,
  }),
  candidates: count(
    1,
    'nodes',
    'Number of candidates per routing table entry, of which the nearest is chosen; 1: random. If protocol = running, any value above 1 picks the nearest node heard of.',
    { max: 64 },
  ),
  style: choice(
    ['one-way', 'recursive', 'iterative'],
    'How a lookup travels: it is forwarded hop by hop and gets no reply ("one-way"), it is forwarded and the destination replies ("recursive"), or the origin queries each hop itself ("iterative").',
  ),
  ...lookupParameters,
  timeout: duration('500ms', 'Time-out on a dead node, after which another is tried.'),
  leafSetPeriod: durations(
    'constant(30s)',
    'Time between rounds in which a node probes its leaf set and replaces dead members. Used only when joins and departures are simulated (protocol = running).',
  ),
  tablePeriod: durations(
    'constant(20min)',
    'Time between rounds in which a node probes and repairs its routing table. Used only when joins and departures are simulated (protocol = running).',
  ),
  ...runningParameters,
  countedHops: count(3, 'hops', 'Path length that the metric shareAtHops counts. Affects nothing else.', {
    min: 0,
    max: 255,
  }),
}

/** The parameters with the digit as a number. */
export type Pastry = Omit<Resolved<typeof parameters>, 'digitBits'> & { readonly digitBits: number }

/** Parameters that have an effect only for certain values of others. */
export const dependsOn = {
  latency: { underlay: 'pairs' },
  leafSetPeriod: { protocol: 'running' },
  tablePeriod: { protocol: 'running' },
  ...runningDependencies,
  timeout: [{ failedFraction: { not: 0 } }, { protocol: 'running' }],
  headerBytes: { protocol: 'running' },
  entryBytes: { protocol: 'running' },
}
