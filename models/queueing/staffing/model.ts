import { arrivals, type ProcessBody, Reneged, Resource } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { closedForms } from '../../algorithms/formulas/closed-forms.ts'
import { parameters } from './parameters.ts'
import { staff, steadyState } from './theory.ts'

export default defineModel({
  name: 'queueing/staffing',
  title: 'Square-root staffing: how many servers for a large load',
  source: 'Halfin and Whitt, Operations Research 29(3), 1981',
  labels: `grade: Service grade`,
  parameters,
  metrics: {
    servers: { unit: 'servers', best: 'none', doc: 'Number of servers given by the square-root staffing rule, c.' },
    waitProbability: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of customers who find all servers busy.',
    },
    meanWait: { unit: 's', doc: 'Mean waiting time of all customers, including those who abandon the queue.' },
    abandonment: { unit: '1', kind: 'share', best: 'smallest', doc: 'Fraction of customers who abandon the queue.' },
    utilisation: { unit: '1', kind: 'utilisation', best: 'none', doc: 'Time-average fraction of busy servers.' },
  },
  theory: {
    servers: staff,
    ...closedForms(['waitProbability', 'meanWait', 'abandonment', 'utilisation'], steadyState),
  },
  laws: {
    load: (p) => (p.patience === Infinity ? (p.arrivalRate * p.service.mean) / staff(p) : 0),
    queues: (p) => (p.patience === Infinity ? [{ rate: p.arrivalRate, service: p.service, servers: staff(p) }] : []),
  },
  run: { warmUp: 20, horizon: 320, replications: 10 },
  check: (p) =>
    staff(p) > 1_000_000 ? 'more than a million servers are needed: lower arrivalRate, service or grade.' : undefined,
  build(sim, p) {
    const interarrival = sim.stream('interarrival')
    const services = sim.stream('service')
    const tempers = sim.stream('patience')
    const capacity = staff(p)
    const servers = new Resource(sim, { name: 'servers', capacity })
    const seen = {
      meanWait: sim.tally('wait'),
      waitProbability: sim.tally('had to wait'),
      abandonment: sim.tally('gave up'),
    }

    function* customer(): ProcessBody {
      const arrivedAt = sim.now
      const work = p.service.sample(services)
      // Drawn even if unused, so that runs with different numbers of servers see the same customers.
      const options = p.patience === Infinity ? {} : { patience: tempers.exponential(p.patience) }
      let waited: number
      let patient = true
      try {
        ;({ waited } = yield* servers.serve(work, options))
      } catch (error) {
        if (!(error instanceof Reneged)) throw error
        waited = sim.now - arrivedAt
        patient = false
      }
      seen.meanWait.record(waited)
      seen.waitProbability.record(waited > 0 ? 1 : 0)
      seen.abandonment.record(patient ? 0 : 1)
    }

    arrivals(sim, { rate: p.arrivalRate, stream: interarrival }, () => sim.spawn(customer()))
    return () => ({ ...seen, servers: capacity, utilisation: servers.busy.mean / capacity })
  },
})
