import { arrivals, laws, type ProcessBody, Resource } from '../../../engine/index.ts'
import {
  bandwidth,
  boolean,
  bytes,
  choice,
  defineModel,
  duration,
  rate,
  type Resolved,
  times,
} from '../../definition.ts'
import { sharedQueue } from '../../contract/open-queue.ts'
import { load, meanWait, type PriorityQueue, queueing, weightedWait } from '../../shared/formulas/priority.ts'

const parameters = {
  channel: choice(['in-band', 'tcp-urgent', 'separate-port'], {
    default: 'separate-port',
    doc: 'in-band: urgent data go the way of all data; tcp-urgent: they do so on the wire, but the server looks at them first; separate-port: a connection and a thread of their own, with priority.',
  }),
  scheduling: choice(
    ['non-preemptive', 'preemptive'],
    'Whether the server finishes the message at hand before urgent data, or interrupts and resumes it (in-band: neither).',
  ),
  wirePriority: boolean('Whether the network, too, sends packets of the separate port first.'),
  urgentRate: rate(4, 'Urgent messages per second, Poisson, lambda_1.'),
  bulkRate: rate(76, 'Other messages per second, Poisson, lambda_2.', { min: 0 }),
  urgentService: times('exponential(10ms)', 'Time of the server for an urgent message.'),
  bulkService: times('exponential(10ms)', 'Time of the server for another message.'),
  urgentSize: bytes('64B', 'Size of an urgent message on the wire.'),
  bulkSize: bytes('1500B', 'Size of another message on the wire.'),
  bandwidth: bandwidth('unlimited', 'Bandwidth of the wire, which both kinds share.'),
  latency: duration(0, 'Propagation delay.'),
}

type Settings = Resolved<typeof parameters>

const atServer = (p: Settings): PriorityQueue => ({
  discipline: p.channel === 'in-band' ? 'fifo' : p.scheduling === 'preemptive' ? 'preemptive-resume' : 'non-preemptive',
  servers: 1,
  classes: [
    { rate: p.urgentRate, service: p.urgentService },
    { rate: p.bulkRate, service: p.bulkService },
  ],
})

const onWire = (p: Settings): PriorityQueue => ({
  discipline: p.channel === 'separate-port' && p.wirePriority ? 'non-preemptive' : 'fifo',
  servers: 1,
  classes: [
    { rate: p.urgentRate, service: laws.deterministic((p.urgentSize * 8) / p.bandwidth) },
    { rate: p.bulkRate, service: laws.deterministic((p.bulkSize * 8) / p.bandwidth) },
  ],
})

/** Behind a wire with queues, arrivals at the server are no Poisson process any more. */
const behindWire = (p: Settings): boolean => load(onWire(p)) > 0

/** @param k 0 for urgent messages, 1 for others */
const serverWait = (p: Settings, k: number): number => (behindWire(p) ? NaN : meanWait(atServer(p), k))

function wireWait(p: Settings, k: number): number {
  const wire = onWire(p)
  const { rate, service } = wire.classes[k]!
  // What takes no time on the wire does not wait for it either.
  return rate > 0 && service.mean === 0 ? 0 : meanWait(wire, k)
}

