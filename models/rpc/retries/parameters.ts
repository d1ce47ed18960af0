import { math } from '../../../engine/index.ts'
import {
  amount,
  bandwidth,
  boolean,
  bytes,
  choice,
  count,
  duration,
  durations,
  rate,
  type Resolved,
  share,
} from '../../definition.ts'
import { backoffDependencies, backoffParameters } from '../../shared/retry/backoff.ts'

/** What the model takes. Wherever 0 cannot be meant, it stands for "no limit". */
export const parameters = {
  semantics: choice(['maybe', 'at-least-once', 'at-most-once', 'exactly-once'], {
    default: 'at-least-once',
    doc: 'What a call promises: maybe sends once; at-least-once retransmits; at-most-once retransmits to a server that recognises duplicates; exactly-once also never gives up, and acknowledges the reply.',
  }),
  load: choice(
    ['open', 'serial'],
    'open: calls of very many clients, a Poisson process; serial: each client makes its next call when the last one is over.',
  ),
  callRate: rate(100, 'Calls per second of an open load, lambda.'),
  clients: count(10, 'clients', 'Callers of a serial load.'),
  thinkTime: durations('exponential(100ms)', 'Pause of a serial caller between two calls.'),
  calls: count(0, 'calls', 'The run ends by itself after so many calls; 0: no limit.'),
  layers: count(
    1,
    'layers',
    'Layers of software, k, each of which repeats what the one below reports as failed: attempts^k requests at most.',
    { max: 8 },
  ),
  requestLoss: share(0.05, 'Probability that a request is lost, p.'),
  replyLoss: share(0.05, 'Probability that a reply is lost, q.'),
  ackLoss: share(0.05, 'Probability that an acknowledgement is lost, a.'),
  latency: duration('5ms', 'Propagation delay, one way.'),
  delaySpread: durations('0s', 'Added to the latency of each packet, so that one may overtake another.'),
  bandwidth: bandwidth('10Mbps', 'Bandwidth of each direction, shared by all clients; 0: no limit.', { min: 0 }),
  queueLimit: count(0, 'packets', 'Packets that may wait for a direction, one more is dropped; 0: no limit.'),
  requestSize: bytes(200, 'Size of a request on the wire.'),
  replySize: bytes(200, 'Size of a reply on the wire.'),
  ackSize: bytes(40, 'Size of an acknowledgement on the wire.'),
  timeout: duration('100ms', 'Time that the client waits for a reply to its first request, T0.', { above: 0 }),
  timeoutFactor: amount(1, '1', 'Each further request is given so many times the time of the one before.', { min: 1 }),
  timeoutCap: duration(0, 'Longest time-out; 0: no limit.'),
  attempts: count(
    4,
    'requests',
    'Requests per call before the client reports an error, R; 0: no limit. It holds for at-least-once and at-most-once: maybe sends one, exactly-once has no limit.',
    { min: 0 },
  ),
  ...backoffParameters('50ms', '1s'),
  executionTime: durations('exponential(1ms)', 'Time to execute the procedure once, S.'),
  servers: count(8, 'servers', 'Executions at a time, first come first served; 0: no limit.', { min: 0 }),
  outageStart: duration(0, 'When the server stops executing, or slows down, for a while.'),
  outageLength: duration(
    0,
    'How long that lasts; requests queue up, executions in progress finish. 0: it never stops.',
  ),
  outageServers: count(
    0,
    'servers',
    'Executions at a time meanwhile, such as 11 of 50 for a server that loses 78 % of its CPU; 0: none.',
  ),
  retention: duration(
    '10s',
    'Time after an execution for which the server keeps its record to recognise duplicates, H; 0: no limit.',
  ),
  lowWaterMark: boolean({
    default: true,
    doc: 'Whether a server with a table refuses a request that is older than the last call of the same caller.',
  }),
  acknowledging: choice(
    ['client', 'server'],
    'Who drives exactly-once: the client repeats its request until a reply comes, and acknowledges it once; or the server repeats its reply until it is acknowledged.',
  ),
  deadline: duration('unlimited', 'Time after which the client has no use for a reply and gives up.', { above: 0 }),
  propagateDeadline: boolean(
    'Whether requests carry their deadline, so that the server does not begin to execute what is too late.',
  ),
  retryBudget: amount(
    'unlimited',
    '1',
    'Retries that all clients together earn per call, such as 0.1; without any left, a call fails at its first time-out.',
  ),
  budgetReserve: amount(100, 'retries', 'Most retries that can be saved up, and those that there are at the start.'),
  breakerFailures: count(
    0,
    'time-outs',
    'Time-outs in a row after which the circuit breaker of the clients opens; 0: there is none.',
  ),
  breakerPause: duration('1s', 'Time that it stays open: calls fail at once, then a single one probes the server.', {
    above: 0,
  }),
  hedgeAfter: duration(
    'unlimited',
    'Time without a reply after which a copy of the request goes to a second server like the first, once per call.',
  ),
  hedgeCancel: boolean({
    default: true,
    doc: 'Whether the first reply has the other server stop working on the call.',
  }),
  sliceStart: duration(0, 'Start of the slice of time that the slice metrics observe.'),
  sliceLength: duration('unlimited', 'Length of that slice: sweep sliceStart for a time series.', { above: 0 }),
}

