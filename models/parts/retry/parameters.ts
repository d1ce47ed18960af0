import type { Dependencies } from '../../framework/parameters/dependencies.ts'
import { cancellations } from '../../framework/systems/calls/attempt.ts'
import {
  amount,
  boolean,
  choice,
  count,
  duration,
  policy,
  rate,
  type Resolved,
} from '../../framework/model/definition.ts'
import { backoff } from '../../framework/policies/backoff.ts'
import { backoffParameters } from '../../algorithms/retry/backoff.ts'
import { failureKinds } from '../../algorithms/retry/failures.ts'
import { jitterParameter } from '../../framework/policies/jitter.ts'
import { attemptCap, throttleParameters } from '../../algorithms/retry/throttle.ts'

/** The parameters of a retry, without `like`. */
export const ownParameters = {
  attempts: count(3, 'attempts', 'Maximum number of attempts per call, including the first.', { unlimited: true }),
  timeout: duration('unlimited', 'Time-out of each attempt.', { above: 0 }),
  deadline: duration('unlimited', 'Overall time-out of a call, across all attempts and back-offs.', { above: 0 }),
  ...backoffParameters('100ms'),
  backoff: policy(backoff, {
    default: 'exponential',
    doc: 'Back-off before a retry: none, fixed at backoffBase, linear in steps of backoffBase, or exponential with multiplier backoffFactor.',
  }),
  jitter: {
    ...jitterParameter,
    doc: `${jitterParameter.doc} A fixed or linear back-off has none unless it is given.`,
    defaultBy: [{ name: 'backoff', values: { fixed: 'none', linear: 'none' } }],
  },
  retryAfter: boolean("Whether a retry waits for the failure's retry-after, if it has one, instead of the back-off."),
  maxRetryAfter: duration(
    'unlimited',
    'Longest retry-after that is honoured; after a longer one the back-off applies.',
    { above: 0 },
  ),
  retryAfterIsMinimum: boolean('Whether a retry waits for the longer of the retry-after and the back-off.'),
  retryOn: failureKinds('The failures that are retried.'),
  retriesWrites: boolean({
    default: true,
    doc: 'Whether writes are retried like reads. If false, a write is retried only if it was rejected or got no connection.',
  }),
  nextServer: choice(
    ['any', 'other', 'untried', 'untried-only'],
    'Where the next load balancer sends a retry: to any server, to one other than the last, or to one that the call has not tried. Once all are tried, untried takes any and untried-only gives up.',
  ),
  budget: amount(
    'unlimited',
    '1',
    'Retry budget: maximum of retries as a fraction of the requests in the last budgetWindow, in addition to budgetReserve.',
    { isShare: true },
  ),
  budgetOf: choice(
    ['requests', 'successes', 'active'],
    'What the retry budget is a fraction of: recent requests, recent successful requests, or active requests, in which case it limits concurrent retries.',
  ),
  budgetWindow: duration('10s', 'Time for which the retry budget remembers requests and retries.', { above: 0 }),
  budgetReserve: {
    ...rate('1/s', 'Retries per second that the retry budget allows at any load; none with a budget of 0.', { min: 0 }),
    defaultBy: [{ name: 'budget', values: { 0: 0 } }],
  },
  concurrentRetries: {
    ...count(
      'unlimited',
      'retries',
      'Maximum number of retries in back-off or in flight. A budget of active requests raises it as the load grows.',
      { min: 0 },
    ),
    defaultBy: [{ name: 'budgetOf', values: { active: 3 } }],
  },
  quota: amount(
    'unlimited',
    'tokens',
    'Size of the retry quota, as in the AWS SDKs: retries take tokens, and a successful call returns those of its last retry, or one if it needed none.',
  ),
  retryCost: amount(5, 'tokens', 'Tokens that a retry takes from the quota, unless it follows a time-out.', {
    above: 0,
  }),
  timeoutCost: amount(10, 'tokens', 'Tokens that a retry after a time-out takes from the quota.', { above: 0 }),
  ...throttleParameters('retries'),
  cancels: choice(cancellations, {
    default: 'nothing',
    doc: 'Which downstream work is cancelled when the caller times out: none, work still queued, or all.',
  }),
  attemptCap,
}

export type Settings = Resolved<typeof ownParameters>

const retries = { attempts: { not: 1 } }
const backsOff = { backoff: ['fixed', 'linear', 'exponential'] }
const hasWindow = { budget: { not: 'unlimited' }, budgetOf: ['requests', 'successes'] }

export const dependsOn: Dependencies<typeof ownParameters> = {
  backoff: retries,
  backoffBase: backsOff,
  backoffFactor: { backoff: 'exponential', jitter: { not: 'decorrelated' } },
  backoffCap: backsOff,
  jitter: backsOff,
  retryAfter: retries,
  maxRetryAfter: { retryAfter: true },
  retryAfterIsMinimum: { retryAfter: true },
  retryOn: retries,
  retriesWrites: retries,
  nextServer: retries,
  budget: retries,
  budgetOf: { budget: { not: 'unlimited' } },
  budgetWindow: hasWindow,
  budgetReserve: hasWindow,
  concurrentRetries: retries,
  quota: retries,
  retryCost: { quota: { not: 'unlimited' } },
  timeoutCost: { quota: { not: 'unlimited' } },
  maxTokens: retries,
  tokenRatio: { maxTokens: { not: 'unlimited' } },
  cancels: [{ timeout: { not: 'unlimited' } }, { deadline: { not: 'unlimited' } }],
}

/** Whether the budget counts over a time window. */
export const hasWindowBudget = (p: Settings): boolean => p.budget < Infinity && p.budgetOf !== 'active'
