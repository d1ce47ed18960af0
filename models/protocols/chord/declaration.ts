import { count, duration, rate, times } from '../../framework/model/definition.ts'

/** What a study can set and measure. */
export const declaration = {
  title: 'Chord as a protocol',
  source: 'Stoica et al., Chord, IEEE/ACM Transactions on Networking 11(1), 2003, figures 5 and 6',
  labels: `wrongShare: Share of wrong answers`,
  parameters: {
    nodes: count(256, 'nodes', 'Number of hosts, N.', { max: 1_000_000 }),
    successors: count(8, 'entries', 'Length of the successor list, r.', { max: 64 }),
    joinPhase: duration(0, 'Time within which the nodes join, one by one; 0: the ring starts with correct tables.'),
    stabilisePeriod: times('uniform(15s, 45s)', 'Time between two stabilisation rounds of a node.', { above: 0 }),
    fingerPeriod: times('uniform(15s, 45s)', 'Time between two refreshes of a finger by a node.', { above: 0 }),
    arrivalRate: rate('0.1/s', 'Poisson rate of the lookups of each node, for uniform keys.'),
  },
  network: { roles: { nodes: 'nodes' }, defaults: { latency: '50ms', timeout: '500ms' } },
  operations: { lookup: 'A lookup, until its origin has the successor list of the predecessor of the key.' },
  metrics: {
    meanHops: { unit: 'hops', best: 'smallest', doc: 'Mean path length of a lookup, to the predecessor of its key.' },
    timeouts: {
      unit: 'timeouts',
      best: 'smallest',
      doc: 'Mean number of nodes that a lookup asks in vain, because they are down or have not joined.',
    },
    wrongShare: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of lookups that find no live node, or whose first live node does not own the key.',
    },
  },
  run: { warmUp: 50, horizon: 250, replications: 5 },
} as const
