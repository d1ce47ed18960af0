import { choice, count, duration, rate, type Resolved, share, times } from '../../definition.ts'

export const parameters = {
  promise: choice(['at-most-once', 'at-least-once', 'exactly-once'], {
    default: 'at-least-once',
    doc: 'What the queue promises: it forgets a message when it sends it, or when its consumer deletes it; exactly-once: consumers know what they have processed, too.',
  }),
  rate: rate(800, 'Messages sent per second, a Poisson process, lambda.'),
  consumers: count(10, 'consumers', 'Consumers, each with one message at a time.'),
  processing: times('exponential(10ms)', 'Time that a consumer takes for a message; a crash comes at its end.'),
  loss: share(0.1, 'Share of the deliveries that never reach a consumer, p.', { below: 1 }),
  ackLoss: share(0.1, 'Share of the deletes that never reach the queue, q.', { below: 1 }),
  crash: share(0, 'Share of the processings that end in a crash without any effect, c.', { below: 1 }),
  poison: share(0, 'Share of the messages that crash every consumer, f.'),
  visibility: duration('30s', 'Time for which a delivered message is hidden from other consumers, V.', { above: 0 }),
  lateDelete: choice(['counts', 'ignored'], 'What a delete does that comes when the message is visible again.'),
  maxReceives: count(5, 'deliveries', 'Deliveries without a delete that make a dead letter, R.', { unlimited: true }),
  retention: duration('5min', 'How long consumers know what they have processed (exactly-once).', { unlimited: true }),
  order: choice(['any', 'fifo'], 'fifo: a message is sent when the one before it is processed or dead, one at a time.'),
  capacity: count('unlimited', 'messages', 'Messages that the queue keeps, hidden ones too; one more is refused.'),
  outage: duration(0, 'Time from the beginning for which all consumers are away, D.'),
}

export type Settings = Resolved<typeof parameters>
