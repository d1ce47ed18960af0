import type { Law, RandomStream, Simulation } from '../../../engine/index.ts'
import { orWord } from '../../framework/parameters/parameter.ts'
import type { Flow } from '../../framework/model/load.ts'
import type { Segment, Tokens } from '../../framework/systems/calls/tokens.ts'
import { count, law, type Parameter, type Resolved } from '../../framework/model/definition.ts'

/** Far more than any model takes. The search for enough copies of a server grows with the length of a request. */
const mostTokens = 100_000_000

/**
 * A distribution of a number of tokens.
 * @param least its smallest mean
 */
export function tokenLaw(value: string, doc: string, least = 0): Parameter<Law> {
  // Undefined where the parameter also accepts a word.
  const problem = (given: Law | undefined, name: string): string | undefined =>
    given === undefined || (given.mean >= least && given.mean <= mostTokens)
      ? undefined
      : `${name} has a mean of ${given.mean}: expected a mean from ${least} to 100 million tokens.`
  return { ...law({ default: value, unit: 'tokens', doc }), problem }
}

/** Draws a whole number that is at least `least`. */
export const drawWhole = (from: Law, stream: RandomStream, least: number): number =>
  Math.max(least, Math.round(from.sample(stream)))

/** What requests ask of a large language model. */
export const tokenParameters = {
  promptTokens: orWord(
    'none',
    tokenLaw('deterministic(1)', 'Length of the prompt of a request to an LLM; none: requests state no tokens.'),
  ),
  outputTokens: orWord(
    'none',
    tokenLaw('deterministic(1)', 'Length of the answer of an LLM; none: the server draws it.'),
  ),
  prefixTokens: count(
    0,
    'tokens',
    'Start of the prompt that all requests with the same key share, such as a system prompt.',
  ),
  maxOutputTokens: count('unlimited', 'tokens', 'The max_tokens of a request: an LLM cuts its answer there.'),
}

const hasPrompt = { promptTokens: { not: 'none' } } as const

/** For `dependsOn`: a request without a prompt states no other tokens either. */
export const needPrompt = { outputTokens: hasPrompt, prefixTokens: hasPrompt, maxOutputTokens: hasPrompt }

/** For `looksAt`: the key of a request says which prefix it has. */
export const keyOfPrefix = (p: Resolved<typeof tokenParameters>): { key?: true } =>
  p.prefixTokens > 0 ? { key: true } : {}

/** For `flow`: the mean tokens of the requests. */
export function tokensSent(p: Resolved<typeof tokenParameters>): Pick<Flow, 'sends'> {
  if (p.promptTokens === undefined) return {}
  const prompt = Math.max(1, p.promptTokens.mean)
  const output = p.outputTokens && Math.min(p.maxOutputTokens, Math.max(1, p.outputTokens.mean))
  return { sends: () => ({ tokens: { prompt, output, shared: Math.min(prompt, p.prefixTokens) } }) }
}

const noPrefix: readonly Segment[] = []

/**
 * Returns a function that draws the tokens of a request with a given key; undefined if requests state none.
 * @param name of the clients
 */
export function tokenDrawer(
  sim: Simulation,
  name: string,
  { promptTokens, outputTokens, prefixTokens, maxOutputTokens }: Resolved<typeof tokenParameters>,
): ((key: number) => Tokens) | undefined {
  if (promptTokens === undefined) return undefined
  const prompts = sim.stream(`${name}.prompts`)
  const outputs = sim.stream(`${name}.outputs`)
  return (key) => {
    const prompt = drawWhole(promptTokens, prompts, 1)
    return {
      prompt,
      output: outputTokens && drawWhole(outputTokens, outputs, 1),
      maxOutput: maxOutputTokens,
      prefix: prefixTokens > 0 ? [{ id: key, tokens: Math.min(prefixTokens, prompt) }] : noPrefix,
      usage: undefined,
    }
  }
}
