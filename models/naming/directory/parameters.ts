import { choice, count, duration, rate, type Resolved, share } from '../../framework/model/definition.ts'

export const parameters = {
  strategy: choice(['everywhere', 'central', 'servers', 'overlay'], {
    default: 'central',
    doc: 'Where names are stored: replicated on every node, in one central directory, sharded over servers, or in a Chord-like overlay of the nodes.',
  }),
  nodes: count(1000, 'nodes', 'Number of nodes, N; each has one name and looks up names.', { max: 1_000_000 }),
  arrivalRate: rate(0.1, 'Poisson rate of lookups per node, q.'),
  updateRate: rate(0.001, 'Poisson rate of name updates per node, u.', { min: 0 }),
  serviceRate: rate(
    1000,
    'Service rate of one name server for lookups, updates and forwarded requests (exponential service times), mu.',
  ),
  servers: count(10, 'servers', 'Number of servers, S, that the names are sharded over if strategy = servers.', {
    max: 1_000_000,
  }),
  cached: share(0, 'Hit ratio, h, of the local lookup cache of a node; ignored if strategy = everywhere.'),
  latency: duration(0, 'One-way network delay of a message.'),
}

export type Settings = Resolved<typeof parameters>

/** Parameters that have an effect only for certain values of others. */
export const dependsOn = {
  servers: { strategy: 'servers' },
  cached: { strategy: { not: 'everywhere' } },
}
