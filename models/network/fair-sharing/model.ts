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
    meanTransferTime: { unit: 's', doc: 'Mean time from start to end of a flow.' },
    slowdown: { unit: '1', doc: 'Mean over flows of their time without latency over what it would be alone.' },
    meanFlows: { unit: 'flows', doc: 'Time-average number of flows in progress.' },
    utilisation: { unit: '1', doc: 'Fraction of the bandwidth in use of the link that most flows share.' },
    shortRate: { unit: 'bit/s', doc: 'batch: mean rate of the flows on short routes while all are there.' },
    longRate: { unit: 'bit/s', doc: 'batch: mean rate of the flows on the long route of a parking lot.' },
    fairness: { unit: '1', doc: "batch: Jain's index of the rates while all are there, (sum x)^2 / (n sum x^2)." },
    makespan: { unit: 's', doc: 'batch: when the last flow ends.' },
  },
  theory: formulas,
  laws: { queues: openQueues },
  run: { horizon: 100, replications: 10 },
  check: parametersProblem,
  build: startFlows,
})
