import { choice, count, duration, rate, type Resolved } from '../../framework/model/definition.ts'

export const parameters = {
  style: choice(
    ['event-service', 'broadcast', 'polling'],
    'How events are disseminated: pushed to subscribers, broadcast to all nodes, or polled by subscribers.',
  ),
  nodes: count(100, 'nodes', 'Number of nodes that a broadcast reaches, N.', { max: 10_000_000 }),
  subscribers: count(10, 'nodes', 'Number of nodes that subscribe to the events, m.'),
  eventRate: rate('1/s', 'Rate of published events (Poisson process), lambda.'),
  pollInterval: duration('10s', 'Interval between the polls of a subscriber, tau.', { above: 0 }),
  latency: duration('10ms', 'One-way network delay of a message, d.'),
  sendTime: duration(0, 'Time that the publisher needs to send each message; it sends one at a time.'),
}

export type Settings = Resolved<typeof parameters>
