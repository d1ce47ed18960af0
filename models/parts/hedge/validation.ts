import { math } from '../../../engine/index.ts'
import { claimsWith } from '../../claim.ts'

/** Nobody waits for a server, and work takes a second on average. */
const idle = { 'clients.rate': 50, 'web.servers': 1000, 'web.work': 'exponential(1s)', 'hedge.after': '1s' }
const slow = math.exp(-1)

const claim = claimsWith({
  source: "Little's law: call rate times mean service time",
  parameters: idle,
  run: { warmUp: 10, horizon: 510, replications: 10 },
})

export default [
  claim('Hedging after the mean service time cuts the mean latency by a fifth, for a third more calls.')
    .from('The faster of two exponential times has half their mean: 1 - exp(-d) / 2, and exp(-d) further calls')
    .with({ 'hedge.cancels': 'all' })
    .gives({
      'clients.meanLatency': 1 - slow / 2,
      'hedge.hedged': slow,
      'hedge.calls': 50,
      // Both work until the first of them has ended.
      'web.utilisation': (50 * (1 - slow + 2 * (slow / 2))) / 20_000,
    }),
  claim('Without cancellation, each hedged request costs a full service time.')
    .with({ 'hedge.cancels': 'nothing' })
    .gives({ 'web.utilisation': (50 * (1 + slow)) / 20_000, 'hedge.wasted': 50 * slow }),
  claim('A second hedged request, after the same delay, gains little more.')
    .from('With k of them at work, an exponential time ends k times as soon: integral of P(T > t) from call to call')
    .with({ 'hedge.more': 2, 'hedge.cancels': 'nothing' })
    .gives({
      'clients.meanLatency': 1 - slow + (slow - math.pow(slow, 3)) / 2 + math.pow(slow, 3) / 3,
      'web.utilisation': (50 * (1 + slow + math.pow(slow, 3))) / 20_000,
    }),
  claim('If the same server is always called first, it gets a call for every job.')
    .with({ 'hedge.picks': 'first', 'hedge.cancels': 'nothing' })
    .gives({ 'web.busiest': 50 / 1000 }),
]
