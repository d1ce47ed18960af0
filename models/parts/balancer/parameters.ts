import { weights, withZeroForNone } from '../../framework/parameters/parameter.ts'
import type { Dependencies } from '../../framework/parameters/dependencies.ts'
import type { Resolved } from '../../framework/model/declaration.ts'
import { amount, boolean, choice, count, duration, policy, share } from '../../framework/model/definition.ts'
import { envoyProblem, failureKinds } from '../../algorithms/retry/failures.ts'
import { balancing, policiesReading, reads } from '../../framework/policies/balancing.ts'

const byLatency = policiesReading('latency')

export const ownParameters = {
  policy: policy(balancing, {
    default: 'least-loaded',
    doc: 'Load-balancing policy, which picks the service for each job.',
  }),
  weights: weights({
    default: '1',
    doc: 'Weights of the services, in order, under every policy; a list that is too short is repeated.',
  }),
  points: count(
    100,
    'points',
    'Virtual nodes per service on the consistent-hash ring; more nodes spread the keys more evenly.',
    { max: 100_000 },
  ),
  load: {
    ...choice(
      ['all-jobs', 'own-calls'],
      "Load that a policy compares: all jobs inside a service, or only this balancer's own calls in progress.",
    ),
    defaultBy: [{ name: 'policy', values: Object.fromEntries(byLatency.map((name) => [name, 'own-calls'])) }],
  },
  smooth: boolean(
    'Whether equal weights also get the smooth weighted round-robin of nginx, in which a retry does not use up a turn.',
  ),
  inStep: boolean(
    'Whether round-robin begins at the first service even if another balancer has the same services; if false, it then begins at a random turn.',
  ),
  distinctSamples: boolean({
    default: true,
    doc: 'Whether the services that a best-of policy samples all differ; if false, each is drawn independently.',
  }),
  decay: duration('10s', 'Time constant of the latency average under the peak-ewma policy.', { above: 0 }),
  replicas: count(
    'unlimited',
    'services',
    'Replication factor: a job may go only to the first so many services after its key on a consistent-hash ring.',
  ),
  backups: count(0, 'services', 'Number of backup servers: the last services, used only when no other is available.'),
  slowStart: duration('0s', 'Time in which the weight of a new or recovered service rises linearly to its full value.'),
  slowStartFloor: share('10%', 'Lowest fraction of its weight that a service has during a slow start.', { above: 0 }),

  maxConnections: count('unlimited', 'calls', 'Maximum concurrent calls to each service; a full service is skipped.'),
  wait: duration('0s', 'Maximum time that a job queues in the balancer while all services are at maxConnections.', {
    unlimited: true,
  }),

  timeout: duration(
    'unlimited',
    'Time-out of each attempt or, with like: envoy or istio, of all attempts together. The service continues its work.',
    { above: 0 },
  ),
  connectTimeout: duration(
    'unlimited',
    'Time after which a connection to a service that is partitioned, or has crashed silently, counts as refused; with like: nginx, as a time-out.',
    { above: 0 },
  ),
  timeoutCoversConnect: boolean(
    'Whether the time-out of an attempt also ends a wait for a connection, if it is the shorter.',
  ),
  attempts: count(1, 'attempts', 'Maximum attempts per job, including the first; more than 1 enables failover.', {
    unlimited: true,
  }),
  nextServer: choice(
    ['untried-only', 'other', 'same', 'redispatch'],
    'Where a job goes after a failed attempt: to a service not yet tried (each at most once), to any other than the last if there is one, or to the same. redispatch is other, but under the hash policy only for the last attempt.',
  ),
  pause: duration(
    '0s',
    'Pause before another attempt at the service that has just failed; in a proxy, only after a refused connection.',
  ),
  retryOn: failureKinds('The failures after which another attempt is made.'),
  retriesWrites: boolean({ default: true, doc: 'Whether a write is sent again after a service has accepted it.' }),
  countsCallerTimeouts: boolean(
    'Whether a time-out of the calling part, such as a retry, counts as a failure of the service and frees its connection.',
  ),
  unavailable: choice(
    ['pass', '502', '503'],
    'HTTP status that a proxy answers if it gets no connection; after a time-out it answers 504. pass: it is a library in its caller, and passes these failures on.',
  ),
  broken: choice(['502', '503'], 'HTTP status that a proxy answers if the connection to a service breaks.'),

  maxFails: withZeroForNone(
    count('unlimited', 'failures', 'Failed calls after which a service is ejected (passive health check).'),
  ),
  ejectOn: failureKinds('The failures that count towards the ejection of a service.'),
  detection: choice(
    ['recent', 'consecutive'],
    'How failures eject a service. recent: failures less than ejectionTime apart add up, one probe ends an ejection, and a status in ejectOn counts only if another attempt follows. consecutive: a success resets the count, and repeated ejections last longer.',
  ),
  ejectionTime: duration('10s', 'Time for which a failing service is taken out of rotation.', { above: 0 }),
  maxEjectionTime: duration('5min', 'Limit to the ejection time, which grows with each consecutive ejection.', {
    above: 0,
    unlimited: true,
  }),
  interval: duration('10s', 'Interval of the sweeps that end ejections and compare success rates.', { above: 0 }),
  deviations: amount(
    'unlimited',
    'standard deviations',
    'Distance below the mean success rate of all services at which a sweep ejects a service.',
  ),
  maxEjected: share('100%', 'Maximum fraction of the services that are ejected at the same time.'),
  alwaysEjectsOne: boolean('Whether one service may be ejected even if that exceeds maxEjected.'),
  panicBelow: share(0, 'Panic threshold: while a smaller fraction of the services is healthy, all of them are used.'),
  failsOpen: boolean({
    default: true,
    doc: 'Whether all services are used when none is healthy; if false, jobs are rejected.',
  }),
}

