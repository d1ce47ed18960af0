// The Messages API of Anthropic.
import {
  type Answer,
  type Api,
  type CacheUsage,
  choiceOf,
  event,
  type Heading,
  schemaOf,
  storedSize,
  type ToolCall,
  writtenIn,
} from './api.ts'
import { fiveMinutes, oneHour } from './caching.ts'
import { fieldsOf, listOf, Prompt } from './prompt.ts'
import { anthropic } from './providers.ts'

/** Anthropic's `input_tokens` are without those that are read from the cache or written to it. */
const usageOf = (used: CacheUsage & Pick<Answer, 'prompt' | 'output'>): object => ({
  input_tokens: used.prompt - used.cached - writtenIn(used),
  cache_creation_input_tokens: writtenIn(used),
  cache_read_input_tokens: used.cached,
  cache_creation: {
    ephemeral_5m_input_tokens: used.written[fiveMinutes] ?? 0,
    ephemeral_1h_input_tokens: used.written[oneHour] ?? 0,
  },
  output_tokens: used.output,
})

const stopOf = ({ isCut, toolCalls, stop: sequence }: Answer): object => ({
  stop_reason: isCut ? 'max_tokens' : sequence ? 'stop_sequence' : toolCalls.length > 0 ? 'tool_use' : 'end_turn',
  stop_sequence: sequence ?? null,
})

/** With extended thinking an answer begins with a block of it, here without text, as with `display: omitted`. */
const thinkingOf = ({ request }: Heading): object[] =>
  fieldsOf(request['thinking'])['type'] === 'enabled'
    ? [{ type: 'thinking', thinking: '', signature: 'simulated' }]
    : []

const useOf = ({ id, name }: ToolCall, input: unknown): object => ({ type: 'tool_use', id: `toolu_${id}`, name, input })

function contentOf(answer: Answer): object[] {
  const { text, toolCalls } = answer
  const uses = toolCalls.map((call) => useOf(call, JSON.parse(call.arguments)))
  return [...thinkingOf(answer), ...(text === '' ? [] : [{ type: 'text', text }]), ...uses]
}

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
  read(request, stored) {
    const { model, messages: added, thread, output_config, output_format, max_tokens, stop_sequences } = request
    if (!Array.isArray(added)) return undefined
    // A thread is stored as its first request, and then its turns. Other ids come from bodies that the study declares.
    const previous = String(fieldsOf(thread)['previous_message_id'])
    if (/^msg_0\d{7}$/.test(previous) && stored.get(previous) === undefined)
      return `No thread was found for ${previous}.`
    const [{ system, tools } = request, ...earlier] = stored.get(previous) ?? []
    const turns = [...earlier, ...added.map(fieldsOf)]
    const schema = schemaOf(fieldsOf(fieldsOf(output_config)['format'] ?? output_format))
    const prompt = new Prompt().mark(String(model)).definition(tools).definition(schema)
    if (system) prompt.message('system', system)
    for (const { role, content } of turns) {
      const isResult = listOf(content).some((block) => fieldsOf(block)['type'] === 'tool_result')
      prompt.message(isResult ? 'tool' : String(role), content)
    }
    const functions = listOf(tools)
      .map(fieldsOf)
      .flatMap(({ name, input_schema }) => (input_schema ? { name: String(name), schema: input_schema } : []))
    const { type, name, disable_parallel_tool_use } = fieldsOf(request['tool_choice'])
    const isOneCall = disable_parallel_tool_use === true
    const answered = (answer: Answer, bytes: number): void => {
      if (!thread) return
      const all = [{ system, tools }, ...turns, { role: 'assistant', content: contentOf(answer) }]
      stored.set(`msg_${answer.id}`, all, storedSize(answer, bytes, turns.length))
    }
    return {
      prompt,
      maxOutput: max_tokens,
      schema,
      stop: stop_sequences,
      isOneCall,
      answered,
      ...choiceOf(functions, type, name),
    }
  },
  write: (answer) => messageOf(answer, contentOf(answer), stopOf(answer), usageOf(answer)),
  events(heading) {
    const thinking = thinkingOf(heading)
    const first = thinking.length
    let blocks = first
    return {
      begin(cache) {
        const usage = usageOf({ ...cache, prompt: heading.prompt, output: 0 })
        const message = messageOf(heading, [], { stop_reason: null, stop_sequence: null }, usage)
        return event({ type: 'message_start', message }) + thinking.map((block) => start(0, block) + stop(0)).join('')
      },
      text: (text) =>
        (blocks === first ? start(blocks++, { type: 'text', text: '' }) : '') +
        add(first, { type: 'text_delta', text }),
      end(answer) {
        let text = blocks === first ? '' : stop(first)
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
