import type { Presets } from '../../systems/parts/presets.ts'

const gpt4o = 'https://developers.openai.com/api/docs/models/gpt-4o'

/** The limits of LLM providers. Their figures depend on the model and the account, and change often. */
export const providers = {
  openai: {
    product: 'OpenAI API, gpt-4o at usage tier 2',
    version: 'documentation of summer 2026',
    source: 'https://developers.openai.com/api/docs/guides/rate-limits',
    sets: {
      policy: { value: 'quota', doc: 'Requests and tokens are limited per minute, for each organisation and model.' },
      requestsPerMinute: { value: 5000, doc: 'Tier 2 allows 5,000 RPM.', source: gpt4o },
      tokensPerMinute: { value: 450_000, doc: 'Tier 2 allows 450,000 TPM.', source: gpt4o },
      requestBurst: {
        value: '1s',
        doc: 'Limits may be enforced over shorter periods, such as 600 requests per minute as 10 per second.',
        source: 'https://help.openai.com/en/articles/6891753',
      },
      reserves: { value: 'larger', doc: 'A request counts as the maximum of max_tokens and its estimated tokens.' },
      refunds: { value: false, doc: 'A max_tokens above the size of the response uses up the limit all the same.' },
      countsCached: {
        value: true,
        doc: 'Cached input tokens count towards TPM.',
        source: 'https://developers.openai.com/api/docs/guides/prompt-caching',
      },
      countsRefused: { value: true, doc: 'Unsuccessful requests contribute to the limit per minute.' },
    },
    options: {
      'gpt-4o, tier 1': 'requestsPerMinute: 500, tokensPerMinute: 30000',
      'gpt-4o, tier 3': 'tokensPerMinute: 800000',
      'gpt-4o, tier 4': 'requestsPerMinute: 10000, tokensPerMinute: 2000000',
      'gpt-4o, tier 5': 'requestsPerMinute: 10000, tokensPerMinute: 30000000',
      'gpt-4o-mini, tier 1': 'requestsPerMinute: 500, tokensPerMinute: 200000',
      'gpt-4o-mini, tier 2': 'tokensPerMinute: 2000000',
    },
    omits:
      'Limits per day, spend limits, and the error of estimating tokens from characters. The documentation does not say whether tokens used beyond the estimate are charged later, as they are here, nor what a rejected request costs: here one request and no tokens.',
  },
  anthropic: {
    product: 'Claude API, Sonnet 5 at the Start tier',
    version: 'documentation of 2026',
    source: 'https://platform.claude.com/docs/en/api/rate-limits',
    sets: {
      policy: { value: 'quota', doc: 'Each limit is a token bucket that is replenished continuously up to the limit.' },
      requestsPerMinute: { value: 1000, doc: 'The Start tier allows 1,000 RPM.' },
      inputTokensPerMinute: { value: 2_000_000, doc: 'The Start tier allows 2,000,000 ITPM.' },
      outputTokensPerMinute: { value: 400_000, doc: 'The Start tier allows 400,000 OTPM.' },
      reserves: { value: 'prompt', doc: 'OTPM counts the tokens that are generated, whatever max_tokens is.' },
      countsCached: { value: false, doc: 'cache_read_input_tokens do not count towards ITPM.' },
      retryAfterStep: { value: '1s', doc: 'retry-after is a number of seconds.' },
    },
    options: {
      'Build tier': 'requestsPerMinute: 5000, inputTokensPerMinute: 5000000, outputTokensPerMinute: 1000000',
      'Scale tier': 'requestsPerMinute: 10000, inputTokensPerMinute: 10000000, outputTokensPerMinute: 2000000',
      '60 RPM enforced as 1 request per second': 'requestBurst: 1s',
    },
    omits:
      'Acceleration limits and spend limits. Output is charged, and cached input refunded, when a call ends, whereas the API does both during the call.',
  },
} satisfies Presets
