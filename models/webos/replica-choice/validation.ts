import { claimsWith } from '../../claim.ts'

const single = 'M/M/1: Kleinrock, Queueing Systems vol. 1 (1975), section 3.2'
const split = `${single}, with the split by Lagrange: mu_i - sqrt(mu_i) (sum of mu - lambda) / sum of sqrt(mu)`
const poisson = 'Poisson process: the time since the last event is exponential'

const sites = { replicas: 2, capacity: '100:20', callRate: '60/s' }

const claim = claimsWith({ run: { warmUp: 10, horizon: 710, replications: 10 } })

export default [
  claim('Two sites of 100 and 20 requests per second take 33 ms when each gets what it can do.')
    .from(`${single}: both are loaded alike`)
    .with({ ...sites, choice: 'by-capacity' })
    .gives({ serverTime: 1 / 30, busiestShare: 5 / 6 }),
  claim('If each gets half the small one cannot keep up: it does 20 of its 30 requests per second.')
    .from('Arithmetic: 30 + 20')
    .with({ ...sites, choice: 'random' })
    .run({ warmUp: 20, horizon: 220, replications: 10 })
    .gives({ throughput: 50 }),
  claim('They take 25 ms when the small one gets next to nothing.')
    .from(split)
    .with({ ...sites, choice: 'optimal-split' })
    .gives({ serverTime: 0.02485, busiestShare: 58.54 / 60 }),
  claim('Below 55 requests per second it gets nothing.')
    .from(`${split}: while lambda < mu_1 - sqrt(mu_1 mu_2)`)
    .with({ ...sites, choice: 'optimal-split', callRate: '55/s' })
    .gives({ busiestShare: 1, serverTime: 1 / 45 }),
  claim('What a client learns from answers is a minute old when he asks once a minute.')
    .from(poisson)
    .with({ pickers: 1, callRate: '1/min' })
    .run({ horizon: 600_000, replications: 10 })
    .gives({ loadAge: 60 }),
  claim('What a proxy learns for a hundred of them is 0.6 s old.')
    .from(poisson)
    .with({ pickers: 1, callRate: '100/min' })
    .run({ horizon: 20_000, replications: 5 })
    .tolerance({ relative: 0.02, reason: 'answers are on their way for a while' })
    .gives({ loadAge: 0.6 }),
  ...[100, 1].map((pickers) =>
    claim(`To tell the loads of four replicas twice a second takes ${8 * pickers} messages per second for ${pickers}.`)
      .from('Arithmetic')
      .with({ pickers, loadPeriod: '500ms' })
      .run({ warmUp: 0.1, horizon: 20.1, replications: 3 })
      .gives({ reports: 8 * pickers }),
  ),
  claim('Clients who pick at random get more out of more servers.')
    .from('Yoshikawa et al., Using smart clients to build scalable services, USENIX 1997, figure 6')
    .with({ choice: 'random', callRate: '500/s' })
    .run({ warmUp: 2, horizon: 22, replications: 3 })
    .order({ throughput: { rises: [{ replicas: 1 }, { replicas: 2 }, { replicas: 4 }] } }),
  claim('In turn is better than at random, and the least loaded is best as long as its load is known.')
    .from('Winston, Journal of Applied Probability 14, 1977: the shortest queue is best; turns are more regular')
    .with({ callRate: '320/s' })
    .run({ warmUp: 5, horizon: 65, replications: 6 })
    .order({
      serverTime: {
        rises: [{ choice: 'least-loaded', loadPeriod: 0 }, { choice: 'round-robin' }, { choice: 'random' }],
      },
    }),
  claim('Twice the time for each request is twice the time at the replica, at half the load.')
    .from(single)
    .with({ choice: 'random', service: 'exponential(20ms)', callRate: '100/s' })
    .gives({ serverTime: 0.04 }),
]
