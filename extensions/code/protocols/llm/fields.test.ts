import { describe, expect, it } from 'vitest'
import { type Around, bundleOf, runCode } from '../../testing/run-code.ts'

/** Posts the requests of the environment one after the other, and logs each response. A number is a pause in s. */
const code = bundleOf(`for (const one of JSON.parse(process.env.REQUESTS)) {
  if (typeof one === 'number') { await new Promise((done) => setTimeout(done, 1000 * one)); continue }
  const { path, ...body } = one
  const response = await fetch('http://front/v1/' + path, { method: 'POST', body: JSON.stringify({ model: 'm', ...body }) })
  console.log(JSON.stringify({ status: response.status, headers: Object.fromEntries(response.headers), text: await response.text() }))
}`)

const hosted = { part: 'llm-server', like: 'hosted', outputTokens: 3 }

interface Setting {
  readonly llm?: object
  readonly limits?: object
  readonly answer?: unknown
}

const around = (requests: readonly (object | number)[], { llm, limits, answer }: Setting = {}): Around => ({
  horizon: 5000,
  parts: {
    app: { calls: 'front' },
    front: { part: 'rate-limiter', policy: 'quota', requestsPerMinute: 1000, calls: 'llm', ...limits },
    llm: { ...hosted, ...llm },
  },
  box: {
    env: { REQUESTS: JSON.stringify(requests) },
    ...(answer !== undefined && { respond: { front: { '*': answer } } }),
  },
})

async function post(requests: readonly (object | number)[], setting?: Setting) {
  const { log } = await runCode(await code, around(requests, setting))
  return log
    .map((line) => JSON.parse(line.slice(line.indexOf(' '))))
    .map((one) => ({ ...one, body: one.text.startsWith('{') && JSON.parse(one.text) }))
}

const marked = { cache_control: { type: 'ephemeral' } }
/** With the four tokens of its message, it has 2004. */
const long = { type: 'text', text: 'x'.repeat(8000) }
const user = (content: unknown): object => ({ role: 'user', content })
const claude = (question: string, more: object = {}): object => ({
  path: 'messages',
  max_tokens: 10,
  system: [long],
  messages: [user(question)],
  ...more,
})
const withBreakpoint = (question: string, more: object = {}): object =>
  claude(question, { system: [{ ...long, ...marked }], ...more })
const chat = (more: object = {}): object => ({ path: 'chat/completions', messages: [user('a')], ...more })

/** The tokens that each request has read from the cache and written to it. */
const cacheUse = async (requests: readonly (object | number)[], setting?: Setting): Promise<string[]> =>
  (await post(requests, setting)).map(
    ({ body: { usage } }) => `${usage.cache_read_input_tokens} ${usage.cache_creation_input_tokens}`,
  )

