import { claimsWith } from '../../framework/model/claims/claim.ts'

const single = 'M/M/1: Kleinrock, Queueing Systems vol. 1 (1975), section 3.2'
const split = `${single}, with the split by Lagrange: mu_i - sqrt(mu_i) (sum of mu - lambda) / sum of sqrt(mu)`
const poisson = 'Poisson process: the time since the last event is exponential'

const sites = { replicas: 2, capacity: '100:20', arrivalRate: '60/s' }

const claim = claimsWith({ run: { warmUp: 10, horizon: 710, replications: 10 } })

export default [
  claim('Two sites of 100 and 20 requests per second respond in 33 ms when load is split by capacity.')
    .from(`${single}: both have the same utilisation`)
    .with({ ...sites, choice: 'by-capacity' })
    .gives({ serverTime: 1 / 30, busiestShare: 5 / 6 }),
  claim('With an even split the small site is overloaded: it serves 20 of its 30 requests per second.')
    .from('Arithmetic: 30 + 20')
    .with({ ...sites, choice: 'random' })
    .run({ warmUp: 20, horizon: 220, replications: 10 })
    .gives({ throughput: 50 }),
  claim('With the optimal split the small site gets almost nothing, and the response time is 25 ms.')
    .from(split)
    .with({ ...sites, choice: 'optimal-split' })
    .gives({ serverTime: 0.02485, busiestShare: 58.54 / 60 }),
  claim('Below 55 requests per second the optimal split sends nothing to the small site.')
    .from(`${split}: while lambda < mu_1 - sqrt(mu_1 mu_2)`)
    .with({ ...sites, choice: 'optimal-split', arrivalRate: '55/s' })
    .gives({ busiestShare: 1, serverTime: 1 / 45 }),
  claim('Load data piggybacked on responses is a minute old for a client that sends one request a minute.')
    .from(poisson)
    .with({ pickers: 1, arrivalRate: '1/min' })
    .run({ horizon: 600_000, replications: 10 })
    .gives({ loadAge: 60 }),
  claim('For a proxy that serves a hundred such clients, piggybacked load data is 0.6 s old.')
    .from(poisson)
    .with({ pickers: 1, arrivalRate: '100/min' })
    .run({ horizon: 20_000, replications: 5 })
    .tolerance({ relative: 0.02, reason: 'responses take some time to arrive' })
    .gives({ loadAge: 0.6 }),
  ...[100, 1].map((pickers) =>
    claim(`Four replicas reporting twice a second send ${8 * pickers} messages per second when pickers = ${pickers}.`)
      .from('Arithmetic')
      .with({ pickers, loadPeriod: '500ms' })
      .run({ warmUp: 0.1, horizon: 20.1, replications: 3 })
      .gives({ reports: 8 * pickers }),
  ),
  claim('With random selection, throughput grows with the number of replicas.')
    .from('Yoshikawa et al., Using smart clients to build scalable services, USENIX 1997, figure 6')
    .with({ choice: 'random', arrivalRate: '500/s' })
    .run({ warmUp: 2, horizon: 22, replications: 3 })
    .order({ throughput: { rises: [{ replicas: 1 }, { replicas: 2 }, { replicas: 4 }] } }),
  claim('Round robin beats random selection, and least-loaded is best as long as the loads are known.')
    .from('Winston, Journal of Applied Probability 14, 1977: the shortest queue is best; round robin is more regular')
    .with({ arrivalRate: '320/s' })
    .run({ warmUp: 5, horizon: 65, replications: 6 })
    .order({
      serverTime: {
        rises: [{ choice: 'least-loaded', loadPeriod: 0 }, { choice: 'round-robin' }, { choice: 'random' }],
      },
    }),
  claim('Doubling the service time while halving the request rate doubles the time at the replica.')
    .from(single)
    .with({ choice: 'random', service: 'exponential(20ms)', arrivalRate: '100/s' })
    .gives({ serverTime: 0.04 }),
]
