import type { Dependencies } from '../../framework/parameters/dependencies.ts'
import { orWord } from '../../framework/parameters/parameter.ts'
import { withPresets } from '../../framework/systems/parts/presets.ts'
import {
  amount,
  boolean,
  choice,
  count,
  duration,
  type Parameter,
  type PlainValue,
  rate,
  type Resolved,
  share,
} from '../../framework/model/definition.ts'
import { presets } from './presets.ts'

const buckets = ['token-bucket', 'leaky-bucket'] as const
const windows = ['sliding-window', 'fixed-window'] as const
const rates = [...buckets, ...windows] as const
const gradients = ['gradient', 'gradient2'] as const
const concurrencies = ['adaptive', ...gradients] as const

/** A parameter with other defaults under some policies. */
const byPolicy = <T>(parameter: Parameter<T>, values: Record<string, PlainValue>): Parameter<T> => ({
  ...parameter,
  defaultBy: [{ name: 'policy', values }],
})

/** A limit of the quota policy. */
const perMinute = (unit: string, doc: string): Parameter<number> => amount('unlimited', unit, doc, { min: 1 })

export const parameters = withPresets(
  {
    policy: choice(
      [...rates, ...concurrencies, 'quota'],
      'Algorithm. Buckets and windows limit the rate; quota limits requests and tokens per minute, as LLM providers do; the others adapt a concurrency limit to the latency: adaptive to a target, gradient (Envoy) and gradient2 (Netflix) without one.',
    ),
    rate: rate(100, 'Sustained rate of calls that the limiter admits.', { unlimited: true }),
    burst: count(
      10,
      'calls',
      'Maximum burst size: the size of a bucket, or the calls per window; with adaptive and gradient2, the initial concurrency limit.',
      { min: 0, unlimited: true },
    ),
    burstCounts: choice(
      ['all', 'excess'],
      'Which calls of a burst count towards burst: all, or only those in excess of the first, so that burst + 1 pass, as in nginx.',
    ),
    period: byPolicy(
      orWord(
        'by rate',
        duration(
          '1s',
          'Length of a window, or "by rate" for burst / rate; with the gradient policy, the time between updates of the limit.',
          { above: 0 },
        ),
      ),
      { gradient: 0.1 },
    ),
    wait: duration(
      '0s',
      'Maximum time that a call waits for a token, for room in a window or for its quota before it is rejected.',
      {
        unlimited: true,
      },
    ),
    delay: count(0, 'calls', 'Number of calls ahead of the rate that a leaky bucket forwards before it delays any.'),
    nodelay: boolean('Whether a leaky bucket forwards all the calls that it admits at once.'),
    perKey: boolean('Whether each request key (client, tenant) has a rate limit of its own.'),
    discipline: choice(
      ['fifo', 'priority'],
      'Order in which waiting calls pass. With priority, the most urgent pass first and the least urgent are rejected first.',
    ),
    shedAbove: share(
      1,
      'A call is rejected at once if it would use up more than this fraction of the burst, of a quota, or of the concurrency limit.',
      { above: 0 },
    ),
    guaranteed: share(
      0,
      'Fraction of the concurrency limit that a class of requests may have in flight even if other classes have reached the limit.',
    ),
    target: duration('200ms', 'Latency target of the adaptive concurrency limit.', { above: 0 }),
    late: share('5%', 'Fraction of calls that the adaptive policy lets miss its latency target.', {
      above: 0,
      below: 1,
    }),
    tolerance: byPolicy(
      amount(1.5, '1', 'Factor by which latency may exceed its baseline before a gradient policy lowers the limit.', {
        min: 1,
      }),
      { gradient: 1.25 },
    ),
    minLimit: byPolicy(count(1, 'calls', 'Lowest value of an adaptive concurrency limit.'), { gradient: 3 }),
    maxLimit: byPolicy(count('unlimited', 'calls', 'Highest value of an adaptive concurrency limit.'), {
      gradient: 1000,
      gradient2: 200,
    }),
    probeEvery: duration(
      '60s',
      'Time after which the gradient policy lowers the limit to minLimit again, to measure the latency without queueing.',
      { above: 0, unlimited: true },
    ),
    requestsPerMinute: perMinute('requests', 'Requests per minute (RPM) that the quota allows.'),
    tokensPerMinute: perMinute('tokens', 'Input and output tokens per minute (TPM) that the quota allows.'),
    inputTokensPerMinute: perMinute('tokens', 'Input tokens per minute (ITPM) that the quota allows.'),
    outputTokensPerMinute: perMinute('tokens', 'Output tokens per minute (OTPM) that the quota allows.'),
    requestBurst: duration(
      '60s',
      'How much of requestsPerMinute may arrive at once, as a time: with 1s, a sixtieth of it, but at least one request.',
      { above: 0, max: 60 },
    ),
    reserves: choice(
      ['prompt', 'larger', 'sum'],
      'Tokens that the quota charges at admission: the prompt, the larger of the prompt and max_tokens, or their sum. The rest is charged when the call ends.',
    ),
    refunds: boolean({
      default: true,
      doc: 'Whether the quota gets back the tokens that a call was charged at admission and did not use.',
    }),
    countsCached: boolean({
      default: true,
      doc: "Whether prompt tokens that are read from the server's prefix cache count towards the quota.",
    }),
    countsRefused: boolean('Whether a call that the quota rejects still uses up a request, if one is left.'),
    status: choice(['429', '503'], 'HTTP status of a rejection, by which proxies and retries in front decide.'),
    retryAfter: byPolicy(
      boolean(
        'Whether a rejection says when the call would pass, as the header retry-after does; true by default with the quota policy.',
      ),
      { quota: true },
    ),
    retryAfterStep: duration(
      '1ms',
      'Resolution of retry-after, to which it is rounded up: 1s for the header of HTTP.',
      { above: 0 },
    ),
  },
  presets,
)

