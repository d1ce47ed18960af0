import { count, duration, rate, type Resolved } from '../../framework/model/definition.ts'

export const parameters = {
  rate: rate(3000, 'Message rate of the producer (Poisson); unlimited: as fast as it can.', {
    min: 0,
    unlimited: true,
  }),
  batch: count(1, 'messages', 'Number of messages per produce request, k.', { max: 1_000_000 }),
  perRequest: duration('17.9us', 'Fixed time that the producer spends on each request, a.'),
  perMessage: duration('2.14us', 'Time that the producer spends on each message of a batch, b.', { above: 0 }),
  partitions: count(12, 'partitions', 'Number of log partitions, which are written in turn.', { max: 100_000 }),
  members: count(5, 'members', 'Number of consumers in the group, c, which share the partitions.', { max: 100_000 }),
  memberRate: rate(1000, 'Number of messages that one consumer can process per second.'),
  commitEvery: duration('5s', 'Interval between offset commits of the consumers.', { above: 0 }),
  life: duration('unlimited', 'Mean time to failure of a consumer, exponential; it is then replaced.', { above: 0 }),
  rebalance: duration('10s', 'Time for which the whole group pauses to reassign partitions after a consumer fails.'),
  backlog: count(0, 'messages', 'Number of messages in the log at the start, spread evenly over the partitions.'),
}

export type Settings = Resolved<typeof parameters>
