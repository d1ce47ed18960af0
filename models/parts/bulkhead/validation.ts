import { claimsWith } from '../../claim.ts'
import { erlangB, erlangWait } from '../../contract/formulas/erlang.ts'
import { lostByImpatience } from '../../shared/formulas/impatience.ts'

const run = { warmUp: 20, horizon: 220, replications: 10 }
const pool = { 'web.servers': 100_000, 'pool.size': 10 }

const claim = claimsWith({ run })

export default [
  claim('A pool of ten connections behaves as an M/M/10 queue.')
    .from('Erlang C: Kleinrock, Queueing Systems vol. 1 (1975), section 3.5')
    .with(pool)
    .run({ ...run, horizon: 320 })
    .gives({ 'pool.meanWait': erlangWait(200, 0.04, 10)!, 'pool.utilisation': 0.8, 'pool.calls': 200 }),
  claim('Without waiting, calls are rejected as in the Erlang loss system.')
    .from('Erlang B: Cooper, Introduction to Queueing Theory, 2nd ed. (1981), chapter 3')
    .with({ ...pool, 'pool.wait': '0s' })
    .gives({ 'pool.refused': erlangB(10, 8), 'clients.success': 1 }),
  claim('Calls that may wait up to 20 ms are rejected less often.')
    .from('Barrer, Operations Research 5 (1957)')
    .with({ ...pool, 'pool.wait': '20ms' })
    .gives({ 'pool.refused': lostByImpatience(10, 8, 0.5) }),
  claim('Closing an idle connection at once adds the mean set-up time to the mean latency.')
    .from('Welch, Operations Research 12 (1964): M/M/1 with a set-up, 1 / (mu - lambda) + 1 / theta')
    .with({
      'web.servers': 100_000,
      'pool.size': 1,
      'pool.setUp': 'exponential(100ms)',
      'pool.keeps': '0s',
      'clients.rate': 12.5,
    })
    .run({ warmUp: 20, horizon: 2020, replications: 10 })
    .gives({
      'clients.meanLatency': 1 / (25 - 12.5) + 0.1,
      // Once per cycle: an idle period, and a busy period that begins with a set-up.
      'pool.setUps': 1 / (1 / 12.5 + (0.1 + 0.04) / (1 - 0.5)),
    }),
]
