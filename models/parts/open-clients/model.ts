import { arrivalPattern, defineModel, duration } from '../../definition.ts'
import { OpenClients, type Service, Station } from '../index.ts'

export default defineModel({
  name: 'parts/open-clients',
  title: 'Part: open-loop clients',
  source: 'Heffes and Lucantoni, IEEE Journal on Selected Areas in Communications 4 (1986), for arrivals in bursts',
  parameters: {
    rate: arrivalPattern({ default: 20, doc: 'Arrival rate of requests: constant (Poisson) or varying over time.' }),
    span: duration('10s', 'Length of the intervals in which requests are counted.', { above: 0 }),
    work: duration('10ms', 'Service time of a request at the single server.'),
  },
  metrics: {
    dispersion: {
      unit: '1',
      doc: 'Index of dispersion: variance over mean of the number of requests per interval; 1 for a Poisson process.',
    },
    meanLatency: { unit: 's', doc: 'Mean latency: time from sending a request to receiving its response.' },
    throughput: { unit: '1/s', doc: 'Successful requests per second.' },
  },
  theory: { dispersion: (p) => (p.rate.isPoisson ? 1 : undefined) },
  run: { warmUp: 100, horizon: 10_100, replications: 10 },
  build(sim, p) {
    const server = new Station(sim, { name: 'server', work: p.work })
    const counts = sim.tally('requests in a span')
    let asked = 0
    const counted: Service = {
      name: 'counted',
      inside: 0,
      call(job) {
        asked++
        return server.call(job)
      },
    }
    const clients = new OpenClients(sim, { name: 'clients', rate: p.rate, calls: counted })
    const count = (): void => {
      counts.record(asked)
      asked = 0
      sim.schedule(p.span, count)
    }
    sim.schedule(p.span, count)
    return () => ({
      dispersion: counts.variance / counts.mean,
      meanLatency: clients.seen.meanLatency,
      throughput: clients.seen.throughput,
    })
  },
})
