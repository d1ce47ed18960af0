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

/** What the authors of the frameworks say of their choices in words. */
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
  random('A node of a random graph is in thirty views, give or take five and a half.').gives({
    inDegreeSd: 5.46899,
    clustering: 0.0058923,
  }),
  random('Ten thousand nodes that know thirty each are 2.7 hops apart.').gives({ pathLength: 2.68 }),
  random('A hundred thousand that know twenty each are 3.5 hops apart.')
    .with({ nodes: 100_000, view: 20 })
    .gives({ pathLength: 3.513 }),
  random('Of a random graph of which one node in ten is left, two in a thousand of these lose touch with the rest.')
    .from(branching)
    .with({ removed: 0.9, sample: 1, sources: 1 })
    .run(runs(150))
    .precision(0.2)
    .gives({ outsideLargest: 0.0021408644 }),
  random('Of one of which one node in twenty is left, six in a hundred do.')
    .from(branching)
    .with({ removed: 0.95, sample: 1, sources: 1 })
    .run(runs(100))
    .precision(0.1)
    .gives({ outsideLargest: 0.0573835928 }),
  random('One node in fourteen is in exactly thirty views, one in five in twenty-nine to thirty-one.')
    .with({ countedWithin: 1 })
    .gives({ shareAtDegree: 0.215827 }),
  random('With twenty peers known the spread is the root of twenty.').with({ view: 20 }).gives({ inDegreeSd: 4.46766 }),
  steady('Newscast makes a few nodes popular: three times the spread of a random graph.').gives({
    inDegreeSd: 15,
    clustering: 0.2,
    pathLength: 2.89,
  }),
  steady('With twenty peers known Newscast clusters more.')
    .with({ view: 20 })
    .gives({ inDegreeSd: 10, clustering: 0.279, pathLength: 3.43 }),
  steady('Cyclon spreads links more evenly than chance.')
    .from(`${cyclon}; ${reproduced}`)
    .with({ protocol: 'cyclon', view: 20, sample: 3000 })
    .gives({ inDegreeSd: 1.47, clustering: 0.0039, pathLength: 2.85 }),
  steady('So it does with fifty peers known.')
    .from(`${cyclon}; ${reproduced}`)
    .with({ protocol: 'cyclon', view: 50, sample: 1000 })
    .gives({ inDegreeSd: 2.28, clustering: 0.0098, pathLength: 2.36 }),
  steady(
    'A hundred thousand nodes of Cyclon are as far apart as at random, three in four within one of the mean in-degree.',
  )
    .from(`${cyclon}; ${reproduced}`)
    .with({ protocol: 'cyclon', view: 20, nodes: 100_000, cycles: 40, countedDegree: 20, countedWithin: 1, sample: 1 })
    .run(runs(3))
    .gives({ inDegreeSd: 1.35, shareAtDegree: 0.74, pathLength: 3.52 }),
  steady('Calling a random peer, keeping the freshest and telling both ways is Newscast, by the framework of 2004.')
    .with({ protocol: 'framework-2004', cycles: 60 })
    .run(runs(5))
    .gives({ clustering: 0.2, pathLength: 2.89 }),
  claim('Of Newscast of which one node in twenty is left, one in eight of these loses touch with the rest.')
    .from(`${service}; ${reproduced}`)
    .with({ nodes: 10_000, cycles: 50, removed: 0.95, sample: 1, sources: 1 })
    .precision(0.5)
    .tolerance({ relative: 0.5, reason: 'the reference is a single run in which few nodes are left' })
    .gives({ outsideLargest: 0.12 }),
  afterCrash('When half of the nodes crash, Newscast has half of its links dead a cycle later.', {}, 1, 14.6),
  afterCrash('Newscast forgets a third of them in three cycles.', {}, 3, 9.3),
  { ...afterCrash('Newscast has forgotten nine in ten of them after five.', {}, 5, 1.6), precision: 0.2 },
  afterCrash('Cyclon drops one dead link a cycle: hardly any after one.', cyclonOf20, 1, 9.5),
  afterCrash('Cyclon drops one dead link a cycle: a fourth are gone after ten.', cyclonOf20, 10, 6.7),
  framework2007('The more of the oldest entries are given up first, the sooner the dead are forgotten.')
    .with(crashed)
    .order({ deadLinks: { falls: [{ healer: 0 }, { healer: 3 }, { healer: 15 }] } }),
  framework2007('Giving up what one has just sent spreads links more evenly than giving up the oldest, or any.').order({
    inDegreeSd: { with: { swapper: 15 }, is: 'less', than: [{ healer: 15 }, { healer: 0 }] },
    inDegreeMax: { with: { swapper: 15 }, is: 'less', than: [{ healer: 15 }, { healer: 0 }] },
  }),
  framework2004('Whoever only asks ends in a star: all know the same few.').order({
    inDegreeMax: {
      with: { propagation: 'pull' },
      is: 'greater',
      than: [{ propagation: 'push' }, { propagation: 'pushpull' }],
    },
  }),
  framework2004('Only those who keep the freshest entries forget the dead soon.')
    .with(crashed)
    .order({
      deadLinks: {
        with: { viewSelection: 'head' },
        is: 'less',
        than: [{ viewSelection: 'rand' }, { viewSelection: 'tail' }],
      },
    }),
]
