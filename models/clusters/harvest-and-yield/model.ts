import { defineModel } from '../../definition.ts'
import { failures } from '../../contract/run-length/slow-times.ts'
import { OpenClients } from '../../parts/index.ts'
import { clusterOf } from './cluster.ts'
import { parameterProblem, parameters } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'clusters/harvest-and-yield',
  title: 'Harvest and yield: graceful degradation under failures and overload',
  source: 'Brewer, Lessons from giant-scale services, IEEE Internet Computing 5(4), 2001',
  parameters,
  dependsOn: { queueBound: { admission: { not: 'none' } }, upgradeTime: { upgrade: { not: 'none' } } },
  metrics: {
    yield: { unit: '1', doc: 'Fraction of offered queries that are answered within `patience`.' },
    harvest: { unit: '1', doc: 'Mean fraction of the total data that a response reflects.' },
    meanTime: { unit: 's', doc: 'Mean response time of the queries that are not rejected.' },
    uptime: { unit: '1', doc: 'Time-average fraction of nodes that are up.' },
    dqLost: {
      unit: 's',
      doc: 'Capacity lost to node downtime, expressed as the length of an equivalent outage of the whole cluster.',
    },
    nodeLoad: { unit: '1', doc: 'Time average of offered load divided by live capacity (0 while no node is up).' },
    queriesLost: {
      unit: 's',
      doc: 'Total work offered in excess of the capacity of the live nodes, expressed as the time that the whole cluster would need to serve it.',
    },
    lastInTime: { unit: 's', doc: 'Arrival time of the last query that was answered within `patience`.' },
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
