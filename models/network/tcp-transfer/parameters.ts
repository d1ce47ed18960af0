import {
  bandwidth,
  boolean,
  bytes,
  choice,
  count,
  duration,
  type Resolved,
  share,
} from '../../framework/model/definition.ts'
import { withPresets } from '../../framework/systems/parts/presets.ts'

const ownParameters = {
  detail: choice(['packets', 'formula'], 'Level of detail: simulate every TCP packet, or compute delays by formula.'),
  objectBytes: bytes('100kB', 'Size of the requested object, O.', { min: 1 }),
  mss: bytes(1460, 'Maximum segment size (MSS): the payload of a full TCP segment, S.', { min: 1 }),
  headerBytes: bytes(0, 'Size of the header of every packet, ACKs included, if detail = packets.'),
  rtt: duration('100ms', 'Round-trip propagation time, RTT.'),
  bandwidth: bandwidth('10Mbps', 'Bandwidth of the path in each direction, R.'),
  initialWindow: count(10, 'segments', 'Initial congestion window, w.'),
  receiveWindow: count('unlimited', 'segments', 'TCP receive window.'),
  delayedAcks: boolean('Whether the receiver acknowledges only every second segment (delayed ACKs).'),
  ackDelay: duration('200ms', 'Delayed-ACK timer: how long the acknowledgement of a single segment is held back.'),
  tlsRoundTrips: count(0, 'round trips', 'Round trips of the TLS handshake: 1 for TLS 1.3, 0 for no TLS.', {
    max: 100,
  }),
  loss: share(0, 'Probability p that a data segment is lost, if detail = packets.', { max: 0.5 }),
  congestion: choice(
    ['tahoe', 'reno', 'newreno', 'cubic'],
    'TCP congestion control; used only if detail = packets. After a loss, "tahoe" returns to slow start, while "reno" and "newreno" halve the window (fast recovery). "cubic" is CUBIC with selective acknowledgements.',
  ),
  queue: count('unlimited', 'packets', "Size of the server's outgoing link buffer."),
  minTimeout: duration('1s', 'Minimum retransmission time-out, if detail = packets.', { above: 0 }),
  transfers: count(1, 'transfers', 'Number of consecutive transfers in a run, each over a new connection.', {
    max: 10_000_000,
  }),
  flows: count(1, 'connections', 'Number of transfers that start together and share the path.', { max: 10_000 }),
}

export const parameters = withPresets(ownParameters, {
  linux: {
    product: 'Linux TCP',
    version: 'Linux 6',
    source: 'https://docs.kernel.org/networking/ip-sysctl.html',
    runAgainst: 'Linux',
    sets: {
      congestion: { value: 'cubic', doc: 'tcp_congestion_control is cubic, with tcp_sack and tcp_recovery (RACK).' },
      minTimeout: { value: '200ms', doc: 'tcp_rto_min_us is 200 ms.' },
      mss: { value: 1448, doc: 'A packet of 1500 bytes carries 1448, with tcp_timestamps.' },
      headerBytes: { value: 52, doc: 'IPv4 and TCP have 20 bytes each, and the time stamps 12.' },
    },
    omits:
      'HyStart, which may end slow start before a loss, the tuning of buffers, and the undoing of needless reductions. Every segment is acknowledged.',
  },
})

/** The parameters as the model receives them. */
export type Transfer = Resolved<typeof parameters>

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  headerBytes: { detail: 'packets' },
  ackDelay: { detail: 'packets', delayedAcks: true },
  loss: { detail: 'packets' },
  congestion: { detail: 'packets' },
  queue: { detail: 'packets' },
  minTimeout: { detail: 'packets' },
  flows: { detail: 'packets' },
}
