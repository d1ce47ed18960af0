import { amount, choice, count, type Resolved } from '../../definition.ts'

export const parameters = {
  servers: count(10, 'servers', 'Servers that share the keys, n.', { min: 2, max: 10_000 }),
  scheme: choice(['ring', 'modulo', 'rendezvous', 'bounded'], {
    default: 'ring',
    doc: 'The next point on a ring; the hash modulo n; the server whose hash with the key is highest; or the next on the ring that has room.',
  }),
  points: count(100, 'points', 'ring, bounded: points of each server, v.', { max: 10_000 }),
  bound: amount(1.25, '1', 'bounded: keys that a server takes at most, relative to the mean.', { min: 1 }),
  keys: count(1_000_000, 'keys', 'Keys that are shared.', { max: 100_000_000 }),
  rounds: count(1, 'rounds', 'Times that servers are placed anew; then the run ends.'),
}

export type Settings = Resolved<typeof parameters>
