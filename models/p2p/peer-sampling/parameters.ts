import { boolean, choice, count, type Resolved, share } from '../../framework/model/definition.ts'

export const parameters = {
  nodes: count(1000, 'nodes', 'Number of nodes in the overlay.', { min: 2, max: 10_000_000 }),
  protocol: choice(
    ['newscast', 'cyclon', 'framework-2004', 'framework-2007', 'none'],
    'View exchange protocol: Newscast, Cyclon, the generic framework of 2004 (whole views) or 2007 (half views), or none.',
  ),
  view: count(30, 'peers', 'View size: number of peers that each node knows, c.', { max: 1000 }),
  shuffle: count(8, 'peers', "Number of view entries, l, sent per Cyclon exchange, including the sender's own.", {
    max: 1000,
  }),
  peerSelection: choice(
    ['rand', 'head', 'tail'],
    'Which peer of its view a node gossips with if protocol = framework-2004 or framework-2007: a random one ("rand"), the freshest ("head") or the oldest ("tail").',
  ),
  viewSelection: choice(['rand', 'head', 'tail'], {
    default: 'head',
    doc: 'Which view entries a node keeps if protocol = framework-2004: random ones ("rand"), the freshest ("head") or the oldest ("tail").',
  }),
  freshness: choice(
    ['age', 'hops'],
    'How the age of a view entry is counted: in cycles since it was created ("age"), or in times it was forwarded ("hops"); used only if protocol = framework-2004.',
  ),
  propagation: choice(['push', 'pull', 'pushpull'], {
    default: 'pushpull',
    doc: 'Which side sends its view if protocol = framework-2004 or framework-2007: the caller ("push"), the callee ("pull") or both ("pushpull").',
  }),
  healer: count(
    0,
    'descriptors',
    'Healing parameter, H: the number of oldest entries dropped first from an overfull view; used only if protocol = framework-2007. With healer = swapper = 0, entries are dropped at random.',
    { min: 0, max: 500 },
  ),
  swapper: count(
    0,
    'descriptors',
    'Swap parameter, S: the number of entries just sent to the partner that are dropped from an overfull view; used only if protocol = framework-2007.',
    {
      min: 0,
      max: 500,
    },
  ),
  selectsLive: boolean({
    default: true,
    doc: 'Whether nodes choose only live partners if protocol = framework-2004 or framework-2007. Otherwise an exchange with a crashed peer is wasted.',
  }),
  start: choice(
    ['random', 'lattice', 'growing'],
    'How the overlay starts: each node knows random peers ("random") or its nearest peers on a ring ("lattice"), or nodes join gradually and at first know only node 0 ("growing").',
  ),
  joining: count(500, 'nodes', 'Number of nodes that join per cycle if start = growing.', { max: 10_000_000 }),
  cycles: count(50, 'cycles', 'Number of gossip cycles; each live node starts one exchange per cycle.', {
    max: 100_000,
  }),
  crashAt: count('unlimited', 'cycles', 'Cycle after which a fraction of the nodes crash; unlimited: never.', {
    min: 0,
  }),
  crash: share(0.5, 'Fraction of nodes that crash after cycle crashAt.', { below: 1 }),
  removed: share(0.85, 'Fraction of nodes deleted at the end to test whether the overlay stays connected.', {
    below: 1,
  }),
  countedDegree: count(30, 'peers', 'In-degree (number of nodes that know a node) counted by shareAtDegree.', {
    min: 0,
  }),
  countedWithin: count(
    0,
    'peers',
    'Half-width of the histogram bin for which the metric shareAtDegree reports the fraction of nodes. Nodes are binned by in-degree (how many others know them), and the bin is centred on countedDegree.',
    {
      min: 0,
    },
  ),
  sample: count(500, 'nodes', 'Number of nodes sampled to measure the clustering coefficient.', { max: 10_000_000 }),
  sources: count(5, 'nodes', 'Number of source nodes sampled to measure path length.', { max: 10_000_000 }),
}

export type PeerSampling = Resolved<typeof parameters>

/** Parameters that have an effect only for certain values of others. */
export const dependsOn = {
  shuffle: { protocol: 'cyclon' },
  peerSelection: { protocol: ['framework-2004', 'framework-2007'] },
  viewSelection: { protocol: 'framework-2004' },
  freshness: { protocol: 'framework-2004' },
  propagation: { protocol: ['framework-2004', 'framework-2007'] },
  healer: { protocol: 'framework-2007' },
  swapper: { protocol: 'framework-2007' },
  selectsLive: { protocol: ['framework-2004', 'framework-2007'], crashAt: { not: 'unlimited' } },
  joining: { start: 'growing' },
  crash: { crashAt: { not: 'unlimited' } },
}
