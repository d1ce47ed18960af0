import { boolean, choice, count, duration, type Resolved, share } from '../../framework/model/definition.ts'
import { lookupParameters } from '../../algorithms/overlay/parameters.ts'

export const parameters = {
  nodes: count(1024, 'nodes', 'Number of nodes in the overlay, n.', { max: 4_000_000 }),
  dimensions: count(2, 'dimensions', 'Number of dimensions of the coordinate space, d.', { max: 16 }),
  realities: count(
    1,
    'realities',
    'Number of independent coordinate spaces (realities), r; each holds a zone of every node and a copy of every key.',
    { max: 16 },
  ),
  placement: choice(['random', 'even'], 'Whether zones result from joins at random points or are all of equal size.'),
  peersPerZone: count(1, 'nodes', 'Maximum number of nodes that share a zone before it is split, MAXPEERS.', {
    max: 16,
  }),
  uniformPartitioning: boolean(
    'Whether a join splits the largest of the target zone and its neighbours, which evens out zone sizes.',
  ),
  routing: choice(
    ['greedy', 'RTT-weighted'],
    'Next hop: the neighbour closest to the key (greedy), or the one with the best ratio of progress to round-trip time.',
  ),
  measuredTo: choice(
    ['zone', 'centre'],
    'How routing measures a neighbour\'s distance to the key: from the nearest point of the neighbour\'s zone ("zone"), or from the centre of that zone ("centre"), which can cause routing loops.',
  ),
  lookups: count(2000, 'lookups', 'Number of lookups in a run, made one at a time.', { max: 1e9 }),
  underlay: choice(
    ['transit-stub', 'pairs'],
    'Underlying network: the transit-stub topology of the CAN paper, or a random delay for each pair of nodes.',
  ),
  latency: lookupParameters.latency,
  failedFraction: share(0, 'Fraction of nodes that fail simultaneously before the lookups start.', { below: 1 }),
  takenOver: boolean('Whether live nodes take over the zones of failed nodes before the lookups start.'),
  timeout: duration('500ms', 'Time-out on a dead node, after which the next-best neighbour is tried.'),
  countedVolume: count(
    0,
    'doublings',
    'Zone size that the metric shareAtVolume counts: 2^countedVolume times the mean volume. Affects nothing else.',
    { min: -30, max: 30 },
  ),
}

export type Can = Resolved<typeof parameters>

/** Parameters that have an effect only for certain values of others. */
export const dependsOn = {
  latency: { underlay: 'pairs' },
  takenOver: { failedFraction: { not: 0 } },
  timeout: { failedFraction: { not: 0 } },
}