export type Settings = Resolved<typeof parameters>

/** 0 as a limit means that there is none. */
export function limit(value: number): number {
  return value > 0 ? value : Infinity
}

/** Requests that a call may send: `attempts` where it applies; Infinity: no limit. */
export function attemptLimit({ semantics, attempts, layers }: Settings): number {
  if (semantics === 'maybe') return 1
  return semantics === 'exactly-once' || attempts === 0 ? Infinity : math.pow(attempts, layers)
}

/**
 * Which layer repeats a call after so many requests, 0 for the lowest: each repeats when those below have used up their
 * attempts.
 */
export function layerOf(requests: number, attempts: number): number {
  let layer = 0
  if (attempts > 1) for (let left = requests; left % attempts === 0; left /= attempts) layer++
  return layer
}

/** Whether the server keeps a table of the calls that it has seen. */
export function recognisesDuplicates({ semantics }: Settings): boolean {
  return semantics === 'at-most-once' || semantics === 'exactly-once'
}

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem(p: Settings): string | undefined {
  if (p.outageServers > limit(p.servers))
    return 'outageServers is above servers: an outage leaves fewer of them, not more.'
  if (p.timeoutCap > 0 && p.timeoutCap < p.timeout) {
    return 'timeoutCap is below timeout: expected 0 (no limit) or at least the first time-out.'
  }
  if (p.backoffCap > 0 && p.backoffCap < p.backoffBase) {
    return 'backoffCap is below backoffBase: expected 0 (no limit) or at least the first back-off.'
  }
  for (const name of ['executionTime', 'thinkTime', 'delaySpread'] as const) {
    if (!(p[name].mean >= 0)) return `${name} has mean ${p[name].mean} s: expected a law of durations >= 0.`
  }
  const instant = p.thinkTime.mean === 0 && p.executionTime.mean === 0 && p.latency === 0
  if (p.load === 'serial' && instant && p.bandwidth === 0) {
    return 'a serial caller whose calls and pauses take no time would make infinitely many at once: give latency, executionTime or thinkTime.'
  }
  return undefined
}

/** Which of them have an effect only with others. */
export const dependsOn = {
  ...backoffDependencies,
  callRate: { load: 'open' },
  clients: { load: 'serial' },
  thinkTime: { load: 'serial' },
  ackLoss: { semantics: 'exactly-once' },
  ackSize: { semantics: 'exactly-once' },
  acknowledging: { semantics: 'exactly-once' },
  retention: { semantics: ['at-most-once', 'exactly-once'] },
  lowWaterMark: { semantics: ['at-most-once', 'exactly-once'] },
  propagateDeadline: { deadline: { not: 'unlimited' } },
  budgetReserve: { retryBudget: { not: 'unlimited' } },
  breakerPause: { breakerFailures: { not: 0 } },
  hedgeCancel: { hedgeAfter: { not: 'unlimited' } },
  outageStart: { outageLength: { not: 0 } },
  outageServers: { outageLength: { not: 0 } },
}
