import type { Counter, Simulation, TimeWeighted } from '../../../engine/index.ts'
import { largest } from '../../framework/values/extremes.ts'
import { meanCount, observations } from '../../framework/systems/calls/seen.ts'
import type { QuotaLimit } from '../../framework/systems/calls/tokens.ts'
import { quotaLimits } from './quota.ts'

export const metrics = {
  calls: { unit: '1/s', best: 'none', doc: 'Incoming calls per second.' },
  passed: { unit: '1/s', best: 'none', doc: 'Calls admitted per second.' },
  refused: { unit: '1', kind: 'share', best: 'smallest', doc: 'Fraction of calls that the limiter rejects.' },
  meanWait: { unit: 's', doc: 'Mean time that the limiter delays an admitted call.' },
  lateAnswers: {
    unit: '1',
    kind: 'share',
    best: 'smallest',
    doc: 'Fraction of admitted calls that failed or missed the latency target (adaptive).',
  },
  meanLimit: {
    unit: 'calls',
    best: 'none',
    doc: 'Time-average concurrency limit of one copy (adaptive and gradient policies).',
  },
  overRequests: {
    unit: '1',
    kind: 'share',
    best: 'smallest',
    doc: 'Fraction of calls rejected because of requestsPerMinute (quota).',
  },
  overTokens: {
    unit: '1',
    kind: 'share',
    best: 'smallest',
    doc: 'Fraction of calls rejected because of tokensPerMinute (quota).',
  },
  overInputTokens: {
    unit: '1',
    kind: 'share',
    best: 'smallest',
    doc: 'Fraction of calls rejected because of inputTokensPerMinute (quota).',
  },
  overOutputTokens: {
    unit: '1',
    kind: 'share',
    best: 'smallest',
    doc: 'Fraction of calls rejected because of outputTokensPerMinute (quota).',
  },
  tooLarge: {
    unit: '1',
    kind: 'share',
    best: 'smallest',
    doc: 'Fraction of calls that can never pass, because they are larger than a limit (quota).',
  },
  tokenRate: { unit: '1/s', best: 'none', doc: 'Input and output tokens counted per second (quota).' },
  quotaUsed: {
    unit: '1',
    kind: 'utilisation',
    best: 'none',
    doc: 'Fraction used of the limit per minute that is used most (quota, without perKey).',
  },
} as const

/** The statistics of the quota policy. */
export interface QuotaSeen {
  /** Rejected calls, by the limit that would hold them back longest. */
  readonly over: Record<QuotaLimit, Counter>
  readonly tooLarge: Counter
  readonly tokens: Counter
  /** What was charged to each limit, in seconds of its refill. */
  readonly used: Record<QuotaLimit, Counter>
  /** Number of quotas, over the present copies and their classes; 0 with one for each key. */
  readonly quotas: TimeWeighted
}

function quotaStatistics(sim: Simulation, name: string): QuotaSeen {
  const counters = (what: string): Record<QuotaLimit, Counter> =>
    Object.fromEntries(
      quotaLimits.map((limit) => [limit, sim.counter(`${name}.${what} ${limit}`)]),
    ) as QuotaSeen['over']
  const tooLarge = sim.counter(`${name}.too large`)
  const tokens = sim.counter(`${name}.tokens`)
  return {
    over: counters('over'),
    tooLarge,
    tokens,
    used: counters('used'),
    quotas: sim.timeWeighted(`${name}.quotas`),
  }
}

const shareOfCalls = (
  some: Counter | undefined,
  { through, turnedAway }: Record<'through' | 'turnedAway', Counter>,
): number => (some?.count ?? NaN) / (through.count + turnedAway.count)

/** The statistics of a limiter, or of one class of requests in it. */
export const observe = observations(
  (sim, name) => ({
    made: sim.counter(`${name}.calls`),
    through: sim.counter(`${name}.passed`),
    turnedAway: sim.counter(`${name}.refused`),
    answers: sim.counter(`${name}.answers`),
    late: sim.counter(`${name}.late`),
    wait: sim.tally(`${name}.wait`),
    /** The concurrency limit of each copy, 0 after its removal; and the number of copies that are present. */
    limits: [] as TimeWeighted[],
    present: sim.timeWeighted(`${name}.present`),
    /** Undefined under the other policies. */
    ofQuota: undefined as QuotaSeen | undefined,
    /** The statistics of the quota policy, made at the first call. */
    quota(): QuotaSeen {
      return (this.ofQuota ??= quotaStatistics(sim, name))
    },
  }),
  {
    calls: ({ made }) => made.rate,
    passed: ({ through }) => through.rate,
    refused: (seen) => shareOfCalls(seen.turnedAway, seen),
    meanWait: ({ wait }) => wait.mean,
    lateAnswers: ({ late, answers }) => late.count / answers.count,
    meanLimit: ({ limits, present }) =>
      limits.length === 0
        ? NaN
        : limits.reduce((sum, { averagedIntegral }) => sum + averagedIntegral, 0) / present.averagedIntegral,
    overRequests: (seen) => shareOfCalls(seen.ofQuota?.over.requests, seen),
    overTokens: (seen) => shareOfCalls(seen.ofQuota?.over.tokens, seen),
    overInputTokens: (seen) => shareOfCalls(seen.ofQuota?.over.inputTokens, seen),
    overOutputTokens: (seen) => shareOfCalls(seen.ofQuota?.over.outputTokens, seen),
    tooLarge: (seen) => shareOfCalls(seen.ofQuota?.tooLarge, seen),
    tokenRate: ({ ofQuota }) => ofQuota?.tokens.rate ?? NaN,
    quotaUsed: ({ ofQuota }) =>
      ofQuota === undefined || ofQuota.quotas.max === 0
        ? NaN
        : largest(quotaLimits.map((limit) => ofQuota.used[limit].rate)) / meanCount(ofQuota.quotas),
  },
)

export type Seen = ReturnType<typeof observe>
