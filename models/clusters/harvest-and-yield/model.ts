import { defineModel } from '../../definition.ts'
import { failures } from '../../contract/slow-times.ts'
import { OpenClients } from '../../parts/index.ts'
import { clusterOf } from './cluster.ts'
import { parameterProblem, parameters } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'clusters/harvest-and-yield',
  title: 'Fewer answers, or poorer ones',
  source: 'Brewer, Lessons from giant-scale services, IEEE Internet Computing 5(4), 2001',
  parameters,
  dependsOn: { queueBound: { admission: { not: 'none' } }, upgradeTime: { upgrade: { not: 'none' } } },
  metrics: {
    yield: { unit: '1', doc: 'Queries that are answered while their user waits, over those that come.' },
    harvest: { unit: '1', doc: 'Data that an answer comes from over all data, on average.' },
    meanTime: { unit: 's', doc: 'Mean time from a query to its answer, of those that are not refused.' },
    uptime: { unit: '1', doc: 'Time-average share of the nodes that are up.' },
    dqLost: { unit: 's', doc: 'What the cluster could have done on nodes that were down, as time of all nodes.' },
    nodeLoad: { unit: '1', doc: 'Mean work that comes for a living node over what it can do; 0 while none lives.' },
    queriesLost: { unit: 's', doc: 'Load beyond what the living nodes can do, as time of all nodes: lost or late.' },
    lastInTime: { unit: 's', doc: 'When the last query came that was answered while its user waited.' },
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
