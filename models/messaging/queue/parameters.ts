import { choice, count, duration, rate, type Resolved, share, times } from '../../framework/model/definition.ts'

export const parameters = {
  promise: choice(['at-most-once', 'at-least-once', 'exactly-once'], {
    default: 'at-least-once',
    doc: 'Delivery guarantee: the queue drops a message on delivery (at-most-once) or on acknowledgement (at-least-once); exactly-once adds deduplication by the consumers.',
  }),
  rate: rate(800, 'Arrival rate of messages (Poisson process), lambda.'),
  consumers: count(10, 'consumers', 'Number of consumers; each handles one message at a time.', { max: 1_000_000 }),
  processing: times('exponential(10ms)', 'Time for a consumer to process a message; crashes occur at its end.'),
  loss: share(0.1, 'Fraction of deliveries that are lost before reaching a consumer, p.', { below: 1 }),
  ackLoss: share(0.1, 'Fraction of acknowledgements (deletes) that are lost, q.', { below: 1 }),
  crash: share(0, 'Fraction of processing attempts that crash without taking effect, c.', { below: 1 }),
  poison: share(0, 'Fraction of poison messages, which crash every consumer, f.'),
  visibility: duration('30s', 'Visibility time-out: how long a delivered message stays hidden, V.', { above: 0 }),
  lateDelete: choice(['counts', 'ignored'], 'Whether a message can still be deleted after its visibility time-out.'),
  maxReceives: count(5, 'deliveries', 'Number of deliveries before dead-lettering, R.', { unlimited: true }),
  retention: duration('5min', 'Time for which consumers remember a message to detect duplicates.', { unlimited: true }),
  order: choice(
    ['any', 'fifo'],
    'Order of delivery. With "fifo", a message is delivered only after the previous one has been processed or moved to the dead-letter queue.',
  ),
  capacity: count('unlimited', 'messages', 'Maximum number of queued and in-flight messages; more are rejected.'),
  outage: duration(0, 'Duration of an outage of all consumers at the start of the run, D.'),
}

export type Settings = Resolved<typeof parameters>
