// A model of your own, with parameters, a closed form and a claim: the M/D/1 queue.
import { arrivals, Resource } from 'meanwhile'
import { defineModel, duration, rate } from 'meanwhile/models'

export default defineModel({
  name: 'example/md1',
  title: 'One server with a constant service time',
  source: 'Kleinrock, Queueing Systems vol. 1 (1975), ch. 5',
  parameters: {
    arrivalRate: rate('0.5/s', 'Rate of the Poisson arrivals.'),
    serviceTime: duration('1s', 'Service time of every customer.'),
  },
  metrics: { meanWait: { unit: 's', doc: 'Mean waiting time in the queue.' } },
  theory: {
    meanWait({ arrivalRate, serviceTime }) {
      const load = arrivalRate * serviceTime
      return load < 1 ? (load * serviceTime) / (2 * (1 - load)) : undefined
    },
  },
  run: { warmUp: 500, horizon: 20_500, replications: 10 },
  build(sim, { arrivalRate, serviceTime }) {
    const server = new Resource(sim, { name: 'server', capacity: 1 })
    function* customer() {
      yield* server.serve(serviceTime)
    }
    arrivals(sim, { rate: arrivalRate, stream: sim.stream('arrivals') }, () => sim.spawn(customer()))
    return () => ({ meanWait: server.wait.mean })
  },
})

export const claims = [
  {
    claim: 'At 50 % load the mean wait is half a service time.',
    source: 'Pollaczek-Khinchine formula',
    parameters: { arrivalRate: 0.5, serviceTime: 1 },
    expected: { meanWait: 0.5 },
    run: { warmUp: 500, horizon: 20_500, replications: 10 },
  },
]
