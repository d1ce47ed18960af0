import { describe, expect, it } from 'vitest'
import type { CodeBundle } from '../../bundle/bundle.ts'
import { type Around, bundleOf, runCode } from '../../testing/run-code.ts'

const start = `import OpenAI from 'openai'
import Anthropic from '@anthropic-ai/sdk'
const [openai, anthropic] = [new OpenAI(), new Anthropic()]
const log = (...values) => console.log(values.map((one) => JSON.stringify(one)).join(' '))
const hello = [{ role: 'user', content: 'Hello' }]
const chat = (more, options) => openai.chat.completions.create({ model: 'm', messages: hello, ...more }, options)
const ask = { model: 'm', messages: hello, max_tokens: 100 }
const once = { maxRetries: 0 }
const city = { type: 'object', properties: { city: { type: 'string' } }, required: ['city'] }
`

/** The first token comes after 110 ms, and one more every 10 ms. */
const llm = {
  part: 'llm-server',
  like: 'hosted',
  overhead: '100ms',
  stepTime: '10ms',
  prefillTime: '0s',
  outputTokens: 20,
}

const horizon = 100

// The packages take long to bundle, so all tests share one bundle.
const sources: string[] = []
let bundle: Promise<CodeBundle> | undefined

/**
 * A test that runs some code with both SDKs. The box calls `front` if there is such a part, and else `llm`.
 * @param generated tokens that the server has to generate in all
 */
function logs(source: string, around: Around, expected: string[], generated?: number): () => Promise<void> {
  const env = { CASE: sources.push(`async () => { ${source} }`) - 1 }
  return async () => {
    bundle ??= bundleOf(`${start} await [${sources.join()}][process.env.CASE]()`)
    const parts = { app: { calls: around.parts?.['front'] ? 'front' : 'llm' }, llm, ...around.parts }
    const { log, responses } = await runCode(await bundle, { horizon, ...around, parts, box: { env, ...around.box } })
    expect(log).toEqual(expected)
    if (generated !== undefined) expect(responses['llm.tokenRate']! * horizon).toBeCloseTo(generated)
  }
}

