import { defineModel } from '../../definition.ts'
import { followCauses } from './history.ts'
import { parameters } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'coordination/logical-clocks',
  title: 'What the stamps of events know of causes',
  source: 'Lamport, Time, clocks, and the ordering of events in a distributed system, CACM 21(7), 1978',
  parameters,
  metrics: {
    early: { unit: '1', doc: 'Share of the messages that were received before they were sent, as the stamps have it.' },
    concurrent: { unit: '1', doc: 'Share of the pairs of events that cannot have influenced each other.' },
    wrongOrder: { unit: '1', doc: 'Share of the other pairs of which the stamps do not say which came first.' },
    falseOrder: { unit: '1', doc: 'Share of the pairs without influence of which the stamps put one first.' },
  },
  theory: formulas,
  run: { warmUp: 0, horizon: 1200, replications: 10 },
  build(sim, p) {
    const seen = followCauses(sim, p)
    return () => seen
  },
})
