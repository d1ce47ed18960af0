import { claimsWith, rows } from '../../claim.ts'

/** Four calls a second of 100 + 50 tokens, which the server answers at once. */
const demand = {
  'clients.rate': 4,
  'clients.promptTokens': 100,
  'clients.outputTokens': 50,
  'limiter.policy': 'quota',
  'server.work': '0s',
}
/** The warm-up empties the buckets, which start with a minute of tokens. The 1,260 s after it are a whole number of refills for a call, which take up to 7 s. */
const claim = claimsWith({ parameters: demand, run: { warmUp: 200, horizon: 1460, replications: 10 } })

const balance = 'Balance of tokens: a bucket that is never full admits what is added to it'
const openai = 'OpenAI, Rate limits: a request counts as the maximum of max_tokens and its estimated tokens'
const anthropic = 'Anthropic, Rate limits'

/** What the quota policy does, by closed forms and by the documented rules of the providers. */
export const quotaClaims = [
  claim('A limit of 6,000 tokens per minute admits 40 calls of 150 tokens a minute.')
    .from(balance)
    .with({ 'limiter.tokensPerMinute': 6000 })
    .tolerances({
      'limiter.quotaUsed': { absolute: 0.001, reason: 'the bucket holds a part of a call when the run ends' },
    })
    .gives({ 'limiter.passed': 2 / 3, 'limiter.overTokens': 5 / 6, 'limiter.tokenRate': 100, 'limiter.quotaUsed': 1 }),
  claim('Below its limits a quota rejects nothing, and the share used is that of the tightest limit.')
    .from('240 calls a minute have 24,000 input and 12,000 output tokens')
    .with({ 'limiter.inputTokensPerMinute': 60_000, 'limiter.outputTokensPerMinute': 20_000 })
    .gives({ 'limiter.refused': 0, 'limiter.quotaUsed': 0.6 }),
  claim('Calls that are larger than the limit never pass.')
    .from('Half of the prompts are longer than 6,000 tokens')
    .with({ 'limiter.tokensPerMinute': 6000, 'clients.promptTokens': 'uniform(1000.5, 11000.5)' })
    .gives({ 'limiter.tooLarge': 0.5 }),
  claim('With a wait, a quota of one call at a time is an M/D/1 queue.')
    .from('Pollaczek and Khinchine: the mean wait is rho S / (2 (1 - rho)), with S = 0.125 s and rho = 0.5')
    .with({ 'limiter.requestsPerMinute': 480, 'limiter.requestBurst': '0.125s', 'limiter.wait': 'unlimited' })
    .gives({ 'limiter.meanWait': 0.0625, 'limiter.refused': 0 }),
  claim('If 60 requests per minute are enforced as one per second, half of 60 random calls a minute are rejected.')
    .from('Erlang B with one server and a load of 1')
    .with({ 'limiter.like': 'openai', 'limiter.requestsPerMinute': 60, 'clients.rate': 1 })
    .gives({ 'limiter.overRequests': 0.5 }),
  claim('At OpenAI, a max_tokens of 600 makes a call of 150 tokens cost four times as much.')
    .from(openai)
    .with({ 'limiter.like': 'openai', 'limiter.tokensPerMinute': 6000, 'clients.maxOutputTokens': 600 })
    .gives({ 'limiter.passed': 1 / 6 }),
  claim('At Anthropic, the output limit counts the tokens generated, whatever max_tokens is.')
    .from(`${anthropic}: max_tokens does not factor into OTPM`)
    .with({ 'limiter.like': 'anthropic', 'limiter.outputTokensPerMinute': 3000, 'clients.maxOutputTokens': 600 })
    .gives({ 'limiter.passed': 1, 'limiter.overOutputTokens': 0.75 }),
  claim('At Anthropic, the input limit counts the prompts alone.')
    .from(`${anthropic}: ITPM and OTPM are separate buckets`)
    .with({ 'limiter.like': 'anthropic', 'limiter.inputTokensPerMinute': 6000 })
    .gives({ 'limiter.passed': 1, 'limiter.overInputTokens': 0.75 }),
  ...rows([true, 'refunded', 150], [false, 'not refunded', 700]).map(([refunds, how, cost]) =>
    claim(`If the prompt and max_tokens are reserved and the rest is ${how}, a call costs ${cost} tokens.`)
      .from(balance)
      .with({ 'limiter.tokensPerMinute': 6000, 'clients.maxOutputTokens': 600 })
      .with({ 'limiter.reserves': 'sum', 'limiter.refunds': refunds })
      .gives({ 'limiter.passed': 100 / cost }),
  ),
]
