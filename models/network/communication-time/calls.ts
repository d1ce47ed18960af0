import {
  PacketNetwork,
  type ProcessBody,
  type RandomStream,
  Resource,
  type Simulation,
  topologies,
  type Topology,
  TopologyBuilder,
  type Waitable,
} from '../../../engine/index.ts'
import { type Communication, pathOf } from './parameters.ts'

/** Clients that call a server over a network, with a breakdown of their response time. */
export function startCalls(sim: Simulation, p: Communication) {
  const seen = {
    responseTime: sim.tally('response'),
    requestTime: sim.tally('request'),
    communicationTime: sim.tally('communication'),
    queueingTime: sim.tally('queueing'),
    serviceTime: sim.tally('service'),
    throughput: sim.counter('calls'),
  }
  const servers = new Resource(sim, { name: 'servers', capacity: p.servers === Infinity ? p.clients : p.servers })
  const { headerBytes } = p
  const network = new PacketNetwork(sim, topologyOf(p), {
    headerBytes,
    mtu: p.switching === 'packets' ? pathOf(p).mtu - headerBytes : Infinity,
    cutThrough: p.switching === 'cut-through' ? p.head : Infinity,
  })

  function* calling(client: number): ProcessBody {
    // One stream per client and purpose, so that design points that differ in speed make the same calls.
    const [think, request, reply, service] = ['think', 'request', 'reply', 'service'].map((cause) =>
      sim.stream(`${cause}.${client}`),
    )
    for (;;) {
      yield* sim.delay(p.think.sample(think!))
      const sentAt = sim.now
      const serviceTime = p.service.sample(service!)
      const replyBytes = size(p.reply, reply!)
      yield* send(client, 0, size(p.request, request!))
      const arrivedAt = sim.now
      const lease = yield* servers.acquire()
      const begunAt = sim.now
      yield* sim.delay(serviceTime)
      lease.release()
      const repliedAt = sim.now
      yield* send(0, client, replyBytes)
      seen.requestTime.record(arrivedAt - sentAt)
      seen.queueingTime.record(begunAt - arrivedAt)
      seen.serviceTime.record(serviceTime)
      seen.communicationTime.record(arrivedAt - sentAt + (sim.now - repliedAt))
      seen.responseTime.record(sim.now - sentAt)
      seen.throughput.increment()
    }
  }

  function size(mean: number, stream: RandomStream): number {
    return p.sizes === 'constant' || mean === 0 ? mean : stream.exponential(mean)
  }

  function send(from: number, to: number, bytes: number): Waitable<void> {
    const arrival = sim.once<void>('message')
    network.send(from, to, bytes, () => arrival.succeed())
    return arrival
  }

  for (let client = 1; client <= p.clients; client++) sim.spawn(calling(client), `client ${client}`)
  return () => ({
    ...seen,
    communicationShare: seen.communicationTime.mean / seen.responseTime.mean,
    linkUtilisation: network.links[0]!.utilisation,
  })
}

/** Host 0 is the server, hosts 1 to n are clients; relays follow. */
function topologyOf(p: Communication): Topology {
  const { bandwidth, latency, hops } = pathOf(p)
  const link = { bandwidth, latency }
  if (p.medium === 'bus') return topologies.bus(p.clients + 1, link)
  const builder = new TopologyBuilder()
  builder.addHosts(p.clients + 1)
  for (let client = 1; client <= p.clients; client++) {
    let at = client
    for (let hop = 1; hop <= hops; hop++) {
      const next = hop === hops ? 0 : builder.addHost()
      builder.connect(at, next, link)
      at = next
    }
  }
  return builder.build()
}
