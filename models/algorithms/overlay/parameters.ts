import {
  boolean,
  bytes,
  choice,
  count,
  duration,
  durations,
  type PlainValue,
  type Resolved,
  share,
} from '../../framework/model/definition.ts'
import { hasNetwork } from '../../framework/network/stated.ts'

/** Lookup parameters shared by the overlays, so that they can be compared. */
export const lookupParameters = {
  lookups: count(
    2000,
    'lookups',
    'Number of key lookups to simulate; the run ends after the last, unless a running protocol is still warming up then. In a static network (protocol = at rest) they run one at a time.',
    { max: 1e9 },
  ),
  underlay: choice(
    ['pairs', 'transit-stub'],
    'Underlying network: a random delay for each pair of nodes, or a transit-stub Internet topology.',
  ),
  latency: durations('exponential(50ms)', 'One-way delay between two nodes, drawn once per pair (underlay = pairs).'),
  failedFraction: share(0, 'Fraction of nodes that have failed but are still in routing tables.', { below: 1 }),
}

/** Parameters shared by all overlays whose maintenance protocol can run. */
export const runningParameters = {
  protocol: choice(
    ['at rest', 'running'],
    'Whether routing tables are static and correct ("at rest") or maintained by the protocol as nodes join and leave ("running").',
  ),
  churn: boolean({ default: true, doc: 'Whether nodes join and leave while the protocol runs.' }),
  lifetime: durations(
    'exponential(1h)',
    'Session length under churn: time from when a node joins until it leaves without notice.',
  ),
  downtime: durations('exponential(1h)', 'Time a host stays offline before it rejoins as a new node with a new id.'),
  joinPhase: duration(
    0,
    'Initial period during which nodes join one by one at equal intervals; 0: start with a fully built network.',
  ),
  lookupInterval: duration('10min', 'Mean time between lookups of one node (Poisson), in a dynamic network.', {
    above: 0,
  }),
  headerBytes: bytes(20, 'Size of the fixed header of a message.', { max: 65_536 }),
  entryBytes: bytes(4, 'Size of each node address or key in a message.', { max: 65_536 }),
} as const

/** By default, a lookup may take this many time-outs, or this many mean latencies. */
const stepsPerDeadline = 20

const meanOf = (given: unknown): number => {
  const time = durations('0s', 'A time.')
  return time.resolve(time.parse(given)).mean
}

const deadline = duration(
  '10s',
  `On a network: time after which the origin gives up a recursive lookup. By default it is at least ${stepsPerDeadline} times the timeout, and as many times network.latency.`,
  { above: 0 },
)

/** Parameters of the overlays that can run on a network. */
export const messageParameters = {
  attempts: count(
    1,
    'requests',
    'On a network: number of times a request is sent before its receiver is considered dead.',
    {
      max: 100,
    },
  ),
  deadline: {
    ...deadline,
    impliedBy: (): string => 'A long timeout or latency',
    implied: (given: Readonly<Record<string, unknown>>): PlainValue => {
      if (given['style'] !== 'recursive' || !hasNetwork(given)) return deadline.default
      const { timeout = defaultTimeout, 'network.latency': latency = 'none' } = given
      const step = Math.max(meanOf(timeout), latency === 'none' ? 0 : meanOf(latency))
      return step < Infinity ? Math.max(Number(deadline.default), stepsPerDeadline * step) : deadline.default
    },
  },
  departure: choice(['silent', 'graceful'], 'On a network: whether a node that leaves tells its neighbours.'),
}

/** What the messages of an overlay depend on. */
export type MessageParameters = Resolved<typeof messageParameters> &
  Pick<RunningParameters, 'headerBytes' | 'entryBytes'> & { readonly timeout: number }

/** Parameters that have an effect only for certain values of others. */
export const runningDependencies = {
  churn: { protocol: 'running' },
  lifetime: { protocol: 'running', churn: true },
  downtime: { protocol: 'running', churn: true },
  joinPhase: { protocol: 'running' },
  lookupInterval: { protocol: 'running' },
} as const

/** Parameters of the underlying network. */
export type UnderlayParameters = Pick<Resolved<typeof lookupParameters>, 'underlay' | 'latency'> & {
  readonly nodes: number
}
/** Parameters of a running overlay. */
export type RunningParameters = Resolved<typeof runningParameters> & {
  readonly nodes: number
  readonly lookups: number
  readonly failedFraction: number
}

/** How long a node waits for a reply, unless the study or a long round trip sets another time. */
export const defaultTimeout = 0.5
