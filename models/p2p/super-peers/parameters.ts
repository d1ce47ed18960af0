import { amount, bytes, choice, count, duration, rate, type Resolved, share } from '../../framework/model/definition.ts'

const size = (value: number, doc: string) => bytes(value, doc, { max: 1e9 })

export const parameters = {
  peers: count(10_000, 'peers', 'Total number of peers, counting both super-peers and clients.', { max: 5_000_000 }),
  formation: choice(
    ['equal', 'sg-1'],
    'How clusters form: all have clusterSize peers ("equal"), or the SG-1 gossip protocol sizes them by peer capacity ("sg-1").',
  ),
  clusterSize: count(10, 'peers', 'Number of peers per cluster, including its super-peers.'),
  partners: count(1, 'peers', 'Number of super-peers that share the load of a cluster, k; 2 for redundancy.', {
    max: 100,
  }),
  capacity: choice(
    ['uniform', 'power-law'],
    'Distribution of the number of clients a peer can serve (1 to maxCapacity), if super-peers are elected by gossip.',
  ),
  maxCapacity: count(500, 'clients', 'Maximum number of clients that any peer can serve as an elected super-peer.', {
    max: 1_000_000,
  }),
  capacityExponent: amount(2, '1', 'Exponent of the power-law distribution of peer capacities.', { max: 10 }),
  attempts: count(
    30,
    'peers',
    'Maximum number of others that a super-peer (a peer that serves clients) contacts per round, to find one of lower capacity and take over its clients. Used only if super-peers are elected by gossip (formation = sg-1).',
    { max: 1_000_000 },
  ),
  formationCycles: count(30, 'cycles', 'Number of gossip rounds in which super-peers are elected.', {
    min: 0,
    max: 1_000_000,
  }),
  crashAt: count(
    'unlimited',
    'cycles',
    'Round of the gossip-based election of super-peers (formation = sg-1) after which a fraction of all peers crash at once; unlimited: never.',
    { min: 0 },
  ),
  crash: share(0.01, 'Fraction of peers that crash during the election of super-peers.', { below: 1 }),
  uptime: duration('unlimited', 'Mean time to failure of a super-peer; unlimited: it never fails.', { above: 0 }),
  replacement: duration(60, 'Mean time to replace a failed super-peer with a peer of its cluster.', { above: 0 }),
  overlay: choice(['random', 'complete'], 'Topology between clusters: a random regular graph, or a full mesh.'),
  degree: count(4, 'links', 'Number of neighbours of each cluster in a random overlay.', { min: 2, max: 1000 }),
  ttl: count(7, 'hops', 'Maximum number of hops of a query, TTL; unlimited: no limit.', {
    max: 1_000_000,
    unlimited: true,
  }),
  queryRate: rate(9.26e-3, 'Query rate per peer.', { min: 0 }),
  updateRate: rate(1.85e-3, 'Rate of changes to the shared files, per peer.', { min: 0 }),
  session: duration(1080, 'Mean session length: time between successive joins of a peer.', { above: 0 }),
  match: share(0.001, 'Probability that a given peer has a result for a query.'),
  queryBytes: size(94, 'Size of a query message.'),
  responseBytes: size(80, 'Size of a response message, excluding its results.'),
  resultBytes: size(104, 'Size of one result in a response, including the address of its owner.'),
  joinBytes: size(7280, 'Size of the file list that a joining peer sends to its super-peer.'),
  updateBytes: size(152, 'Size of the message that reports one file change to a super-peer.'),
}

export type SuperPeers = Resolved<typeof parameters>

/** Parameters that have an effect only for certain values of others. */
export const dependsOn = {
  clusterSize: { formation: 'equal' },
  capacity: { formation: 'sg-1' },
  maxCapacity: { formation: 'sg-1' },
  capacityExponent: { capacity: 'power-law' },
  attempts: { formation: 'sg-1' },
  formationCycles: { formation: 'sg-1' },
  crashAt: { formation: 'sg-1' },
  crash: { crashAt: { not: 'unlimited' } },
  replacement: { uptime: { not: 'unlimited' } },
  degree: { overlay: 'random' },
}
