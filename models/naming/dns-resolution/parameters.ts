import {
  amount,
  boolean,
  choice,
  count,
  duration,
  rate,
  type Resolved,
  share,
} from '../../framework/model/definition.ts'

export const parameters = {
  resolution: choice(
    ['iterative', 'recursive'],
    'How a name is resolved: the resolver queries the root, top-level and authoritative servers in turn ("iterative"), or it queries only the root, and each server queries the next ("recursive").',
  ),
  names: count(100_000, 'names', 'Number of distinct domain names.', { max: 10_000_000 }),
  exponent: amount(0.91, '1', 'Exponent of the Zipf distribution of name popularity.'),
  zones: count(10_000, 'zones', 'Number of DNS zones that the names are spread over; surplus zones stay empty.', {
    max: 10_000_000,
  }),
  topLevels: count(100, 'domains', 'Number of top-level domains that the zones are spread over.', { max: 1_000_000 }),
  resolvers: count(1, 'resolvers', 'Number of resolvers, each with its own cache.', { max: 10_000 }),
  requestRate: rate(0.1, 'Poisson rate of client lookups per resolver.'),
  mistyped: share(0, 'Fraction of lookups for non-existent names, which the root rejects (NXDOMAIN).'),
  ttl: duration('5min', 'Time to live (TTL) of a cached address.'),
  negativeTtl: duration('5min', 'Time to live of a cached "name does not exist" answer (negative caching).'),
  nsTtl: duration(
    '1d',
    'Time to live of cached referrals (NS records); 0: iterative lookups always start at the root.',
  ),
  serversCache: boolean({ default: true, doc: 'Whether name servers cache answers in recursive resolution.' }),
  roundTrip: duration('100ms', 'Round-trip time between a resolver and a name server.'),
  serverRoundTrip: duration('100ms', 'Round-trip time between two name servers in recursive resolution.'),
}

export type Settings = Resolved<typeof parameters>

/** Parameters that have an effect only for certain values of others. */
export const dependsOn = {
  nsTtl: { resolution: 'iterative' },
  serversCache: { resolution: 'recursive' },
  serverRoundTrip: { resolution: 'recursive' },
  negativeTtl: { mistyped: { not: 0 } },
  zones: { resolution: 'iterative' },
  topLevels: { resolution: 'iterative' },
}