export type Settings = Resolved<typeof ownParameters>

const failsOver = { attempts: { not: 1 } }
const ejects = [{ maxFails: { not: 'unlimited' } }, { deviations: { not: 'unlimited' } }]
const sweeps = ejects.map((setting) => ({ ...setting, detection: 'consecutive' }))

export const dependsOn: Dependencies<typeof ownParameters> = {
  points: [{ policy: policiesReading('points') }, { replicas: { not: 'unlimited' } }],
  load: { policy: policiesReading('load') },
  smooth: { policy: policiesReading('smooth') },
  inStep: { policy: policiesReading('inStep') },
  distinctSamples: { policy: policiesReading('distinctSamples') },
  decay: { policy: policiesReading('decay') },
  slowStart: { policy: { not: 'hash' } },
  slowStartFloor: { slowStart: { not: 0 } },
  wait: { maxConnections: { not: 'unlimited' } },
  nextServer: failsOver,
  pause: { nextServer: { not: 'untried-only' } },
  retryOn: failsOver,
  retriesWrites: failsOver,
  timeoutCoversConnect: { connectTimeout: { not: 'unlimited' } },
  broken: { unavailable: { not: 'pass' } },
  ejectOn: ejects,
  countsCallerTimeouts: [
    ...ejects,
    { maxConnections: { not: 'unlimited' } },
    { load: 'own-calls' },
    { policy: byLatency },
  ],
  ejectionTime: ejects,
  maxEjectionTime: sweeps,
  interval: sweeps,
  deviations: { detection: 'consecutive' },
  maxEjected: ejects,
  alwaysEjectsOne: { maxEjected: { not: 1 } },
}

/** Whether the balancer needs to know how its calls end. Otherwise it passes them on, without an event. */
export const followsCalls = (p: Settings): boolean =>
  p.attempts > 1 ||
  p.unavailable !== 'pass' ||
  p.load === 'own-calls' ||
  reads(p.policy, 'latency') ||
  Math.min(p.timeout, p.connectTimeout, p.maxConnections, p.maxFails, p.deviations) < Infinity

/** @param services that are named one by one; a single name may stand for any number of copies */
export function check(p: Settings & { readonly like: string }, services: readonly unknown[] = []): string | undefined {
  const given = p.weights.length
  const { length } = services
  const expected = `weights is ${p.weights.join(':')}: expected ${length} numbers, one for each service that it calls`
  // No product repeats a list of weights.
  if (length > 1 && p.like !== 'none' && given > 1 && given !== length) return `${expected}.`
  if (length > 1 && p.backups >= length)
    return `backups is ${p.backups}: expected fewer than the ${length} services that it calls.`
  if (p.attempts === Infinity && p.nextServer !== 'untried-only')
    return `attempts is unlimited: expected a number with nextServer: ${p.nextServer}, or a job that always fails would never end.`
  return envoyProblem(p)
}
