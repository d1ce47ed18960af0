import type { Dependencies } from '../../framework/parameters/dependencies.ts'
import type { Resolved } from '../../framework/model/declaration.ts'
import { orWord, type Parameter } from '../../framework/parameters/parameter.ts'
import { cancellations } from '../../framework/systems/calls/attempt.ts'
import { amount, choice, count, duration, rate, share } from '../../framework/model/definition.ts'
import { lateOutcomes } from '../../algorithms/circuit-breaker/breaker.ts'
import { failureKinds } from '../../algorithms/retry/failures.ts'

/** A parameter that also accepts a word, and resolves it to itself. Its default stays. */
function or<const W extends string, T>(word: W, parameter: Parameter<T>): Parameter<T | W> {
  const resolve: Parameter<T | W>['resolve'] = (value) => (value === word ? word : parameter.resolve(value))
  return { ...orWord(word, parameter), default: parameter.default, resolve } as Parameter<T | W>
}

/** The parameters of a circuit breaker, apart from `like`. */
export const breakerKeys = {
  trips: choice(
    ['in-a-row', 'rate'],
    'Which failures count towards the number that opens the breaker: consecutive ones, or all in the sliding window. A failureRate or a period always uses the window.',
  ),
  failures: count(
    5,
    'calls',
    'Number of failures that opens the breaker if it has no failureRate; unlimited: none does.',
    {
      unlimited: true,
    },
  ),
  failureRate: or(
    'none',
    share(
      'none',
      'Fraction of failed calls in the sliding window that opens the breaker, in place of a number of failures.',
      {
        above: 0,
      },
    ),
  ),
  window: count(20, 'calls', 'Size of the sliding window as a number of recent calls, if the breaker has no period.', {
    max: 10_000_000,
  }),
  period: or(
    'none',
    or(
      'opensFor',
      duration(
        'none',
        'Length of a time-based sliding window, in place of a window of calls; opensFor: as long as that parameter.',
        {
          above: 0,
        },
      ),
    ),
  ),
  minimumCalls: or(
    'auto',
    count(
      'auto',
      'calls',
      'Calls that the sliding window must hold before it can open the breaker; a full window of calls is always enough. auto: a full window of calls, or no minimum with a period.',
      {
        min: 0,
      },
    ),
  ),
  minimumRate: or(
    'auto',
    rate(
      0,
      'Mean rate of calls over the period below which the breaker stays closed; auto: the rate at which failureRate means five failures a second.',
    ),
  ),
  failOn: failureKinds('The failures that count against the service; others count as successes.'),
  ignores: { ...failureKinds('The failures that count neither as failures nor as successes.'), default: 'none' },
  slowCall: duration(
    'unlimited',
    'Duration above which a call counts as slow, whether or not it succeeds. The call is not aborted.',
    {
      above: 0,
    },
  ),
  slowRate: share(1, 'Fraction of slow calls in the sliding window that opens the breaker.', { above: 0 }),
  timeout: duration('unlimited', 'Time-out of each call through the breaker; a call that times out is a failure.', {
    above: 0,
  }),
  cancels: choice(
    cancellations,
    'Which downstream work is cancelled when a call times out: none, work still queued, or all.',
  ),
  opensFor: duration('10s', 'How long the breaker stays open before it sends probes (half-open).', { above: 0 }),
  opensForFactor: amount(
    1,
    '1',
    'Multiplier of the time for which the breaker stays open, each time its probes fail.',
    {
      min: 1,
    },
  ),
  opensForCap: duration('unlimited', 'Maximum time for which the breaker stays open.', { above: 0 }),
  probes: count(1, 'calls', 'Number of trial calls in the half-open state, which decide whether the breaker closes.'),
  probeFailures: or(
    'same',
    share(
      0,
      'Fraction of the probes that may fail or be slow; one more opens the breaker again. same: it waits for the probes, or minimumCalls of them, and applies failureRate and slowRate.',
      {
        below: 1,
      },
    ),
  ),
  probeTimeout: or(
    'same',
    duration('same', 'Time-out of calls in the half-open state; same: that of other calls.', { above: 0 }),
  ),
  halfOpen: choice(
    ['reject', 'wait', 'pass'],
    'What a half-open breaker does with calls beyond its probes: rejects them, makes them wait until the probes have decided, or passes them as further probes.',
  ),
  opensWhen: choice(
    ['reached', 'failure-reaches', 'failure-exceeds'],
    'When the sliding window opens the breaker. reached: after any call, if the threshold is reached; failure-reaches: only after a failed or slow call; failure-exceeds: likewise, and only above failureRate.',
  ),
  buckets: count(
    'unlimited',
    'buckets',
    'Number of buckets of a period, whose calls leave the sliding window together; unlimited: each call leaves by itself.',
    { max: 1_000_000 },
  ),
  counts: choice(
    ['completed', 'from-probe', 'arrivals'],
    'Which calls the sliding window holds. completed: those that ended since the breaker closed; from-probe: also the probe that closed it; arrivals: all that arrived in the period, even rejected ones, and closing does not clear it.',
  ),
  lateOutcomes: choice(
    lateOutcomes,
    'What the outcome of a call does if the breaker has opened or closed since it began. ignore: nothing; count: as much as any other, even as a probe; never-close: it can only open the breaker; prolong: as count, and a failure restarts opensFor.',
  ),
}

