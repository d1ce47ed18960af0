import { defineModel } from '../../framework/model/definition.ts'
import { startFlows } from './flows.ts'
import { dependsOn, parameters, parametersProblem } from './parameters.ts'
import { formulas, openQueues } from './theory.ts'

export default defineModel({
  name: 'network/fair-sharing',
  title: 'Max-min fair sharing of links by flows',
  source: 'Bertsekas and Gallager, Data Networks (2nd ed. 1992), section 6.5.2; Massoulie and Roberts, INFOCOM 1999',
  labels: `size: Flow size; rateLimit: Rate limit per flow; flowRate: Flows per second`,
  parameters,
  dependsOn,
  metrics: {
    meanTransferTime: { unit: 's', doc: 'Mean flow completion time, from the start of a flow to its end.' },
    slowdown: {
      unit: '1',
      min: 1,
      kind: 'number',
      best: 'smallest',
      doc: "Mean ratio of a flow's transfer time, latency excluded, to its time alone.",
    },
    p99Slowdown: {
      unit: '1',
      min: 1,
      kind: 'number',
      best: 'smallest',
      quantile: 0.99,
      onRequest: true,
      doc: '99th percentile of the slowdown of a flow.',
    },
    meanFlows: { unit: 'flows', best: 'smallest', doc: 'Time-average number of flows in progress.' },
    utilisation: {
      unit: '1',
      kind: 'utilisation',
      best: 'none',
      doc: 'Fraction of the bandwidth in use on the link shared by the most flows.',
    },
    shortRate: {
      unit: 'bit/s',
      best: 'largest',
      doc: 'Mean transfer rate per flow when all flows start together (load = batch), taken while all are active. In a chain of links (pattern = parking-lot), only the flows that cross a single link count.',
    },
    longRate: {
      unit: 'bit/s',
      best: 'largest',
      doc: 'Mean transfer rate of the flows that cross every link of a chain (pattern = parking-lot), competing with one-link flows on each. Measured only if all flows start together (load = batch).',
    },
    fairness: {
      unit: '1',
      max: 1,
      kind: 'number',
      best: 'largest',
      doc: "Jain's index of the rates of n flows started together: 1 if equal, 1/n at worst.",
    },
    makespan: { unit: 's', doc: 'Time until the last flow ends, if all start together (load = batch).' },
  },
  theory: formulas,
  laws: { queues: openQueues },
  run: { horizon: 100, replications: 10 },
  check: parametersProblem,
  build: startFlows,
})
