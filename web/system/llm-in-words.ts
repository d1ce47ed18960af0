import type { Law } from '../../engine/index.ts'
import type { ArrivalPattern } from '../../models/contract/arrivals/arrival-kinds.ts'
import { counted, figure } from '../words/amounts.ts'
import { choiceInWords } from '../words/of-names.ts'
import type { Own } from './own.ts'

/** The limits of a quota: what each counts, and its abbreviation at the providers. */
const perMinute = [
  ['tokensPerMinute', 'tokens', 'TPM'],
  ['inputTokensPerMinute', 'input tokens', 'ITPM'],
  ['outputTokensPerMinute', 'output tokens', 'OTPM'],
  ['requestsPerMinute', 'requests', 'RPM'],
] as const

const briefly = (limit: number): string =>
  limit >= 1e6 ? `${figure(limit / 1e6)}M` : limit >= 1e4 ? `${figure(limit / 1e3)}k` : figure(limit, 4)

/** `450k tokens/min`; of several limits, `450k TPM, 500 RPM`. */
export function quota(own: Own): string {
  const set = perMinute.filter(([name]) => Number.isFinite(own(name)))
  const each = set.map(
    ([name, what, short]) => briefly(Number(own(name))) + (set.length === 1 ? ` ${what}/min` : `\u00A0${short}`),
  )
  return each.join(', ') || 'no limit'
}

/** Whether an LLM server can be full. */
export const hasBatchLimit = (own: Own): boolean =>
  ['maxSequences', 'maxBatchTokens', 'cacheTokens'].some((name) => Number.isFinite(own(name)))

/** `Llama 3.1 70B on 4 H100`, `hosted, 50 tokens/s`, `batches of up to 128`. */
export function llmServer(own: Own): string {
  if (!hasBatchLimit(own))
    return `${own('separatePrefill') === true ? 'hosted' : 'no limit'}, ${figure(1 / Number(own('stepTime')), 2)} tokens/s`
  const like = String(own('like'))
  if (like !== 'none' && like !== 'hosted') return choiceInWords('like', like)
  const most = Math.min(Number(own('maxSequences')), Number(own('maxBatchTokens')))
  return most < Infinity
    ? `batches of up to ${figure(most, 15)}`
    : `KV cache of ${counted(Number(own('cacheTokens')), 'tokens')}`
}

/** `40 agents, 20 turns`. @param arrivals the words for tasks that arrive at a rate */
export function agents(own: Own, arrivals: () => string): string {
  const isOpen = (own('rate') as ArrivalPattern | undefined) !== undefined
  const turns = counted(Math.max(1, Math.round((own('turns') as Law).mean)), 'turns')
  return `${isOpen ? arrivals() : counted(Number(own('agents')), 'agents')}, ${turns}`
}
