import { claimsWith, type Claim } from '../../framework/model/claims/claim.ts'

const eager =
  'Mean-field limit: each machine is a birth and death process whose rates depend on how many others are full (Eager, Lazowska and Zahorjan, IEEE TSE 12(5), 1986)'
const lifetimes =
  'Harchol-Balter and Downey, ACM TOCS 15(3), 1997: of processes that last 1 s, 1 / T last T; half of those that have lasted T last 2 T'
const busy = { nodes: 200, arrivalRate: 0.8 }
const run = { warmUp: 30, horizon: 130, replications: 10 }

const claim = claimsWith({ source: eager, run })

const shared = (threshold: number, probes: number, meanLatency: number): Claim =>
  claim(
    `At 80 % load, threshold ${threshold} with ${probes} ${probes === 1 ? 'probe' : 'probes'} cuts the time in system from 5 service times to ${meanLatency.toFixed(2)}.`,
  )
    .with({ ...busy, threshold, probes })
    .tolerance({ relative: 0.03, reason: '200 machines, not infinitely many' })
    .gives({ meanLatency })

const lasting = (age: number): Claim =>
  claim(`A process that has run for ${age} s runs at least as long again with probability one half.`)
    .from(lifetimes)
    .with({ work: 'pareto(1, 1s)', age, nodes: 200, arrivalRate: 1, moves: 'none' })
    .run({ warmUp: 0, horizon: 40 * age, replications: 8 })
    .gives({ residual: age })

export default [
  shared(1, 1, 2.77778),
  shared(1, 3, 1.69377),
  shared(2, 3, 1.69444),
  shared(3, 3, 2.10798),
  claim('Without load sharing each machine is an M/M/1 queue.')
    .from('M/M/1: Kleinrock, Queueing Systems vol. 1 (1975), section 3.2')
    .with({ ...busy, moves: 'none' })
    .run({ warmUp: 80, horizon: 240, replications: 10 })
    .gives({ meanLatency: 5, placed: 0, moved: 0 }),
  claim('At 50 % load the best threshold is 1: a process should probe as soon as its machine is busy.')
    .with({ nodes: 100, arrivalRate: 0.5 })
    .order({ meanLatency: { rises: [{ threshold: 1 }, { threshold: 2 }, { threshold: 3 }] } }),
  claim('At 90 % load a threshold of 2 is better than 1.')
    .with({ nodes: 100, arrivalRate: 0.9 })
    .order({ meanLatency: { with: { threshold: 2 }, is: 'less', than: { threshold: 1 } } }),
  claim('With ten probes, a threshold of 1 is still better than 2 at 85 % load.')
    .with({ nodes: 100, arrivalRate: 0.85, probes: 10 })
    .order({ meanLatency: { with: { threshold: 1 }, is: 'less', than: { threshold: 2 } } }),
  claim('With a single probe, a threshold of 2 is already better than 1 at 75 % load.')
    .with({ nodes: 100, arrivalRate: 0.75, probes: 1 })
    .order({ meanLatency: { with: { threshold: 2 }, is: 'less', than: { threshold: 1 } } }),
  lasting(1),
  lasting(5),
  claim('Migrating running processes to idle machines helps, and placing new ones as well helps more.')
    .from('No machine is idle while processes wait elsewhere')
    .with({ work: 'hyperexponential(1s, 3)' })
    .run({ warmUp: 50, horizon: 200, replications: 10 })
    .order({
      meanLatency: { falls: [{ moves: 'none' }, { moves: 'running' }, { moves: 'both' }] },
      moved: { with: { moves: 'running', age: '4s' }, is: 'less', than: { moves: 'running' } },
      placed: { with: { moves: 'new', threshold: 3 }, is: 'less', than: { moves: 'new' } },
    }),
  claim('The longer a move takes, the less load sharing gains.')
    .from('A transfer only delays a process')
    .order({ meanLatency: { rises: [{ transfer: 0 }, { transfer: '0.2s' }, { transfer: '1s' }] } }),
]
