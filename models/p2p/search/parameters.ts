import { amount, choice, count, type Resolved, share } from '../../framework/model/definition.ts'

export const parameters = {
  graph: choice(
    ['random', 'power-law', 'grid', 'torus'],
    'Overlay topology: a uniform random graph, a power-law graph, a square grid, or a torus (grid with wrap-around).',
  ),
  nodes: count(9836, 'nodes', 'Number of nodes, n; must be a square for a grid or torus.', { min: 4, max: 2_000_000 }),
  meanDegree: amount(4.0868, 'links', 'Mean number of links per node; random and power-law graphs only.', {
    min: 1,
    max: 1000,
  }),
  maxDegree: count(
    1746,
    'links',
    'Degree of the largest hub of a power-law graph, before duplicate links are dropped.',
    { max: 2_000_000 },
  ),
  strategy: choice(
    ['flooding', 'expanding ring', 'walkers', 'probes'],
    'Search method: flooding, floods of growing TTL (expanding ring), random walks, or probes of uniformly random nodes.',
  ),
  ttl: count(6, 'hops', 'Maximum number of hops of a flooded query, TTL.', { max: 10_000 }),
  firstRing: count(1, 'hops', 'TTL of the first flood of an expanding-ring search.'),
  ringStep: count(2, 'hops', 'TTL increment between the floods of an expanding-ring search.'),
  walkers: count(32, 'walkers', 'Number of parallel random walkers per query, k.', { max: 100_000 }),
  steps: count(20_000, 'hops', 'Maximum number of hops per random walker, or of probes per query.', {
    max: 100_000_000,
  }),
  check: count(4, 'hops', 'Number of hops after which a walker checks with the origin whether to continue.'),
  memory: choice(['none', 'not back', 'unused links'], {
    default: 'unused links',
    doc: 'How a random walker picks its next link: it takes any link ("none"), avoids the node it came from ("not back"), or prefers links that the query has not yet used ("unused links").',
  }),
  objects: count(100, 'objects', 'Number of distinct objects that can be searched for, m.', { max: 100_000 }),
  popularityExponent: amount(1.2, '1', 'Exponent of the Zipf distribution of object popularity.', { max: 10 }),
  allocation: choice(
    ['uniform', 'proportional', 'square-root', 'path'],
    'How many copies each object has: the same number ("uniform"), a number proportional to its popularity ("proportional") or to the square root of its popularity ("square-root"), or as many as successful searches create ("path", which needs strategy = probes).',
  ),
  replicationRatio: share(
    0.00125,
    'Mean fraction of nodes that hold a copy of an object; unused if searches create copies.',
    { above: 0 },
  ),
  storage: count(1, 'copies', 'Number of copies a node can store, if searches create the copies.', { max: 1000 }),
  copying: amount(
    0.01,
    'copies',
    'Mean number of new copies of an object that a successful search creates for each node it had to query. Used only if searches create the copies (allocation = path).',
    {
      above: 0,
      max: 1,
    },
  ),
  origins: choice(
    ['any', 'largest component'],
    'Nodes that issue queries: any, or only those in the largest connected component (a random graph has isolated nodes).',
  ),
  settle: count(0, 'queries', 'Number of warm-up queries, excluded from the statistics.', { min: 0, max: 100_000_000 }),
  queries: count(500, 'queries', 'Number of measured queries; each starts at a random node that lacks the object.', {
    max: 100_000_000,
  }),
}

export type Search = Resolved<typeof parameters>

/** Parameters that have an effect only for certain values of others. */
export const dependsOn = {
  meanDegree: { graph: ['random', 'power-law'] },
  maxDegree: { graph: 'power-law' },
  ttl: { strategy: ['flooding', 'expanding ring'] },
  firstRing: { strategy: 'expanding ring' },
  ringStep: { strategy: 'expanding ring' },
  walkers: { strategy: 'walkers' },
  steps: { strategy: ['walkers', 'probes'] },
  check: { strategy: 'walkers' },
  memory: { strategy: 'walkers' },
  storage: { allocation: 'path' },
  copying: { allocation: 'path' },
  graph: [{ strategy: { not: 'probes' } }, { origins: { not: 'any' } }],
  origins: { graph: ['random', 'power-law'] },
}
