import { defineModel } from '../../framework/model/definition.ts'
import { failures } from '../../framework/run-length/slow-times.ts'
import { failure, type Job, OpenClients, type Outcome } from '../../parts/index.ts'
import { type ProcessBody, Resource, type Simulation, type TimeWeighted } from '../../../engine/index.ts'
import { alternateUpAndDown } from '../../framework/parameters/faults/up-and-down.ts'
import { parameterProblem, parameters, type Settings } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'clusters/harvest-and-yield',
  title: 'Harvest and yield: graceful degradation under failures and overload',
  source: 'Brewer, Lessons from giant-scale services, IEEE Internet Computing 5(4), 2001',
  labels: `layout: Data layout; dead: Nodes down; dqPerNode: DQ per node; cost: DQ per query`,
  parameters,
  dependsOn: { queueBound: { admission: { not: 'none' } }, upgradeTime: { upgrade: { not: 'none' } } },
  metrics: {
    yield: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Fraction of offered queries that are answered within `patience`.',
    },
    harvest: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Mean fraction of the total data that a response reflects.',
    },
    meanTime: { unit: 's', doc: 'Mean response time of the queries that are not rejected.' },
    uptime: { unit: '1', kind: 'share', best: 'largest', doc: 'Time-average fraction of nodes that are up.' },
    dqLost: {
      unit: 's',
      doc: 'Capacity lost to node downtime, expressed as the length of an equivalent outage of the whole cluster.',
    },
    nodeLoad: {
      unit: '1',
      kind: 'number',
      best: 'none',
      doc: 'Time average of offered load divided by live capacity (0 while no node is up).',
    },
    queriesLost: {
      unit: 's',
      doc: 'Total work offered in excess of the capacity of the live nodes, expressed as the time that the whole cluster would need to serve it.',
    },
    lastInTime: {
      unit: 's',
      best: 'largest',
      doc: 'Arrival time of the last query that was answered within `patience`.',
    },
  },
  theory: formulas,
  laws: { slow: (p) => [failures('failures of nodes', { up: p.mtbf - p.mttr, down: p.mttr, of: p.nodes })] },
  run: { warmUp: 0, horizon: 3600, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const cluster = clusterOf(sim, p)
    const rate = (p.load * p.nodes * p.dqPerNode) / p.cost.mean
    const users = new OpenClients(sim, { name: 'users', rate, calls: cluster })
    const { down, seen } = cluster
    return () => ({
      yield: seen.answered.count / seen.offered.count,
      harvest: seen.harvest.mean,
      meanTime: users.seen.meanLatency,
      uptime: 1 - down.mean / p.nodes,
      dqLost: down.integral / p.nodes,
      nodeLoad: seen.nodeLoad.mean,
      queriesLost: seen.excess.integral,
      lastInTime: seen.lastInTime,
    })
  },
})

const refused = failure('cluster', 'refused')

/** The nodes that serve queries, and their admission control. */
function clusterOf(sim: Simulation, p: Settings) {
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
  /** Queries in the system, by priority: under cheap-first the expensive ones are at 1; otherwise all are at 0. */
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

/**
 * Number of nodes down over time: permanently dead, under repair, or being upgraded.
 * @param onChange called whenever a node goes down or recovers
 */
function nodesDown(sim: Simulation, p: Settings, onChange: (alive: number) => void): TimeWeighted {
  const down = sim.timeWeighted('down')
  /** One group after the other is upgraded. */
  const groups = { none: 0, rolling: p.nodes, 'big-flip': 2, 'fast-reboot': 1 }[p.upgrade]
  for (let node = 0; node < p.nodes; node++) {
    let reasons = 0
    const change = (by: 1 | -1): void => {
      const wasDown = reasons > 0
      reasons += by
      if (reasons > 0 === wasDown) return
      down.add(by)
      onChange(p.nodes - down.level)
    }
    const outage = { begin: () => change(1), end: () => change(-1) }
    if (node < p.dead) outage.begin()
    if (p.mttr > 0) alternateUpAndDown(sim, `failures of node ${node}`, { up: p.mtbf - p.mttr, down: p.mttr }, outage)
    if (groups === 0) continue
    const begin = Math.floor((node * groups) / p.nodes) * p.upgradeTime
    sim.schedule(begin, outage.begin)
    sim.schedule(begin + p.upgradeTime, outage.end)
  }
  return down
}
