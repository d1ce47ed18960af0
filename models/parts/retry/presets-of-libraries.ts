import { grpc } from '../../algorithms/retry/grpc.ts'
import type { Preset, Presets } from '../../framework/systems/parts/presets.ts'
import type { ownParameters } from './parameters.ts'

/** The retry rules of client libraries. */
export const libraries = {
  grpc: {
    ...grpc,
    runAgainst: 'grpc-js 1.14',
    sets: {
      ...grpc.sets,
      attemptCap: grpc.sets.attemptCap,
      retryOn: {
        value: 'down lost 502 503 504',
        doc: 'retryableStatusCodes is UNAVAILABLE in the example: a failed connection, or one of these statuses. A rate limit counts as RESOURCE_EXHAUSTED.',
      },
    },
    options: {
      retryThrottling: 'maxTokens: 10, tokenRatio: 0.1',
      'deadline of the call': 'deadline: 1s',
      'deadline, with servers that stop cancelled calls': 'deadline: 1s, cancels: all',
      'retryableStatusCodes with RESOURCE_EXHAUSTED': 'retryOn: down lost 429 502 503 504',
      'retryableStatusCodes with INTERNAL or UNKNOWN': 'retryOn: down lost 5xx',
    },
  },
  'aws-sdk': {
    product: 'AWS SDK, standard retry mode',
    transport: 'tcp',
    version: 'botocore 1.43.67',
    source: 'https://github.com/boto/botocore/blob/develop/botocore/retries/standard.py',
    sets: {
      attempts: {
        value: 3,
        doc: 'max_attempts is 3.',
        source: 'https://docs.aws.amazon.com/sdkref/latest/guide/feature-retry-behavior.html',
      },
      timeout: {
        value: '60s',
        doc: 'read_timeout is 60 s in the SDK for Python.',
        source: 'https://github.com/boto/botocore/blob/develop/botocore/endpoint.py',
      },
      backoff: { value: 'exponential', doc: 'The back-off doubles with each retry.' },
      backoffBase: { value: '1s', doc: 'The first back-off is at most 1 s in the SDK for Python.' },
      backoffCap: { value: '20s', doc: 'The back-off is at most 20 s.' },
      jitter: { value: 'full', doc: 'Each back-off is multiplied by a random factor from 0 to 1.' },
      retryOn: {
        value: 'down lost timed-out 429 500 502 503 504',
        doc: 'Connection errors, time-outs, throttling and the transient statuses are retried.',
      },
      quota: { value: 500, doc: 'Each client has a retry quota of 500 tokens, which only successful calls refill.' },
      retryCost: { value: 5, doc: 'A retry takes 5 tokens.' },
      timeoutCost: { value: 10, doc: 'A retry after a time-out takes 10 tokens.' },
    },
    options: {
      'max_attempts = 5': 'attempts: 5',
      'SDK for JavaScript': 'backoffBase: 100ms',
      'AWS_NEW_RETRIES_2026=true': 'backoffBase: 50ms, retryCost: 14, timeoutCost: 14',
      'retry_mode = legacy, the default of botocore': 'attempts: 5, quota: unlimited',
      'no retry quota': 'quota: unlimited',
    },
    omits:
      'This is the standard mode, but botocore uses the legacy mode, with 5 attempts, unless retry_mode is set. The rate limiter of the adaptive mode, and the separate back-off and cost that some SDKs have for throttling errors.',
  },
  resilience4j: {
    product: 'Resilience4j Retry',
    version: '2.4.0',
    source:
      'https://github.com/resilience4j/resilience4j/blob/master/resilience4j-retry/src/main/java/io/github/resilience4j/retry/RetryConfig.java',
    sets: {
      attempts: { value: 3, doc: 'maxAttempts is 3, including the first call.' },
      backoff: { value: 'fixed', doc: 'The wait is the same before every retry.' },
      backoffBase: { value: '500ms', doc: 'waitDuration is 500 ms.' },
      backoffFactor: { value: 1.5, doc: 'An exponential IntervalFunction has the multiplier 1.5.' },
      jitter: { value: 'none', doc: 'The wait is not randomised.' },
    },
    options: {
      enableExponentialBackoff: 'backoff: exponential',
      'exponentialBackoffMultiplier: 2, exponentialMaxWaitDuration: 10s':
        'backoff: exponential, backoffFactor: 2, backoffCap: 10s',
      enableRandomizedWait: 'jitter: 50%',
      'ignoreExceptions: CallNotPermittedException': 'retryOn: all but open',
      'TimeLimiter inside the Retry': 'timeout: 1s',
    },
    omits: 'A wait that is both exponential and randomised is capped before the jitter here, and after it there.',
  },
  polly: {
    product: 'Polly retry strategy',
    version: '8.7.0',
    source: 'https://github.com/App-vNext/Polly/blob/main/docs/strategies/retry.md',
    sets: {
      attempts: { value: 4, doc: 'MaxRetryAttempts is 3, in addition to the first call.' },
      backoff: { value: 'fixed', doc: 'BackoffType is Constant.' },
      backoffBase: { value: '2s', doc: 'Delay is 2 s.' },
      jitter: { value: 'none', doc: 'UseJitter is false.' },
    },
    options: {
      'MaxRetryAttempts = 5': 'attempts: 6',
      'BackoffType = Linear': 'backoff: linear',
      'BackoffType = Exponential': 'backoff: exponential',
      UseJitter: 'jitter: 25%',
      'MaxDelay = 5 s': 'backoffCap: 5s',
      'AddTimeout after AddRetry': 'timeout: 10s',
      'AddTimeout before AddRetry': 'deadline: 30s',
    },
    omits:
      'With an exponential back-off, UseJitter has a formula of its own. MaxDelay caps the delay after the jitter, and backoffCap before it.',
  },
  finagle: {
    product: 'Finagle MethodBuilder with the default RetryBudget',
    transport: 'tcp',
    version: '24.5.0',
    source:
      'https://github.com/twitter/finagle/blob/develop/finagle-core/src/main/scala/com/twitter/finagle/service/RetryBudget.scala',
    sets: {
      attempts: {
        value: 3,
        doc: 'withMaxRetries is 2.',
        source:
          'https://github.com/twitter/finagle/blob/develop/finagle-core/src/main/scala/com/twitter/finagle/client/MethodBuilderRetry.scala',
      },
      backoff: { value: 'fixed', doc: 'The back-off is constant.' },
      backoffBase: { value: '0s', doc: 'Retries are sent at once.' },
      budget: { value: '20%', doc: 'percentCanRetry is 0.2.' },
      budgetWindow: { value: '10s', doc: 'Deposits and withdrawals expire after a ttl of 10 s.' },
      budgetReserve: { value: '10/s', doc: 'minRetriesPerSec is 10.' },
    },
    options: {
      'RetryBudget(ttl = 5 s, minRetriesPerSec = 5, percentCanRetry = 0.1)':
        'budgetWindow: 5s, budgetReserve: 5/s, budget: 10%',
      'requeues alone, as in a client without a retry policy':
        'retryOn: down refused, budgetOf: successes, attempts: unlimited',
      'Backoff.const(100 ms)': 'backoffBase: 100ms',
      withTimeoutPerRequest: 'timeout: 100ms',
      withTimeoutTotal: 'deadline: 1s',
    },
    omits:
      'Every failure is retried here; in Finagle a ResponseClassifier has to mark it as retryable. One request may use at most a fifth of the budget for requeues.',
  },
} satisfies Presets<typeof ownParameters>