describe('the prompt cache of Anthropic', () => {
  const turns = (count: number): object[] =>
    Array.from({ length: count }, (_, i) => ({ role: i % 2 ? 'assistant' : 'user', content: 'a' }))
  const forAnHour = { system: [{ ...long, cache_control: { type: 'ephemeral', ttl: '1h' } }] }
  const haiku = { model: 'claude-haiku-4-5' }

  it.each([
    ['is not used without a breakpoint', [claude('a'), claude('a')], ['0 0', '0 0']],
    ['holds a prompt up to its breakpoint', [withBreakpoint('a'), withBreakpoint('a')], ['0 2004', '2004 0']],
    ['is written only at breakpoints', [claude('a', marked), claude('b', marked)], ['0 2008', '0 2008']],
    [
      'follows a conversation',
      [claude('a', marked), claude('a', { ...marked, messages: turns(3) })],
      ['0 2008', '2008 10'],
    ],
    [
      'looks back 20 blocks only',
      [claude('a', marked), claude('a', { ...marked, messages: turns(21) })],
      ['0 2008', '0 2108'],
    ],
    [
      'forgets an entry five minutes after its last use',
      [withBreakpoint('a'), 290, withBreakpoint('b'), 290, withBreakpoint('c'), 301, withBreakpoint('d')],
      ['0 2004', '2004 0', '2004 0', '0 2004'],
    ],
    [
      'keeps an entry for an hour on request',
      [claude('a', forAnHour), 3000, claude('b', forAnHour)],
      ['0 2004', '2004 0'],
    ],
    ['has a minimum for each model', [withBreakpoint('a', haiku), withBreakpoint('a', haiku)], ['0 0', '0 0']],
    [
      'is filled by a request for no tokens',
      [withBreakpoint('a', { max_tokens: 0 }), withBreakpoint('b')],
      ['0 2004', '2004 0'],
    ],
  ])('%s', async (_, requests, expected) => {
    expect(await cacheUse(requests)).toEqual(expected)
  })

  it('does not bind vLLM', async () => {
    expect(await cacheUse([claude('a'), claude('b')], { llm: { like: 'qwen-2.5-7b-1xh100' } })).toEqual([
      '0 0',
      '2004 0',
    ])
  })

  it('takes four breakpoints at most', async () => {
    const [response] = await post([
      claude('a', { ...marked, system: [1, 2, 3, 4].map(() => ({ ...long, ...marked })) }),
    ])
    expect(response.status).toBe(400)
  })

  it('spares the limit on input tokens only with a breakpoint', async () => {
    const limits = { like: 'anthropic', inputTokensPerMinute: 5000 }
    const third = async (request: object): Promise<number> =>
      (await post([request, request, request], { limits }))[2].status
    expect([await third(claude('a')), await third(withBreakpoint('a'))]).toEqual([429, 200])
  })

  it('is reported alike in the first and the last event of a stream', async () => {
    const [, { text }] = await post([withBreakpoint('a'), withBreakpoint('b', { stream: true })])
    const usage = '"input_tokens":5,"cache_creation_input_tokens":0,"cache_read_input_tokens":2004'
    expect(text.split(usage)).toHaveLength(3)
  })
})

describe('the prompt cache of OpenAI', () => {
  const explicit = { prompt_cache_options: { mode: 'explicit' } }
  const breakpoint = { ...long, prompt_cache_breakpoint: { mode: 'explicit' } }

  it.each([
    ['needs no breakpoint', { messages: [user([long])] }, 2003],
    ['begins at 1024 tokens', { messages: [user('x'.repeat(4000))] }, 0],
    ['needs a breakpoint in the explicit mode', { messages: [user([long])], ...explicit }, 0],
    ['ends at that breakpoint', { messages: [user([breakpoint, long])], ...explicit }, 2004],
  ])('%s', async (_, fields, cached) => {
    const [, { body }] = await post([chat(fields), chat(fields)])
    expect(body.usage.prompt_tokens_details.cached_tokens).toBe(cached)
  })
})

it('Anthropic reports the sum of its limits on tokens, and what remains in thousands', async () => {
  const [{ headers }] = await post([claude('a')], { limits: { like: 'anthropic' } })
  expect(headers).toMatchObject({
    'anthropic-ratelimit-tokens-limit': '2400000',
    'anthropic-ratelimit-tokens-remaining': '2398000',
    'anthropic-ratelimit-input-tokens-remaining': '1998000',
  })
})

it('a thread of Anthropic has the tokens of its earlier turns', async () => {
  const thread = { type: 'continue', previous_message_id: 'msg_00000001' }
  const responses = await post([
    claude('a', { thread: { type: 'create' } }),
    claude('b', { system: undefined, thread }),
  ])
  expect(responses.map(({ body }) => body.usage.input_tokens)).toEqual([2009, 2009 + 7 + 5])
})

