import { amount, choice, count, type Resolved } from '../../definition.ts'

export const parameters = {
  servers: count(10, 'servers', 'Number of servers that share the keys, n.', { min: 2, max: 10_000 }),
  scheme: choice(['ring', 'modulo', 'rendezvous', 'bounded'], {
    default: 'ring',
    doc: 'How keys map to servers. ring: consistent hashing; modulo: hash modulo the number of servers; rendezvous: highest hash of key and server; bounded: consistent hashing with bounded loads.',
  }),
  points: count(100, 'points', 'Number of virtual nodes per server on the hash ring, v.', { max: 10_000 }),
  bound: amount(1.25, '1', 'Maximum keys per server in the bounded scheme, relative to the mean.', { min: 1 }),
  keys: count(1_000_000, 'keys', 'Number of keys distributed over the servers.', { max: 100_000_000 }),
  rounds: count(1, 'rounds', 'Number of independent random placements of the servers in a run.'),
}

export type Settings = Resolved<typeof parameters>
