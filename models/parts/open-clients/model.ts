import { arrivalPattern, defineModel, duration, share } from '../../framework/model/definition.ts'
import { OpenClients, type Service, Station } from '../index.ts'

export default defineModel({
  name: 'parts/open-clients',
  title: 'Part: open-loop clients',
  source: 'Heffes and Lucantoni, IEEE Journal on Selected Areas in Communications 4 (1986), for arrivals in bursts',
  labels: `rate: Requests per second`,
  parameters: {
    rate: arrivalPattern({ default: 20, doc: 'Arrival rate of requests: constant (Poisson) or varying over time.' }),
    span: duration('10s', 'Length of the intervals in which requests are counted.', { above: 0 }),
    work: duration('10ms', 'Service time of a request at the single server.'),
    urgent: share(
      0,
      'Fraction of the requests in the class `urgent`, which the server takes before the class `batch`; 0: no classes.',
    ),
  },
  metrics: {
    dispersion: {
      unit: '1',
      kind: 'number',
      best: 'none',
      doc: 'Index of dispersion: variance over mean of the number of requests per interval; 1 for a Poisson process.',
    },
    meanLatency: { unit: 's', doc: 'Mean latency: time from sending a request to receiving its response.' },
    throughput: { unit: '1/s', best: 'largest', doc: 'Successful requests per second.' },
    urgentLatency: { unit: 's', doc: 'Mean latency of the requests of the class `urgent`.' },
    batchLatency: { unit: 's', doc: 'Mean latency of the requests of the class `batch`.' },
  },
  theory: { dispersion: (p) => (p.rate.isPoisson ? 1 : undefined) },
  run: { warmUp: 100, horizon: 10_100, replications: 10 },
  build(sim, p) {
    const server = new Station(sim, { name: 'server', work: p.work, ...(p.urgent > 0 && { discipline: 'priority' }) })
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
    const classes = p.urgent > 0 && {
      class: `urgent ${p.urgent}, batch ${1 - p.urgent}`,
      classes: ['urgent', 'batch'],
      byClass: { batch: { priority: 1 } },
    }
    const clients = new OpenClients(sim, { name: 'clients', rate: p.rate, ...classes, calls: counted })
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
      urgentLatency: clients.seenOf('urgent')?.meanLatency,
      batchLatency: clients.seenOf('batch')?.meanLatency,
    })
  },
})
