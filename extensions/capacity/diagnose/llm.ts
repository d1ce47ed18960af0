import { counted, figure, perCent, quantity } from '../../../analysis/chart/amounts.ts'
import { faultOf, moreCalls } from './causes.ts'
import type { Measured } from './measured.ts'
import { callBars, type Reason } from './reason.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'
import { settingOf } from '../../../models/parts/setting-of.ts'

/** The limits of a quota: the metric of the calls that each rejects, its parameter, and what it counts. */
const quotaLimits = [
  { metric: 'overRequests', key: 'requestsPerMinute', what: 'requests' },
  { metric: 'overTokens', key: 'tokensPerMinute', what: 'tokens' },
  { metric: 'overInputTokens', key: 'inputTokensPerMinute', what: 'input tokens' },
  { metric: 'overOutputTokens', key: 'outputTokensPerMinute', what: 'output tokens' },
] as const

/** The limit of a quota that rejects the most calls; undefined if a part has none that does. */
export function bindingQuota(seen: Measured, part: string): (typeof quotaLimits)[number] | undefined {
  const [limit] = quotaLimits.toSorted((a, b) => seen.metric(part, b.metric) - seen.metric(part, a.metric))
  return seen.metric(part, limit!.metric) > 0 ? limit : undefined
}

/** Why a quota rejects calls; undefined if a part has none that does. */
export function whyOverQuota(seen: Measured, part: string): string | undefined {
  const limit = bindingQuota(seen, part)
  if (limit === undefined) return undefined
  const tooLarge = seen.metric(part, 'tooLarge')
  const never = tooLarge > 0 ? ` ${perCent(tooLarge)} of the calls are larger than a limit, and can never pass.` : ''
  return `They exceed its limit of ${figure(Number(settingOf(seen.p, part, `rate-limiter.${limit.key}`)), 15)} ${limit.what} per minute.${never}`
}

/**
 * Explains a system that meets its objective by its most used quota; undefined unless that is the fullest part.
 * @param busiest the highest utilisation of a part with limited slots
 */
export function whyQuotaHolds(
  seen: Measured,
  parts: readonly string[],
  busiest: number,
  holds: string,
): Reason | undefined {
  const [part] = parts.toSorted((a, b) => seen.metric(b, 'quotaUsed') - seen.metric(a, 'quotaUsed'))
  const used = part === undefined ? 0 : seen.metric(part, 'quotaUsed')
  if (part === undefined || used <= Math.max(busiest, 0.005)) return undefined
  const rejected = seen.rejectedShare(part)
  const wait = seen.metric(part, 'meanWait')
  return {
    part,
    statesRejections: rejected > 0.005,
    headline: `${holds}. ${seen.subject(part)} lets through ${perCent(used)} of its limit per minute.`,
    sentences: [
      used > 1.01 ? 'That cannot last: it draws on the reserve of one minute with which it starts.' : undefined,
      rejected > 0.005 ? `It rejects ${perCent(rejected)} of its calls.` : undefined,
      wait > 0 ? `Calls wait ${quantity(wait, 's')} for it on average.` : undefined,
    ],
    bars: [
      { label: 'Used', value: used, text: perCent(used), isTooMuch: used > 1.01 },
      { label: 'Limit', value: 1, text: perCent(1) },
    ],
  }
}

export const isLlm = (seen: Measured, part: string): boolean => seen.kindOf(part) === 'llm-server'

/** The limit of an LLM server that is used most. Its utilisation is that of the tightest, which may also be the tokens of a step. */
export function bindingLimit(seen: Measured, part: string): keyof typeof llmLimits {
  const sequences = seen.metric(part, 'batchSize') / Number(settingOf(seen.p, part, 'llm-server.maxSequences'))
  // A limit that is derived from a data sheet has no number among the parameters.
  if (Number.isNaN(sequences))
    return (seen.node(part).flow.tightest?.parameter ?? 'cacheTokens') as keyof typeof llmLimits
  const cache = seen.metric(part, 'cacheUsage')
  const isOfSteps = Math.max(sequences, cache) < 0.7 * seen.metric(part, 'utilisation')
  if (isOfSteps && Number(settingOf(seen.p, part, 'llm-server.maxBatchTokens')) < Infinity) return 'maxBatchTokens'
  return sequences >= cache ? 'maxSequences' : 'cacheTokens'
}

function batchInWords(seen: Measured, part: string): string {
  const running = counted(toDigits(seen.metric(part, 'batchSize'), 2), 'requests')
  return `${seen.copies(part) > 1 ? 'Each copy' : 'It'} runs ${running} at a time on average`
}

function timesInWords(seen: Measured, part: string): string | undefined {
  const first = seen.metric(part, 'meanFirstToken')
  const further = seen.metric(part, 'meanPerToken')
  if (first === 0) return undefined
  return `The first token takes ${quantity(first, 's')} on average${further > 0 ? `, and each further one ${quantity(further, 's')}` : ''}.`
}

/** For each limit of an LLM server: what it counts, and what is said when it is reached. */
export const llmLimits = {
  maxSequences: { counts: 'requests in a batch', full: 'its batch is full' },
  maxBatchTokens: { counts: 'tokens in a step', full: 'its steps are full of tokens' },
  cacheTokens: { counts: 'tokens of KV cache', full: 'its KV cache is full' },
}

/** Explains a full LLM server. Its steps take longer as its batch grows, so only a full server shows its capacity. */
export function whyLlmIsFull(seen: Measured, part: string): Reason {
  const arriving = seen.arrivalRate(part)
  const served = seen.throughput(part)
  const isAbove = seen.hasBacklog(part) && arriving > 1.01 * served
  const waiting = Math.round(seen.metric(part, 'queueLength'))
  return {
    part,
    isFull: true,
    coveredParts: [part],
    headline: `${seen.subject(part)} is the bottleneck: ${llmLimits[bindingLimit(seen, part)].full}.`,
    sentences: [
      faultOf(seen, part),
      moreCalls(seen, part),
      `${batchInWords(seen, part)}${waiting > 0 ? `, with ${figure(waiting)} waiting${seen.copies(part) > 1 ? ' in all' : ''}` : ''}.`,
      timesInWords(seen, part),
    ],
    bars: isAbove ? callBars(arriving, 'Calls it handles', served) : busyBars(seen, part),
  }
}

/** Explains an LLM server that is the busiest part of a system that meets its objective. */
export const whyLlmHolds = (seen: Measured, part: string, holds: string): Reason => ({
  part,
  headline: `${holds}. The busiest part, ${seen.name(part)}, is ${perCent(seen.metric(part, 'utilisation'))} full.`,
  sentences: [`${batchInWords(seen, part)}.`, timesInWords(seen, part), moreCalls(seen, part)],
  bars: busyBars(seen, part),
})

/** Explains an LLM server with spare capacity, if the missed objective is about its tokens. */
export const whyLlmIsSlow = (seen: Measured, part: string): Reason => ({
  part,
  headline: `${seen.subject(part)} is too slow, though it is not full.`,
  sentences: [
    faultOf(seen, part),
    `${batchInWords(seen, part)}, and each step waits for all their tokens, those of new prompts included.`,
    timesInWords(seen, part),
  ],
  bars: busyBars(seen, part),
})

function busyBars(seen: Measured, part: string): Reason['bars'] {
  const busy = seen.metric(part, 'utilisation')
  return [
    { label: 'In use', value: busy, text: perCent(busy) },
    { label: 'Full', value: 1, text: perCent(1) },
  ]
}
