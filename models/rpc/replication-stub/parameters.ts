import { choice, count, duration, rate, type Resolved, times } from '../../framework/model/definition.ts'

export const parameters = {
  replicas: count(3, 'replicas', 'Number of replicas of the service, n.', { max: 10_000 }),
  pass: choice(['first', 'majority', 'all'], {
    default: 'majority',
    doc: 'How many replies from the replicas the client library (stub) waits for before it returns to the caller: the first, a majority, or all.',
  }),
  calling: choice(
    ['all', 'one'],
    'How the client library (stub) calls a replicated service. "all": every replica in parallel; "one": one replica at a time, trying the next after a time-out. "one" requires that a single reply is enough (pass = first).',
  ),
  arrivalRate: rate(20, 'Arrival rate of calls (Poisson), lambda.'),
  serviceTime: times('exponential(10ms)', 'Service time of a call at one replica.'),
  queueing: choice(['none', 'fifo'], 'Whether calls queue at a replica (fifo) or are all served concurrently (none).'),
  latency: duration(0, 'One-way propagation delay.'),
  timeout: duration(
    '1s',
    'Time-out of a request to a replica. If calling = one, the stub then fails over to the next replica; if calling = all, the call fails.',
    { above: 0 },
  ),
  meanUp: duration('unlimited', 'Mean time to failure of a replica (exponential).', { above: 0 }),
  meanDown: duration('10s', 'Mean time to repair of a crashed replica (exponential).', { above: 0 }),
  rebinding: choice(
    ['none', 'sticky'],
    'Which replica the client library (stub) tries first when it calls them one at a time (calling = one). With "none" it always starts with the same replica, and with "sticky" with the one that replied last.',
  ),
  moveRate: rate(
    0,
    'Rate at which each replica migrates to another machine; the next call is redirected, at the cost of one extra round trip.',
  ),
  cacheTime: duration(0, 'Maximum age of a cached result that the client may return when a call fails; 0: no cache.', {
    unlimited: true,
  }),
}

export type Settings = Resolved<typeof parameters>

/** Answers that the stub collects, k. */
export function answersNeeded({ pass, replicas }: Pick<Settings, 'pass' | 'replicas'>): number {
  return { first: 1, majority: Math.floor(replicas / 2) + 1, all: replicas }[pass]
}

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem(p: Settings): string | undefined {
  if (p.calling === 'one' && p.pass !== 'first')
    return 'a stub that calls one replica at a time returns the first reply: set pass to first, or calling to all.'
  return undefined
}
