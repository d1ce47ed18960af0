import { count, duration, rate, type Resolved, times } from '../../definition.ts'

export const parameters = {
  leaves: count(100, 'leaves', 'Leaves that the root asks at once, n.', { max: 10_000 }),
  leafTime: times('empirical(5ms 99, 1s 1)', 'Time in which a server of a leaf answers, drawn for each request.'),
  hedgeAfter: duration('10ms', 'Time without an answer until a second server of a leaf is asked.', { unlimited: true }),
  needed: count('unlimited', 'leaves', 'Leaves whose answer the root waits for, k; unlimited: all.'),
  slowFrom: duration('100ms', 'Time from which on users call an answer slow.', { above: 0 }),
  rate: rate('20/s', 'Queries of users per second, a Poisson process; none waits for another.'),
}

export type Settings = Resolved<typeof parameters>

/** Leaves whose answer the root waits for. */
export function answersNeeded({ needed, leaves }: Pick<Settings, 'needed' | 'leaves'>): number {
  return Math.min(needed, leaves)
}

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem({ leaves, needed }: Settings): string | undefined {
  return needed < Infinity && needed > leaves
    ? `needed is ${needed} and leaves ${leaves}: a root cannot wait for more leaves than it asks.`
    : undefined
}
