import { choice, count, duration, rate, type Resolved, times } from '../../definition.ts'

export const parameters = {
  replicas: count(3, 'replicas', 'Servers with a copy of the service, n.', { max: 10_000 }),
  pass: choice(['first', 'majority', 'all'], {
    default: 'majority',
    doc: 'How many equal answers the stub collects before it passes one to the caller: one, more than half, or all.',
  }),
  calling: choice(
    ['all', 'one'],
    'all: the stub calls all replicas at once; one: it calls one, and the next when that does not answer in time (first only).',
  ),
  callRate: rate(20, 'Calls per second, a Poisson process, lambda.'),
  serviceTime: times('exponential(10ms)', 'Time of one replica to serve one call.'),
  queueing: choice(['none', 'fifo'], 'Whether calls wait for one another at a replica (fifo) or are served at once.'),
  latency: duration(0, 'Propagation delay, one way.'),
  timeout: duration(
    '1s',
    'Time after which the stub goes to the next replica (calling = one), or gives the call up (calling = all).',
    { above: 0 },
  ),
  meanUp: duration('unlimited', 'Mean time that a replica works before it crashes, exponential.', { above: 0 }),
  meanDown: duration('10s', 'Mean time until it is up again, exponential.', { above: 0 }),
  rebinding: choice(
    ['none', 'sticky'],
    'Where the stub begins (calling = one): always at the same replica, or at the one that answered last.',
  ),
  moveRate: rate(
    0,
    'Rate at which each replica moves to another machine; a stub that calls the old one is told the new one, which takes one more round trip, once.',
  ),
  cacheTime: duration(
    0,
    'Age up to which an answer that the stub has kept may replace a call that failed; 0: it keeps none.',
  ),
}

export type Settings = Resolved<typeof parameters>

/** Answers that the stub collects, k. */
export function answersNeeded({ pass, replicas }: Pick<Settings, 'pass' | 'replicas'>): number {
  return { first: 1, majority: Math.floor(replicas / 2) + 1, all: replicas }[pass]
}

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem(p: Settings): string | undefined {
  if (p.calling === 'one' && p.pass !== 'first')
    return 'a stub that calls one replica at a time passes the first answer: set pass to first, or calling to all.'
  return undefined
}