export type Settings = Resolved<typeof breakerKeys>

/** Whether it is consecutive failures that open the breaker. */
export const isInARow = (p: Settings): boolean =>
  p.trips === 'in-a-row' && p.failureRate === 'none' && p.period === 'none'

export const canOpen = (p: Settings): boolean =>
  p.failures < Infinity || p.failureRate !== 'none' || p.slowCall < Infinity

const byNumber = { failures: { not: 'unlimited' } }
const byRate = { failureRate: { not: 'none' } }
const bySlowCalls = { slowCall: { not: 'unlimited' } }
const inPeriod = { period: { not: 'none' } }
const opening = [byNumber, byRate, bySlowCalls]
const sliding = [byRate, { trips: 'rate' }, bySlowCalls]

export const dependsOn: Dependencies<typeof breakerKeys> = {
  trips: [byNumber, byRate, inPeriod],
  failures: { failureRate: 'none' },
  window: sliding.map((setting) => ({ ...setting, period: 'none' })),
  minimumCalls: [...sliding, inPeriod],
  minimumRate: inPeriod,
  failOn: opening,
  ignores: opening,
  slowRate: bySlowCalls,
  cancels: [{ timeout: { not: 'unlimited' } }, { probeTimeout: { not: 'same' } }],
  opensFor: opening,
  opensForFactor: opening,
  opensForCap: { opensForFactor: { not: 1 } },
  probes: opening,
  probeFailures: { probes: { not: 1 } },
  probeTimeout: opening,
  halfOpen: opening,
  opensWhen: [...sliding, inPeriod],
  buckets: inPeriod,
  counts: [...sliding, inPeriod],
  lateOutcomes: opening,
}

export function check(p: Settings): string | undefined {
  const { failures, window } = p
  if (p.trips === 'rate' && p.failureRate === 'none' && p.period === 'none' && failures < Infinity && failures > window)
    return `failures is ${failures}: expected at most its window, which is ${window}, or unlimited.`
  if (p.counts === 'arrivals' && p.period === 'none')
    return 'period is none, but counts is arrivals, which needs a window of time: expected a period, or counts: completed.'
  if (p.opensForCap < p.opensFor)
    return `opensForCap is ${breakerKeys.opensForCap.format(p.opensForCap)}: expected at least opensFor, which is ${breakerKeys.opensFor.format(p.opensFor)}.`
  return undefined
}
