import { math } from '../../../engine/index.ts'
import { claimsWith, rows } from '../../framework/model/claims/claim.ts'
import { lostByImpatience } from '../../algorithms/formulas/impatience.ts'
import { erlangB } from '../../framework/formulas/erlang.ts'

const run = { warmUp: 20, horizon: 220, replications: 10 }
const short = { warmUp: 2, horizon: 102, replications: 10 }

/** A tenth of the messages is lost each way, and what arrives is answered in 3 ms. */
const lossy = { 'remote.loss': 0.1, 'retry.timeout': '100ms', 'server.work': '1ms', 'server.servers': 100 }
/** Probability that an attempt brings no answer. */
const q = 1 - 0.9 * 0.9
const served = 1 - q * q * q
/** Mean time of a request that one of three attempts serves, s, by the means of the two pauses. */
const latencyWith = (first: number, second: number): number =>
  0.003 + ((1 - q) * (q * (0.1 + first) + q * q * (0.2 + first + second))) / served
const brooker = 'Brooker, "Exponential backoff and jitter", AWS Architecture Blog (2015)'

/** Nothing is lost, nobody waits for a server, and half a second of work is more than some callers have patience for. */
const slow = {
  'clients.rate': 20,
  'remote.loss': 0,
  'remote.latency': '0s',
  'retry.attempts': 1,
  'retry.timeout': '500ms',
  'server.work': 'exponential(500ms)',
  'server.servers': 100,
}
const late = math.exp(-1)

const claim = claimsWith({ run })

/** An attempt succeeds at once, or fails after 10 ms. */
const instant = {
  'retry.timeout': 'unlimited',
  'remote.latency': '0s',
  'remote.brokenAfter': '10ms',
  'server.servers': 'unlimited',
  'server.work': '0s',
}
/** @param q probability that an attempt fails */
const failing = (q: number) => ({ 'remote.loss': 1 - Math.sqrt(1 - q) })

/**
 * Mean latency of successful calls, s, if an attempt fails with probability q.
 * @param pauses mean back-off before each retry, s
 */
function latencyOf(q: number, pauses: readonly number[]): number {
  let time = 0
  let chance = 1
  let total = 1
  let weighted = 0
  for (const pause of pauses) {
    time += 0.01 + pause
    chance *= q
    total += chance
    weighted += chance * time
  }
  return weighted / total
}

const productClaim = claimsWith({ parameters: instant, run: { warmUp: 30, horizon: 130, replications: 10 } })

