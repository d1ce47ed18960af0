import {
  bandwidth,
  bytes,
  choice,
  count,
  duration,
  durations,
  type Resolved,
} from '../../framework/model/definition.ts'

/** A path between a client and a server. */
interface Path {
  /** Bandwidth of each link, bit/s. */
  readonly bandwidth: number
  /** Propagation delay of each link, s. */
  readonly latency: number
  readonly hops: number
  /** Largest packet, header included, bytes. */
  readonly mtu: number
}

/**
 * Networks with a name. Round trips of the wide-area ones are typical values, not measurements: 66 ms across a
 * continent, 500 ms over a geostationary satellite.
 * @source IEEE 802.3 (10BASE5): 10 Mbit/s, 1500 bytes; IBM token ring at 4 Mbit/s with packets of 4464 bytes (RFC
 *   1042, RFC 1748); ITU-T V.34 modem with PPP: 28.8 kbit/s, 1500 bytes (RFC 1661); wireless: download rates and round
 *   trips of the throttling profiles "Wi-Fi", "Regular 3G" and "Regular 4G / LTE" of the Firefox developer tools
 */
const networks = {
  ethernet: { bandwidth: 10e6, latency: 5e-6, hops: 1, mtu: 1500 },
  'token-ring': { bandwidth: 4e6, latency: 5e-6, hops: 1, mtu: 4464 },
  ppp: { bandwidth: 28_800, latency: 0.05, hops: 1, mtu: 1500 },
  wan: { bandwidth: 10e6, latency: 0.011, hops: 3, mtu: 1500 },
  satellite: { bandwidth: 10e6, latency: 0.125, hops: 2, mtu: 1500 },
  wifi: { bandwidth: 30e6, latency: 0.001, hops: 1, mtu: 1500 },
  '3g': { bandwidth: 750e3, latency: 0.05, hops: 1, mtu: 1500 },
  '4g': { bandwidth: 4e6, latency: 0.01, hops: 1, mtu: 1500 },
} as const satisfies Record<string, Path>

/** `custom` and the names. */
const networkNames = ['custom', 'ethernet', 'token-ring', 'ppp', 'wan', 'satellite', 'wifi', '3g', '4g'] as const

/** The path that the parameters mean. */
export function pathOf(p: Path & { readonly network: (typeof networkNames)[number] }): Path {
  return p.network === 'custom' ? p : networks[p.network]
}

/** What the model takes; see the README for the table. */
export const parameters = {
  operation: choice(
    ['call', 'broadcast'],
    'What is simulated. "call": clients send requests to a server and wait for the replies; "broadcast": one processor sends a value to all others (LogP model).',
  ),
  network: choice(networkNames, 'A predefined network, or custom to set bandwidth, latency, hops and mtu.'),
  bandwidth: bandwidth('10Mbps', 'Bandwidth of each link of a custom network, B.', { unlimited: true }),
  latency: duration('5ms', 'Propagation delay of each link of a custom network, d.'),
  hops: count(1, 'links', 'Number of links from client to server in a custom network, H.', { max: 100 }),
  mtu: bytes(1500, 'Maximum packet size (MTU) of a custom network, header included, P.', { min: 1 }),
  headerBytes: bytes(0, 'Size of the header of each packet; must be less than the MTU.'),
  switching: choice(
    ['packets', 'message', 'cut-through'],
    'How relays forward a message. "packets": store-and-forward, packet by packet; "message": store-and-forward of the whole message; "cut-through": as soon as its first bytes have arrived.',
  ),
  head: bytes(40, 'Number of bytes that a cut-through relay must receive before it forwards.'),
  medium: choice(['switched', 'bus'], 'Whether each client has its own links (switched) or all share one bus.'),
  request: bytes('1kB', 'Mean size of a request.'),
  reply: bytes('8kB', 'Mean size of a reply.'),
  sizes: choice(['exponential', 'constant'], 'Distribution of the sizes of requests and replies.'),
  service: durations('exponential(10ms)', 'Service time of a request at the server.'),
  servers: count('unlimited', 'servers', 'Maximum number of requests in service.'),
  clients: count(1, 'clients', 'Number of closed-loop clients, n.', { max: 10_000 }),
  think: durations('exponential(100ms)', 'Think time of a client between a reply and its next request.'),
  processors: count(8, 'processors', 'Number of processors in a broadcast, P in the LogP model.', { max: 100_000 }),
  logpLatency: duration('6us', 'LogP latency L: network delay of a message between two processors.'),
  overhead: duration('2us', 'LogP overhead o: CPU time to send or receive a message.'),
  gap: duration('4us', 'LogP gap g: minimum time between two messages sent by one processor.'),
  tree: choice(
    ['optimal', 'binomial', 'flat', 'chain'],
    'Broadcast tree. "optimal": every informed processor sends as fast as it can; "binomial": the informed set doubles each round; "flat": the root sends to all; "chain": each sends to the next.',
  ),
}

/** The parameters as the model receives them. */
export type Communication = Resolved<typeof parameters>

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  bandwidth: { network: 'custom' },
  latency: { network: 'custom' },
  hops: { network: 'custom' },
  mtu: { network: 'custom', switching: 'packets' },
  head: { switching: 'cut-through' },
  request: { operation: 'call' },
  reply: { operation: 'call' },
  sizes: { operation: 'call' },
  service: { operation: 'call' },
  clients: { operation: 'call' },
  think: { operation: 'call' },
  processors: { operation: 'broadcast' },
  logpLatency: { operation: 'broadcast' },
  overhead: { operation: 'broadcast' },
  gap: { operation: 'broadcast' },
  tree: { operation: 'broadcast' },
  network: { operation: 'call' },
  headerBytes: { operation: 'call' },
  switching: { operation: 'call' },
  medium: { operation: 'call' },
  servers: { clients: { not: 1 } },
}
