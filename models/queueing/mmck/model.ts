import { arrivals, type ProcessBody, Rejected, Resource } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { meanIfRegular } from '../../framework/values/durations.ts'
import { closedForms } from '../../algorithms/formulas/closed-forms.ts'
import { relaxationWithin } from '../../framework/run-length/open-queue.ts'
import { fading, ofQueue } from '../../framework/run-length/slow-times.ts'
import { parameters } from './parameters.ts'
import { steadyState } from './theory.ts'

export default defineModel({
  name: 'queueing/mmck',
  title: 'Finite queue: M/M/c/K and loss systems',
  source: 'Kleinrock, Queueing Systems vol. 1 (1975), ch. 3',
  labels: `blocking: Blocking probability`,
  parameters,
  metrics: {
    blocking: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Blocking probability: fraction of arrivals that are rejected.',
    },
    throughput: { unit: '1/s', best: 'largest', doc: 'Departures of served customers per second.' },
    waitProbability: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of served customers who had to wait.',
    },
    meanWait: {
      unit: 's',
      failure: 'blocking',
      doc: 'Mean time from arrival to start of service, over served customers.',
    },
    meanTimeInSystem: {
      unit: 's',
      failure: 'blocking',
      doc: 'Mean time from arrival to departure, over served customers, W.',
    },
    meanCustomers: { unit: 'customers', best: 'smallest', doc: 'Time-average number of customers in the system, L.' },
    utilisation: { unit: '1', kind: 'utilisation', best: 'none', doc: 'Time-average fraction of busy servers.' },
  },
  theory: closedForms(
    ['blocking', 'throughput', 'waitProbability', 'meanWait', 'meanTimeInSystem', 'meanCustomers', 'utilisation'],
    steadyState,
  ),
  laws: {
    load: (p) => (p.queueLimit === Infinity ? (p.arrivalRate * p.service.mean) / p.servers : 0),
    queues: (p) => (p.queueLimit === Infinity ? [{ rate: p.arrivalRate, service: p.service, servers: p.servers }] : []),
    slow: ({ arrivalRate, service, servers, queueLimit }) =>
      queueLimit === Infinity
        ? []
        : [
            ofQueue(
              fading('the queue', relaxationWithin(queueLimit + servers + 1, arrivalRate, servers / service.mean)),
            ),
          ],
    patience: () => Infinity,
    little: [{ number: 'meanCustomers', rate: 'throughput', time: 'meanTimeInSystem' }],
    utilisation: [{ serviceTime: (p) => meanIfRegular(p.service), servers: (p) => p.servers }],
  },
  run: { warmUp: 200, horizon: 10_200, replications: 10 },
  build(sim, p) {
    const interarrival = sim.stream('interarrival')
    const serviceTimes = sim.stream('service')
    const servers = new Resource(sim, { name: 'servers', capacity: p.servers, queueLimit: p.queueLimit })
    const offered = sim.counter('arrivals')
    const refused = sim.counter('refused')
    const seen = {
      throughput: sim.counter('departures'),
      waitProbability: sim.tally('had to wait'),
      meanWait: sim.tally('wait'),
      meanTimeInSystem: sim.tally('time in system'),
      meanCustomers: sim.timeWeighted('inside'),
    }

    function* customer(): ProcessBody {
      const arrivedAt = sim.now
      // Drawn on arrival, so that runs that differ only in servers or queueLimit see the same customers.
      const work = p.service.sample(serviceTimes)
      offered.increment()
      seen.meanCustomers.add(1)
      try {
        const { waited } = yield* servers.serve(work)
        seen.meanWait.record(waited)
        seen.waitProbability.record(waited > 0 ? 1 : 0)
        seen.meanTimeInSystem.record(sim.now - arrivedAt)
        seen.throughput.increment()
      } catch (error) {
        if (!(error instanceof Rejected)) throw error
        refused.increment()
      }
      seen.meanCustomers.add(-1)
    }

    arrivals(sim, { rate: p.arrivalRate, stream: interarrival }, () => sim.spawn(customer()))
    return () => ({
      ...seen,
      blocking: offered.count === 0 ? undefined : refused.count / offered.count,
      utilisation: servers.busy.mean / p.servers,
    })
  },
})