/** What each preset does, by the documented rules of its product. */
const productClaims = [
  productClaim('nginx does not retry if there is no other server.')
    .from('nginx, ngx_http_upstream_next: a request has as many tries as the upstream has servers')
    .with({ 'retry.like': 'nginx', ...failing(0.5) })
    .gives({ 'retry.tries': 1, 'clients.success': 0.5 }),
  productClaim('If every attempt fails, Envoy retries as many calls as its three concurrent retries can carry.')
    .from("Erlang's loss formula: a retry holds its slot for 12.5 ms of back-off and 10 ms of attempt")
    .with({ 'retry.like': 'envoy', ...failing(1) })
    .gives({ 'retry.tries': 2 - erlangB(3, 100 * 0.0225) }),
  productClaim('Istio does not retry a request whose connection broke.')
    .from('The default retry policy of Istio: retryOn has connect-failure, and not reset')
    .with({ 'retry.like': 'istio', ...failing(0.5) })
    .gives({ 'retry.tries': 1, 'clients.success': 0.5 }),
  productClaim('With retryOn: reset, Istio makes three attempts, after mean back-offs of 12.5 and 25 ms.')
    .from("Istio's two retries, with Envoy's full jitter on 25 and 50 ms")
    .with({ 'retry.like': 'istio', 'retry.retryOn': 'down lost timed-out', ...failing(0.5) })
    .gives({ 'clients.success': 7 / 8, 'clients.meanLatency': latencyOf(0.5, [0.0125, 0.025]) }),
  productClaim('gRPC makes four attempts, and its jitter leaves the mean back-offs at 0.1, 0.2 and 0.4 s.')
    .from('gRPC proposal A6: the factor of the jitter is uniform from 0.8 to 1.2')
    .with({ 'retry.like': 'grpc', ...failing(0.5) })
    .gives({ 'clients.success': 15 / 16, 'clients.meanLatency': latencyOf(0.5, [0.1, 0.2, 0.4]) }),
  productClaim('With throttling, gRPC stops retrying if half of the attempts fail.')
    .from('gRPC proposal A6: a failure takes ten times the tokens that a success returns')
    .with({ 'retry.like': 'grpc', 'retry.maxTokens': 10, ...failing(0.5) })
    .gives({ 'retry.tries': 1, 'clients.success': 0.5 }),
  productClaim('Throttling stops no retries while successes return more tokens than failures take.')
    .from('gRPC proposal A6; truncated geometric distribution')
    .with({ 'retry.like': 'grpc', 'retry.maxTokens': 100, 'retry.tokenRatio': 2, ...failing(0.5) })
    .gives({ 'retry.tries': 15 / 8 }),
  productClaim('If half of the attempts fail, the quota of an AWS SDK allows one retry for five calls.')
    .from('Balance of tokens: half of the calls return 1, and half of the retries lose 5')
    .with({ 'retry.like': 'aws-sdk', ...failing(0.5) })
    .gives({ 'retry.tries': 1.2, 'clients.success': 0.6 }),
  ...rows(['retryCost', 'an error', 'unlimited'], ['timeoutCost', 'a time-out', '5ms']).map(([cost, after, timeout]) =>
    productClaim(
      `If half of the attempts end in ${after} and a retry costs 2.5 tokens, a quota allows two for five calls.`,
    )
      .from('Balance of tokens: half of the calls return 1, and half of the retries lose 2.5')
      .with({ 'retry.quota': 100, [`retry.${cost}`]: 2.5, 'retry.timeout': timeout, ...failing(0.5) })
      .gives({ 'retry.tries': 1.4 }),
  ),
  productClaim('Resilience4j makes three attempts, 500 ms apart.')
    .from('Resilience4j, RetryConfig; truncated geometric distribution')
    .with({ 'retry.like': 'resilience4j', ...failing(0.5) })
    .gives({ 'clients.success': 7 / 8, 'clients.meanLatency': latencyOf(0.5, [0.5, 0.5]) }),
  productClaim('Polly makes four attempts, 2 s apart.')
    .from('Polly, retry strategy; truncated geometric distribution')
    .with({ 'retry.like': 'polly', ...failing(0.5) })
    .gives({ 'clients.success': 15 / 16, 'clients.meanLatency': latencyOf(0.5, [2, 2, 2]) }),
  ...rows(['openai', 'OpenAI'], ['anthropic', 'Anthropic']).map(([like, maker]) =>
    productClaim(`The SDK of ${maker} makes three attempts, after mean back-offs of 7/8 of 0.5 and 1 s.`)
      .from('calculateDefaultRetryTimeoutMillis of the SDK: the factor of the jitter is uniform from 0.75 to 1')
      .with({ 'retry.like': like, ...failing(0.5) })
      .gives({ 'clients.success': 7 / 8, 'clients.meanLatency': latencyOf(0.5, [0.4375, 0.875]) }),
  ),
  productClaim('With a linear back-off, Polly waits 2, 4 and 6 s.')
    .from('Polly, retry strategy; truncated geometric distribution')
    .with({ 'retry.like': 'polly', 'retry.backoff': 'linear', ...failing(0.5) })
    .gives({ 'clients.meanLatency': latencyOf(0.5, [2, 4, 6]) }),
  productClaim(
    'If only successes earn retries and half of the attempts fail, Finagle makes 22 per second, whatever its window.',
  )
    .from('Finagle, RequeueFilter: r = 0.2 (100 + r) / 2 + 10')
    .with({ 'retry.like': 'finagle', 'retry.budgetOf': 'successes', 'retry.budgetWindow': '5s', ...failing(0.5) })
    .gives({ 'remote.calls': 100 + 20 / 0.9 }),
  productClaim('If every attempt fails, Finagle adds 20 % and ten calls per second to the load.')
    .from('Finagle, RetryBudget: percentCanRetry in addition to minRetriesPerSec')
    .with({ 'retry.like': 'finagle', ...failing(1) })
    .gives({ 'retry.tries': 1.3, 'remote.calls': 130 }),
]

