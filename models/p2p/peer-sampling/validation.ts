import { claimsWith, type Claim, type RunLength, type Setting, type Tolerance } from '../../claim.ts'

const service = 'Jelasity et al., The peer sampling service, Middleware 2004'
const cyclon = 'Voulgaris, Gavidia and van Steen, CYCLON, J. Network and Systems Management 13(2), 2005'
const reproduced = 'figures of an independent implementation from the description, 10 000 nodes, 100 cycles'

const runs = (replications: number): RunLength => ({ horizon: Infinity, replications })
const branching =
  'branching processes of random graphs (Newman, Networks: An Introduction, 2010, ch. 13 and 16), for a fixed number of draws'
const oneRun: Tolerance = { relative: 0.06, reason: 'the reference is a single run' }

const claim = claimsWith({ run: runs(8) })

const random = claimsWith({
  source: `${service}: the random graph that views are compared with; binomial in-degrees`,
  parameters: { nodes: 10_000, protocol: 'none', cycles: 1, sample: 2000 },
  run: runs(8),
})

const steady = claimsWith({
  source: `${service}; ${reproduced}`,
  parameters: { nodes: 10_000, cycles: 100 },
  run: runs(4),
  precision: 0.1,
  tolerance: oneRun,
})

function afterCrash(sentence: string, parameters: Setting, cycles: number, deadLinks: number): Claim {
  return claim(sentence)
    .from(`${parameters['protocol'] === 'cyclon' ? cyclon : service}; ${reproduced}`)
    .with({ nodes: 10_000, ...parameters, crashAt: 50, crash: 0.5, cycles: 50 + cycles, sample: 1, sources: 1 })
    .run(runs(5))
    .precision(0.1)
    .tolerance({ relative: 0.1, reason: 'the reference is a single run' })
    .gives({ deadLinks })
}

/** Qualitative statements of the authors of the frameworks. */
const framework2004 = claimsWith({
  source: service,
  parameters: { nodes: 500, protocol: 'framework-2004' },
  run: runs(5),
})
const framework2007 = claimsWith({
  source: 'Jelasity et al., Gossip-based peer sampling, ACM TOCS 25(3), 2007',
  parameters: { nodes: 500, protocol: 'framework-2007' },
  run: runs(5),
})

const cyclonOf20 = { protocol: 'cyclon', view: 20 }
/** Three nodes in ten crash, ten cycles before the end. */
const crashed = { crashAt: 30, crash: 0.3, cycles: 40 }

