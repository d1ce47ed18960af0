// The chat completions and the older completions of OpenAI, which vLLM and most other servers also have.
import {
  type Answer,
  type Api,
  data,
  type Events,
  type Heading,
  openaiChoiceOf,
  schemaOf,
  type ToolCall,
  writtenIn,
} from './api.ts'
import { fieldsOf, listOf, Prompt } from './prompt.ts'
import { openai } from './providers.ts'

function usageOf(answer: Answer): object {
  const { request, prompt, cached } = answer
  const output = answer.output * Number(request['n'] ?? 1)
  return {
    prompt_tokens: prompt,
    completion_tokens: output,
    total_tokens: prompt + output,
    prompt_tokens_details: { cached_tokens: cached, cache_write_tokens: writtenIn(answer) },
    completion_tokens_details: { reasoning_tokens: 0 },
  }
}

const reasonOf = ({ isCut, toolCalls }: Answer): string =>
  isCut ? 'length' : toolCalls.length > 0 ? 'tool_calls' : 'stop'

const callOf = ({ id, name, arguments: given }: ToolCall): object => ({
  id: `call_${id}`,
  type: 'function',
  function: { name, arguments: given },
})

/**
 * A response or a chunk.
 * @param choice is given as often as the request asks
 */
function envelope({ id, created, request }: Heading, object: string, choice?: object, usage?: object): object {
  const length = choice === undefined ? 0 : Number(request['n'] ?? 1)
  const choices = []
  for (let index = 0; index < length; index++) choices.push({ index, logprobs: null, finish_reason: null, ...choice })
  const prefix = object === 'text_completion' ? 'cmpl' : 'chatcmpl'
  return { id: `${prefix}-${id}`, object, created, model: request['model'], choices, usage }
}

/** @param choiceWith makes the entry of `choices` for a piece of text; without one, for the last chunk */
function eventsOf(heading: Heading, object: string, choiceWith: (text?: string) => object): Events {
  const chunk = (choice: object): string => data(envelope(heading, object, choice))
  const hasUsage = fieldsOf(heading.request['stream_options'])['include_usage'] === true
  return {
    begin: () => (object === 'text_completion' ? '' : chunk({ delta: { role: 'assistant', content: '' } })),
    text: (piece) => chunk(choiceWith(piece)),
    end: (answer) =>
      answer.toolCalls.map((call, index) => chunk({ delta: { tool_calls: [{ index, ...callOf(call) }] } })).join('') +
      chunk({ ...choiceWith(), finish_reason: reasonOf(answer) }) +
      (hasUsage ? data(envelope(heading, object, undefined, usageOf(answer))) : '') +
      'data: [DONE]\n\n',
    fail: data,
  }
}

export const chat: Api = {
  path: '/chat/completions',
  provider: openai,
  work: 'generates',
  read(request) {
    const { model, messages, tools, response_format: format, max_completion_tokens, max_tokens, n, stop } = request
    if (!Array.isArray(messages)) return undefined
    const schema = schemaOf(fieldsOf(format))
    const prompt = new Prompt().mark(String(model)).definition(tools).definition(schema)
    for (const { role, content, tool_calls: calls } of messages.map(fieldsOf))
      prompt.message(String(role), calls ? [content, calls] : content)
    const functions = listOf(tools)
      .map((tool) => fieldsOf(fieldsOf(tool)['function']))
      .flatMap(({ name, parameters }) => (typeof name === 'string' ? { name, schema: parameters } : []))
    const maxOutput = max_completion_tokens ?? max_tokens
    return { prompt, maxOutput, schema, choices: n, stop, ...openaiChoiceOf(functions, request) }
  },
  write(answer) {
    const { text, toolCalls } = answer
    const calls = toolCalls.length > 0 && { content: text || null, tool_calls: toolCalls.map(callOf) }
    const message = { role: 'assistant', content: text, refusal: null, ...calls }
    return envelope(answer, 'chat.completion', { message, finish_reason: reasonOf(answer) }, usageOf(answer))
  },
  events: (heading) => eventsOf(heading, 'chat.completion.chunk', (content) => ({ delta: { content } })),
}

/** The inputs of completions and embeddings: a text, the numbers of its tokens, or a list of either. */
export const inputsOf = (input: unknown): readonly unknown[] =>
  Array.isArray(input) && typeof input[0] !== 'number' ? input : [input]

/** The prompt that consists of such inputs. */
export function promptOf(model: unknown, input: unknown): Prompt {
  const prompt = new Prompt().mark(String(model))
  for (const one of inputsOf(input))
    if (Array.isArray(one)) prompt.mark(one.join()).count(one.length)
    else prompt.text(String(one))
  return prompt
}

export const completions: Api = {
  path: '/completions',
  provider: openai,
  work: 'generates',
  // The default of this API alone is 16 tokens.
  read: ({ model, prompt, max_tokens: maxOutput = 16, n, stop }) =>
    prompt === undefined ? undefined : { prompt: promptOf(model, prompt), maxOutput, choices: n, stop },
  write: (answer) =>
    envelope(answer, 'text_completion', { text: answer.text, finish_reason: reasonOf(answer) }, usageOf(answer)),
  events: (heading) => eventsOf(heading, 'text_completion', (text = '') => ({ text })),
}