export default defineModel({
  name: 'servers/out-of-band',
  title: 'Urgent data: in band, by TCP urgent mode, by a port of their own',
  source: 'Cobham, Operations Research 2(1), 1954; Tanenbaum and van Steen, Distributed Systems (2007), section 3.4',
  parameters,
  dependsOn: { wirePriority: { channel: 'separate-port' } },
  metrics: {
    urgentDelay: { unit: 's', doc: 'Mean time from sending an urgent message until the server is done with it.' },
    bulkDelay: { unit: 's', doc: 'Mean time from sending a bulk message until the server is done with it.' },
    p99UrgentDelay: { unit: 's', doc: '99th percentile of the delay of urgent messages.', quantile: 0.99 },
    urgentWait: { unit: 's', doc: 'Mean time that an urgent message is at the server and not worked on.' },
    bulkWait: { unit: 's', doc: 'Mean time that a bulk message is at the server and not worked on.' },
    weightedWait: { unit: 's', doc: 'Mean of both, weighted by load: no order without interruption can change it.' },
    urgentWireWait: { unit: 's', doc: 'Mean time that an urgent message waits for the wire.' },
    bulkWireWait: { unit: 's', doc: 'Mean time that a bulk message waits for the wire.' },
    utilisation: { unit: '1', doc: 'Time-average fraction of time that the server works.' },
  },
  laws: {
    load: (p) => Math.max(load(atServer(p)), load(onWire(p))),
    queues: (p) => [atServer(p), onWire(p)].map(({ classes }) => sharedQueue(classes, 1)),
  },
  theory: {
    urgentDelay: (p) => serverWait(p, 0) + p.latency + p.urgentService.mean,
    bulkDelay: (p) => serverWait(p, 1) + p.latency + p.bulkService.mean,
    urgentWait: (p) => serverWait(p, 0),
    bulkWait: (p) => serverWait(p, 1),
    weightedWait: (p) => (behindWire(p) || p.bulkRate === 0 ? NaN : weightedWait(atServer(p))),
    urgentWireWait: (p) => wireWait(p, 0),
    bulkWireWait: (p) => wireWait(p, 1),
    utilisation: (p) => (load(atServer(p)) < 1 && load(onWire(p)) < 1 ? load(atServer(p)) : NaN),
  },
  run: { warmUp: 10, horizon: 210, replications: 10 },
  build(sim, p) {
    const wire = new Resource(sim, { name: 'wire', capacity: 1, discipline: queueing[onWire(p).discipline] })
    const server = new Resource(sim, { name: 'server', capacity: 1, discipline: queueing[atServer(p).discipline] })

    function send(name: 'urgent' | 'bulk', priority: number) {
      const [rate, service, size] = [p[`${name}Rate`], p[`${name}Service`], p[`${name}Size`]]
      const seen = {
        delay: sim.tally(`${name} delay`),
        delays: sim.quantiles(`${name} delay`),
        wait: sim.tally(`${name} wait`),
        wireWait: sim.tally(`${name} wire wait`),
      }
      const services = sim.stream(`${name} service`)
      const transmission = (size * 8) / p.bandwidth
      const [onTheWire, atTheServer] = [onWire(p), atServer(p)].map(({ discipline }) => ({
        priority: discipline === 'fifo' ? 0 : priority,
      }))

      function* message(work: number): ProcessBody {
        const sentAt = sim.now
        const waited = transmission > 0 ? (yield* wire.serve(transmission, onTheWire)).waited : 0
        seen.wireWait.record(waited)
        if (p.latency > 0) yield* sim.delay(p.latency)
        const served = yield* server.serve(work, atTheServer)
        seen.wait.record(served.waited)
        seen.delay.record(sim.now - sentAt)
        seen.delays.record(sim.now - sentAt)
      }

      arrivals(sim, { rate, stream: sim.stream(`${name} interarrival`) }, () =>
        sim.spawn(message(service.sample(services))),
      )
      return seen
    }
    const urgent = send('urgent', 0)
    const bulk = send('bulk', 1)
    return () => {
      const [urgentLoad, bulkLoad] = [p.urgentRate * p.urgentService.mean, p.bulkRate * p.bulkService.mean]
      return {
        urgentDelay: urgent.delay,
        bulkDelay: bulk.delay,
        p99UrgentDelay: urgent.delays,
        urgentWait: urgent.wait,
        bulkWait: bulk.wait,
        weightedWait: (urgentLoad * urgent.wait.mean + bulkLoad * bulk.wait.mean) / (urgentLoad + bulkLoad),
        urgentWireWait: urgent.wireWait,
        bulkWireWait: bulk.wireWait,
        utilisation: server.busy,
      }
    }
  },
})
