import type { Preset, Presets } from '../../systems/parts/presets.ts'
import type { ownParameters } from './parameters.ts'

/** Both SDKs come from one generator, and differ only in the longest retry-after that they honour. */
const sets: Preset<keyof typeof ownParameters>['sets'] = {
  attempts: {
    value: 3,
    doc: 'maxRetries is 2, for time-outs, connection errors and the statuses 408, 409, 429 and 5xx.',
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
    version: '7.79.0',
    source: 'https://github.com/openai/openai-node/blob/master/src/client.ts',
    sets: { ...sets, maxRetryAfter: { value: '60s', doc: 'After a retry-after above 60 s, the back-off applies.' } },
    options: { ...options, 'version 6.49, which honours any retry-after': 'maxRetryAfter: unlimited' },
    omits,
  },
  anthropic: {
    product: 'Anthropic SDK for TypeScript',
    version: '1.25.0',
    source: 'https://github.com/anthropics/anthropic-sdk-typescript/blob/main/src/client.ts',
    sets,
    options,
    omits,
  },
} satisfies Presets<typeof ownParameters>
