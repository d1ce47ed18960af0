import { claimsWith, pairs } from '../../framework/model/claims/claim.ts'

const paper = 'Stoica et al., Chord, IEEE/ACM Transactions on Networking 11(1), 2003'
const exactLaw = 'Exact mean path length on a ring of random ids (models/p2p/chord/hop-theory.ts)'
const statistical = 'Krishnamurthy, El-Ansary, Aurell and Haridi, A statistical theory of Chord under churn, IPTPS 2005'

/** No round falls within a run. */
const unrepaired = { stabilisePeriod: '1000h', fingerPeriod: '1000h' } as const

const claim = claimsWith({ run: { warmUp: 2, horizon: 22, replications: 10 } })

export default [
  ...pairs({ 256: 3.864, 1024: 4.863 }).map(([nodes, hops]) =>
    claim(`Among ${nodes} nodes a lookup takes about half of log2 N hops, each a round trip.`)
      .from(`${exactLaw}; ${paper}: about 1/2 log2 N`)
      .with({ nodes, successors: 1, arrivalRate: 100 / nodes, ...unrepaired })
      .gives({ meanHops: hops, 'lookup.meanLatency': 0.1 * hops, 'lookup.messages': 2 * hops, wrongShare: 0 }),
  ),
  claim('Nodes that join one by one converge to the ring with correct tables.')
    .from(`${exactLaw}; ${paper}: stabilisation makes all successors correct after any sequence of joins`)
    .with({ nodes: 64, successors: 1, joinPhase: 100, stabilisePeriod: 'uniform(1s, 3s)', fingerPeriod: '2s' })
    .with({ arrivalRate: 1 })
    .run({ warmUp: 180, horizon: 200, replications: 10 })
    .gives({ meanHops: 2.87, wrongShare: 0, 'lookup.throughput': 64, 'lookup.success': 1 }),
  claim('When half of 1000 nodes fail at once, a lookup meets five of them and still finds its key.')
    .from(`Reference program bench/properties/reference/chord.ts; the experiment of ${paper} on simultaneous failures`)
    .with({ nodes: 1000, successors: 20, arrivalRate: 0.01, ...unrepaired })
    .with({ 'network.faults': '[{kind: crash, pick: 500, at: 1s}]' })
    .run({ warmUp: 20, horizon: 70, replications: 20 })
    .precision(0.15)
    .tolerance({ relative: 0.02, reason: 'the reference is also a simulation' })
    .gives({ meanHops: 5.04, timeouts: 5.03, wrongShare: 0 }),
  claim('With 60 stabilisation rounds per lifetime, one lookup in 60 ends at a wrong node.')
    .from(`${statistical}, on lookup consistency: a newcomer is unknown to its predecessor for one round of its life`)
    .with({ nodes: 64, stabilisePeriod: 'exponential(60s)', fingerPeriod: '5min', arrivalRate: 0.015 })
    .with({ 'network.faults': '[{kind: churn, up: exponential(1h), down: exponential(1h)}]' })
    // All hosts start up, and the share of those that are down settles with a time constant of half an hour.
    .run({ warmUp: 5400, horizon: 23_400, replications: 16 })
    .precision(0.2)
    .tolerance({ relative: 0.08, reason: 'the theory is of first order in the ratio of a round to a lifetime' })
    .gives({ wrongShare: 1 / 60 }),
]
