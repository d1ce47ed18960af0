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
} from '../../framework/model/definition.ts'
import { sharedQueue } from '../../framework/run-length/open-queue.ts'
import { load, meanWait, type PriorityQueue, queueing, weightedWait } from '../../algorithms/formulas/priority.ts'

const parameters = {
  channel: choice(['in-band', 'tcp-urgent', 'separate-port'], {
    default: 'separate-port',
    doc: 'Channel for urgent data. "in-band": queued with all other data; "tcp-urgent": in order on the wire, but handled first by the server; "separate-port": a separate connection and a higher-priority thread.',
  }),
  scheduling: choice(
    ['non-preemptive', 'preemptive'],
    'Whether an urgent message waits for the message in service or preempts it; has no effect if channel = in-band.',
  ),
  wirePriority: boolean('Whether the network also gives priority to packets of the separate port.'),
  urgentRate: rate(4, 'Poisson arrival rate of urgent messages, lambda_1.'),
  bulkRate: rate(76, 'Poisson arrival rate of bulk (non-urgent) messages, lambda_2.', { min: 0 }),
  urgentService: times('exponential(10ms)', 'Service time of an urgent message.'),
  bulkService: times('exponential(10ms)', 'Service time of a bulk message.'),
  urgentSize: bytes('64B', 'Size of an urgent message on the wire.'),
  bulkSize: bytes('1500B', 'Size of a bulk message on the wire.'),
  bandwidth: bandwidth('unlimited', 'Bandwidth of the link shared by urgent and bulk messages.'),
  latency: duration(0, 'One-way propagation delay of the link from the client to the server, added to every message.'),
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

/** If messages queue for the link, arrivals at the server are no longer Poisson. */
const behindWire = (p: Settings): boolean => load(onWire(p)) > 0

/** @param k 0 for urgent messages, 1 for others */
const serverWait = (p: Settings, k: number): number => (behindWire(p) ? NaN : meanWait(atServer(p), k))

function wireWait(p: Settings, k: number): number {
  const wire = onWire(p)
  const { rate, service } = wire.classes[k]!
  // A message with no transmission time does not wait for the link.
  return rate > 0 && service.mean === 0 ? 0 : meanWait(wire, k)
}

export default defineModel({
  name: 'servers/out-of-band',
  title: 'Urgent data: in band, in TCP urgent mode or on a separate port',
  source: 'Cobham, Operations Research 2(1), 1954; Tanenbaum and van Steen, Distributed Systems (2007), section 3.4',
  labels: `channel: Channel for urgent data; bulkRate: Bulk messages per second`,
  parameters,
  dependsOn: {
    wirePriority: { channel: 'separate-port', bandwidth: { not: 'unlimited' } },
    urgentSize: { bandwidth: { not: 'unlimited' } },
    bulkSize: { bandwidth: { not: 'unlimited' } },
    scheduling: { channel: { not: 'in-band' } },
  },
  metrics: {
    urgentDelay: { unit: 's', doc: 'Mean time from sending an urgent message until the server has processed it.' },
    bulkDelay: { unit: 's', doc: 'Mean time from sending a bulk message until the server has processed it.' },
    p99UrgentDelay: {
      unit: 's',
      doc: '99th percentile of the time to deliver and process an urgent message.',
      quantile: 0.99,
    },
    urgentWait: { unit: 's', doc: 'Mean waiting time of an urgent message at the server.' },
    bulkWait: { unit: 's', doc: 'Mean waiting time of a bulk message at the server, including time spent preempted.' },
    weightedWait: {
      unit: 's',
      doc: 'Mean waiting time at the server of urgent and bulk messages, each class weighted by its utilisation. Without preemption it does not depend on priorities (conservation law).',
    },
    urgentWireWait: { unit: 's', doc: 'Mean queueing delay of an urgent message at the link.' },
    bulkWireWait: { unit: 's', doc: 'Mean queueing delay of a bulk message at the link.' },
    utilisation: { unit: '1', kind: 'utilisation', best: 'none', doc: 'Fraction of time that the server is busy.' },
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
      const rate = p[`${name}Rate`]
      const service = p[`${name}Service`]
      const size = p[`${name}Size`]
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
      const urgentLoad = p.urgentRate * p.urgentService.mean
      const bulkLoad = p.bulkRate * p.bulkService.mean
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
