import { arrivals, type ProcessBody } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { clusterOf } from './cluster.ts'
import { parameterProblem, dependsOn, parameters } from './parameters.ts'
import { formulas, queues } from './theory.ts'

export default defineModel({
  name: 'machines/load-sharing',
  title: 'Load sharing by remote execution and process migration',
  source:
    'Eager, Lazowska and Zahorjan, "Adaptive load sharing in homogeneous distributed systems", IEEE TSE 12(5), 1986; Harchol-Balter and Downey, "Exploiting process lifetime distributions for dynamic load balancing", ACM TOCS 15(3), 1997',
  parameters,
  dependsOn,
  metrics: {
    meanResponse: { unit: 's', doc: 'Mean time in system of a process, from arrival to completion, R.' },
    placed: { unit: '1', doc: 'Fraction of new processes that are sent to another machine.' },
    moved: { unit: 'moves', doc: 'Mean number of migrations per process after it has started running.' },
    residual: { unit: 's', doc: 'Median remaining CPU time of processes that have run for `age`.', quantile: 0.5 },
  },
  theory: formulas,
  laws: { load: (p) => p.arrivalRate * p.work.mean, queues },
  run: { warmUp: 50, horizon: 350, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const cluster = clusterOf(sim, p)
    const works = sim.stream('work')
    const places = sim.stream('places')
    const response = sim.tally('response')
    const placed = sim.tally('placed')
    const moved = sim.tally('moved')
    const residual = sim.quantiles('residual')

    function* process(home: number, work: number): ProcessBody {
      const beganAt = sim.now
      const asks = (p.moves === 'new' || p.moves === 'both') && cluster.inside(home) >= p.threshold
      const other = asks ? cluster.find(home, p.threshold) : undefined
      placed.record(other === undefined ? 0 : 1)
      if (other !== undefined) yield* sim.delay(p.transfer)
      moved.record(yield* cluster.run(other ?? home, work))
      response.record(sim.now - beganAt)
    }
    arrivals(sim, { rate: p.nodes * p.arrivalRate, stream: sim.stream('arrivals') }, () => {
      const work = p.work.sample(works)
      if (work > p.age) residual.record(work - p.age)
      sim.spawn(process(places.integer(0, p.nodes - 1), work))
    })

    return () => ({ meanResponse: response, placed, moved, residual })
  },
})
