import { choice, count, duration, rate, type Resolved, share, times } from '../../definition.ts'

export const parameters = {
  replicas: count(3, 'replicas', 'Copies of the data, n.', { max: 1000 }),
  quorum: choice(
    ['majority', 'write-all', 'chosen'],
    'Replicas that must answer: more than half; one for a read and all for a write; or as reads and writes say.',
  ),
  reads: count(1, 'answers', 'Answers that a read needs, R (chosen).'),
  writes: count(1, 'answers', 'Answers that a write needs, W (chosen).'),
  asks: choice(['all', 'quorum'], 'Whether a request goes to all replicas, or to as many random ones as must answer.'),
  meanUp: duration('10min', 'Mean time to failure of a replica, exponential.', { above: 0, unlimited: true }),
  meanDown: duration('30s', 'Mean time of its repair, exponential.', { above: 0 }),
  rate: rate(1, 'Requests per second, a Poisson process.'),
  writeShare: share(0.1, 'Share of the requests that write.'),
  serviceTime: times('exponential(10ms)', 'Time until one replica has answered a request.'),
  conversion: duration(0, 'Access transparency: time to convert a request for the replicas, and again for its answer.'),
  lookup: duration(0, 'Location transparency: time to ask a directory where the replicas are, before each request.'),
  directory: share(1, 'Location transparency: share of the look-ups that the directory answers.'),
  attempts: count(1, 'attempts', 'Failure transparency: attempts at a request before its client hears of a failure.'),
  pause: duration('1s', 'Failure transparency: time between two attempts.'),
}

export type Settings = Resolved<typeof parameters>

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem({ quorum, replicas, reads, writes }: Settings): string | undefined {
  return quorum === 'chosen' && Math.max(reads, writes) > replicas
    ? `reads = ${reads} and writes = ${writes}: expected at most replicas = ${replicas}.`
    : undefined
}

/** Answers that a read and a write need. */
export function quorums({ quorum, replicas, reads, writes }: Settings): { reads: number; writes: number } {
  if (quorum === 'chosen') return { reads, writes }
  if (quorum === 'write-all') return { reads: 1, writes: replicas }
  const majority = Math.floor(replicas / 2) + 1
  return { reads: majority, writes: majority }
}
