import { boolean, bytes, choice, count, duration, durations, type Resolved, share } from '../../definition.ts'

/** Parameters of lookups at rest, the same for overlays that are compared. */
export const lookupParameters = {
  lookups: count(
    2000,
    'lookups',
    'Lookups in a run; it ends with the last of them. At rest they come one after the other.',
    { max: 1e9 },
  ),
  underlay: choice(
    ['pairs', 'transit-stub'],
    'Network below: a delay drawn for each pair of nodes, or a transit-stub internet.',
  ),
  latency: durations(
    'exponential(50ms)',
    'One-way delay between two nodes, where the network below is given by pairs.',
  ),
  failedFraction: share(0, 'Share of the nodes that have failed without their peers knowing.', { below: 1 }),
}

/** Parameters of every overlay whose protocol can run, alike in name, meaning and default. */
export const runningParameters = {
  protocol: choice(
    ['at rest', 'running'],
    'Tables: correct from the start and never changed, or kept by the protocol while nodes come and go.',
  ),
  churn: boolean({ default: true, doc: 'Whether nodes come and go while the protocol runs.' }),
  lifetime: durations(
    'exponential(1h)',
    'Time from the join of a node to its departure, without notice, while the protocol runs.',
  ),
  downtime: durations('exponential(1h)', 'Time from there until its host is back, as a new node with a new id.'),
  joinPhase: duration(
    0,
    'Time over which nodes join a network of one, evenly spaced, when the protocol starts; 0: a complete network.',
  ),
  lookupInterval: duration('10min', 'Mean time between two lookups of a node while the protocol runs (Poisson).', {
    above: 0,
  }),
  headerBytes: bytes(20, 'Size of a message that names nobody.', { max: 65_536 }),
  entryBytes: bytes(4, 'What each node or key named adds to it.', { max: 65_536 }),
} as const

/** Which of them have an effect only with others. */
export const runningDependencies = {
  churn: { protocol: 'running' },
  lifetime: { protocol: 'running', churn: true },
  downtime: { protocol: 'running', churn: true },
  joinPhase: { protocol: 'running' },
  lookupInterval: { protocol: 'running' },
} as const

/** What the network below an overlay depends on. */
export type UnderlayParameters = Pick<Resolved<typeof lookupParameters>, 'underlay' | 'latency'> & {
  readonly nodes: number
}
/** What a running overlay depends on. */
export type RunningParameters = Resolved<typeof runningParameters> & {
  readonly nodes: number
  readonly lookups: number
  readonly failedFraction: number
}
