import { barabasiAlbert, erdosRenyi, erdosRenyiOf, wattsStrogatz, waxman } from './random-graph.ts'
import { bus, dumbbell, fatTree, fullMesh, line, ring, star, torus, tree } from './regular.ts'
import { transitStub } from './transit-stub.ts'

/**
 * The topology generators, by name. Each takes its sizes, then the properties of its links and, if it is random, a
 * stream.
 *
 * @example
 * const links = { latency: 0.001, bandwidth: 1e9 }
 * topologies.torus([100, 100, 100], links).hosts // 1000000
 * topologies.barabasiAlbert(1000, 2, links, sim.stream('topology')).links // 3992
 */
export const topologies = {
  star,
  bus,
  ring,
  line,
  fullMesh,
  torus,
  tree,
  fatTree,
  dumbbell,
  erdosRenyi,
  erdosRenyiOf,
  barabasiAlbert,
  wattsStrogatz,
  waxman,
  transitStub,
} as const
