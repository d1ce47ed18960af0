import { count, rate, type Resolved } from '../../framework/model/definition.ts'

export const parameters = {
  outRate: rate('1/s', 'Rate at which producers write tuples (out), a Poisson process, lambda.'),
  inRate: rate('1/s', 'Arrival rate of consumers that each take one tuple (in), a Poisson process, mu.'),
  rdRate: rate('0.1/s', 'Rate of reads that leave the tuple in the space (rd).'),
  kinds: count(1, 'kinds', 'Number of equally frequent tuple types; a request matches only its own type.', {
    max: 1_000_000,
  }),
  room: count(10, 'tuples', 'Maximum number of stored tuples, K; further ones are rejected.', { unlimited: true }),
  places: count(10, 'consumers', 'Maximum number of waiting consumers, K; further ones are rejected.', {
    min: 0,
    unlimited: true,
  }),
}

export type Settings = Resolved<typeof parameters>
