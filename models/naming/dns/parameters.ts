import { amount, count, duration, law, rate, type Resolved, share } from '../../framework/model/definition.ts'

export const parameters = {
  names: count(100_000, 'names', 'Number of distinct domain names.', { max: 10_000_000 }),
  exponent: amount(0.91, '1', 'Exponent of the Zipf distribution of name popularity.'),
  clients: count(10, 'clients', 'Number of clients that share the cache of the resolver.', { max: 10_000_000 }),
  requestRate: rate(0.01, 'Lookup rate per client.'),
  gaps: law({
    default: 'exponential(1)',
    unit: '1',
    doc: 'Distribution of the time between bursts of lookups. Only its shape matters: requestRate sets the mean.',
  }),
  burst: count(1, 'look-ups', 'Number of back-to-back lookups of the same name by a client.', { max: 1_000_000 }),
  ttl: duration('5min', 'Time to live (TTL) of a cached address, T.'),
  changeRate: rate(0.0001, 'Poisson rate at which the address of a name changes, u.', { min: 0 }),
  roundTrip: duration('100ms', 'Round-trip time between the resolver and the authoritative server.'),
  silent: share(0, 'Fraction of upstream queries that are never answered.'),
  attempts: count(3, 'attempts', 'Number of times the resolver sends an unanswered query.', { max: 1_000_000 }),
  timeout: duration('2s', 'Time-out of each attempt of an upstream query.', { above: 0 }),
  staleFor: duration(
    0,
    'How long past its TTL a cached address may be served if no server answers (serve-stale); 0: never; unlimited: no limit.',
    { unlimited: true },
  ),
}

export type Settings = Resolved<typeof parameters>

/** Parameters that have an effect only for certain values of others. */
export const dependsOn = {
  attempts: { silent: { not: 0 } },
  timeout: { silent: { not: 0 } },
  staleFor: { silent: { not: 0 } },
}
