import { choice, count, duration, rate, type Resolved } from '../../definition.ts'

export const parameters = {
  rules: count(300, 'rules', 'Rules of the filter, tried in order.', { min: 0 }),
  decides: choice(['last', 'any'], 'Which rule matches a packet: the last, so that all are tried, or a random one.'),
  ruleTime: duration('10ns', 'Time to try a rule.'),
  baseTime: duration('2us', 'Time that a packet takes besides.', { above: 0 }),
  packets: rate(100_000, 'Packets per second, a Poisson process.'),
  watched: count(
    10_000,
    'packets',
    'Packets that are simulated, from the end of the warm-up on: their queue settles in milliseconds, and clients give up after minutes.',
  ),
  action: choice(['drop', 'reject'], 'Whether a refused client hears nothing and asks again, or gets an answer.'),
  refusals: rate('1/s', 'Refused connections per second, a Poisson process.', { min: 0 }),
  roundTrip: duration('50ms', 'Time from a request of a client to the answer.'),
  repeats: count(6, 'repeats', 'Retries of a client without an answer, after 1, 2, 4, ... s.', { min: 0, max: 30 }),
}

export type Settings = Resolved<typeof parameters>
