import { durationProblem } from '../../framework/values/durations.ts'
import { amount, choice, count, duration, law, rate, type Resolved } from '../../framework/model/definition.ts'

export const parameters = {
  nodes: count(4, 'nodes', 'Number of nodes in the cluster, n.', { max: 10_000 }),
  dqPerNode: rate(1, 'Capacity of a node in queries per second over the full data; less data allows more queries.'),
  layout: choice(['replicated', 'partitioned'], 'Whether each node holds all the data or only one shard of it.'),
  load: amount(0.7, '1', 'Offered load as a fraction of the capacity of the whole cluster.', {
    above: 0,
    isShare: true,
  }),
  cost: law({
    default: 'exponential(1)',
    unit: 'queries',
    doc: 'Work that a query needs, as a multiple of the standard query in which node capacity (`dqPerNode`) is measured.',
  }),
  admission: choice(
    ['none', 'bound', 'cheap-first', 'less-data'],
    'Admission control under overload: none; reject at queueBound queries in the system; serve cheap queries first and reject expensive ones; or answer from part of the data.',
  ),
  queueBound: count(
    10,
    'queries',
    'Number of queries in the system at which admission control starts. If admission = cheap-first, cheap and expensive queries are counted separately.',
    { max: 1_000_000 },
  ),
  patience: duration('unlimited', 'Deadline of a query; a late one is served but counts as unanswered.', { above: 0 }),
  upgrade: choice(
    ['none', 'rolling', 'big-flip', 'fast-reboot'],
    'Upgrade strategy, starting at time 0: none, one node at a time, half of the nodes at a time, or all at once.',
  ),
  upgradeTime: duration('10min', 'Downtime of a node during its upgrade, u.', { above: 0 }),
  dead: count(0, 'nodes', 'Number of nodes that are down for the whole run, k.'),
  mtbf: duration('1000h', 'Mean time between failures of a node, repair included.', { above: 0, unlimited: true }),
  mttr: duration('1h', 'Mean time to repair a node.'),
}

export type Settings = Resolved<typeof parameters>

/** An error message for an invalid combination of parameters, or undefined. */
export function parameterProblem({ nodes, dead, mtbf, mttr, cost }: Settings): string | undefined {
  if (dead > nodes) return `dead is ${dead} and nodes ${nodes}: expected dead <= nodes.`
  if (mttr >= mtbf) return `mttr is ${mttr} s and mtbf ${mtbf} s: a node has to be repaired before it fails again.`
  if (cost.mean === 0) return 'cost is 0: expected a positive mean.'
  return durationProblem({ cost })
}
