import { amount, choice, count, type Resolved } from '../../framework/model/definition.ts'

export const parameters = {
  servers: count(10, 'servers', 'Number of servers that share the keys, n.', { min: 2, max: 10_000 }),
  scheme: choice(['ring', 'modulo', 'rendezvous', 'bounded'], {
    default: 'ring',
    doc: 'How keys are mapped to servers: by consistent hashing ("ring"), by hash modulo the number of servers ("modulo"), by the highest hash of key and server ("rendezvous"), or by consistent hashing with bounded loads ("bounded").',
  }),
  points: count(100, 'points', 'Number of virtual nodes per server on the hash ring, v.', { max: 10_000 }),
  bound: amount(1.25, '1', 'Maximum number of keys per server, relative to the mean, if scheme = bounded.', { min: 1 }),
  keys: count(1_000_000, 'keys', 'Number of keys distributed over the servers.', { max: 100_000_000 }),
  rounds: count(1, 'rounds', 'Number of independent random placements of the servers in a run.', { max: 1_000_000 }),
}

export type Settings = Resolved<typeof parameters>
