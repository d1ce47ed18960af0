import type { Failure } from '../../../../models/framework/systems/calls/service.ts'
import type { Allowance, QuotaLimit, QuotaState, Tokens } from '../../../../models/framework/systems/calls/tokens.ts'
import { retryFields, roundedUp, statusOf } from '../../network/http-call.ts'
import type { Fields } from './prompt.ts'

/** The response to a request that has failed. */
export interface Refusal {
  readonly status: number
  readonly body: Fields
  readonly fields?: Readonly<Record<string, string>>
}

/** How a provider reports errors and rate limits. */
export interface Provider {
  failed(failure: Failure, quota: QuotaState | undefined): Refusal
  /** @param most tokens of the model's context */
  tooLong(asked: Tokens, most: number): Refusal
  invalid(message: string): Refusal
  /**
   * The header fields about a quota.
   * @param now ms since 1970
   */
  fieldsOf(quota: QuotaState, now: number): Record<string, string>
}

const messages: Readonly<Record<number, string>> = { 429: 'Rate limit reached', 503: 'Overloaded', 504: 'Timed out' }
const limitNames: Readonly<Record<QuotaLimit, string>> = {
  requests: 'requests',
  tokens: 'tokens',
  inputTokens: 'input-tokens',
  outputTokens: 'output-tokens',
}

function messageOf(failure: Failure, quota: QuotaState | undefined): string {
  const { exceeded, requested = 0, limits } = quota ?? {}
  if (failure.reason !== 'limited' || exceeded === undefined)
    return `${messages[statusOf(failure)] ?? 'Internal error'} at ${failure.part}.`
  const limit = limits?.[exceeded]?.limit ?? Infinity
  const what = `${limitNames[exceeded].replace('-', ' ')} per min: Limit ${limit}, Requested ${requested}`
  return `${requested > limit ? 'Request too large' : messages[429]} at ${failure.part} on ${what}.`
}

const askedOf = ({ prompt, maxOutput }: Tokens): string =>
  maxOutput < Infinity && maxOutput > 0 ? `${prompt} + ${maxOutput}` : String(prompt)

/**
 * @param nameOf the name of a field
 * @param timeOf the value for the seconds until a limit is full again
 */
function quotaFields(
  { limits }: QuotaState,
  nameOf: (limit: string, figure: string) => string,
  timeOf: (reset: number) => string,
): Record<string, string> {
  const fields: Record<string, string> = {}
  for (const [key, { limit, remaining, reset }] of Object.entries(limits)) {
    const name = limitNames[key as QuotaLimit]
    fields[nameOf(name, 'limit')] = String(limit)
    fields[nameOf(name, 'remaining')] = String(Math.max(0, Math.floor(remaining)))
    fields[nameOf(name, 'reset')] = timeOf(reset)
  }
  return fields
}

/** `20ms`, `1.5s`, `6m0s`. */
function durationOf(seconds: number): string {
  const ms = roundedUp(1000 * seconds)
  if (ms > 0 && ms < 1000) return `${ms}ms`
  return `${ms < 60_000 ? '' : `${Math.floor(ms / 60_000)}m`}${(ms % 60_000) / 1000}s`
}

const openaiError = (message: string, type: string, code: string | null): Fields => ({
  error: { message, type, param: null, code },
})

/** @source OpenAI API reference, "Error codes" and "Rate limits" */
export const openai: Provider = {
  failed: (failure, quota) => ({
    status: statusOf(failure),
    body:
      failure.reason === 'limited'
        ? openaiError(
            messageOf(failure, quota),
            (quota?.exceeded ?? 'requests') === 'requests' ? 'requests' : 'tokens',
            'rate_limit_exceeded',
          )
        : openaiError(messageOf(failure, quota), 'server_error', null),
    fields: retryFields(failure),
  }),
  tooLong: (asked, most) => ({
    status: 400,
    body: openaiError(
      `This model's maximum context length is ${most} tokens. However, your messages resulted in ${askedOf(asked)} tokens.`,
      'invalid_request_error',
      'context_length_exceeded',
    ),
  }),
  invalid: (message) => ({ status: 400, body: openaiError(message, 'invalid_request_error', null) }),
  fieldsOf: (quota) => quotaFields(quota, (limit, figure) => `x-ratelimit-${figure}-${limit}`, durationOf),
}

const anthropicTypes: Readonly<Record<number, string>> = {
  400: 'invalid_request_error',
  429: 'rate_limit_error',
  504: 'timeout_error',
  529: 'overloaded_error',
}

const anthropicError = (status: number, message: string): Refusal => ({
  status,
  body: { type: 'error', error: { type: anthropicTypes[status] ?? 'api_error', message } },
})

/** Anthropic rounds the remaining tokens to thousands. Without a limit on all tokens, it reports the sum of input and output. */
function anthropicLimits({ limits: { requests, ...ofTokens } }: QuotaState): QuotaState {
  const both = Object.values(ofTokens)
  const sum = (figure: keyof Allowance): number => both.reduce((total, one) => total + one[figure], 0)
  const reset = both.reduce((latest, one) => Math.max(latest, one.reset), 0)
  const all = { tokens: { limit: sum('limit'), remaining: sum('remaining'), reset }, ...ofTokens }
  const rounded = (both.length === 0 ? [] : Object.entries(all)).map(([name, one]) => [
    name,
    { ...one, remaining: Math.min(one.limit, 1000 * Math.round(one.remaining / 1000)) },
  ])
  return { limits: { ...(requests && { requests }), ...Object.fromEntries(rounded) } }
}

/** @source Claude API reference, "Errors" and "Rate limits", which has `retry-after` in seconds only */
export const anthropic: Provider = {
  failed(failure, quota) {
    const status = statusOf(failure)
    const { 'retry-after-ms': _, ...fields } = retryFields(failure)
    return { ...anthropicError(status === 503 ? 529 : status, messageOf(failure, quota)), fields }
  },
  tooLong: (asked, most) => anthropicError(400, `prompt is too long: ${askedOf(asked)} tokens > ${most} maximum`),
  invalid: (message) => anthropicError(400, message),
  fieldsOf: (quota, now) =>
    quotaFields(
      anthropicLimits(quota),
      (limit, figure) => `anthropic-ratelimit-${limit}-${figure}`,
      (reset) => new Date(1000 * roundedUp(now / 1000 + reset)).toISOString().replace('.000', ''),
    ),
}
