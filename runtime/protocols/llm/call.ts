import { sharedBy } from '../../../models/systems/calls/seen.ts'
import type { HttpApi, HttpCall } from '../../network/http-call.ts'
import { type HttpRequest, plainResponse } from '../../network/message.ts'
import { leadsToModel } from '../../network/models.ts'
import type { Api } from './api.ts'
import { chat, completions } from './chat.ts'
import { embeddings } from './embeddings.ts'
import { atOnce, Exchange } from './exchange.ts'
import { Memory } from './memory.ts'
import { countTokens, messages } from './messages.ts'
import { type Fields, fieldsOf } from './prompt.ts'
import { responses } from './responses.ts'

const apis: readonly Api[] = [chat, responses, messages, completions, embeddings, countTokens]

/** @returns nothing unless it is JSON that names a model; Azure has that in the path */
function bodyOf({ path, body }: HttpRequest): Fields | undefined {
  try {
    const fields = fieldsOf(JSON.parse(body.toString()))
    return typeof fields['model'] === 'string' || path.includes('/deployments/') ? fields : undefined
  } catch {
    return undefined
  }
}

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
  if (typeof maxOutput !== 'number' || maxOutput < 1 || Math.floor(maxOutput) !== maxOutput)
    return refuse(`Invalid maximum of output tokens: expected an integer >= 1, but got ${JSON.stringify(maxOutput)}.`)
  return new Exchange({ outgoing, service, request, done, api, body, question, memory, maxOutput })
}
