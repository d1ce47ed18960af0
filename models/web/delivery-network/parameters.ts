import {
  amount,
  bandwidth,
  boolean,
  bytes,
  choice,
  count,
  duration,
  rate,
  type Resolved,
} from '../../framework/model/definition.ts'

export const parameters = {
  edges: count(10, 'edges', 'Number of edge servers, n.', { max: 100_000 }),
  catalogue: count(10_000, 'objects', 'Number of distinct objects at the origin.', { max: 100_000_000 }),
  alpha: amount(0.8, '1', 'Exponent of the Zipf distribution of object popularity; 0: uniform.', { max: 10 }),
  edgeCache: count(100, 'objects', "Size of each edge server's LRU cache, in objects.", { min: 0, unlimited: true }),
  cooperation: choice(
    ['none', 'parent', 'index', 'home'],
    'Where an edge server sends a cache miss: to the origin ("none"), to a shared parent cache ("parent"), to an edge server that an index lists as holding the object ("index"), or to the edge server that consistent hashing assigns to the object ("home").',
  ),
  parentCache: count(1000, 'objects', 'Size of the shared parent cache, in objects.', { min: 0, unlimited: true }),
  indexDelay: duration('500ms', 'Time until a new entry in the cache index is visible to other edge servers.'),
  points: count(
    100,
    'points',
    'Number of virtual nodes per edge server on the consistent-hashing ring that assigns each object to one edge server; used only if cooperation = home.',
    { max: 10_000 },
  ),
  collapse: boolean({ default: true, doc: 'Whether a cache coalesces concurrent misses for the same object.' }),
  requestRate: rate(100, 'Total arrival rate of regular requests (Poisson), lambda.', { min: 0 }),
  crowdRate: rate(0, 'Peak request rate of a flash crowd, on top of the regular requests.'),
  crowdObjects: count(1, 'objects', 'Number of hot objects that the flash crowd requests, all equally often.', {
    max: 100_000_000,
  }),
  crowdAt: duration(0, 'Start time of the flash crowd.'),
  crowdRise: duration('1min', 'Time over which the flash crowd ramps up from 0 to its peak rate.'),
  objectSize: bytes('41kB', 'Size of an object.', { min: 1 }),
  originUplink: bandwidth('unlimited', "Bandwidth of the origin's uplink, shared by all its responses."),
  edgeLatency: duration('5ms', "Latency of a request served by the client's edge server."),
  peerLatency: duration('50ms', 'Latency of a request served by the parent cache or another edge server.'),
  originLatency: duration('300ms', 'Latency of a request served by the origin.'),
}

export type Settings = Resolved<typeof parameters>

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem(p: Settings): string | undefined {
  if (!(p.edgeLatency <= p.peerLatency && p.peerLatency <= p.originLatency))
    return 'expected edgeLatency <= peerLatency <= originLatency, because each path extends the previous one.'
  if (p.crowdRate > 0 && p.crowdObjects > p.catalogue)
    return `crowdObjects is ${p.crowdObjects}: expected at most the ${p.catalogue} objects of the catalogue.`
  return p.requestRate + p.crowdRate > 0 ? undefined : 'requestRate and crowdRate are both 0: there are no requests.'
}

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  parentCache: { cooperation: 'parent' },
  indexDelay: { cooperation: 'index' },
  points: { cooperation: 'home' },
  peerLatency: { cooperation: { not: 'none' } },
  crowdObjects: { crowdRate: { not: 0 } },
  crowdAt: { crowdRate: { not: 0 } },
  crowdRise: { crowdRate: { not: 0 } },
}
