import { choice, count, duration, rate, type Resolved, share, times } from '../../framework/model/definition.ts'

export const parameters = {
  replicas: count(3, 'replicas', 'Number of replicas of the data, n.', { max: 1000 }),
  quorum: choice(
    ['majority', 'write-all', 'chosen'],
    'Quorum rule: a majority; read one, write all; or the sizes given by `reads` and `writes`.',
  ),
  reads: count(1, 'answers', 'Number of replicas that must answer a read, R; used only if quorum = chosen.'),
  writes: count(1, 'answers', 'Number of replicas that must acknowledge a write, W; used only if quorum = chosen.'),
  asks: choice(['all', 'quorum'], 'Whether a request goes to all replicas or only to a random quorum.'),
  meanUp: duration('10min', 'Mean time to failure of a replica, exponential.', { above: 0, unlimited: true }),
  meanDown: duration('30s', 'Mean time to repair a replica, exponential.', { above: 0 }),
  rate: rate(1, 'Arrival rate of requests (Poisson process).'),
  writeShare: share(0.1, 'Fraction of requests that are writes.'),
  serviceTime: times('exponential(10ms)', 'Response time of a single replica.'),
  conversion: duration(0, 'Access transparency: time to marshal a request, and again to unmarshal its response.'),
  lookup: duration(0, 'Location transparency: time to look up the replicas in a directory, for each attempt.'),
  directory: share(1, 'Location transparency: fraction of directory look-ups that succeed.'),
  attempts: count(1, 'attempts', 'Failure transparency: maximum number of attempts per request.', { max: 1_000_000 }),
  pause: duration('1s', 'Failure transparency: delay before a failed request is retried.'),
}

export type Settings = Resolved<typeof parameters>

/** An error message for an invalid combination of parameters, or undefined. */
export function parameterProblem({ quorum, replicas, reads, writes }: Settings): string | undefined {
  return quorum === 'chosen' && Math.max(reads, writes) > replicas
    ? `reads = ${reads} and writes = ${writes}: expected at most replicas = ${replicas}.`
    : undefined
}

/** Sizes of the read and write quorums. */
export function quorums({ quorum, replicas, reads, writes }: Settings): { reads: number; writes: number } {
  if (quorum === 'chosen') return { reads, writes }
  if (quorum === 'write-all') return { reads: 1, writes: replicas }
  const majority = Math.floor(replicas / 2) + 1
  return { reads: majority, writes: majority }
}
