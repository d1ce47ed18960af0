import type { Law } from '../../../../engine/index.ts'
import type { ArrivalPattern } from '../../../../models/framework/parameters/arrivals/arrival-kinds.ts'
import { counted, duration, exactPerCent, figure, rate } from '../words/amounts.ts'
import { choiceInWords } from '../../../../experiments/study/labels/of-names.ts'

/**
 * The parameters of one part, as its run receives them. boxes.ts adds `isPulled`: whether the autoscaled copies at or
 * behind the part pull their jobs.
 */
export type PartValues = (name: string) => unknown

const number = (own: PartValues, name: string): number => Number(own(name))
const mean = (own: PartValues, name: string): string => duration((own(name) as Law).mean)
const isSet = (own: PartValues, name: string): boolean => Number.isFinite(own(name))

const choices: Readonly<Record<string, string>> = {
  random: 'at random',
  'round-robin': 'round robin',
  'least-loaded': 'least loaded first',
  hash: 'by hash of the key',
  'peak-ewma': 'by recent latency',
}

const measures: Readonly<Record<string, string>> = {
  utilisation: 'busy',
  working: 'CPU',
  cpu: 'CPU',
  queueLength: 'waiting per copy',
  backlog: 'backlog per copy',
}

function arrivals(own: PartValues, what: string): string {
  const pattern = own('rate') as ArrivalPattern
  const pace = number(own, 'pace')
  const peak = pattern.peak().rate
  return peak > pattern.rate || pattern.rates.at(0) !== pattern.rate
    ? `varying, up to ${rate(peak * pace)}`
    : rate(pattern.rate * pace).replace(/^(.*)\//, (_, amount) => `${amount} ${what}${amount === '1' ? '' : 's'}/`)
}

function retry(own: PartValues): string {
  const attempts = number(own, 'attempts')
  if (attempts === 1) return isSet(own, 'timeout') ? `timeout ${duration(number(own, 'timeout'))}` : '1 attempt'
  const tries = attempts === Infinity ? 'unlimited attempts' : `up to ${counted(attempts, 'attempts')}`
  return isSet(own, 'budget') ? `${tries}, ${exactPerCent(number(own, 'budget'))} budget` : tries
}

/** The cores that a copy can use on average. */
export const cpuOf = (own: PartValues): number =>
  own('cpuPeriod') === undefined ? Infinity : Math.min(number(own, 'cpu'), number(own, 'cores'))

/** The work is left out, since each endpoint has its own. */
const service = (own: PartValues, threads = 'threads'): string =>
  cpuOf(own) < Infinity ? `${figure(cpuOf(own))} CPU` : limit(own, threads, 'thread')

function station(own: PartValues): string {
  if (own('cpuPeriod') !== undefined) return service(own, 'servers')
  const servers = number(own, 'servers')
  const most = number(own, 'maxServers')
  if (servers === Infinity) return `${mean(own, 'work')}, no limit`
  const size =
    most > servers && most < Infinity ? `${servers} to ${counted(most, 'servers')}` : counted(servers, 'servers')
  return `${size}, ${mean(own, 'work')}`
}

function cache(own: PartValues): string {
  if (typeof own('hitRatio') === 'number' && isSet(own, 'hitRatio'))
    return `${exactPerCent(number(own, 'hitRatio'))} hits`
  const size = isSet(own, 'size') ? counted(number(own, 'size'), 'keys') : 'all keys'
  const life = own('timeToLive')
  const seconds = typeof life === 'number' ? life : ((life as Law | undefined)?.mean ?? Infinity)
  return seconds < Infinity ? `${size} for ${duration(seconds)}` : size
}

function autoscaler(own: PartValues): string {
  const follows = String(own('follows'))
  const target = number(own, 'target')
  const isShare = follows === 'utilisation' || follows === 'working' || follows === 'cpu'
  return `aims at ${isShare ? exactPerCent(target) : target} ${measures[follows]}`
}

function closedClients(own: PartValues): string {
  const clients = own('number')
  return typeof clients === 'number' ? counted(clients, 'clients') : 'varying number'
}

function rateLimiter(own: PartValues): string {
  if (own('policy') === 'quota') return quota(own)
  if (/bucket|window/.test(String(own('policy'))))
    return isSet(own, 'rate') ? `up to ${rate(number(own, 'rate'))}` : 'no limit'
  return own('minLimit') === own('maxLimit') ? `${limit(own, 'maxLimit', 'call')} at a time` : 'adaptive limit'
}

const limit = (own: PartValues, name: string, noun: string): string =>
  isSet(own, name) ? counted(number(own, name), `${noun}s`) : `unlimited ${noun}s`

/** A kind that is not here is shown by its name alone. */
export const lines: Readonly<Record<string, (own: PartValues) => string>> = {
  'open-clients': (own) => arrivals(own, 'request'),
  sessions: (own) => arrivals(own, 'session'),
  'closed-clients': closedClients,
  agents: (own) => agents(own, () => arrivals(own, 'task')),
  'llm-server': llmServer,
  station,
  service,
  code: (own) => ((own('work') as Law).mean > 0 ? `your code, ${mean(own, 'work')}` : 'your code'),
  retry,
  cache,
  autoscaler,
  balancer: (own) => choices[String(own('policy'))] ?? String(own('policy')).replaceAll('-', ' '),
  batcher: (own) => (isSet(own, 'size') ? `batches of up to ${number(own, 'size')}` : 'batches of any size'),
  bulkhead: (own) => `${limit(own, 'size', 'call')} at a time`,
  'circuit-breaker': (own) =>
    isSet(own, 'opensFor') ? `opens for ${duration(number(own, 'opensFor'))}` : 'stays open',
  fallback: (own) =>
    (own('fallbackOn') as readonly string[]).length > 0 ? 'the next if one fails' : 'does not fall back',
  'fan-out': (own) =>
    `asks ${isSet(own, 'width') ? own('width') : 'all'}${isSet(own, 'needs') ? `, needs ${own('needs')}` : ''}`,
  'health-check': (own) => `every ${duration(number(own, 'every'))}`,
  hedge: (own) => (isSet(own, 'after') ? `again after ${duration(number(own, 'after'))}` : 'asks once'),
  queue: (own) => (own('isPulled') === true ? 'consumers scale' : limit(own, 'consumers', 'consumer')),
  'rate-limiter': rateLimiter,
  remote: (own) =>
    `${mean(own, 'latency')} each way${number(own, 'loss') > 0 ? `, ${exactPerCent(number(own, 'loss'))} loss` : ''}`,
  'replicated-store': (own) =>
    `${counted(number(own, 'replicas'), 'replicas')}, R\u00A0${own('reads')}, W\u00A0${own('writes')}`,
}

/** What matters most in the setting of a part, in a few words; only its kind if the setting is unknown. */
export function settingInWords(kind: string, own: PartValues | undefined): string {
  return (own && lines[kind]?.(own)) ?? kind.replaceAll('-', ' ')
}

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
function quota(own: PartValues): string {
  const set = perMinute.filter(([name]) => Number.isFinite(own(name)))
  const each = set.map(
    ([name, what, short]) => briefly(Number(own(name))) + (set.length === 1 ? ` ${what}/min` : `\u00A0${short}`),
  )
  return each.join(', ') || 'no limit'
}

/** Whether an LLM server can be full. */
export const hasBatchLimit = (own: PartValues): boolean =>
  ['maxSequences', 'maxBatchTokens', 'cacheTokens'].some((name) => own(name) !== Infinity)

/** `Llama 3.1 70B on 4 H100`, `hosted, 50 tokens/s`, `batches of up to 128`. */
function llmServer(own: PartValues): string {
  if (!hasBatchLimit(own))
    return `${own('separatePrefill') === true ? 'hosted' : 'no limit'}, ${figure(1 / Number(own('stepTime')), 2)} tokens/s`
  const like = String(own('like'))
  if (like !== 'none' && like !== 'hosted') return choiceInWords('like', like)
  const most = Math.min(Number(own('maxSequences')), Number(own('maxBatchTokens')))
  return most < Infinity
    ? `batches of up to ${figure(most, 15)}`
    : `KV cache of ${counted(Number(own('cacheTokens')), 'tokens')}`
}

/**
 * `40 agents, 20 turns`.
 * @param arrivals the words for tasks that arrive at a rate
 */
function agents(own: PartValues, arrivals: () => string): string {
  const isOpen = (own('rate') as ArrivalPattern | undefined) !== undefined
  const turns = counted(Math.max(1, Math.round((own('turns') as Law).mean)), 'turns')
  return `${isOpen ? arrivals() : counted(Number(own('agents')), 'agents')}, ${turns}`
}
