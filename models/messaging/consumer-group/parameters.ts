import { count, duration, rate, type Resolved } from '../../definition.ts'

export const parameters = {
  rate: rate(3000, 'Messages written a second, in Poisson batches; unlimited: nonstop.', { min: 0, unlimited: true }),
  batch: count(1, 'messages', 'Messages that the producer sends in one request, k.'),
  perRequest: duration('17.9us', 'Time that a request takes the producer, a.'),
  perMessage: duration('2.14us', 'Time that each message in it takes the producer besides, b.', { above: 0 }),
  partitions: count(12, 'partitions', 'Partitions of the log, which are written to in turn.', { max: 100_000 }),
  members: count(5, 'members', 'Members of the group, c, among whom the partitions are dealt out.', { max: 100_000 }),
  memberRate: rate(1000, 'Messages that a member processes per second.'),
  commitEvery: duration('5s', 'Time between two commits of how far members have come.', { above: 0 }),
  life: duration('unlimited', 'Mean time until a member dies, exponential; another one takes its place.', { above: 0 }),
  rebalance: duration('10s', 'Time for which all members stop when one dies, until its partitions have another.'),
  backlog: count(0, 'messages', 'Messages in the log at the beginning, as many in each partition.'),
}

export type Settings = Resolved<typeof parameters>
