/**
 * Regression tests in the form of claims. Their values come from programs that are not in the repository, so they show
 * that a model stays within its tolerance, not that it is right. `meanwhile validate` does not count them.
 */
import { describe, expect, it } from 'vitest'
import { claimsWith, type Claim, type RunLength, type Setting } from '../../../models/framework/model/claims/claim.ts'
import { serialExecutor } from '../../run/executor/serial.ts'
import { validate } from './validate.ts'

const source = 'A recorded value'
const reason = 'the value is from a single run'
const runs = (replications: number): RunLength => ({ horizon: Infinity, replications })
const claim = claimsWith({ source, run: runs(8) })

const churn = (churnRate: number, meanHops: number): Claim =>
  claim(`With ${60 * churnRate} joins and departures per minute, every lookup is answered, in ${meanHops} hops.`)
    .with({ nodes: 1000, successors: 20, routing: 'fingers-and-successors' })
    .with({ churnRate, keys: 0, lookups: 12_000, arrivalRate: 4 })
    // A finger is refreshed every five minutes: warm-up covers three rounds.
    .run({ warmUp: 1000, horizon: Infinity, replications: 10 })
    .tolerance({ relative: 0.03, reason: 'it depends on details that the paper leaves open' })
    .gives({ meanHops, unansweredShare: 0 })

const steady = claimsWith({
  source,
  parameters: { nodes: 10_000, cycles: 100 },
  run: runs(4),
  precision: 0.1,
  tolerance: { relative: 0.06, reason },
})

const afterCrash = (sentence: string, parameters: Setting, cycles: number, deadLinks: number): Claim =>
  claim(sentence)
    .with({ nodes: 10_000, ...parameters, crashAt: 50, crash: 0.5, cycles: 50 + cycles, sample: 1, sources: 1 })
    .run(runs(5))
    .precision(0.1)
    .tolerance({ relative: 0.1, reason })
    .gives({ deadLinks })

const cyclonOf20 = { protocol: 'cyclon', view: 20 }

const peerSampling = [
  steady('The in-degree of Newscast varies three times as much as that of a random graph.').gives({
    inDegreeSd: 15,
    clustering: 0.2,
    pathLength: 2.89,
  }),
  steady('Newscast clusters more with views of 20 than with views of 30.')
    .with({ view: 20 })
    .gives({ inDegreeSd: 10, clustering: 0.279, pathLength: 3.43 }),
  steady('Cyclon has more even in-degrees than a random graph.')
    .with({ protocol: 'cyclon', view: 20, sample: 3000 })
    .gives({ inDegreeSd: 1.47, clustering: 0.0039, pathLength: 2.85 }),
  steady('Cyclon also has more even in-degrees than a random graph with views of 50.')
    .with({ protocol: 'cyclon', view: 50, sample: 1000 })
    .gives({ inDegreeSd: 2.28, clustering: 0.0098, pathLength: 2.36 }),
  steady(
    'With 100,000 nodes, Cyclon has the path length of a random graph, and 75 % of in-degrees are within 1 of the mean.',
  )
    .with({ protocol: 'cyclon', view: 20, nodes: 100_000, cycles: 40, countedDegree: 20, countedWithin: 1, sample: 1 })
    .run(runs(3))
    .gives({ inDegreeSd: 1.35, shareAtDegree: 0.74, pathLength: 3.52 }),
  steady('The 2004 framework with (rand, head, pushpull) behaves like Newscast.')
    .with({ protocol: 'framework-2004', cycles: 60 })
    .run(runs(5))
    .gives({ clustering: 0.2, pathLength: 2.89 }),
  claim('After 95 % of a Newscast overlay is removed, one remaining node in eight is disconnected.')
    .with({ nodes: 10_000, cycles: 50, removed: 0.95, sample: 1, sources: 1 })
    .precision(0.5)
    .tolerances({
      outsideLargest: { relative: 0.5, reason: 'the value is from a single run with few remaining nodes', loose: true },
    })
    .gives({ outsideLargest: 0.12 }),
  afterCrash('One cycle after half of the nodes crash, half of the links of Newscast are dead.', {}, 1, 14.6),
  afterCrash('Newscast removes a third of its dead links in three cycles.', {}, 3, 9.3),
  { ...afterCrash('Newscast removes 90 % of its dead links in five cycles.', {}, 5, 1.6), precision: 0.2 },
  afterCrash('Cyclon drops at most one dead link per cycle: few are gone after one.', cyclonOf20, 1, 9.5),
  afterCrash('Cyclon drops at most one dead link per cycle: a third are gone after ten.', cyclonOf20, 10, 6.7),
]

const missing = (sentence: string, parameters: Setting, share: number, replications: number, relative = 0.05): Claim =>
  claim(sentence)
    .with(parameters)
    .run(runs(replications))
    .precision(2 * relative)
    .tolerance({ relative, reason })
    .gives({ missing: share })

const large = { nodes: 16_384 }

const tMan = [
  missing('A ring of 16,384 nodes has 8 % of its links after three cycles.', { ...large, cycles: 3 }, 0.92, 3),
  missing('A ring of 16,384 nodes has 24 % of its links after four cycles.', { ...large, cycles: 4 }, 0.761, 3),
  missing('A ring of 16,384 nodes has half of its links after five cycles.', { ...large, cycles: 5 }, 0.487, 4),
  missing('A ring of 16,384 nodes lacks 5 % of its links after ten cycles.', { ...large, cycles: 10 }, 0.048, 6, 0.1),
  missing('A ring of 16,384 nodes lacks 2 % of its links after 20 cycles.', { ...large, cycles: 20 }, 0.018, 7, 0.1),
  missing('Views of 40 find half the links in four cycles.', { ...large, view: 40, nearest: 20, cycles: 4 }, 0.529, 4),
  missing(
    'Views of 40 find 80 % of the links in five cycles.',
    { ...large, view: 40, nearest: 20, cycles: 5 },
    0.19,
    5,
  ),
  missing(
    'A torus is only slightly slower than a ring: 80 % of its links are missing after four cycles.',
    { ...large, target: 'torus', cycles: 4 },
    0.796,
    4,
  ),
  missing('A torus lacks 56 % of its links after five cycles.', { ...large, target: 'torus', cycles: 5 }, 0.561, 5),
  missing('Ten random peers per message: 33 % of links in four cycles.', { ...large, random: 10, cycles: 4 }, 0.665, 4),
  missing('Ten random peers per message: 64 % of links in five cycles.', { ...large, random: 10, cycles: 5 }, 0.363, 5),
  missing('A ring of 131,072 nodes has 12 % of its links after five cycles.', { nodes: 131_072, cycles: 5 }, 0.879, 3),
]

describe.each([
  ['p2p/chord', [churn(0.05, 3.84), churn(0.4, 3.97)]],
  ['p2p/peer-sampling', peerSampling],
  ['p2p/t-man', tMan],
])('%s keeps its recorded values', (model, claims) => {
  // As of the claims, CI checks one of each model for a commit, and all of them with --all.
  it.each(process.env['MEANWHILE_CLAIMS'] === 'all' ? claims : claims.slice(0, 1))(
    '$claim',
    { timeout: 600_000 },
    async (one) => {
      const results = await validate([model], { executor: serialExecutor(), claims: [one] })
      expect(results).toMatchObject(Object.keys(one.expected).map((metric) => ({ metric, verdict: 'agrees' })))
    },
  )
})
