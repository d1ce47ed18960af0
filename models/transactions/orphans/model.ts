import { arrivals } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { keptFor } from '../../framework/run-length/slow-times.ts'
import { Client } from './client.ts'
import { parameterProblem, dependsOn, parameters, stepsOf } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'transactions/orphans',
  title: 'Cleaning up the orphaned resources of crashed clients',
  source: 'Haskin, Malachi, Sawdon and Chan, "Recovery management in QuickSilver", ACM TOCS 6(1), 1988',
  labels: `cleanup: Clean-up mechanism; rate: Crashes per second; orphans: Orphaned resources; delay: Clean-up delay
    halfDone: Share of partial writes`,
  parameters,
  dependsOn,
  metrics: {
    delay: { unit: 's', doc: "Mean time from a client's crash until all its server resources are freed." },
    orphans: {
      unit: 'handles',
      best: 'smallest',
      doc: 'Time-average number of resources still held for crashed clients.',
    },
    halfDone: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of crashed clients whose writes persist at some servers but not all.',
    },
  },
  theory: formulas,
  laws: {
    slow: (p) => (p.cleanup === 'breadcrumbs' ? [keptFor('the time between sweeps for breadcrumbs', p.sweep)] : []),
  },
  run: { warmUp: 600, horizon: 3000, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const left = { orphans: sim.timeWeighted('orphans'), delay: sim.tally('delay'), halfDone: sim.tally('half done') }
    const steps = sim.stream('steps')
    const works = sim.stream('work')
    const all = stepsOf(p)
    arrivals(sim, { rate: p.rate, stream: sim.stream('clients') }, () => {
      const done = { working: p.servers, anywhere: steps.integer(0, all - 1), 'at-step': p.step }[p.dies]
      sim.spawn(new Client(sim, p, left, done).run(p.work.sample(works)))
    })
    return () => left
  },
})
