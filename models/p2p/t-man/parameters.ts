import { choice, count, type Resolved } from '../../framework/model/definition.ts'

export const parameters = {
  target: choice(['ring', 'torus', 'tree'], 'Topology to build: a ring, a square torus or a binary tree.'),
  nodes: count(1024, 'nodes', 'Number of nodes, N; must be a square for a torus.', { min: 3, max: 4_000_000 }),
  view: count(20, 'peers', 'View size: number of peers that each node keeps, c.', { min: 2, max: 1000 }),
  nearest: count(
    10,
    'peers',
    'Number of candidates from which a node picks its gossip partner at random, psi. They are the known peers fewest hops from it in the topology being built, such as a ring.',
    { max: 1_000_000 },
  ),
  message: count(
    'unlimited',
    'descriptors',
    'Maximum number of peer addresses in a gossip message, m. The sender picks the peers fewest hops from the receiver in the topology being built, such as a ring.',
  ),
  random: count(
    0,
    'descriptors',
    'Number of random peers from the peer-sampling service that each partner adds to its message.',
    { min: 0, max: 1000 },
  ),
  sampling: choice(
    ['ideal', 'newscast'],
    'Peer-sampling service, which also fills the initial views: uniform over all nodes (ideal), or simulated Newscast.',
  ),
  samplingView: count(20, 'peers', 'View size of the underlying Newscast peer-sampling service.', {
    min: 2,
    max: 1000,
  }),
  cycles: count(40, 'cycles', 'Maximum number of gossip cycles; a run ends early if the topology is complete.', {
    min: 0,
    max: 1_000_000,
  }),
}

export type TMan = Resolved<typeof parameters>

/** Parameters that have an effect only for certain values of others. */
export const dependsOn = {
  samplingView: { sampling: 'newscast' },
}
