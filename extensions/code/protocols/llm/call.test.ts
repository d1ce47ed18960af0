import { describe, expect, it } from 'vitest'
import { codeKindOf } from '../../../../models/framework/model/description.ts'
import { bundleOf, failureOf, runCode } from '../../testing/run-code.ts'

/** The first token comes after 10 ms, and one more every 10 ms. */
const llm = { part: 'llm-server', like: 'hosted', overhead: '0s', stepTime: '10ms', prefillTime: '0s', outputTokens: 3 }
const start = `import https from 'node:https'
const url = 'https://api.openai.com/v1/chat/completions'
const body = (more) => JSON.stringify({ model: 'm', messages: [], ...more })
const post = (more) => fetch(url, { method: 'POST', body: body(more) })
const logText = (bytes) => Buffer.from(bytes).toString().match(/"content":"\\w|DONE/g)?.forEach((one) => console.log(one === 'DONE' ? one : 'token'))
`
const direct = { app: { calls: 'llm' }, llm }

describe('the host of a provider', () => {
  const code = bundleOf(`${start} console.log((await post()).status, process.env.OPENAI_API_KEY)`)

  it('is the called part that leads to an llm-server, and its key is a placeholder', async () => {
    const parts = { app: { calls: ['db', 'way'] }, db: { part: 'station' }, way: { part: 'balancer', calls: 'llm' } }
    expect((await runCode(await code, { parts: { ...parts, llm: { ...llm, copies: 2 } } })).log).toEqual([
      '30 200 simulated',
    ])
  })

  it('has a key whose name is computed', async () => {
    const { log } = await runCode(
      "for (const one of ['OPENAI', 'ANTHROPIC']) console.log(process.env[one + '_API_KEY'])",
    )
    expect(log).toEqual(['0 simulated', '0 simulated'])
  })

  it('ends the run if it could be several', async () => {
    expect(await failureOf(await code, { parts: { app: { calls: ['a', 'b'] }, a: llm, b: llm } })).toMatch(
      'connects to api.openai.com, which could be any of the parts that it calls: a, b. Say which: hosts: { api.openai.com: a }.',
    )
  })
})

describe('a request to a language model', () => {
  it('is streamed over node:http, whose connection then serves the next', async () => {
    const code = `${start}
      for (const _ of [1, 2]) await new Promise((done) => https.request(url, { method: 'POST' }, (one) => one.on('data', logText).on('end', done)).end(body({ stream: true, max_tokens: 2 })))`
    expect((await runCode(code, { parts: direct })).log).toEqual([
      '10 token',
      '20 token',
      '20 DONE',
      '30 token',
      '40 token',
      '40 DONE',
    ])
  })

  const code = bundleOf(
    `${start} const answer = await (await post()).json(); console.log(JSON.stringify(answer.choices?.[0].message.content ?? answer))`,
  )
  const declaring = (answer: unknown): object => ({
    parts: direct,
    box: { respond: { llm: { '/v1/chat/*': answer } } },
  })

  it.each([
    ['Yes.', '"Yes."'],
    [{ json: { a: 1 } }, '"{\\"a\\":1}"'],
    [{ id: 'mine', text: 'a' }, '{"id":"mine","text":"a"}'],
  ])('is answered with %j as the study declares', async (answer, expected) => {
    expect((await runCode(await code, declaring(answer))).log).toEqual([`30 ${expected}`])
  })

  it('ends the run if the declared answer is wrong', async () => {
    expect(await failureOf(await code, declaring({ text: 'a', tool: 'b' }))).toMatch(
      'under "respond" with the key "tool"',
    )
  })
})

describe('a gateway of code', () => {
  const app = bundleOf(`${start}
    for await (const bytes of (await post({ stream: true, max_tokens: 2 })).body) logText(bytes)
    for await (const bytes of (await post({ stream: true })).body) break`)

  it.each([
    ['a function', `export default ({ path, body }) => fetch('http://llm' + path, { method: 'POST', body })`],
    [
      'a server',
      `import http from 'node:http'; import { pipeline } from 'node:stream'
      http.createServer((request, response) => request.pipe(http.request('http://llm' + request.url, { method: 'POST' }, (answer) =>
        pipeline(answer, response.writeHead(answer.statusCode, answer.headers), () => {})))).listen(80)`,
    ],
  ])(
    'that is %s passes on each token at once, and stops with the next when its caller has gone',
    async (_, gateway) => {
      const { log, responses } = await runCode(await app, {
        others: [{ name: 'gateway', bundle: await bundleOf(gateway) }],
        parts: {
          app: { calls: 'gateway' },
          gateway: { part: codeKindOf('gateway'), calls: 'llm' },
          llm: { ...llm, outputTokens: 50 },
        },
      })
      expect(log).toEqual(['10 token', '20 token', '20 DONE'])
      expect(responses['llm.tokenRate']! * 10).toBeCloseTo(2 + 2)
    },
  )
})

it('a plain request that meets a rate limit is told when to try again', async () => {
  const code = `for (const _ of [1, 2]) { const { status, headers } = await fetch('http://limit/'); console.log(status, headers.get('retry-after'), headers.get('retry-after-ms')) }`
  const limit = { part: 'rate-limiter', policy: 'quota', requestsPerMinute: 1, calls: 'db' }
  const { log } = await runCode(code, {
    parts: { app: { calls: 'limit' }, limit, db: { part: 'station', work: '1.5s' } },
  })
  expect(log).toEqual(['1500 200 null null', '1500 429 59 58500'])
})
