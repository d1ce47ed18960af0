import { PacketNetwork, PacketTcp, type ProcessBody, TcpConnection, topologies } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { dependsOn, parameters } from './parameters.ts'
import * as theory from './theory.ts'

export default defineModel({
  name: 'network/tcp-transfer',
  title: 'Duration of a TCP transfer',
  source:
    'Kurose and Ross, Computer Networking (3rd ed. 2005), section 3.7.2; Cardwell, Savage, Anderson, INFOCOM 2000',
  labels: `congestion: Congestion control; overhead: Latency over transmission time`,
  parameters,
  dependsOn,
  metrics: {
    latency: { unit: 's', doc: 'Mean time from opening the connection to the last byte of the object.' },
    throughput: {
      unit: 'bit/s',
      best: 'largest',
      doc: 'Mean of the object size divided by the time from request to last byte.',
    },
    overhead: {
      unit: '1',
      min: 1,
      kind: 'number',
      best: 'smallest',
      doc: 'Latency of a transfer divided by the time just to transmit the object (size / bandwidth).',
    },
    retransmissions: { unit: 'segments', best: 'smallest', doc: 'Mean number of retransmitted segments per transfer.' },
    timeouts: { unit: 'time-outs', best: 'smallest', doc: 'Mean number of retransmission time-outs per transfer.' },
  },
  theory: { latency: theory.latency, throughput: theory.throughput, overhead: theory.overhead },
  run: { horizon: Infinity, replications: 3 },
  check: (p) =>
    p.receiveWindow < p.initialWindow
      ? `receiveWindow = ${p.receiveWindow}: expected at least initialWindow = ${p.initialWindow}, or unlimited`
      : undefined,
  build(sim, p) {
    const latency = sim.tally('latency')
    const throughput = sim.tally('throughput')
    const retransmissions = sim.tally('retransmissions')
    const timeouts = sim.tally('timeouts')
    const path = theory.pathOf(p)
    const { headerBytes, tlsRoundTrips, congestion, ackDelay, minTimeout } = p
    const settings = { ...path, client: 0, server: 1, headerBytes, tlsRoundTrips, congestion, ackDelay, minTimeout }

    // Link 0 leads from the client to the server, link 1 brings the object.
    const topology = topologies.line(2, { latency: p.rtt / 2, bandwidth: p.bandwidth })
    const network = new PacketNetwork(sim, topology, {
      link: (id) => (id === 1 ? { loss: p.loss, queue: { kind: 'drop-tail', packets: p.queue } } : {}),
    })

    function* byPackets(): ProcessBody<number> {
      const connection = new PacketTcp(network, { ...settings, maxAttempts: Infinity })
      yield* connection.connect()
      const askedAt = sim.now
      yield* connection.fetch(p.objectBytes)
      retransmissions.record(connection.retransmissions)
      timeouts.record(connection.timeouts)
      connection.close()
      return askedAt
    }

    function* byFormula(): ProcessBody<number> {
      const connection = new TcpConnection(sim, { ...path, tlsRoundTrips })
      yield* connection.connect()
      const askedAt = sim.now
      yield* connection.request(0)
      yield* connection.reply(p.objectBytes)
      return askedAt
    }

    function* transfer(): ProcessBody {
      const startedAt = sim.now
      const askedAt: number = yield* p.detail === 'packets' ? byPackets() : byFormula()
      latency.record(sim.now - startedAt)
      throughput.record((p.objectBytes * 8) / (sim.now - askedAt))
    }

    function* client(): ProcessBody {
      const beside = p.detail === 'packets' ? p.flows - 1 : 0
      for (let i = 0; i < p.transfers; i++) {
        const others = Array.from({ length: beside }, () => sim.spawn(transfer()))
        yield* transfer()
        for (const other of others) yield* other
      }
      sim.stop()
    }

    sim.spawn(client())
    const overhead = (): number => (latency.mean * p.bandwidth) / (8 * p.objectBytes)
    return () => ({ latency, throughput, overhead: overhead(), retransmissions, timeouts })
  },
})