export default [
  claim('Three attempts that each fail with probability q serve 1 - q^3 of jobs, in (1 - q^3) / (1 - q) tries.')
    .from('Truncated geometric distribution: Feller, An Introduction to Probability Theory, vol. 1 (1968), VI.8')
    .with({ ...lossy, 'retry.backoff': 'none' })
    .gives({ 'retry.tries': served / (1 - q), 'clients.success': served, 'retry.gaveUp': 1 - served }),
  claim('With full jitter, a failed attempt costs its time-out plus half of a back-off that doubles.')
    .from(`${brooker}: full jitter is uniform from 0 to the pause`)
    .with(lossy)
    .run({ ...run, replications: 20 })
    .gives({ 'clients.meanLatency': latencyWith(0.05, 0.1) }),
  claim('A fixed back-off without jitter adds exactly its length to each retry.')
    .from('Arithmetic')
    .with({ ...lossy, 'retry.backoff': 'fixed', 'retry.backoffBase': '200ms', 'retry.jitter': 'none' })
    .run(short)
    .gives({ 'clients.meanLatency': latencyWith(0.2, 0.2) }),
  claim('With equal jitter, a capped back-off that grows fourfold costs three quarters of its length.')
    .from(`${brooker}: equal jitter is uniform from half of the pause to all of it`)
    .with({ ...lossy, 'retry.backoffFactor': 4, 'retry.backoffCap': '300ms', 'retry.jitter': 'equal' })
    .run(short)
    .gives({ 'clients.meanLatency': latencyWith(0.075, 0.225) }),
  claim('With decorrelated jitter, the first two back-offs average 2 and 3.5 times the base.')
    .from(`${brooker}: decorrelated jitter is uniform from the first pause to three times the last one`)
    .with({ ...lossy, 'retry.jitter': 'decorrelated' })
    .run(short)
    .gives({ 'clients.meanLatency': latencyWith(0.2, 0.35) }),
  claim('A deadline of 2.5 time-outs permits three attempts, however many are configured.')
    .from('Truncated geometric distribution: Feller, An Introduction to Probability Theory, vol. 1 (1968), VI.8')
    .with({
      ...lossy,
      'remote.loss': 1 - Math.sqrt(0.5),
      'retry.attempts': 10,
      'retry.deadline': '250ms',
      'retry.backoff': 'none',
    })
    .run(short)
    // Every second attempt fails.
    .gives({ 'retry.tries': 1.75, 'clients.success': 7 / 8, 'retry.calls': 100 }),
  claim('If every attempt fails, a retry budget of 10 % adds 10 % and its reserve to the load.')
    .from('Each request earns a tenth of an attempt, and the reserve is one retry per second')
    .with({ ...lossy, 'remote.loss': 1, 'retry.attempts': 10, 'retry.budget': 0.1 })
    .gives({ 'remote.calls': 111 }),
  claim('Without cancellation, the server finishes attempts that have timed out (wasted work).')
    .from('Exponential service times: a fraction exp(-T/S) outlasts the time-out')
    .with(slow)
    .gives({ 'retry.timedOut': late, 'retry.wasted': 20 * late, 'server.utilisation': 0.1 }),
  claim('With cancellation, service ends when the caller times out.')
    .from('Mean of an exponential time that is cut off: S (1 - exp(-T/S))')
    .with({ ...slow, 'retry.cancels': 'all' })
    .gives({ 'retry.wasted': 0, 'server.utilisation': 0.1 * (1 - late) }),
  claim('If only queued work is cancelled, utilisation falls by the fraction of jobs that renege.')
    .from('Barrer, Operations Research 5 (1957): M/M/c with impatient customers')
    .with({
      ...slow,
      'clients.rate': 80,
      'retry.timeout': '20ms',
      'retry.cancels': 'queued',
      'server.servers': 4,
      'server.work': 'exponential(40ms)',
    })
    .gives({ 'server.utilisation': 0.8 * (1 - lostByImpatience(4, 3.2, 0.5)) }),
  ...productClaims,
]
