import { durationProblem } from '../../contract/durations.ts'
import { amount, choice, count, duration, law, rate, type Resolved } from '../../definition.ts'

export const parameters = {
  nodes: count(4, 'nodes', 'Nodes of the cluster, n.', { max: 10_000 }),
  dqPerNode: rate(1, 'Queries per second that a node can answer from all data: the more data, the fewer queries.'),
  layout: choice(['replicated', 'partitioned'], 'Nodes have all data, and one answers a query; or a part, and all do.'),
  load: amount(0.7, '1', 'Work that comes over what all nodes can do.', { above: 0 }),
  cost: law({ default: 'exponential(1)', unit: 'queries', doc: 'Work of a query; dqPerNode is for those of 1.' }),
  admission: choice(
    ['none', 'bound', 'cheap-first', 'less-data'],
    'What is done when too many come: nothing; refuse who finds too many inside; serve the cheap first and refuse the dear; or answer from a part of the data.',
  ),
  queueBound: count(10, 'queries', 'Queries inside from which on that is done; cheap and dear ones are counted apart.'),
  patience: duration('unlimited', 'Time after which an answer is of no use; work on it goes on.', { above: 0 }),
  upgrade: choice(
    ['none', 'rolling', 'big-flip', 'fast-reboot'],
    'Which nodes are upgraded at a time, from the beginning of the run on: one after the other, each half, or all.',
  ),
  upgradeTime: duration('10min', 'Time for which a node is down for its upgrade, u.', { above: 0 }),
  dead: count(0, 'nodes', 'Nodes that are dead all the time, k.'),
  mtbf: duration('1000h', 'Mean time between failures of a node, repair included.', { above: 0, unlimited: true }),
  mttr: duration('1h', 'Mean time to repair a node.'),
}

export type Settings = Resolved<typeof parameters>

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem({ nodes, dead, mtbf, mttr, cost }: Settings): string | undefined {
  if (dead > nodes) return `dead is ${dead} and nodes ${nodes}: no more can be dead than there are.`
  if (mttr >= mtbf) return `mttr is ${mttr} s and mtbf ${mtbf} s: a node has to be repaired before it fails again.`
  if (cost.mean === 0) return 'cost is 0: queries without work load no cluster.'
  return durationProblem({ cost })
}
