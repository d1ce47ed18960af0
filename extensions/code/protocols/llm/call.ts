/**
 * The HTTP APIs of OpenAI and Anthropic. This file recognises a request and picks its `Api` (api.ts): chat.ts,
 * responses.ts or messages.ts. The `Api` reads the request into a `Prompt` (prompt.ts), which keeps only lengths and
 * hashes. exchange.ts sends the job, and writes or streams the answer as the server generates tokens. draft.ts makes
 * its text, and providers.ts the errors and rate-limit headers. caching.ts has the providers' rules for their prompt
 * caches, and memory.ts keeps what later requests refer to. unsupported.ts finds the fields that are not simulated,
 * which give a warning.
 *
 * No language model runs: an answer is what `respond` declares, or filler. Tokens are estimated from characters.
 * @module
 */
import { sharedBy } from '../../../../models/framework/systems/calls/seen.ts'
import type { HttpApi, HttpCall } from '../../network/http-call.ts'
import { type HttpRequest, keyOf, plainResponse } from '../../network/message.ts'
import { leadsToModel } from '../../network/hosts.ts'
import type { Api } from './api.ts'
import { claudeRules, openaiRules, PromptCache } from './caching.ts'
import { chat, completions, inputsOf, promptOf } from './chat.ts'
import { atOnce, Exchange } from './exchange.ts'
import { Memory } from './memory.ts'
import { countTokens, messages } from './messages.ts'
import { type Fields, fieldsOf } from './prompt.ts'
import { responses } from './responses.ts'
import { mixed } from './draft.ts'
import { openai } from './providers.ts'

/** The dimensions of text-embedding-3-small. */
const usualDimensions = 1536
const mostDimensions = 16_384
/** The most that OpenAI gives. */
const mostChoices = 128

/** A vector of length 1 that depends only on the input. Those of different inputs are nearly orthogonal. */
function vectorOf(input: unknown, dimensions: number): Float32Array {
  const seed = keyOf(String(input))
  const size = 1 / Math.sqrt(dimensions)
  const vector = new Float32Array(dimensions)
  for (let i = 0; i < dimensions; i++) vector[i] = mixed(seed, i) & 1 ? size : -size
  return vector
}

const embeddings: Api = {
  path: '/embeddings',
  provider: openai,
  work: 'reads',
  read: ({ model, input }) => (input === undefined ? undefined : { prompt: promptOf(model, input) }),
  write({ request: { model, input, dimensions, encoding_format: format }, prompt }) {
    const length = Number(dimensions) >= 1 ? Math.min(Math.floor(Number(dimensions)), mostDimensions) : usualDimensions
    const data = inputsOf(input).map((one, index) => {
      const vector = vectorOf(one, length)
      const embedding = format === 'base64' ? Buffer.from(vector.buffer).toString('base64') : Array.from(vector)
      return { object: 'embedding', index, embedding }
    })
    return { object: 'list', data, model, usage: { prompt_tokens: prompt, total_tokens: prompt } }
  },
}

const apis: readonly Api[] = [chat, responses, messages, completions, embeddings, countTokens]

/** @returns nothing unless it is JSON that names a model or a stored prompt; Azure has the model in the path */
function bodyOf({ path, body }: HttpRequest): Fields | undefined {
  try {
    const fields = fieldsOf(JSON.parse(body.toString()))
    return typeof (fields['model'] ?? fieldsOf(fields['prompt'])['id']) === 'string' || path.includes('/deployments/')
      ? fields
      : undefined
  } catch {
    return undefined
  }
}

const isCount = (value: unknown, least: number): value is number =>
  typeof value === 'number' && value >= least && Math.floor(value) === value

/** The APIs of OpenAI and Anthropic, which are known by the end of the path and the form of the body, at any host. */
export const languageModels: HttpApi = (outgoing, service, request, done) => {
  if (request.method !== 'POST') return undefined
  const [path] = request.path.split('?', 1)
  const { host } = outgoing.hosts
  // The Agents SDK of OpenAI sends its traces to the host of the model.
  if (path === '/v1/traces/ingest' && leadsToModel(service)) return atOnce(host, () => done(plainResponse({})))
  const api = apis.find((one) => path!.endsWith(one.path))
  const body = api && bodyOf(request)
  if (api === undefined || body === undefined) return undefined
  const memory = sharedBy(host.sim, 'code.llm', () => new Memory(host.sim))
  const question = api.read(body, memory.stored)
  if (question === undefined) return undefined
  const refuse = (message: string): HttpCall => {
    const refusal = api.provider.invalid(message)
    return atOnce(host, () => done(plainResponse(refusal.body, refusal.status)))
  }
  if (typeof question === 'string') return refuse(question)
  const maxOutput = question.maxOutput ?? Infinity
  // With no tokens, a request to Anthropic only fills the prompt cache.
  const least = api === messages && body['stream'] !== true ? 0 : 1
  if (!isCount(maxOutput, least))
    return refuse(
      `Invalid maximum of output tokens: expected an integer >= ${least}, but got ${JSON.stringify(maxOutput)}.`,
    )
  const choices = question.choices ?? 1
  if (!isCount(choices, 1) || choices > mostChoices)
    return refuse(`Invalid 'n': expected an integer from 1 to ${mostChoices}, but got ${JSON.stringify(choices)}.`)
  // Gateways offer Claude through the API of OpenAI.
  const isClaude = api.provider !== openai || String(body['model']).includes('claude')
  const rules = (isClaude ? claudeRules : openaiRules)(body, question.prompt)
  if (typeof rules === 'string') return refuse(rules)
  const cache = new PromptCache(memory.cacheEntries, question.prompt, rules)
  return new Exchange({ outgoing, service, request, done, api, body, question, memory, maxOutput, choices, cache })
}
