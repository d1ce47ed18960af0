import { arrivals, FaultLayer, PacketNetwork, topologies } from '../../../engine/index.ts'
import { amount, bandwidth, bytes, count, defineModel, duration, rate } from '../../framework/model/definition.ts'
import { faults, faultsProblem } from '../../framework/parameters/faults/parameter.ts'
import { availability, crashRate, delivered, quorumAvailability, slow } from './theory.ts'

export default defineModel({
  name: 'network/availability',
  title: 'Availability of hosts and of messages under faults',
  source: 'Barlow and Proschan, Mathematical Theory of Reliability (1965), ch. 3: alternating renewal processes',
  labels: `intensity: Fault intensity; bytes: Message size; availability: Host availability
    delivered: Share of messages delivered`,
  parameters: {
    hosts: count(10, 'hosts', 'Number of hosts, connected in a full mesh, n.', { min: 2, max: 200 }),
    faults: faults({
      default: '[{kind: churn, hosts: all, up: exponential(55min), down: exponential(5min)}]',
      doc: 'List of faults to inject. A link fault names links by index; n hosts have n x (n - 1) links, numbered from 0.',
    }),
    intensity: amount(1, '1', 'Multiplier of the rate of random faults, and of the duration of scheduled ones.'),
    quorum: count(6, 'hosts', 'Number of hosts that must be up for the service to be available, k.'),
    messageRate: rate(0.1, 'Rate of messages between random pairs of hosts (Poisson).'),
    bytes: bytes('1kB', 'Size of a message.'),
    latency: duration('10ms', 'Propagation delay between two hosts.'),
    bandwidth: bandwidth('100Mbps', 'Bandwidth between two hosts.', { unlimited: true }),
  },
  metrics: {
    availability: { unit: '1', kind: 'share', best: 'largest', doc: 'Time-average fraction of hosts that are up, A.' },
    quorumAvailability: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Fraction of time that at least a quorum of hosts is up.',
    },
    crashRate: { unit: '1/s', best: 'none', doc: 'Crashes per host per second.' },
    delivered: { unit: '1', kind: 'share', best: 'largest', doc: 'Fraction of messages that are delivered.' },
    hostDown: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of messages dropped because the sender or the receiver is down.',
    },
    linkDown: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of messages dropped because a link is down.',
    },
    partitioned: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of messages dropped by a network partition.',
    },
    lost: { unit: '1', kind: 'share', best: 'smallest', doc: 'Fraction of messages dropped by injected packet loss.' },
    meanDelay: { unit: 's', success: 'delivered', doc: 'Mean one-way delay of delivered messages.' },
  },
  theory: { availability, quorumAvailability, crashRate, delivered },
  laws: { slow },
  run: { warmUp: 20_000, horizon: 220_000, replications: 10 },
  check(p) {
    if (p.quorum > p.hosts) return `quorum = ${p.quorum}: expected at most hosts = ${p.hosts}`
    return faultsProblem(p.faults, { hosts: p.hosts, links: p.hosts * (p.hosts - 1) })
  },
  build(sim, p) {
    const { hosts, latency, bandwidth, bytes, quorum } = p
    const network = new PacketNetwork(sim, topologies.fullMesh(hosts, { latency, bandwidth }))
    const layer = new FaultLayer(network, { links: network.links })
    const { machines } = layer
    layer.install(p.faults, { intensity: p.intensity })

    const quorate = sim.timeWeighted('quorum', 1)
    // Lets `meanwhile rare` (rare-event splitting) measure how close a run is to an outage.
    const down = sim.timeWeighted('hosts.down')
    const observe = (): void => {
      quorate.set(machines.up.level >= quorum ? 1 : 0)
      down.set(hosts - machines.up.level)
    }
    machines.onCrash(observe)
    machines.onRestart(observe)

    const delay = sim.tally('delay')
    const drops = { 'host down': 0, 'link down': 0, partitioned: 0, lost: 0, 'queue full': 0, 'no route': 0 }
    let sent = 0
    sim.onWarmUpEnd(() => {
      sent = 0
      Object.assign(drops, { 'host down': 0, 'link down': 0, partitioned: 0, lost: 0 })
    })
    const pair = sim.stream('pair')
    arrivals(sim, { rate: p.messageRate, stream: sim.stream('interarrival') }, () => {
      const from = pair.integer(0, hosts - 1)
      const other = pair.integer(0, hosts - 2)
      const sentAt = sim.now
      sent++
      layer.send(
        from,
        other < from ? other : other + 1,
        bytes,
        () => delay.record(sim.now - sentAt),
        (reason) => drops[reason]++,
      )
    })

    return () => ({
      availability: machines.up.mean / hosts,
      quorumAvailability: quorate.mean,
      crashRate: machines.crashes.rate / hosts,
      delivered: delay.count / sent,
      hostDown: drops['host down'] / sent,
      linkDown: drops['link down'] / sent,
      partitioned: drops.partitioned / sent,
      lost: drops.lost / sent,
      meanDelay: delay.mean,
    })
  },
})