describe('the SDKs of OpenAI and Anthropic', () => {
  it(
    'get an answer of the generated length when its last token is there',
    logs(
      `const { choices: [{ message, finish_reason }], usage } = await chat()
    log(message.content.length, finish_reason, usage.prompt_tokens, usage.completion_tokens)
    log((await openai.responses.create({ model: 'm', input: 'Hello' })).output_text.length)
    const { content, stop_reason } = await anthropic.messages.create(ask)
    log(content[0].text.length, stop_reason)`,
      {},
      ['300 80 "stop" 6 20', '600 80', '900 80 "end_turn"'],
    ),
  )

  it(
    'are told when the answer is cut',
    logs(
      `log((await chat({ max_completion_tokens: 5 })).choices[0].finish_reason)
    log((await openai.responses.create({ model: 'm', input: 'a', max_output_tokens: 5 })).incomplete_details)
    log((await anthropic.messages.create({ ...ask, max_tokens: 5 })).stop_reason)
    log((await openai.completions.create({ model: 'm', prompt: 'a' })).usage.completion_tokens)`,
      {},
      ['150 "length"', '300 {"reason":"max_output_tokens"}', '450 "max_tokens"', '710 16'],
    ),
  )

  it(
    'get each token of a stream when it is generated',
    logs(
      `for await (const { choices, usage } of await chat({ stream: true, stream_options: { include_usage: true } }))
      if (usage || choices[0].delta.content) log(usage?.total_tokens ?? choices[0].delta.content.length)
    const response = openai.responses.stream({ model: 'm', input: 'a' }).on('response.output_text.delta', () => log('r'))
    log((await response.finalResponse()).output_text.length)
    log((await anthropic.messages.stream(ask).on('text', () => log('a')).finalMessage()).usage.output_tokens)`,
      { parts: { llm: { ...llm, outputTokens: 2 } } },
      // The helpers of openai begin with a timer of 1 ms.
      ['110 4', '120 4', '120 8', '231 "r"', '241 "r"', '241 8', '351 "a"', '361 "a"', '361 2'],
    ),
  )

  it(
    'end the generation when they leave a stream or time out',
    logs(
      `for await (const chunk of await chat({ stream: true })) break
    await chat({}, { ...once, timeout: 125 }).catch((error) => log(error.constructor.name))`,
      {},
      ['235 "APIConnectionTimeoutError"'],
      1 + 2,
    ),
  )

  it(
    'see a stream break when the server crashes',
    logs(
      `try { for await (const chunk of await chat({ stream: true })); } catch (error) { log(error.message) }`,
      { faults: [{ kind: 'crash', part: 'llm', at: '155ms', for: '1s' }] },
      ['155 "terminated"'],
    ),
  )

  it(
    'get an error event when a part gives up within a stream',
    logs(
      `try { for await (const chunk of await chat({ stream: true })); } catch (error) { log(error.message) }
    await openai.responses.stream({ model: 'm', input: 'a' }).finalResponse().catch((error) => log(error.message))
    await anthropic.messages.stream(ask).finalMessage().catch(({ error }) => log(error.error.type))`,
      { parts: { front: { part: 'retry', timeout: '155ms', attempts: 1, calls: 'llm' } } },
      ['155 "Timed out at front."', '311 "Timed out at front."', '466 "timeout_error"'],
    ),
  )

  it(
    'find the last prompt and its answer in the prefix cache',
    logs(
      `const first = await openai.responses.create({ model: 'm', input: 'x'.repeat(4400) })
    const { usage } = await openai.responses.create({ model: 'm', input: 'more', previous_response_id: first.id })
    log(usage.input_tokens, usage.input_tokens_details.cached_tokens)
    const system = [{ type: 'text', text: 'y'.repeat(4400), cache_control: { type: 'ephemeral' } }]
    for (const _ of [1, 2]) log((await anthropic.messages.create({ ...ask, system })).usage.cache_read_input_tokens)`,
      {},
      // The last token of an answer is never read by the model, and so is not in the cache.
      [`600 ${1104 + 24 + 5} ${1104 + 19}`, '900 0', '1200 1104'],
    ),
  )

  it(
    'get a block of thinking before the text, if they ask for one',
    logs(
      `const thinks = { ...ask, max_tokens: 2000, thinking: { type: 'enabled', budget_tokens: 1024 } }
    for (const { content } of [await anthropic.messages.create(thinks), await anthropic.messages.stream(thinks).finalMessage()])
      log(content.map(({ type, text }) => text?.length ?? type))`,
      {},
      ['600 ["thinking",80]', '600 ["thinking",80]'],
    ),
  )

  it(
    'get the same answer from a cache, for the same prompt only',
    logs(
      `const [first, joined] = await Promise.all([chat(), chat()])
    let text = ''
    for await (const { choices } of await chat({ stream: true })) text += choices[0].delta.content ?? ''
    const other = await chat({ messages: [{ role: 'user', content: 'Hallo' }] })
    log([first, joined, other].map(({ choices }) => choices[0].message.content === text))`,
      { parts: { front: { part: 'cache', sharesFetch: true, calls: 'llm' } } },
      ['600 [true,true,false]'],
    ),
  )

  it(
    'run a loop with tools to its end',
    logs(
      `const tools = ['a', 'b'].map((name) => ({ type: 'function', function: { name, parameters: city, parse: JSON.parse, function: ({ city }) => log(name, typeof city) } }))
    log((await openai.chat.completions.runTools({ model: 'm', messages: hello, tools, stream: true }).finalContent()).length)
    const tool = { name: 'c', input_schema: city, parse: (input) => input, run: ({ city }) => (log('c', typeof city), 'fine') }
    log((await anthropic.beta.messages.toolRunner({ ...ask, tools: [tool] })).stop_reason)`,
      {},
      ['301 "a" "string"', '601 "b" "string"', '901 80', '1201 "c" "string"', '1501 "end_turn"'],
    ),
  )

  it(
    'get the answers that a study lists, one for each round',
    logs(
      `const first = await openai.responses.create({ model: 'm', input: 'a' })
    const { name, arguments: given, call_id } = first.output.at(-1)
    const input = [{ type: 'function_call_output', call_id, output: 'sunny' }]
    log(name, JSON.parse(given), (await openai.responses.create({ model: 'm', input, previous_response_id: first.id })).output_text)`,
      { box: { respond: { llm: { '*': [{ toolCalls: [{ name: 'w', arguments: { city: 'Oslo' } }] }, 'Sunny.'] } } } },
      ['600 "w" {"city":"Oslo"} "Sunny."'],
    ),
  )

  it(
    'wait as long as a rate limit says',
    logs(
      `const { response } = await chat().withResponse()
    log(['limit', 'remaining', 'reset'].map((one) => response.headers.get('x-ratelimit-' + one + '-requests')))
    await chat()
    await anthropic.messages.create(ask, once).catch(({ status, headers }) => log(status, headers.get('retry-after'), headers.get('anthropic-ratelimit-requests-reset')))
    await chat()
    log('served')`,
      { parts: { front: { part: 'rate-limiter', policy: 'quota', requestsPerMinute: 2, calls: 'llm' } } },
      ['300 ["2","1","30s"]', '600 429 "30" "2026-01-01T00:01:00Z"', '30300 "served"'],
    ),
  )

  it(
    'do not retry a prompt that is too long',
    logs(
      `const messages = [{ role: 'user', content: 'x'.repeat(4000) }]
    await chat({ messages }).catch(({ status, code }) => log(status, code))
    await anthropic.messages.create({ ...ask, messages }).catch(({ status, error }) => log(status, error.error.message))`,
      { parts: { llm: { ...llm, maxContext: 1000 } } },
      ['0 400 "context_length_exceeded"', '0 400 "prompt is too long: 1004 + 100 tokens > 1000 maximum"'],
    ),
  )

  it(
    'get 400 for a response that was not stored, and for a limit of no tokens',
    logs(
      `const { id } = await openai.responses.create({ model: 'm', input: 'a', store: false })
    await openai.responses.create({ model: 'm', input: 'b', previous_response_id: id }).catch(({ status }) => log(status))
    await chat({ max_tokens: 0 }).catch(({ status }) => log(status))`,
      {},
      ['300 400', '300 400'],
    ),
  )

  it(
    'get the status of their provider from a part that is full',
    logs(
      `const first = chat()
    await new Promise(setImmediate)
    const results = await Promise.allSettled([first, chat({}, once), anthropic.messages.create(ask, once)])
    log(results.map(({ reason }) => reason?.status))`,
      { parts: { llm: { part: 'station', room: 1, work: '1s' } } },
      ['1000 [null,503,529]'],
    ),
  )

  it(
    'get embeddings and counts of tokens',
    logs(
      `const { data } = await openai.embeddings.create({ model: 'm', input: ['a', 'b', 'a'] })
    const product = (one) => one.embedding.reduce((sum, x, i) => sum + x * data[0].embedding[i], 0)
    log(data[0].embedding.length, data.map((one) => Math.abs(Math.round(5 * product(one)))))
    log(await anthropic.messages.countTokens({ model: 'm', messages: hello }))`,
      {},
      ['110 1536 [5,0,5]', '110 {"input_tokens":6}'],
    ),
  )
})
