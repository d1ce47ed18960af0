import { choice, count, duration, rate, type Resolved, share } from '../../framework/model/definition.ts'

export const parameters = {
  protocol: choice(['check', 'ttl', 'callback', 'lease'], {
    default: 'lease',
    doc: 'Cache consistency protocol. "check": validate on every read (Sprite, at open); "ttl": trust a copy for a fixed time (NFS attributes); "callback": the server notifies clients of changes (AFS); "lease": a callback with a limited term.',
  }),
  clients: count(20, 'clients', 'Number of caching clients, N.', { max: 100_000 }),
  sharing: count(1, 'clients', 'Number of clients that share each file, S; there are N / S files.', {
    max: 100_000,
  }),
  readRate: rate(0.864, 'Read rate of a client while it has no read outstanding, R.', { min: 0 }),
  writeRate: rate(0.039, 'Writes per second of a client, W.', { min: 0 }),
  term: duration(
    '10s',
    'Lease term as measured by the server, t_s; under the ttl protocol, the time to live of a cached copy.',
    { unlimited: true },
  ),
  propagation: duration('1ms', 'One-way propagation delay of a message, m_prop.'),
  processing: duration('0.25ms', 'Time to send or to receive a message, m_proc.'),
  clockUncertainty: duration('100ms', 'Allowance for clock skew: a client expires its lease this much early, epsilon.'),
  approvals: choice(
    ['multicast', 'unicast'],
    'Whether the server asks lease holders to approve a write by multicast or by unicast; each holder replies.',
  ),
  onWrite: choice(
    ['invalidate', 'approve-only'],
    'What happens to other clients\' cached copies when a file is written. With "invalidate", the server asks the current lease holders to discard their copies, which they refetch on the next read. With "approve-only", it asks all other clients that share the file to approve the write, and they keep their copies, as Gray and Cheriton\'s analysis of leases assumes.',
  ),
  silentHolders: share(
    0,
    'Probability that a lease holder does not respond (crashed or partitioned), so a write waits for the lease to expire.',
  ),
  otherTraffic: rate(0, 'Messages per second between each client and the server that are unrelated to consistency.'),
  writeBack: duration(
    0,
    "Write-back delay in the client's cache (30 s in Sprite); writes within the delay are coalesced. 0: write-through.",
  ),
  serverTime: duration(0, 'Server CPU time per request; requests are served in order of arrival.'),
  scanners: count(0, 'clients', 'Number of additional clients that each read a long file sequentially.', {
    max: 1_000_000,
  }),
  scanTime: duration('10ms', 'Time that a client scanning a file spends processing each block, Z.'),
  prefetch: count(0, 'blocks', 'Number of blocks that a scanning client prefetches, d; 0: fetch on demand.', {
    max: 10_000,
  }),
  crashAt: duration(0, 'Time at which the server crashes and loses its leases and callbacks, if outage > 0.'),
  outage: duration(0, "Time from the server's crash to its restart; 0: it never crashes."),
  retryInterval: duration('1.1s', "Time between a client's retries while the server is down.", { above: 0 }),
  handles: count(0, 'files', 'Number of files that each client reopens after a server crash, if protocol = callback.', {
    max: 1_000_000,
  }),
  reopenTime: duration('2ms', 'Server CPU time to reopen a file, c.'),
  recoverySpread: duration(0, 'Window over which clients randomly start to reopen files, J; 0: all at once.'),
  refreshInterval: duration('unlimited', "Time between a client's soft-state refreshes, tau; unlimited: never.", {
    above: 0,
  }),
  missedRefreshes: count(3, 'messages', "Number of missed refreshes after which a client's soft state expires, k."),
  refreshLoss: share(0, 'Probability that a soft-state refresh (heartbeat) is lost, p.'),
  deathRate: rate(0, 'Rate at which each refreshing client fails silently and is replaced by a new one.'),
}

export type Settings = Resolved<typeof parameters>

/** Time of a message from one machine to the other, both ends included, s. */
export function oneWay({ propagation, processing }: Pick<Settings, 'propagation' | 'processing'>): number {
  return propagation + 2 * processing
}

/** Lease term as measured by the server, s; 0: it grants none. */
export function serverTerm(p: Settings): number {
  return p.protocol === 'lease' ? p.term : p.protocol === 'callback' ? Infinity : 0
}

/**
 * Time after the reply for which a client considers its copy valid, s.
 * @source Gray and Cheriton, SOSP 1989, section 3.1: t_c = max(0, t_s - (m_prop + 2 m_proc) - epsilon).
 */
export function clientTerm(p: Settings): number {
  if (p.protocol === 'check') return 0
  if (p.protocol === 'ttl') return p.term
  return Math.max(0, serverTerm(p) - oneWay(p) - p.clockUncertainty)
}

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem(p: Settings): string | undefined {
  if (p.clients % p.sharing !== 0)
    return `sharing must divide clients: ${p.clients} clients make no whole number of files.`
  if (p.readRate + p.writeRate === 0 && p.scanners === 0 && p.refreshInterval === Infinity && p.handles === 0)
    return 'no client reads, writes, scans or refreshes: there is nothing to measure.'
  if (p.scanners > 0 && p.scanTime + p.serverTime + oneWay(p) === 0)
    return 'a scanner would read infinitely fast: set scanTime, serverTime or propagation above 0.'
  if (p.deathRate > 0 && p.refreshInterval === Infinity)
    return 'deathRate is above 0, but failures are detected only by missed refreshes: set a refreshInterval.'
  return undefined
}

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  term: { protocol: ['lease', 'ttl'] },
  clockUncertainty: { protocol: 'lease' },
  scanTime: { scanners: { not: 0 } },
  prefetch: { scanners: { not: 0 } },
  handles: { protocol: 'callback', outage: { not: 0 } },
  missedRefreshes: { refreshInterval: { not: 'unlimited' } },
  refreshLoss: { refreshInterval: { not: 'unlimited' } },
  deathRate: { refreshInterval: { not: 'unlimited' } },
  crashAt: { outage: { not: 0 } },
  approvals: { protocol: ['callback', 'lease'], sharing: { not: 1 } },
  silentHolders: { protocol: ['callback', 'lease'], sharing: { not: 1 } },
  retryInterval: { outage: { not: 0 } },
  reopenTime: { handles: { not: 0 } },
  recoverySpread: { handles: { not: 0 } },
}
