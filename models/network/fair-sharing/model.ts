import { defineModel } from '../../definition.ts'
import { startFlows } from './flows.ts'
import { dependsOn, parameters, parametersProblem } from './parameters.ts'
import { formulas, openQueues } from './theory.ts'

export default defineModel({
  name: 'network/fair-sharing',
  title: 'Max-min fair sharing of links by flows',
  source: 'Bertsekas and Gallager, Data Networks (2nd ed. 1992), section 6.5.2; Massoulie and Roberts, INFOCOM 1999',
  parameters,
  dependsOn,
  metrics: {
    meanTransferTime: { unit: 's', doc: 'Mean flow completion time, from the start of a flow to its end.' },
    slowdown: { unit: '1', doc: "Mean ratio of a flow's transfer time, latency excluded, to its time alone." },
    meanFlows: { unit: 'flows', doc: 'Time-average number of flows in progress.' },
    utilisation: { unit: '1', doc: 'Fraction of the bandwidth in use on the link shared by the most flows.' },
    shortRate: { unit: 'bit/s', doc: 'Mean rate of the short-route flows while all flows of a batch are active.' },
    longRate: {
      unit: 'bit/s',
      doc: 'Mean rate of the flows that cross all links of the parking lot, if load = batch.',
    },
    fairness: { unit: '1', doc: "Jain's fairness index of the rates x of a batch, (sum x)^2 / (n sum x^2)." },
    makespan: { unit: 's', doc: 'Time until the last flow of a batch ends.' },
  },
  theory: formulas,
  laws: { queues: openQueues },
  run: { horizon: 100, replications: 10 },
  check: parametersProblem,
  build: startFlows,
})
