// The fields of a request that would change its tokens, its time or the form of its answer, and are not simulated.
import type { Question } from './api.ts'
import { type Fields, fieldsOf, listOf } from './prompt.ts'

/** @source the types of the requests in openai 6.49 and @anthropic-ai/sdk 1.25; the last two are of vLLM */
const fields =
  `audio background compaction context_management conversation echo functions logprobs mcp_servers moderation
  prediction suffix top_logprobs web_search_options ignore_eos min_tokens`.split(/\s+/)

/** The types of the tools that the provider runs during a request. */
const hostedTool = /^(web_|file_search|code_|image_generation|mcp|tool_search|programmatic_|advisor)/

const isSet = (value: unknown): boolean => (Array.isArray(value) ? value.length > 0 : Boolean(value))

/** The unsupported fields and tools that a request uses, each as a phrase for a message. */
export function unsupportedIn(request: Fields, { needsTool, tools }: Question): string[] {
  const { prompt, best_of: bestOf, n, include } = request
  const types = listOf(request['tools']).map((tool) => String(fieldsOf(tool)['type']))
  return [
    ...fields.filter((name) => isSet(request[name])).map((name) => `"${name}"`),
    fieldsOf(prompt)['id'] !== undefined && 'a stored "prompt"',
    listOf(prompt).length > 1 && typeof listOf(prompt)[0] !== 'number' && 'several texts in "prompt"',
    Number(bestOf) > Number(n ?? 1) && '"best_of"',
    listOf(include).includes('message.output_text.logprobs') && 'logprobs in "include"',
    ...types.filter((type) => hostedTool.test(type)).map((type) => `the provider's tool "${type}"`),
    needsTool && tools?.length === 0 && 'a "tool_choice" that leaves no function to call',
  ].filter((one) => typeof one === 'string')
}