export default [
  random('In a random graph with views of 30, the in-degree has a standard deviation of 5.5.').gives({
    inDegreeSd: 5.46899,
    clustering: 0.0058923,
  }),
  random('10,000 nodes with random views of 30 are 2.7 hops apart.').gives({ pathLength: 2.68 }),
  random('100,000 nodes with random views of 20 are 3.5 hops apart.')
    .with({ nodes: 100_000, view: 20 })
    .gives({ pathLength: 3.513 }),
  random('After 90 % of a random graph is removed, 0.2 % of the remaining nodes are disconnected.')
    .from(branching)
    .with({ removed: 0.9, sample: 1, sources: 1 })
    .run(runs(150))
    .precision(0.2)
    .gives({ outsideLargest: 0.0021408644 }),
  random('After 95 % of a random graph is removed, 6 % of the remaining nodes are disconnected.')
    .from(branching)
    .with({ removed: 0.95, sample: 1, sources: 1 })
    .run(runs(100))
    .precision(0.1)
    .gives({ outsideLargest: 0.0573835928 }),
  random('In a random graph, one node in fourteen has in-degree 30, and one in five has 29 to 31.')
    .with({ countedWithin: 1 })
    .gives({ shareAtDegree: 0.215827 }),
  random('With random views of 20, the standard deviation of the in-degree is sqrt(20).')
    .with({ view: 20 })
    .gives({ inDegreeSd: 4.46766 }),
  steady('The in-degree of Newscast varies three times as much as that of a random graph.').gives({
    inDegreeSd: 15,
    clustering: 0.2,
    pathLength: 2.89,
  }),
  steady('Newscast clusters more with views of 20 than with views of 30.')
    .with({ view: 20 })
    .gives({ inDegreeSd: 10, clustering: 0.279, pathLength: 3.43 }),
  steady('Cyclon has more even in-degrees than a random graph.')
    .from(`${cyclon}; ${reproduced}`)
    .with({ protocol: 'cyclon', view: 20, sample: 3000 })
    .gives({ inDegreeSd: 1.47, clustering: 0.0039, pathLength: 2.85 }),
  steady('Cyclon also has more even in-degrees than a random graph with views of 50.')
    .from(`${cyclon}; ${reproduced}`)
    .with({ protocol: 'cyclon', view: 50, sample: 1000 })
    .gives({ inDegreeSd: 2.28, clustering: 0.0098, pathLength: 2.36 }),
  steady(
    'With 100,000 nodes, Cyclon has the path length of a random graph, and 75 % of in-degrees are within 1 of the mean.',
  )
    .from(`${cyclon}; ${reproduced}`)
    .with({ protocol: 'cyclon', view: 20, nodes: 100_000, cycles: 40, countedDegree: 20, countedWithin: 1, sample: 1 })
    .run(runs(3))
    .gives({ inDegreeSd: 1.35, shareAtDegree: 0.74, pathLength: 3.52 }),
  steady('The 2004 framework with (rand, head, pushpull) behaves like Newscast.')
    .with({ protocol: 'framework-2004', cycles: 60 })
    .run(runs(5))
    .gives({ clustering: 0.2, pathLength: 2.89 }),
  claim('After 95 % of a Newscast overlay is removed, one remaining node in eight is disconnected.')
    .from(`${service}; ${reproduced}`)
    .with({ nodes: 10_000, cycles: 50, removed: 0.95, sample: 1, sources: 1 })
    .precision(0.5)
    .tolerances({
      outsideLargest: { relative: 0.5, reason: 'the reference is a single run with few remaining nodes', loose: true },
    })
    .gives({ outsideLargest: 0.12 }),
  afterCrash('One cycle after half of the nodes crash, half of the links of Newscast are dead.', {}, 1, 14.6),
  afterCrash('Newscast removes a third of its dead links in three cycles.', {}, 3, 9.3),
  { ...afterCrash('Newscast removes 90 % of its dead links in five cycles.', {}, 5, 1.6), precision: 0.2 },
  afterCrash('Cyclon drops at most one dead link per cycle: few are gone after one.', cyclonOf20, 1, 9.5),
  afterCrash('Cyclon drops at most one dead link per cycle: a third are gone after ten.', cyclonOf20, 10, 6.7),
  framework2007('The larger the healer parameter, the faster dead links disappear.')
    .with(crashed)
    .order({ deadLinks: { falls: [{ healer: 0 }, { healer: 3 }, { healer: 15 }] } }),
  framework2007('The swapper policy gives more even in-degrees than the healer or blind policy.').order({
    inDegreeSd: { with: { swapper: 15 }, is: 'less', than: [{ healer: 15 }, { healer: 0 }] },
    inDegreeMax: { with: { swapper: 15 }, is: 'less', than: [{ healer: 15 }, { healer: 0 }] },
  }),
  framework2004('Pull-only gossip degenerates into a star: all nodes know the same few.').order({
    inDegreeMax: {
      with: { propagation: 'pull' },
      is: 'greater',
      than: [{ propagation: 'push' }, { propagation: 'pushpull' }],
    },
  }),
  framework2004('Only keeping the freshest entries removes dead links quickly.')
    .with(crashed)
    .order({
      deadLinks: {
        with: { viewSelection: 'head' },
        is: 'less',
        than: [{ viewSelection: 'rand' }, { viewSelection: 'tail' }],
      },
    }),
]
