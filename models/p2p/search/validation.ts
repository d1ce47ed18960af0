import { claimsWith, type RunLength, type Tolerance } from '../../claim.ts'

const lv = 'Lv et al., Search and replication in unstructured peer-to-peer networks, ICS 2002'
const cohen = 'Cohen and Shenker, Replication strategies in unstructured peer-to-peer networks, SIGCOMM 2002'
const chain = 'chain binomial of Reed and Frost (Bailey, The Mathematical Theory of Infectious Diseases, 1975, ch. 14)'
const reproduced = 'figures of an independent implementation from the description, 9836 nodes and 20 099 links'

const sampled: Tolerance = { relative: 0.05, reason: 'the reference is one Monte-Carlo run on one graph' }
const walked: Tolerance = { relative: 0.08, reason: 'the reference is one Monte-Carlo run on one graph' }
const runs = (replications: number): RunLength => ({ horizon: Infinity, replications })

const reference = { source: `${lv}; ${reproduced}`, run: runs(15) }
const claim = claimsWith(reference)

const flood = claimsWith({ ...reference, parameters: { popularityExponent: 0 }, tolerance: sampled })

const course = claimsWith({ source: `${chain}, layer by layer`, run: runs(30) })

const walk = claimsWith({
  ...reference,
  parameters: {
    strategy: 'walkers',
    memory: 'none',
    origins: 'largest component',
    queries: 400,
    popularityExponent: 0,
  },
  precision: 0.1,
  tolerance: walked,
})

const cost = claimsWith({
  source: `${cohen}, section 4: (sum of sqrt q)^2 / rho`,
  parameters: { strategy: 'probes', nodes: 10_000, replicationRatio: 0.01, popularityExponent: 1, queries: 2000 },
  run: runs(30),
})

export default [
  flood('A flood of four hops reaches 350 of ten thousand nodes.')
    .with({ ttl: 4, queries: 600 })
    .gives({ messages: 360, visited: 352 }),
  flood('Five hops reach one node in seven.').with({ ttl: 5, queries: 600 }).gives({ messages: 1470, visited: 1350 }),
  flood('Five hops find three in four of the objects that one node in 800 has.')
    .with({ ttl: 5, queries: 600 })
    .gives({ success: 0.76 }),
  flood('Seven hops send two messages for each node that they reach.')
    .with({ ttl: 7, queries: 150 })
    .gives({ messages: 14_800, visited: 7600, duplicates: 0.49 }),
  flood('Eight hops reach nearly all; two messages in three are in vain.')
    .with({ ttl: 8, queries: 120 })
    .gives({ messages: 26_000, visited: 9480, duplicates: 0.63 }),
  course('Six hops reach two nodes in five, with a fourth of the messages in vain.')
    .with({ ttl: 6, queries: 300 })
    .gives({ messages: 5321.69, visited: 3955.21, duplicates: 0.256776 }),
  course('Twice the links reach as many nodes in four hops, and with fewer messages in vain.')
    .with({ nodes: 20_000, meanDegree: 8, ttl: 4, queries: 200 })
    .gives({ messages: 4586.5, visited: 4049.5, duplicates: 0.11708 }),
  course('Rings that grow hop by hop pay for small ones in vain, and save the last ones.')
    .with({
      strategy: 'expanding ring',
      nodes: 2000,
      meanDegree: 8,
      ttl: 5,
      firstRing: 2,
      ringStep: 1,
      popularityExponent: 0,
      replicationRatio: 0.01,
      queries: 1000,
    })
    .gives({ messages: 366.96, visited: 281.17, hops: 2.4419 }),
  claim('On a square lattice a flood of ten hops reaches 220 nodes with 544 messages.')
    .from('elementary: 4 t nodes are t hops away, and each passes the query to three')
    .with({ graph: 'torus', nodes: 10_000, ttl: 10, queries: 50 })
    .run(runs(3))
    .gives({ messages: 544, visited: 220, duplicates: 0.595588235294 }),
  claim('It finds an object that one node in a hundred has nine times in ten, seven hops away on average.')
    .from('hypergeometric law over the 4 t nodes that are t hops away')
    .with({ graph: 'torus', nodes: 10_000, ttl: 10, queries: 400, replicationRatio: 0.01, popularityExponent: 0 })
    .run(runs(20))
    .gives({ success: 0.893115, hops: 5.511687 }),
  walk('One walker makes 1200 hops to find what one node in 800 has: a third of them in vain.')
    .with({ walkers: 1, replicationRatio: 0.00125 })
    .gives({ hops: 1206, messages: 1207 }),
  walk('Eight walkers are eight times as fast, for as many messages.')
    .with({ walkers: 8, replicationRatio: 0.00125 })
    .gives({ hops: 155, messages: 1254 }),
  walk('Sixteen are sixteen times as fast.')
    .with({ walkers: 16, replicationRatio: 0.00125 })
    .gives({ hops: 78, messages: 1263 }),
  walk('Sixty-four waste a third more messages than one.')
    .with({ walkers: 64, replicationRatio: 0.00125 })
    .gives({ hops: 24, messages: 1660 }),
  walk('Sixteen walkers find what one node in 200 has with 324 messages, where a flood of seven hops takes 15 000.')
    .with({ walkers: 16, replicationRatio: 0.005 })
    .tolerance({ relative: 0.2, reason: 'the reference gives the ratio to a flood, within a factor of 1.2' })
    .gives({ messages: 324 }),
  cost('Equal copies on one node in a hundred cost a hundred probes.')
    .from(`${cohen}, section 3: m / rho`)
    .gives({ messages: 99.99 }),
  cost('Copies in proportion to popularity cost exactly as many.')
    .from(`${cohen}, section 3: m / rho`)
    .with({ allocation: 'proportional' })
    .gives({ messages: 99.99 }),
  cost('Copies by the root of popularity cost two thirds of that.')
    .with({ allocation: 'square-root' })
    .gives({ messages: 66.6115 }),
  cost('The more popularity differs, the more the root saves.')
    .with({ allocation: 'square-root', popularityExponent: 1.2 })
    .gives({ messages: 53.2553 }),
  cost('With two objects it saves at most a half; a fifth when one is eight times as popular.')
    .with({ allocation: 'square-root', popularityExponent: 3, objects: 2 })
    .gives({ messages: 81.4188 }),
  claim('Searches that leave copies on their way make copies by the root of popularity, whatever they began with.')
    .from(`${cohen}, section 5: path replication`)
    .with({
      strategy: 'probes',
      allocation: 'path',
      nodes: 10_000,
      popularityExponent: 1,
      copying: 0.02,
      settle: 30_000,
      queries: 30_000,
    })
    .run(runs(5))
    .tolerance({ relative: 0.1, reason: 'the mean of finitely many copies that come and go' })
    .gives({ slope: 0.5 }),
]