/** Both SDKs come from one generator, and differ only in the longest retry-after that they honour. */
const sets: Preset<keyof typeof ownParameters>['sets'] = {
  attempts: { value: 3, doc: 'maxRetries is 2.' },
  retryOn: {
    value: 'down lost timed-out 408 409 429 5xx',
    doc: 'Connection errors, time-outs and these statuses are retried.',
  },
  timeout: { value: '10min', doc: 'timeout is 10 minutes for each attempt.' },
  cancels: { value: 'all', doc: 'A time-out aborts the request and closes its connection.' },
  backoff: { value: 'exponential', doc: 'The back-off doubles with each retry.' },
  backoffBase: { value: '500ms', doc: 'The first back-off is at most 0.5 s.' },
  backoffCap: { value: '8s', doc: 'The back-off is at most 8 s.' },
  jitter: { value: '-25%', doc: 'Each back-off is shortened by up to 25 %.' },
  retryAfter: { value: true, doc: 'retry-after-ms or retry-after replaces the back-off, without jitter.' },
}

const options = {
  'maxRetries: 5': 'attempts: 6',
  'timeout: 20000': 'timeout: 20s',
}

const omits =
  'The header x-should-retry. The time-out of a streamed call ends with its headers, and a stream that breaks is not retried; here both apply to the whole call.'

/** The retry rules of the SDKs of LLM providers. */
export const sdks = {
  openai: {
    product: 'OpenAI SDK for TypeScript',
    transport: 'tcp',
    version: '7.79.0',
    source: 'https://github.com/openai/openai-node/blob/master/src/client.ts',
    sets: { ...sets, maxRetryAfter: { value: '60s', doc: 'After a retry-after above 60 s, the back-off applies.' } },
    options: { ...options, 'version 6.49, which honours any retry-after': 'maxRetryAfter: unlimited' },
    omits,
  },
  anthropic: {
    product: 'Anthropic SDK for TypeScript',
    transport: 'tcp',
    version: '1.25.0',
    source: 'https://github.com/anthropics/anthropic-sdk-typescript/blob/main/src/client.ts',
    sets,
    options,
    omits,
  },
} satisfies Presets<typeof ownParameters>
