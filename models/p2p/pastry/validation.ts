import { laws } from '../../../engine/index.ts'
import { claim, type Claim } from '../../claim.ts'
import { deadShareBetweenChecks } from '../../shared/overlay/renewal.ts'
import { tableEntries } from './theory.ts'

const paper = 'Rowstron and Druschel, Pastry, Middleware 2001'
const independent = 'independent Monte-Carlo program with random tables, written from the description of the protocol'
const simulated = {
  relative: 0.012,
  reason: 'the reference is a simulation, too; one leaf fewer makes a difference of 0.3 %',
}

const paths = (nodes: number, meanHops: number): Claim =>
  claim(`Among ${nodes} nodes with digits of four bits a message takes ${meanHops} hops.`)
    .from(`${independent}; ${paper}: below log16 N`)
    .with({ nodes, lookups: 10_000 })
    .precision(0.01)
    .tolerance(simulated)
    .gives({ meanHops, wrongShare: 0 })

const shares = (countedHops: number, shareAtHops: number, relative: number): Claim =>
  claim(`Among 100 000 nodes ${(100 * shareAtHops).toFixed(1)} % of the messages take ${countedHops} hops.`)
    .from(`${paper}, figure 5`)
    .with({ nodes: 100_000, lookups: 20_000, countedHops })
    .precision(0.12)
    .tolerance({ relative, reason: 'measured in a single network, with tables made by joins' })
    .gives({ shareAtHops })

const entries = (nodes: number, digitBits: string): Claim => {
  const expected = tableEntries({ nodes, digitBits: Number(digitBits) })
  return claim(
    `Among ${nodes} nodes a routing table with digits of ${digitBits} bits has ${expected.toFixed(1)} entries.`,
  )
    .from(`Uniform ids (theory.ts); ${paper}: about 75 with the leaf set of 16, for 100 000 nodes and four bits`)
    .with({ nodes, digitBits, lookups: 1 })
    .gives({ tableEntries: expected })
}

/** As in the experiments of Li et al., INFOCOM 2005: hosts are up for an hour and down for an hour on average. */
const sessions = { protocol: 'running', lookups: 1e9 } as const
/** Lookups that do not matter. */
const silent = { ...sessions, lookupInterval: 1e7 } as const
const renewal = 'Renewal-reward theorem: an entry is as good as new after each round (shared/renewal.ts)'
const deadAfter = (period: number): number => deadShareBetweenChecks(laws.deterministic(period), 3600)!

const protocol: Claim[] = [
  claim('A network whose protocol runs without churn takes as many hops as one at rest.')
    .from(`${independent}; 28 bytes a hop`)
    .with({ ...sessions, nodes: 1000, churn: false, lookupInterval: 10 })
    .run({ horizon: 100, replications: 10 })
    .precision(0.03)
    .tolerance(simulated)
    .gives({ meanHops: 2.48, lookupBandwidth: (28 * 2.48) / 10, failedShare: 0 }),
  claim('Tables made by joins, one after the other, are as good as random full ones.')
    .from(independent)
    .with({ ...sessions, nodes: 1000, churn: false, joinPhase: 500, lookupInterval: 10 })
    .run({ warmUp: 1800, horizon: 1900, replications: 6 })
    .precision(0.02)
    .tolerance({
      relative: 0.03,
      reason: 'the reference has random tables; those made by joins favour nodes that came early',
    })
    .gives({ meanHops: 2.48, wrongShare: 0 }),
  claim('Without churn, a leaf set of 16 that is asked every 30 s costs 21.3 bytes a second.')
    .from('A request and a reply of 20 bytes for each member')
    .with({ ...silent, nodes: 1000, churn: false, tablePeriod: 'constant(10h)' })
    .run({ horizon: 3000, replications: 3 })
    .tolerance({ relative: 0.01, reason: 'a few nodes look after their routing table in that time' })
    .gives({ maintenanceBandwidth: (16 * 40) / 30, bandwidth: (16 * 40) / 30 }),
  ...[30, 60].map((period) =>
    claim(
      `Where leaf sets are asked every ${period} s, ${(100 * deadAfter(period)).toFixed(2)} % of their members have left after lifetimes of an hour.`,
    )
      .from(renewal)
      .with({ ...silent, nodes: 1000, leafSetPeriod: `constant(${period}s)` })
      .run({ warmUp: 1800, horizon: 9000, replications: 10 })
      .precision(0.08)
      .gives({ deadLeafShare: deadAfter(period), livingNodes: 500 }),
  ),
  ...[300, 600].map((period) =>
    claim(
      `Where routing tables are asked every ${period / 60} min, ${(100 * deadAfter(period)).toFixed(1)} % of their entries have left after lifetimes of an hour.`,
    )
      .from(renewal)
      // A small leaf set: what it finds dead leaves the table as well.
      .with({ ...silent, nodes: 2000, leafSet: 2, leafSetPeriod: 'constant(20s)', tablePeriod: `constant(${period}s)` })
      .run({ warmUp: 3600, horizon: 10_800, replications: 12 })
      .precision(0.08)
      .tolerance({
        relative: 0.08,
        reason: 'entries that newcomers fill between two rounds are younger, and a few are in the leaf set as well',
      })
      .gives({ deadShare: deadAfter(period) }),
  ),
  claim('Hosts that are up for a Pareto time of 1000 s and down for as long on average are up half of the time.')
    .from('Alternating renewal process: E[up] / (E[up] + E[down])')
    .with({ ...silent, nodes: 1000, lifetime: 'pareto(2.5, 600s)', downtime: 'exponential(1000s)' })
    .run({ warmUp: 6000, horizon: 15_000, replications: 5 })
    .tolerance({ relative: 0.02, reason: 'all hosts begin anew at the start' })
    .gives({ livingNodes: 500 }),
]

export default [
  paths(1000, 2.48),
  paths(5000, 2.95),
  paths(10_000, 3.23),
  paths(100_000, 3.97),
  shares(2, 0.0156, 0.06),
  shares(3, 0.1643, 0.03),
  shares(4, 0.6449, 0.03),
  entries(1000, '4'),
  entries(20_000, '2'),
  entries(100_000, '4'),
  entries(100_000, '1'),
  claim('Where everybody is in the leaf set, a message takes one hop, unless the origin is the destination.')
    .from('All nodes are known: 1 - 1/N')
    .with({ nodes: 17, lookups: 10_000 })
    .precision(0.01)
    .gives({ meanHops: 16 / 17, stretch: 1, wrongShare: 0 }),
  claim('With the nearer of two candidates in each entry a message among 100 000 nodes takes 128 ms in place of 199.')
    .from(
      `${independent} for the 3.97 hops; the less of two exponential delays has half the mean: in the first three digits, of which each takes a hop 15 times of 16`,
    )
    .with({ nodes: 100_000, lookups: 10_000, candidates: 2 })
    .precision(0.02)
    .tolerance({ relative: 0.04, reason: 'a few of the further hops have a choice as well' })
    .gives({ meanLatency: 0.05 * (3.97 - (3 * 15) / 16 / 2) }),
  claim(
    'Where 5 of 17 nodes have failed and all are in the leaf set, a message finds 0.38 of them before a living one.',
  )
    .from(
      'Nodes in the order of their distance, of which any 5 have failed: 5 / (12 + 1) come before the first of 12 others',
    )
    .with({ nodes: 17, lookups: 200, failedFraction: 0.3 })
    // Who has failed is drawn once a run.
    .run({ horizon: Infinity, replications: 600 })
    .gives({ timeouts: 5 / 13, meanHops: 11 / 12, wrongShare: 0 }),
  ...protocol,
]