describe('several choices', () => {
  it('are all generated and charged, and their prompt is counted once', async () => {
    const [{ body }] = await post([chat({ n: 3 })])
    const { responses } = await runCode(await code, around([chat({ n: 3 })]))
    expect([body.choices.length, body.usage.completion_tokens, body.usage.total_tokens]).toEqual([3, 9, 14])
    expect(
      ['llm.tokenRate', 'llm.promptRate', 'front.tokenRate'].map((name) => Math.round(5000 * responses[name]!)),
    ).toEqual([9, 5, 14])
  })

  it('each reserve max_tokens', async () => {
    const limits = { like: 'openai', tokensPerMinute: 250 }
    const responses = await post([chat({ n: 3, max_tokens: 100 }), chat({ n: 2, max_tokens: 100 })], { limits })
    expect(responses.map(({ status }) => status)).toEqual([429, 200])
  })

  it.each([0, 1.5, 129])('cannot be %d', async (n) => {
    expect((await post([chat({ n })]))[0].status).toBe(400)
  })
})

describe('an answer', () => {
  const tools = ['a', 'b'].map((name) => ({ type: 'function', name }))
  const chatTools = tools.map(({ type, name }) => ({ type, function: { name } }))

  it('calls only the allowed tools', async () => {
    const [first, second] = await post([
      chat({
        tools: chatTools,
        tool_choice: { type: 'allowed_tools', allowed_tools: { mode: 'auto', tools: [chatTools[1]] } },
      }),
      {
        path: 'responses',
        input: 'a',
        tools,
        tool_choice: { type: 'allowed_tools', mode: 'required', tools: [tools[1]] },
      },
    ])
    expect([first.body.choices[0].message.tool_calls[0].function.name, second.body.output.at(-1).name]).toEqual([
      'b',
      'b',
    ])
  })

  it('calls one tool if parallel calls are off', async () => {
    const [{ body }] = await post([chat({ tools: chatTools, parallel_tool_calls: false })], {
      answer: { toolCalls: ['a', 'b'] },
    })
    expect(body.choices[0].message.tool_calls).toHaveLength(1)
  })

  it('ends at the first stop sequence', async () => {
    const [{ body }] = await post([claude('a', { stop_sequences: ['.', ','] })], { answer: 'Yes, it is.' })
    expect(body).toMatchObject({ content: [{ text: 'Yes' }], stop_reason: 'stop_sequence', stop_sequence: ',' })
  })
})

describe('what is not simulated', () => {
  const response = (more: object): object => ({ path: 'responses', input: 'a', ...more })

  it.each([
    [response({ background: true }), '"background"'],
    [response({ conversation: 'conv_1' }), '"conversation"'],
    [{ path: 'responses', model: null, prompt: { id: 'pmpt_1' } }, 'a stored "prompt"'],
    [response({ tools: [{ type: 'web_search' }] }), 'the provider\'s tool "web_search"'],
    [response({ tool_choice: { type: 'shell' } }), 'a "tool_choice" that leaves no function to call'],
    [response({ input: 'x'.repeat(400), truncation: 'auto' }), '"truncation" and a prompt that is too long'],
    [chat({ logprobs: true }), '"logprobs"'],
    [{ path: 'completions', prompt: ['a', 'b'] }, 'several texts in "prompt"'],
    [chat({ logprobs: true, ignore_eos: true }), '"logprobs" and "ignore_eos"'],
  ])('gives a warning: %j', async (request, what) => {
    const { log, remarks } = await runCode(await code, around([request], { llm: { maxContext: 100 } }))
    expect(log[0]).toContain(`"status":${'truncation' in request ? 400 : 200}`)
    expect(remarks).toMatchObject([{ text: expect.stringContaining(`with ${what}, which is not simulated`) }])
  })

  it('gives none if it is off', async () => {
    const { remarks = [] } = await runCode(
      await code,
      around([response({ background: false, context_management: [] })]),
    )
    expect(remarks).toEqual([])
  })

  it('gets the whole body that the study declares', async () => {
    expect((await post([response({ background: true })], { answer: { id: 'mine' } }))[0].body).toEqual({ id: 'mine' })
  })
})
