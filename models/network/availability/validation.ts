import { claimsWith, type RunLength } from '../../claim.ts'

const renewal = 'Alternating renewal process: Barlow and Proschan, Mathematical Theory of Reliability (1965), ch. 3'
const independent = 'independent hosts: A^2 for a message, a binomial tail for a quorum'
const steady: RunLength = { warmUp: 20_000, horizon: 420_000, replications: 20 }
const fixed: RunLength = { horizon: 1200, replications: 10 }

const pair = { hosts: 2, quorum: 1, bytes: 125, bandwidth: '1Mbps', latency: '20ms' }
const churn = '{kind: churn, hosts: all, up: exponential(55min), down: exponential(5min)}'

const claim = claimsWith({ source: `${renewal}; ${independent}`, run: steady })

export default [
  claim('Hosts that are up for 55 minutes and down for 5 let 84 % of the messages through.').gives({
    availability: 0.9166666667,
    delivered: 0.8402777778,
    hostDown: 0.1597222222,
    quorumAvailability: 0.99929221,
    crashRate: 0.000277777778,
  }),
  claim('When they crash four times as often, 54 % get through, and six of ten hosts are up 90 % of the time.')
    .with({ intensity: 4 })
    .gives({ availability: 0.7333333333, delivered: 0.5377777778, quorumAvailability: 0.90088263 }),
  claim('Sessions of a heavy-tailed law with the same mean give the same availability.')
    .from(`${renewal}: only the means matter`)
    .with({
      hosts: 5,
      quorum: 3,
      faults: '[{kind: churn, hosts: all, up: weibull(0.5, 15min), down: lognormal(5min, 2)}]',
    })
    .run({ warmUp: 40_000, horizon: 1_040_000, replications: 20 })
    .gives({ availability: 0.857142857, delivered: 0.734693878, quorumAvailability: 0.97673588 }),
  claim('Sessions of one length do so too, when repairs are random.')
    .with({ hosts: 5, quorum: 3, faults: '[{kind: churn, hosts: all, up: 10min, down: exponential(5min)}]' })
    .gives({ availability: 0.666666667, delivered: 0.444444444, quorumAvailability: 0.790123457 }),
  claim('Losses of 10 % come on top of hosts that are down.')
    .from(`${renewal}; ${independent}, times 1 - p`)
    .with({ faults: `[${churn}, {kind: loss, probability: 10%}]` })
    .gives({ delivered: 0.75625, availability: 0.9166666667, lost: 0.0916666667 }),
  claim('A partition of five hosts from the other five stops five messages in nine for as long as it lasts.')
    .from('Arithmetic: of 90 ordered pairs 50 are separated, for 300 of 1200 s')
    .with({ faults: '[{kind: partition, groups: [[0..4], rest], at: 5min, for: 5min}]', messageRate: 50 })
    .run(fixed)
    .gives({ partitioned: 0.1388888889, delivered: 0.8611111111, availability: 1, quorumAvailability: 1 }),
  claim('With three of five hosts down for a quarter of the time there is no majority for that quarter.')
    .from('Arithmetic: (2 x 1 + 3 x 3/4) / 5 hosts are up; 3 hosts are needed and 2 left for 300 of 1200 s')
    .with({ hosts: 5, quorum: 3, faults: '[{kind: crash, hosts: [0..2], at: 5min, for: 5min}]' })
    .run(fixed)
    .gives({ availability: 0.85, quorumAvailability: 0.75, crashRate: 0.0005 }),
  claim('One direction that is down for a quarter of the time stops an eighth of the messages, and delays no other.')
    .from('Arithmetic: half of the messages, for 300 of 1200 s; 20 ms of propagation and 1000 bits at 1 Mbps')
    .with({ ...pair, messageRate: 50, faults: '[{kind: link, links: 0, at: 5min, for: 5min}]' })
    .run(fixed)
    .gives({ linkDown: 0.125, meanDelay: 0.021 }),
]