export type Settings = Resolved<typeof parameters>

const mayWait = [{ wait: { not: 0 } }, { policy: 'leaky-bucket', nodelay: false }]
const limitsRequests = { requestsPerMinute: { not: 'unlimited' } }

export const dependsOn: Dependencies<typeof parameters> = {
  rate: [{ policy: rates, period: 'by rate' }, { policy: buckets }],
  burst: { policy: [...rates, 'adaptive', 'gradient2'] },
  burstCounts: { policy: rates },
  period: { policy: [...windows, 'gradient'] },
  wait: { policy: ['token-bucket', ...windows, 'quota'] },
  delay: { policy: 'leaky-bucket', nodelay: false },
  nodelay: { policy: 'leaky-bucket', burst: { not: 0 } },
  perKey: { policy: [...rates, 'quota'] },
  discipline: mayWait,
  guaranteed: { policy: concurrencies },
  target: { policy: 'adaptive' },
  late: { policy: 'adaptive' },
  tolerance: { policy: gradients },
  minLimit: { policy: concurrencies },
  maxLimit: { policy: concurrencies },
  probeEvery: { policy: 'gradient' },
  requestsPerMinute: { policy: 'quota' },
  tokensPerMinute: { policy: 'quota' },
  inputTokensPerMinute: { policy: 'quota' },
  outputTokensPerMinute: { policy: 'quota' },
  requestBurst: limitsRequests,
  reserves: { policy: 'quota' },
  refunds: { policy: 'quota' },
  countsCached: { refunds: true },
  countsRefused: limitsRequests,
  retryAfter: { policy: [...rates, 'quota'] },
  retryAfterStep: { retryAfter: true },
  status: { policy: { not: 'quota' } },
}

export function check({ policy, burst, burstCounts, period, minLimit, maxLimit }: Settings): string | undefined {
  if (burst === Infinity && !policy.endsWith('bucket')) return `burst is unlimited: expected a number with ${policy}.`
  if (burst === 0 && burstCounts === 'all')
    return 'burst is 0, so no call would pass: expected at least 1, or burstCounts: excess.'
  if (policy === 'gradient' && period === undefined) return 'period is by rate: expected a duration with gradient.'
  if (minLimit > maxLimit) return `minLimit is ${minLimit}: expected at most maxLimit, which is ${maxLimit}.`
  return undefined
}
