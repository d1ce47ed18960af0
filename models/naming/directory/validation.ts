import { math } from '../../../engine/index.ts'
import { claim, type Claim } from '../../framework/model/claims/claim.ts'

const queue = 'M/M/1: Kleinrock, Queueing Systems vol. 1 (1975), section 3.2: W = 1 / (mu - N (q + u))'
const copies = 'Each of N nodes sends u updates per second to N - 1 others: N u (N - 1)'
const chord = 'Stoica et al., Chord, SIGCOMM 2001, section 6.3: half of log2 N hops, plus the reply'

const central = (nodes: number, meanLookup: number, horizon: number): Claim =>
  claim(
    `A central directory with a capacity of 1000 requests/s answers ${nodes} nodes in ${(1000 * meanLookup).toPrecision(3)} ms.`,
  )
    .from(queue)
    .with({ nodes })
    .run({ warmUp: horizon / 10, horizon, replications: 10 })
    .gives({ meanLookup })

const everywhere = (nodes: number, updateTraffic: number, horizon: number): Claim =>
  claim(`Full replication on ${nodes} nodes costs ${updateTraffic} update messages/s and none for lookups.`)
    .from(copies)
    .with({ strategy: 'everywhere', nodes, arrivalRate: 0.001 })
    .run({ warmUp: 0, horizon, replications: 10 })
    .gives({ updateTraffic, messages: 0, lookupTraffic: 0 })

const overlay = (nodes: number, lookupTraffic: number): Claim =>
  claim(`In an overlay of ${nodes} nodes each sends ${lookupTraffic.toFixed(3)} lookup messages per second.`)
    .from(chord)
    .with({ strategy: 'overlay', nodes })
    .run({ warmUp: 1, horizon: 101, replications: 10 })
    .tolerance({ relative: 0.02, reason: 'half of log2 N is exact for powers of 2' })
    .gives({ lookupTraffic })

export default [
  everywhere(1000, 999, 2000),
  everywhere(9000, 80_991, 200),
  central(1000, 1 / 899, 60),
  central(5000, 1 / 495, 100),
  central(9000, 1 / 91, 500),
  {
    ...central(9800, 1 / 10.2, 800),
    // At 99 % load the queue is so autocorrelated that this precision takes sixteen million lookups.
    run: { warmUp: 80, horizon: 800, replications: 20 },
    precision: 0.2,
  },
  claim('A central directory saturates at 9901 nodes.')
    .from('Its utilisation N (q + u) / mu is 1 at that size')
    .with({ nodes: 9901 })
    .run({ warmUp: 0, horizon: 60, replications: 10 })
    .gives({ utilisation: 1 }),
  claim('The 99th percentile of the lookup time is 4.6 times the mean.')
    .from(`${queue}, exponential: ln 100`)
    .with({ nodes: 5000 })
    .run({ warmUp: 5, horizon: 65, replications: 10 })
    .gives({ p99Lookup: math.ln(100) / 495 }),
  overlay(1000, 0.598),
  overlay(9000, 0.757),
  claim('In an overlay of 1024 nodes, a lookup visits 5 nodes and takes 6 messages on average.')
    .from(`${chord}; tandem queues: Kleinrock vol. 1, section 4.8`)
    .with({ strategy: 'overlay', nodes: 1024, arrivalRate: 1, updateRate: 1, serviceRate: 20, latency: '10ms' })
    .run({ warmUp: 5, horizon: 35, replications: 10 })
    .gives({ meanLookup: (5 + 1 / 1024) / (20 - 2 * (5 + 1 / 1024)) + 0.01 * (6 - 1 / 1024), updateTraffic: 5120 }),
  claim('Four servers support four times as many nodes as one, and a 50 % cache hit ratio doubles that.')
    .from('M/M/1 at each shard: rho = N (q (1 - h) + u) / (S mu)')
    .with({ strategy: 'servers', nodes: 60_000, servers: 4, cached: 0.5, latency: '1ms' })
    .run({ warmUp: 2, horizon: 32, replications: 10 })
    .gives({ utilisation: 0.765, meanLookup: 0.5 * (1 / 235 + 0.002), messages: 1 }),
  claim(
    'With full replication every node processes all updates: 10,000 nodes at 0.05 updates/s each use half its capacity.',
  )
    .from('M/M/1 at each node: W = 1 / (mu - q - N u)')
    .with({ strategy: 'everywhere', nodes: 10_000, updateRate: 0.05 })
    .run({ warmUp: 1, horizon: 11, replications: 10 })
    .gives({ meanLookup: 1 / 499.9, utilisation: 0.5001 }),
]
