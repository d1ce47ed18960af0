import type { Resolved } from '../../framework/model/declaration.ts'
import { orWord, type Parameter } from '../../framework/parameters/parameter.ts'
import { withPresets } from '../../framework/systems/parts/presets.ts'
import { boolean, choice, count } from '../../framework/model/definition.ts'
import { tokenLaw } from '../../algorithms/clients/prompting.ts'
import { type DataSheet, derive, type Derived, derivedNames, sheetParameters, sheetProblem } from './data-sheet.ts'
import { derivedWord, measuredServers, presets } from './presets.ts'
import { stepParameters } from './step-time.ts'

const limit = { unlimited: true } as const

const ofServer = {
  maxSequences: count(128, 'sequences', 'Maximum number of requests that run at a time (max_num_seqs).', limit),
  maxBatchTokens: count(2048, 'tokens', 'Maximum number of tokens in one step (max_num_batched_tokens).', limit),
  chunkedPrefill: boolean({
    default: true,
    doc: 'Whether prompts are split into chunks that share steps with generating sequences; otherwise whole prompts go first, and generation pauses.',
  }),
  asyncScheduling: boolean({
    default: true,
    doc: 'Whether a step is planned while the one before it runs (async_scheduling), so that a new request joins a busy server one step later.',
  }),
  separatePrefill: boolean(
    'Whether each prompt is processed on other hardware, without delaying any other request, as a hosted API appears to its users.',
  ),
  cacheTokens: count(
    'unlimited',
    'tokens',
    'Size of the KV cache, which holds the prompts and answers of the running requests; when it is full, requests wait or are preempted.',
    { min: 2 },
  ),
  prefixCaching: boolean({
    default: true,
    doc: 'Whether the start of a prompt is reused if it is still in the KV cache (enable_prefix_caching).',
  }),
  providerCaching: boolean({
    default: true,
    doc: "Whether requests of your code reuse a prefix only by their provider's rules: up to a cache_control of Anthropic, and from 1024 tokens at OpenAI.",
  }),
  maxContext: count(
    'unlimited',
    'tokens',
    'Maximum length of prompt and answer together (max_model_len): a longer prompt fails, and a longer answer is cut off.',
    { min: 2 },
  ),
  queueLimit: count('unlimited', 'requests', 'Maximum number of waiting requests; further requests are rejected.', {
    min: 0,
  }),
  discipline: choice(['fifo', 'priority'], 'Queue discipline: the order in which waiting requests are admitted.'),
  promptTokens: tokenLaw('500', 'Length of the prompt, for requests whose clients do not state it.', 1),
  outputTokens: tokenLaw('250', 'Length of the answer, for requests whose clients do not state it.', 1),
  ...stepParameters,
}

const derivable = Object.fromEntries(
  derivedNames.map((name) => [name, { ...orWord(derivedWord, ofServer[name]), default: ofServer[name].default }]),
) as Record<keyof Derived, Parameter<number | undefined>>

export const parameters = withPresets({ ...ofServer, ...derivable, ...sheetParameters }, presets)

type Given = Resolved<typeof parameters>

/** The name of the first data-sheet parameter that differs from its default, if any. */
const firstFigure = (p: Given): string | undefined =>
  Object.entries(sheetParameters).find(([name, one]) => p[name as keyof Given] !== one.resolve(one.default))?.[0]

export function check(p: Given): string | undefined {
  if (p.like === 'vllm') return firstFigure(p) && sheetProblem(p)
  const name = firstFigure(p) ?? derivedNames.find((one) => p[one] === undefined)
  return name && `${name} needs like: vllm, which derives the speeds from a whole data sheet; like is ${p.like}.`
}

/** The parameters of an LLM server, with numbers for those that are derived. */
export type Settings = Given & Derived

/** @param p that `check` accepts */
export function settingsOf(p: Given): Settings {
  if (p.like !== 'vllm') return p as Settings
  const derived = derive(firstFigure(p) ? (p as DataSheet) : measuredServers['llama-3.1-70b-4xh100'].sheet)
  return { ...p, ...(Object.fromEntries(derivedNames.map((name) => [name, p[name] ?? derived[name]])) as Derived) }
}

/** The longest sequence that can ever run, tokens. */
export const longestContext = (p: Settings): number => Math.min(p.maxContext, p.cacheTokens)

/** The largest number of requests that run at a time: each takes a token of every step. */
export const mostSequences = (p: Settings): number => Math.min(p.maxSequences, p.maxBatchTokens)
