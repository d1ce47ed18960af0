import { beforeAll, describe, expect, it } from 'vitest'
import { type System, system } from '../../../../models/parts/index.ts'
import { simulate } from '../../../../models/framework/index.ts'
import type { CodeBundle } from '../../bundle/bundle.ts'
import { bundleOf, runCode } from '../../testing/run-code.ts'

/** So many that some use up their attempts. */
const users = 8
/** Enough for the back-off to reach its cap. */
const attempts = 7

/** Users who each send one request after the other through an SDK. */
const codeOf = (sdk: string, create: string): string => `
  import Client from '${sdk}'
  const client = new Client({ apiKey: 'none', baseURL: 'http://limits', maxRetries: ${attempts - 1} })
  const request = { model: 'm', max_tokens: 10, messages: [{ role: 'user', content: 'Hello, world' }] }
  const user = async () => {
    for (;;) await client.${create}(request).then(() => console.log('served'), () => console.log('failed'))
  }
  for (let i = 0; i < ${users}; i++) user()`

describe.each([
  ['openai', codeOf('openai', 'chat.completions.create')],
  ['anthropic', codeOf('@anthropic-ai/sdk', 'messages.create')],
])('a retry like %s and the SDK itself', (like, code) => {
  let bundle: CodeBundle
  beforeAll(async () => void (bundle = await bundleOf(code)))

  /** Attempts and failed requests until the horizon, s. */
  async function both(quota: object, horizon: number): Promise<Record<'sdk' | 'preset', [number, number]>> {
    const provider = {
      limits: { part: 'rate-limiter', like, ...quota, calls: 'llm' },
      llm: { part: 'station', servers: 'unlimited', work: '130ms' },
    }
    const sdk = await runCode(bundle, { parts: { app: { calls: 'limits' }, ...provider }, horizon })
    const parts: System['parts'] = {
      users: { part: 'closed-clients', number: users, think: '0s', promptTokens: 7, calls: 'retry' },
      retry: { part: 'retry', like, attempts, calls: 'limits' },
      ...provider,
    }
    const preset = simulate(system({ name: 'test/preset', title: 'Preset', parts }), { warmUp: 0, horizon }).responses
    const count = (rate: number | null | undefined): number => Math.round(rate! * horizon)
    return {
      sdk: [count(sdk.responses['limits.calls']), sdk.log.filter((line) => line.endsWith('failed')).length],
      preset: [count(preset['limits.calls']), count(preset['retry.calls']! * preset['retry.gaveUp']!)],
    }
  }

  it('make the same attempts when they are told how long to wait', async () => {
    const { sdk, preset } = await both({ requestsPerMinute: 25, requestBurst: '1s' }, 20.05)
    expect(sdk[1]).toBeGreaterThan(0)
    expect(preset).toEqual(sdk)
  })

  it('back off alike when they are not', async () => {
    const { sdk, preset } = await both({ tokensPerMinute: 1 }, 100)
    // A request takes 7/8 of 23.5 s, give or take 0.9 s: each user makes 33 to 38 attempts. Without jitter there would be 32.
    for (const [made] of [sdk, preset]) expect(Math.abs(made / users - 35.5)).toBeLessThanOrEqual(2)
  })
})
