import type { Presets } from '../../framework/systems/parts/presets.ts'
import type { ownParameters } from './parameters.ts'

/** The hedging rules of client libraries. */
export const presets = {
  grpc: {
    product: 'gRPC hedgingPolicy',
    transport: 'tcp',
    version: 'proposal A6 of 2024-08-23',
    source: 'https://github.com/grpc/proposal/blob/master/A6-client-retries.md',
    sets: {
      more: { value: 3, doc: 'maxAttempts has no default; it is 4 in the example of the proposal.' },
      attemptCap: { value: 5, doc: 'Clients treat a maxAttempts above 5 as 5 by default.' },
      returns: {
        value: true,
        doc: 'Each attempt is balanced anew, so it may reach the same server again.',
      },
      after: { value: '500ms', doc: 'hedgingDelay is 0.5 s in the example.' },
      retryOn: {
        value: 'all but timed-out limited',
        doc: 'nonFatalStatusCodes is UNAVAILABLE, INTERNAL and ABORTED in the example: after these the next request is sent at once.',
      },
      cancels: { value: 'all', doc: 'The first successful response cancels the other requests.' },
    },
    options: {
      'maxAttempts: 2': 'more: 1',
      'no hedgingDelay': 'after: 0s',
      'no nonFatalStatusCodes': 'retryOn: none',
      retryThrottling: 'maxTokens: 10, tokenRatio: 0.1',
      'servers that finish cancelled calls': 'cancels: nothing',
    },
    omits:
      'Server pushback. The throttle stops hedged requests, as the proposal says; grpc-js 1.14 sends them all the same.',
  },
  polly: {
    product: 'Polly hedging strategy',
    version: '8.7.0',
    source: 'https://github.com/App-vNext/Polly/blob/main/docs/strategies/hedging.md',
    sets: {
      more: { value: 1, doc: 'MaxHedgedAttempts is 1, in addition to the first call.' },
      returns: { value: true, doc: 'Each attempt runs the original callback again, so it may reach the same server.' },
      after: { value: '2s', doc: 'Delay is 2 s.' },
      retryOn: { value: 'all', doc: 'ShouldHandle accepts every failure, which starts the next attempt at once.' },
      cancels: { value: 'all', doc: 'The first acceptable result cancels the other attempts.' },
    },
    options: {
      'MaxHedgedAttempts = 3': 'more: 3',
      'Delay = 0 (parallel mode)': 'after: 0s',
      'Delay = -1 ms (fallback mode)': 'after: unlimited',
      'ActionGenerator that calls the endpoints in order': 'picks: first',
      'servers that finish cancelled calls': 'cancels: nothing',
    },
    omits: 'If all attempts fail, Polly reports the failure of the first, and this part that of the last.',
  },
} satisfies Presets<typeof ownParameters>
