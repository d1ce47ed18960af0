// The Messages API of Anthropic.
import { type Answer, type Api, choiceOf, event, type Heading, schemaOf, type ToolCall } from './api.ts'
import { fieldsOf, listOf, Prompt } from './prompt.ts'
import { anthropic } from './providers.ts'

/** Anthropic's `input_tokens` are without those from the cache. */
const usageOf = ({ prompt, cached, output }: Pick<Answer, 'prompt' | 'cached' | 'output'>): object => ({
  input_tokens: prompt - cached,
  cache_creation_input_tokens: 0,
  cache_read_input_tokens: cached,
  output_tokens: output,
})

const stopOf = ({ isCut, toolCalls }: Answer): object => ({
  stop_reason: isCut ? 'max_tokens' : toolCalls.length > 0 ? 'tool_use' : 'end_turn',
  stop_sequence: null,
})

const useOf = ({ id, name }: ToolCall, input: unknown): object => ({ type: 'tool_use', id: `toolu_${id}`, name, input })

const messageOf = ({ id, request }: Heading, content: object[], stop: object, usage: object): object => ({
  id: `msg_${id}`,
  type: 'message',
  role: 'assistant',
  model: request['model'],
  content,
  ...stop,
  usage,
})

const start = (index: number, block: object): string =>
  event({ type: 'content_block_start', index, content_block: block })
const add = (index: number, delta: object): string => event({ type: 'content_block_delta', index, delta })
const stop = (index: number): string => event({ type: 'content_block_stop', index })

export const messages: Api = {
  path: '/messages',
  provider: anthropic,
  work: 'generates',
  read({ model, system, messages: turns, tools, tool_choice: choice, output_config, output_format, max_tokens }) {
    if (!Array.isArray(turns)) return undefined
    const schema = schemaOf(fieldsOf(fieldsOf(output_config)['format'] ?? output_format))
    const prompt = new Prompt().mark(String(model)).definition(tools).definition(schema)
    if (system) prompt.message('system', system)
    for (const { role, content } of turns.map(fieldsOf)) {
      const isResult = listOf(content).some((block) => fieldsOf(block)['type'] === 'tool_result')
      prompt.message(isResult ? 'tool' : String(role), content)
    }
    const functions = listOf(tools)
      .map(fieldsOf)
      .flatMap(({ name, input_schema }) => (input_schema ? { name: String(name), schema: input_schema } : []))
    const { type, name } = fieldsOf(choice)
    return { prompt, maxOutput: max_tokens, schema, ...choiceOf(functions, type, name) }
  },
  write(answer) {
    const { text, toolCalls } = answer
    const uses = toolCalls.map((call) => useOf(call, JSON.parse(call.arguments)))
    return messageOf(answer, text === '' ? uses : [{ type: 'text', text }, ...uses], stopOf(answer), usageOf(answer))
  },
  events(heading) {
    let blocks = 0
    const usage = usageOf({ prompt: heading.prompt, cached: 0, output: 0 })
    return {
      begin: () =>
        event({
          type: 'message_start',
          message: messageOf(heading, [], { stop_reason: null, stop_sequence: null }, usage),
        }),
      text: (text) =>
        (blocks === 0 ? start(blocks++, { type: 'text', text: '' }) : '') + add(0, { type: 'text_delta', text }),
      end(answer) {
        let text = blocks === 0 ? '' : stop(0)
        for (const call of answer.toolCalls) {
          const delta = { type: 'input_json_delta', partial_json: call.arguments }
          text += start(blocks, useOf(call, {})) + add(blocks, delta) + stop(blocks++)
        }
        const last = event({ type: 'message_delta', delta: stopOf(answer), usage: usageOf(answer) })
        return text + last + event({ type: 'message_stop' })
      },
      fail: (body) => event({ ...body, type: 'error' }),
    }
  },
}

export const countTokens: Api = {
  path: '/messages/count_tokens',
  provider: anthropic,
  work: 'counts',
  read: messages.read,
  write: ({ prompt }) => ({ input_tokens: prompt }),
}
