import { choice, count, duration, rate, type Resolved, share, times } from '../../framework/model/definition.ts'

export const parameters = {
  policy: choice(['central', 'dns-alias', 'http-redirect', 'smart-client', 'smart-proxy'], {
    default: 'smart-client',
    doc: 'How clients are directed to a replica: not at all, so all use the main site ("central"), by DNS ("dns-alias"), by a redirect from the main site ("http-redirect"), by their own choice ("smart-client"), or by a proxy ("smart-proxy").',
  }),
  choice: choice(['nearest', 'random', 'round-robin', 'least-loaded'], 'Policy for picking among live replicas.'),
  replicas: count(4, 'replicas', 'Number of replicas of the service, s.', { max: 10_000 }),
  service: times('10ms', 'Service time of a request at a replica or at the main site.', { above: 0 }),
  arrivalRate: rate('100/s', 'Total arrival rate of requests, lambda.'),
  sessionLength: count(5, 'requests', 'Number of sequential requests per session, k.', { max: 1_000_000 }),
  clients: count(1000, 'clients', 'Number of clients, each near one of the replicas.', { max: 10_000_000 }),
  resolvers: count(20, 'resolvers', 'Number of DNS resolvers if policy = dns-alias.', { max: 1_000_000 }),
  ttl: duration('300s', 'DNS time to live: how long a resolver caches an address; 0: no caching.'),
  loadPeriod: duration('1s', 'Time between load reports if choice = least-loaded; 0: loads are always current.'),
  rttMain: duration('80ms', 'Round-trip time to the main site and to distant replicas.'),
  rttNear: duration('20ms', 'Round-trip time to the nearest replica.'),
  redirectTime: duration('1ms', 'Service time of an HTTP redirect at the main site, r.'),
  clientTimeout: duration('1s', 'Time-out after which a client abandons an unanswered request.'),
  failsAt: duration('unlimited', 'Time at which one machine fails permanently; unlimited: never.'),
  fails: choice(['replica', 'main-site'], 'Which machine fails: the first replica or the main site.'),
  detection: duration('10s', 'Time until DNS and the main site stop sending clients to a failed replica, d.'),
  availability: share(
    1,
    'Probability, a, that a given machine is up during a session. DNS may return the address of a machine that is down.',
  ),
}

export type Settings = Resolved<typeof parameters>

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  choice: { policy: { not: 'central' } },
  resolvers: { policy: 'dns-alias' },
  ttl: { policy: 'dns-alias' },
  loadPeriod: { choice: 'least-loaded' },
  redirectTime: { policy: 'http-redirect' },
  fails: { failsAt: { not: 'unlimited' } },
  detection: { failsAt: { not: 'unlimited' } },
  replicas: { policy: { not: 'central' } },
  rttNear: { policy: { not: 'central' } },
  clients: { policy: ['http-redirect', 'smart-client', 'smart-proxy'] },
}
