import { requireNotNegative, requireNumber } from '../../errors.ts'
import { checkOptions, type OptionNames } from '../../options.ts'
import type { Law } from '../../random/law.ts'
import type { RandomStream } from '../../random/stream.ts'
import type { DisciplineMaker } from '../../resource/queue-discipline.ts'
import type { QueueOptions } from './link-queue.ts'
import type { GilbertElliott } from './loss.ts'
import type { Medium } from './medium.ts'
import { requireOption } from './require.ts'

/** Options of a link. */
export interface LinkOptions {
  /** For reports, and in the names of the streams `<name>.loss`, `.latency`, `.jitter` and `.queue`. */
  name: string
  /** Propagation delay, seconds, >= 0: fixed, or a law from which each packet draws its own. */
  latency: number | Law
  /** Bits per second, > 0; Infinity makes transmission instantaneous. */
  bandwidth: number
  /** Added to the latency of each packet, seconds; the sum must be >= 0. Default: none. */
  jitter?: Law
  /**
   * Whether a packet may overtake another on the way. By default a packet whose latency is drawn shorter arrives right
   * behind the one before.
   */
  reorder?: boolean
  /** Bytes added to every packet on the wire, finite, >= 0; default 0. */
  headerBytes?: number
  /**
   * Bytes of a message that fit into one packet, headers not counted, > 0; default: any number. A longer message goes in
   * several packets: it is delivered when the last is in, and lost when any is.
   */
  mtu?: number
  /** Packets that may wait behind the one in transmission; one more is dropped at the tail. Default: no limit. */
  queueLimit?: number
  /**
   * Limits of the queue in packets and bytes, or another discipline than drop-tail, by name or a class of one's own, see
   * `QueueDiscipline`; instead of `queueLimit`.
   */
  queue?: QueueOptions | DisciplineMaker
  /**
   * Probability in [0, 1] that a transmitted packet is lost on the way, independently of the others, or a channel with
   * losses in bursts. Default 0.
   */
  loss?: number | GilbertElliott
  /** Where losses are drawn from; default: the stream `<name>.loss`. */
  lossStream?: RandomStream
  /** What it transmits on; default: its own. Give it to both directions of a half-duplex connection. */
  medium?: Medium
  /**
   * `seconds`, the default: times are sums of doubles, and at one instant the end of a transmission comes before a packet
   * that is sent. `ns-3`: all times are whole nanoseconds, transmission times rounded as ns-3 does, and simultaneous
   * events come in the order in which ns-3 schedules them; a packet that finds the wire idle must fit into the queue all
   * the same. This costs a second event a packet.
   */
  timing?: 'seconds' | 'ns-3'
  /**
   * Check after every packet that bytes sent are those delivered, in flight and dropped: for debugging, as it looks at
   * all packets each time. Default false.
   */
  check?: boolean
}

const known: OptionNames<LinkOptions> = {
  name: true,
  latency: true,
  bandwidth: true,
  jitter: true,
  reorder: true,
  headerBytes: true,
  mtu: true,
  queueLimit: true,
  queue: true,
  loss: true,
  lossStream: true,
  medium: true,
  timing: true,
  check: true,
}

/** @returns the options @throws SimulationError when a value makes no sense */
export function checkLinkOptions(options: LinkOptions): LinkOptions {
  const { name, latency, bandwidth, queue, queueLimit = Infinity } = checkOptions('Link', options, known)
  const { headerBytes = 0, mtu = Infinity, timing = 'seconds' } = options
  const owner = `Link "${name}"`
  if (typeof latency !== 'object') requireNotNegative(owner, 'latency', latency, 'number of seconds')
  requireNumber(bandwidth > 0, owner, 'bandwidth', bandwidth, 'a number of bits per second > 0')
  requireNumber(queueLimit >= 0, owner, 'queueLimit', queueLimit, 'a number of packets >= 0')
  requireNotNegative(owner, 'headerBytes', headerBytes)
  requireNumber(mtu > 0, owner, 'mtu', mtu, 'a number of bytes > 0')
  requireOption(timing === 'seconds' || timing === 'ns-3', owner, 'timing', timing, 'seconds or ns-3')
  const hasOneQueue = options.queueLimit === undefined || queue === undefined
  requireNumber(hasOneQueue, owner, 'queueLimit', queueLimit, 'either queueLimit or queue, not both')
  return options
}
