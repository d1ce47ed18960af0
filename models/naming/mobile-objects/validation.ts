import { claimsWith } from '../../framework/model/claims/claim.ts'

const mechanisms = 'Tanenbaum and van Steen, Distributed Systems (2007), section 5.2'
const geometric = 'Two Poisson processes: m / lambda moves between two lookups'

/** Mean distance of two points of a square of side 1: (2 + sqrt 2 + 5 arsinh 1) / 15. */
const apart = 0.521405
/** Mean path between two points through the tree: sqrt 2 times 3/4 (1 + 1/8 + 1/64 + ...). */
const overTree = Math.SQRT2 * (6 / 7)

const run = { warmUp: 1000, horizon: 3000, replications: 10 }
/** A million sites, which approximate a continuum. */
const fine = { levels: 10, side: '1s', arrivalRate: 0.001, moveRate: 0.001 }
const rare = { warmUp: 5000, horizon: 25_000, replications: 10 }

const claim = claimsWith({ run })

export default [
  claim('The mean length of a pointer chain equals the number of moves per lookup.')
    .from(geometric)
    .with({ levels: 10, moveRate: 0.03 })
    .gives({ asked: 3, meanUpdate: 0 }),
  claim('Each of four callers follows four times as many pointers as a single caller that makes all lookups.')
    .from(geometric)
    .with({ levels: 10, callers: 4, arrivalRate: 0.02 })
    .gives({ asked: 2 }),
  claim('A caller that never caches the location follows every move since the start.')
    .from('Poisson process: m t moves, where t averages half of the run')
    .with({ levels: 10, remembers: false, moveRate: 0.02, objects: 200 })
    .run({ warmUp: 0, horizon: 1000, replications: 20 })
    .gives({ asked: 10 }),
  claim('In a small world, revisited sites shorten the chain: five moves leave two pointers.')
    .from('Loop-erased random walk on a complete graph of 16 sites')
    .with({ levels: 2, moveRate: 0.05 })
    .gives({ asked: 2.3023 }),
  claim('At one move per lookup, forwarding pointers are as slow as a home agent: 1.5 times the direct round trip.')
    .from(`${mechanisms}; mean distance of two points of a square: Santaló, Integral Geometry (1976)`)
    .with(fine)
    .run(rare)
    .gives({ meanLookup: 3 * apart, directLookup: 2 * apart }),
  claim('A lookup through the home agent travels three sides of a triangle (triangle routing).')
    .from(`${mechanisms}; mean distance of two points of a square: Santaló, Integral Geometry (1976)`)
    .with({ ...fine, strategy: 'home' })
    .run(rare)
    .gives({ meanLookup: 3 * apart, asked: 1, meanUpdate: apart }),
  claim('For callers anywhere, a directory tree is slightly slower than a home agent.')
    .from(`${mechanisms}; three quarters of all pairs are in different quarters of the world, and so on below`)
    .with({ ...fine, strategy: 'tree' })
    .run(rare)
    .gives({ meanLookup: overTree + apart, asked: 20 + 1 / 3, meanUpdate: overTree }),
  claim('With a directory tree, lookups and moves confined to a quarter of the side take a quarter of the time.')
    .from(`${mechanisms}; the same sums for a smaller square`)
    .with({ ...fine, strategy: 'tree', callersWithin: 8, movesWithin: 8 })
    .run(rare)
    .gives({ meanLookup: (overTree + apart) / 4, meanUpdate: overTree / 4 }),
  claim('With a directory tree, lookup time grows with the distance of the caller.')
    .from(mechanisms)
    .with({ strategy: 'tree' })
    .order({ meanLookup: { rises: [0, 1, 2, 3, 4, 5].map((callersWithin) => ({ callersWithin })) } }),
  claim('For nearby callers a directory tree is faster than a home agent or forwarding pointers.')
    .from(mechanisms)
    .with({ callersWithin: 2 })
    .order({
      meanLookup: { with: { strategy: 'tree' }, is: 'less', than: [{ strategy: 'home' }, { strategy: 'forwarding' }] },
    }),
]
