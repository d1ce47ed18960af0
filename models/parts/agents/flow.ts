import type { Law } from '../../../engine/index.ts'
import type { Flow, MeanTokens } from '../../contract/model/load.ts'
import type { Settings } from './parameters.ts'

/** Whether the agents stop after a number of tasks. */
export const stops = ({ rate, tasks }: Settings): boolean => rate === undefined && tasks < Infinity

const meanOf = ({ mean }: Law, least: number): number => Math.max(least, mean)

/** The flow of agents, in turns. It leaves out the calls that compact a context. */
export function flow(p: Settings): Flow {
  const turns = meanOf(p.turns, 1)
  const toolCalls = meanOf(p.toolCalls, 0)
  /** Fraction of the turns that tool calls follow. */
  const goOn = (turns - 1) / turns
  const toModel = { calls: meanOf(p.parallelCalls, 1), tokens: meanTokens(p) }
  const common: Flow = { sends: (place) => (place === 0 ? toModel : { calls: goOn * toolCalls }) }
  if (p.rate !== undefined) {
    const session = { requests: turns, think: Math.min(1, toolCalls) * p.toolTime.mean }
    return { ...common, begins: p.pace * p.rate.rate * turns, pattern: p.rate.times(p.pace), session }
  }
  // A fixed amount of work has no steady state, and overloads nothing for long.
  if (stops(p)) return common
  const think = goOn * Math.min(1, toolCalls) * p.toolTime.mean + p.think.mean / turns
  return { ...common, clients: { number: p.agents, think, multiply: true } }
}

/**
 * The tokens of a mean call. A task of n turns has n (n - 1) / 2 earlier turns in all its prompts together, so a call has
 * E[n (n - 1)] / (2 E[n]) of them. With compaction, the context stays between its compacted length and the limit.
 */
export function meanTokens(p: Settings): MeanTokens {
  const turns = meanOf(p.turns, 1)
  const first = meanOf(p.promptTokens, 1)
  const output = Math.min(p.maxOutputTokens, meanOf(p.outputTokens, 1))
  const growth = meanOf(p.parallelCalls, 1) * output + meanOf(p.toolCalls, 0) * meanOf(p.toolTokens, 0)
  const spread = Number.isFinite(p.turns.variance) ? p.turns.variance : 0
  const earlier = (spread / turns + turns - 1) / 2
  const prompt = Math.min(first + earlier * growth, Math.max(first, (first + p.summaryTokens.mean + p.compactAt) / 2))
  // New to a prefix cache are the first prompt after its shared start, and later what a turn adds besides one answer.
  const fresh = (first - p.prefixTokens + (turns - 1) * (growth - output)) / turns
  const shared = Math.max(0, prompt - fresh)
  return { prompt, output, shared, history: Math.max(0, shared - p.prefixTokens) }
}
