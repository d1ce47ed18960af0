import { math } from '../../../engine/index.ts'
import { claimsWith } from '../../claim.ts'

/** Two calls come per second, and one may pass. */
const demand = { 'clients.rate': 2, 'limiter.rate': 1, 'server.work': '0s' }
const run = { warmUp: 100, horizon: 20_100, replications: 10 }

/**
 * Share of the customers that a server with a constant time of service and room for one more than it serves refuses.
 * @param load arrivals in a time of service
 * @source M/D/1/2 from the chain at departures: Gross and Harris, Fundamentals of Queueing Theory (1998), section 5.1.
 */
function refusedOfTwo(load: number): number {
  return 1 - 1 / (math.exp(-load) + load)
}

/**
 * Mean time between two calls that pass when at most two may in any time w, and they come at a rate r: a gap g is followed by what
 * w - g leaves and the time until somebody comes, so that its density is constant up to w and falls as exp(-rg) from there on.
 */
function gapOfTwo(w: number, r: number): number {
  return (w * w * 0.5 + w / r + 1 / (r * r)) / (w + 1 / r)
}

const claim = claimsWith({ run })

export default [
  claim('A bucket of one token rejects two thirds of the calls if they arrive at twice the token rate.')
    .from('Erlang B with one server: the time until the next token is a service')
    .with({ ...demand, 'limiter.burst': 1 })
    .gives({ 'limiter.refused': 2 / 3, 'limiter.calls': 2 }),
  claim('A bucket of two tokens admits more calls, as a waiting room would.')
    .from('M/D/1/2: Gross and Harris, Fundamentals of Queueing Theory (1998), section 5.1')
    .with({ ...demand, 'limiter.burst': 2 })
    .gives({ 'limiter.refused': refusedOfTwo(2) }),
  claim('A leaky bucket rejects the same calls as a token bucket, and delays the others.')
    .from("M/D/1/2 and Little's law: the mean queue length equals the probability that it is full")
    .with({ ...demand, 'limiter.policy': 'leaky-bucket', 'limiter.burst': 2 })
    .gives({ 'limiter.refused': refusedOfTwo(2), 'limiter.meanWait': refusedOfTwo(2) / (2 * (1 - refusedOfTwo(2))) }),
  claim('A sliding window of two calls in 2 s admits fewer calls than a bucket of two tokens.')
    .from('Renewal argument, given in validation.ts')
    .with({ ...demand, 'limiter.policy': 'sliding-window', 'limiter.burst': 2 })
    .gives({ 'limiter.passed': 1 / gapOfTwo(2, 2) }),
  claim('Under any overload, calls are admitted at no more than the rate in the long run.')
    .from('Tokens are added at that rate')
    .with({ 'clients.rate': 500, 'limiter.rate': 20, 'server.work': '0s' })
    .run({ warmUp: 10, horizon: 110, replications: 10 })
    .gives({ 'limiter.passed': 20 }),
  claim('A saturated adaptive limit settles where the fraction of late responses is the one configured.')
    .from(
      'Robbins and Monro, Annals of Mathematical Statistics 22 (1951): the limit is steady only if increases and decreases balance',
    )
    .with({ 'clients.rate': 400, 'limiter.policy': 'adaptive', 'limiter.late': 0.1 })
    .run({ warmUp: 60, horizon: 660, replications: 10 })
    .gives({ 'limiter.lateAnswers': 0.1 }),
  claim('A higher latency target admits more concurrent calls, which then queue longer.')
    .from("Little's law: the server is always busy, so the wait grows with the number of calls in flight")
    .with({ 'clients.rate': 400, 'limiter.policy': 'adaptive' })
    .run({ warmUp: 60, horizon: 160, replications: 5 })
    .order({
      'server.meanWait': { with: { 'limiter.target': '300ms' }, is: 'greater', than: { 'limiter.target': '150ms' } },
    }),
]
