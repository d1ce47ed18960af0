import { laws } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { ClosedClients, Station } from '../../parts/index.ts'
import { peakOf } from '../../algorithms/formulas/universal-law.ts'
import { dependsOn, lawOf, parameterProblem, parameters, readMeasurements, timesOf } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'coordination/scalability',
  title: 'Universal Scalability Law (USL): contention and coherency',
  source: 'Gunther, Guerrilla Capacity Planning (2007), chapter 4: the universal scalability law',
  labels: `pace: Pace of the processors; medium: Interconnect; rate: Throughput of one processor
    measured: Measured throughput`,
  parameters,
  dependsOn,
  metrics: {
    throughput: {
      unit: 'jobs',
      best: 'largest',
      doc: 'Total throughput of all processors, in the same unit as the input data.',
    },
    speedUp: { unit: '1', kind: 'number', best: 'largest', doc: 'Throughput relative to that of a single processor.' },
    measured: {
      unit: 'jobs',
      best: 'none',
      doc: 'Measured throughput at this number of processors, if `measurements` has it.',
    },
    fittedRate: {
      unit: 'jobs',
      best: 'none',
      doc: 'Single-processor throughput in the Universal Scalability Law, gamma.',
    },
    fittedContention: {
      unit: '1',
      kind: 'number',
      best: 'smallest',
      doc: 'Contention coefficient of the Universal Scalability Law, sigma.',
    },
    fittedCoherency: {
      unit: '1',
      kind: 'number',
      best: 'smallest',
      doc: 'Coherency coefficient of the Universal Scalability Law, kappa.',
    },
    peak: {
      unit: 'processors',
      best: 'none',
      doc: 'Number of processors at which the Universal Scalability Law peaks.',
    },
  },
  theory: formulas,
  run: { warmUp: 20, horizon: 520, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const law = lawOf(p)
    const { own, common } = timesOf(p, law)
    const time = p.times === 'constant' ? laws.deterministic : laws.exponential
    const shared = new Station(sim, {
      name: 'shared',
      servers: p.medium === 'bus' ? 1 : p.paths,
      work: common === 0 ? laws.deterministic(0) : time(common),
    })
    const jobs = new ClosedClients(sim, {
      name: 'processors',
      think: own === 0 ? laws.deterministic(0) : time(own),
      // Processors in lockstep are one client, whose round ends when all are done.
      ...(p.pace === 'together'
        ? { number: 1, calls: Array.from({ length: p.processors }, () => shared), together: true }
        : { number: p.processors, calls: shared }),
    })
    const measured = readMeasurements(p.measurements).filter(({ processors }) => processors === p.processors)

    return () => {
      // Response time law: each processor is either working alone or at the shared resource.
      const speedUp = p.processors / (own + jobs.seen.meanLatency)
      return {
        throughput: law.rate * speedUp,
        speedUp,
        measured: measured.reduce((sum, one) => sum + one.throughput, 0) / measured.length,
        fittedRate: law.rate,
        fittedContention: law.contention,
        fittedCoherency: law.coherency,
        peak: peakOf(law),
      }
    }
  },
})
