// The Responses API of OpenAI.
import {
  type Answer,
  type Api,
  event,
  type Events,
  type Heading,
  openaiChoiceOf,
  schemaOf,
  storedSize,
  type ToolCall,
  writtenIn,
} from './api.ts'
import { type Fields, fieldsOf, listOf, Prompt } from './prompt.ts'
import { openai } from './providers.ts'

const partOf = (text: string): object => ({ type: 'output_text', text, annotations: [], logprobs: [] })

const messageOf = (id: string, status: string, content: object[]): object => ({
  id: `msg_${id}`,
  type: 'message',
  role: 'assistant',
  status,
  content,
})

const callOf = ({ id, name, arguments: given }: ToolCall): Fields => ({
  id: `fc_${id}`,
  type: 'function_call',
  status: 'completed',
  call_id: `call_${id}`,
  name,
  arguments: given,
})

const statusOf = ({ isCut }: Answer): string => (isCut ? 'incomplete' : 'completed')
const outputOf = (answer: Answer): object => messageOf(answer.id, statusOf(answer), [partOf(answer.text)])

const begun = ({ id, created, request }: Heading): Record<string, unknown> => ({
  id: `resp_${id}`,
  object: 'response',
  created_at: created,
  model: request['model'],
  previous_response_id: request['previous_response_id'] ?? null,
  status: 'in_progress',
  error: null,
  incomplete_details: null,
  output: [],
  usage: null,
})

function write(answer: Answer): object {
  const { text, toolCalls, prompt, cached, output, isCut } = answer
  return Object.assign(begun(answer), {
    status: statusOf(answer),
    incomplete_details: isCut ? { reason: 'max_output_tokens' } : null,
    output: [...(text === '' ? [] : [outputOf(answer)]), ...toolCalls.map(callOf)],
    usage: {
      input_tokens: prompt,
      input_tokens_details: { cached_tokens: cached, cache_write_tokens: writtenIn(answer) },
      output_tokens: output,
      output_tokens_details: { reasoning_tokens: 0 },
      total_tokens: prompt + output,
    },
  })
}

function events(heading: Heading): Events {
  let sequence = 0
  let items = 0
  const tell = (type: string, fields: object): string =>
    event({ type: `response.${type}`, sequence_number: sequence++, ...fields })
  const ofText = (type: string, fields: object): string =>
    tell(type, { item_id: `msg_${heading.id}`, output_index: 0, content_index: 0, ...fields })
  const beginText = (): string =>
    tell('output_item.added', { output_index: items++, item: messageOf(heading.id, 'in_progress', []) }) +
    ofText('content_part.added', { part: partOf('') })
  const endText = (answer: Answer): string =>
    ofText('output_text.done', { text: answer.text, logprobs: [] }) +
    ofText('content_part.done', { part: partOf(answer.text) }) +
    tell('output_item.done', { output_index: 0, item: outputOf(answer) })
  const tellCall = (call: ToolCall): string => {
    const item = callOf(call)
    const output_index = items++
    const place = { item_id: item['id'], output_index }
    return (
      tell('output_item.added', { output_index, item: { ...item, status: 'in_progress', arguments: '' } }) +
      tell('function_call_arguments.delta', { ...place, delta: call.arguments }) +
      tell('function_call_arguments.done', { ...place, name: call.name, arguments: call.arguments }) +
      tell('output_item.done', { output_index, item })
    )
  }
  return {
    begin: () => tell('created', { response: begun(heading) }) + tell('in_progress', { response: begun(heading) }),
    text: (delta) => (items === 0 ? beginText() : '') + ofText('output_text.delta', { delta, logprobs: [] }),
    end: (answer) =>
      (items === 0 ? '' : endText(answer)) +
      answer.toolCalls.map(tellCall).join('') +
      tell(statusOf(answer), { response: write(answer) }),
    fail: ({ error }) => event({ ...fieldsOf(error), type: 'error', sequence_number: sequence++, error }),
  }
}

/** @param stored the content of an item that an earlier response has given out */
function addItem(prompt: Prompt, item: Fields, stored: (id: string) => Fields | undefined): void {
  const { type, id, role, content, name, arguments: given, output } = item
  if (role !== undefined) prompt.message(String(role), content)
  else if (String(type).endsWith('_output')) prompt.message('tool', output)
  else if (type === 'function_call') prompt.message('assistant', `${String(name)}${String(given)}`)
  else if (type !== 'item_reference') prompt.message('assistant', item)
  else addItem(prompt, stored(String(id)) ?? {}, stored)
}

export const responses: Api = {
  path: '/responses',
  provider: openai,
  work: 'generates',
  read(request, stored) {
    const { model, instructions, input, tools, previous_response_id: previous } = request
    if ((input ?? previous ?? request['prompt'] ?? request['conversation']) === undefined) return undefined
    // Only ids of this form are generated and stored. Others come from bodies that the study declares.
    if (/^resp_0\d{7}$/.test(String(previous)) && stored.get(String(previous)) === undefined)
      return `Previous response with id '${String(previous)}' not found.`
    const schema = schemaOf(fieldsOf(fieldsOf(request['text'])['format']))
    // The tools and instructions of earlier requests are not carried over.
    const prompt = new Prompt().mark(String(model)).definition(tools).definition(schema)
    if (instructions) prompt.message('system', instructions)
    const added = typeof input === 'string' ? [{ role: 'user', content: input }] : listOf(input).map(fieldsOf)
    const items = [...(stored.get(String(previous)) ?? []), ...added]
    for (const item of items) addItem(prompt, item, (id) => stored.get(id)?.[0])
    const functions = listOf(tools)
      .map(fieldsOf)
      .flatMap(({ type, name, parameters }) => (type === 'function' ? { name: String(name), schema: parameters } : []))
    const answered = (answer: Answer, bytes: number): void => {
      if (request['store'] === false) return
      const output = [...(answer.text === '' ? [] : [outputOf(answer) as Fields]), ...answer.toolCalls.map(callOf)]
      for (const item of output) stored.set(String(item['id']), [item])
      stored.set(`resp_${answer.id}`, [...items, ...output], storedSize(answer, bytes, items.length))
    }
    const maxOutput = request['max_output_tokens']
    return { prompt, maxOutput, schema, answered, ...openaiChoiceOf(functions, request) }
  },
  write,
  events,
}
