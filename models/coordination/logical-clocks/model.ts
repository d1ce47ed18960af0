import { defineModel } from '../../definition.ts'
import { followCauses } from './history.ts'
import { parameters } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'coordination/logical-clocks',
  title: 'Causal order under physical, Lamport and vector clocks',
  source: 'Lamport, Time, clocks, and the ordering of events in a distributed system, CACM 21(7), 1978',
  parameters,
  metrics: {
    early: { unit: '1', doc: 'Fraction of messages whose timestamps show them received before they were sent.' },
    concurrent: { unit: '1', doc: 'Fraction of event pairs that are concurrent (not causally related).' },
    wrongOrder: { unit: '1', doc: 'Fraction of causally related event pairs that the timestamps fail to order.' },
    falseOrder: { unit: '1', doc: 'Fraction of concurrent event pairs that the timestamps nevertheless order.' },
  },
  theory: formulas,
  run: { warmUp: 0, horizon: 1200, replications: 10 },
  build(sim, p) {
    const seen = followCauses(sim, p)
    return () => seen
  },
})
