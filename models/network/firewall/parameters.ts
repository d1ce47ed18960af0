import { choice, count, duration, rate, type Resolved } from '../../framework/model/definition.ts'

export const parameters = {
  rules: count(300, 'rules', 'Number of firewall rules, evaluated in order.', { min: 0, max: 1_000_000 }),
  decides: choice(
    ['last', 'any'],
    'Position of the rule that matches a packet. With "last", all rules are evaluated; with "any", evaluation stops at a random rule.',
  ),
  ruleTime: duration('10ns', 'Time to evaluate one rule.'),
  baseTime: duration('2us', 'Fixed processing time per packet, in addition to the rules.', { above: 0 }),
  packets: rate(100_000, 'Arrival rate of packets (Poisson).'),
  watched: count(
    10_000,
    'packets',
    'Sample size for measuring the delay of packets in the firewall: the number of packets simulated after the warm-up. It does not set the length of the run.',
    { max: 100_000_000 },
  ),
  action: choice(['drop', 'reject'], 'How the firewall blocks a connection: drop it silently, or reject it.'),
  refusals: rate('1/s', 'Arrival rate of connections that the firewall blocks (Poisson).', { min: 0 }),
  roundTrip: duration('50ms', 'Round-trip time between a client and the firewall.'),
  repeats: count(6, 'repeats', 'Number of retries of a dropped connection, after 1, 2, 4, ... s.', { min: 0, max: 30 }),
}

export type Settings = Resolved<typeof parameters>
