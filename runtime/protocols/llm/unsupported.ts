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

/** The first such field, in words. */
export function unsupportedIn(request: Fields, { needsTool, tools }: Question): string | undefined {
  const { prompt, best_of: bestOf, n, include } = request
  const field = fields.find((name) => isSet(request[name]))
  if (field !== undefined) return `"${field}"`
  if (fieldsOf(prompt)['id'] !== undefined) return 'a stored "prompt"'
  if (listOf(prompt).length > 1 && typeof listOf(prompt)[0] !== 'number') return 'several texts in "prompt"'
  if (Number(bestOf) > Number(n ?? 1)) return '"best_of"'
  if (listOf(include).includes('message.output_text.logprobs')) return 'logprobs in "include"'
  const types = listOf(request['tools']).map((tool) => String(fieldsOf(tool)['type']))
  const hosted = types.find((type) => hostedTool.test(type))
  if (hosted !== undefined) return `the provider's tool "${hosted}"`
  return needsTool && tools?.length === 0 ? 'a "tool_choice" that leaves no function to call' : undefined
}
