import { type ProcessBody, Resource, type Simulation } from '../../../engine/index.ts'
import { failure, type Job, type Outcome } from '../../parts/index.ts'
import { nodesDown } from './nodes.ts'
import type { Settings } from './parameters.ts'

const refused = failure('cluster', 'refused')

/** The nodes that serve queries, and their admission control. */
export function clusterOf(sim: Simulation, p: Settings) {
  const isReplicated = p.layout === 'replicated'
  const seen = {
    /** Fraction of the data that responses reflect. */
    harvest: sim.tally('harvest'),
    offered: sim.counter('offered'),
    /** Queries answered before their deadline. */
    answered: sim.counter('answered'),
    /** Offered load per live node, and the load above the live nodes' capacity as a fraction of the cluster's, over time. */
    nodeLoad: sim.timeWeighted('load of a node', p.load),
    excess: sim.timeWeighted('excess', Math.max(0, p.load - 1)),
    /** Arrival time of the last query that met its deadline, s. */
    lastInTime: NaN,
  }
  const costs = sim.stream('costs')
  // Partitions work on the same queries in lockstep, so one server represents them all. A query whose node fails resumes on another.
  const capacity = isReplicated ? p.nodes : 1
  const servers = new Resource(sim, { name: 'nodes', capacity, discipline: 'preemptive' })
  /** Queries in the system: cheap and expensive. */
  const present: [number, number] = [0, 0]
  /** Fraction of the data on live nodes. */
  let data = 1

  function* call(job: Job): ProcessBody<Outcome> {
    const cost = p.cost.sample(costs)
    const priority = p.admission === 'cheap-first' && cost > p.cost.mean ? 1 : 0
    const others = present[priority]
    seen.offered.increment()
    if (others >= p.queueBound && (p.admission === 'bound' || p.admission === 'cheap-first')) return refused
    const share = p.admission === 'less-data' ? Math.min(1, p.queueBound / (others + 1)) : 1
    const together = isReplicated ? 1 : p.nodes
    present[priority]++
    yield* servers.serve((cost * share) / (p.dqPerNode * together), { priority })
    present[priority]--
    seen.harvest.record(share * data)
    if (sim.now - job.enteredAt <= p.patience) {
      seen.answered.increment()
      seen.lastInTime = job.enteredAt
    }
    return undefined
  }

  /** Called when nodes go down or recover. */
  function follow(alive: number): void {
    const able = isReplicated ? alive / p.nodes : Math.min(1, alive)
    servers.setCapacity(isReplicated ? alive : able)
    if (!isReplicated) data = alive / p.nodes
    seen.nodeLoad.set(able === 0 ? 0 : p.load / able)
    seen.excess.set(Math.max(0, p.load - able))
  }
  return { name: 'cluster', inside: 0, call, down: nodesDown(sim, p, follow), seen }
}
