import { choice, count, duration, rate, type Resolved, times } from '../../definition.ts'

export const parameters = {
  discipline: choice(
    ['processor-sharing', 'round-robin', 'fcfs', 'lcfs-preemptive', 'shortest-remaining'],
    'Who is served: all at once, all in turns, the first, the last, or the one with the least work left.',
  ),
  arrivalRate: rate(0.8, 'Poisson arrival rate, lambda.'),
  work: times('exponential(1s)', 'Law of the work of a job, S.', { above: 0 }),
  processors: count(
    1,
    'processors',
    'Processors, c; a job uses one at most. More than one under processor-sharing and fcfs only.',
    { max: 100_000 },
  ),
  quantum: duration('100ms', 'Length of a turn under round-robin.', { above: 0 }),
}

/** The parameters as the model receives them. */
export type Sharing = Resolved<typeof parameters>
