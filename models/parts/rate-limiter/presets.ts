import type { Presets } from '../../framework/systems/parts/presets.ts'

const gpt4o = 'https://developers.openai.com/api/docs/models/gpt-4o'

/** The limits of LLM providers. Their figures depend on the model and the account, and change often. */
const providers = {
  openai: {
    product: 'OpenAI API, gpt-4o at usage tier 2',
    transport: 'tcp',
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
    transport: 'tcp',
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

export const presets = {
  nginx: {
    product: 'nginx limit_req',
    transport: 'tcp',
    version: '1.22.1',
    source: 'https://nginx.org/en/docs/http/ngx_http_limit_req_module.html',
    runAgainst: 'nginx 1.22',
    sets: {
      policy: { value: 'leaky-bucket', doc: 'limit_req delays excess requests so that they pass at the rate.' },
      burst: { value: 0, doc: 'burst is 0, so a request less than 1 / rate after the last admitted one is rejected.' },
      burstCounts: { value: 'excess', doc: 'The first request is not in excess, so burst=n admits n + 1 at once.' },
      perKey: { value: true, doc: 'limit_req_zone keeps a limit for each key, usually the address of the client.' },
      status: { value: '503', doc: 'limit_req_status is 503.' },
    },
    options: {
      'rate=10r/s': 'rate: 10/s',
      'burst=20': 'burst: 20',
      'burst=20 nodelay': 'burst: 20, nodelay: true',
      'burst=12 delay=8': 'burst: 12, delay: 8',
      'limit_req_status 429': 'status: 429',
      'a zone by $server_name': 'perKey: false',
    },
    omits: 'nginx counts time in whole milliseconds, and forgets keys when the zone is full.',
  },
  resilience4j: {
    product: 'Resilience4j RateLimiter',
    version: '2.4.0',
    source: 'https://resilience4j.readme.io/docs/ratelimiter',
    sets: {
      policy: { value: 'fixed-window', doc: 'All permits are renewed at the start of each limitRefreshPeriod.' },
      burst: { value: 50, doc: 'limitForPeriod gives 50 permits in each period.' },
      rate: { value: 1e8, doc: 'limitRefreshPeriod is 500 ns, which limits nothing until you set period or rate.' },
      wait: { value: '5s', doc: 'A call waits for a permit, and fails after a timeoutDuration of 5 s.' },
    },
    options: {
      'limitForPeriod: 10, limitRefreshPeriod: 1s': 'burst: 10, period: 1s',
      'timeoutDuration: 0': 'wait: 0s',
    },
    omits: 'Every call takes one permit. The reactive operators reject a call at once if it would time out.',
  },
  'envoy-adaptive': {
    product: 'Envoy adaptive concurrency filter',
    transport: 'tcp',
    version: 'API v3',
    source: 'https://www.envoyproxy.io/docs/envoy/latest/configuration/http/http_filters/adaptive_concurrency_filter',
    sets: {
      policy: { value: 'gradient', doc: 'The gradient controller compares the median latency with minRTT.' },
      tolerance: { value: 1.25, doc: 'buffer adds 25 % to minRTT.' },
      minLimit: { value: 3, doc: 'min_concurrency is 3, which is also the limit while minRTT is measured.' },
      maxLimit: { value: 1000, doc: 'max_concurrency_limit is 1000.' },
      period: { value: '100ms', doc: 'concurrency_update_interval has no default; the usual example has 0.1 s.' },
      probeEvery: { value: '60s', doc: 'The interval of min_rtt_calc_params has no default; the example has 60 s.' },
    },
    options: { 'buffer: 50': 'tolerance: 1.5', 'min_concurrency: 10': 'minLimit: 10' },
    omits: 'sample_aggregate_percentile and request_count are fixed at their defaults of 50, and there is no jitter.',
  },
  netflix: {
    product: 'Netflix concurrency-limits with Gradient2Limit',
    version: '0.5.4',
    source: 'https://github.com/Netflix/concurrency-limits',
    sets: {
      policy: { value: 'gradient2', doc: 'Gradient2Limit compares each latency with the long-term average.' },
      burst: { value: 20, doc: 'initialLimit is 20.' },
      minLimit: { value: 20, doc: 'minLimit is 20.' },
      maxLimit: { value: 200, doc: 'maxConcurrency is 200.' },
      tolerance: { value: 1.5, doc: 'rttTolerance lets latency rise to 1.5 times its average.' },
    },
    options: {
      'FixedLimit.of(40)': 'minLimit: 40, maxLimit: 40',
      'partition(name, 0.9), under byClass for that class': 'guaranteed: 90%',
    },
    omits:
      'VegasLimit, which the library uses if no limit is named, and WindowedLimit are not modelled. The library guarantees one call even to a partition of 0 %.',
  },
  ...providers,
} satisfies Presets
