import { requireLimit, requireNotNegative, requireNumber, requirePositive } from '../../errors.ts'
import type { OptionNames } from '../../options.ts'
import { requireHost } from '../carrier.ts'

/** Options of a reliable channel. */
export interface ReliableOptions<T> {
  /** The host that sends. */
  readonly from: number
  /** The host that receives. */
  readonly to: number
  /** Initial retransmission time-out, seconds, > 0: choose more than a round trip. */
  readonly timeout: number
  /** Factor, >= 1, by which the time-out of a message grows with each retransmission. Default 2. */
  readonly backoff?: number
  /** Largest time-out, seconds. Default: no limit. */
  readonly maxTimeout?: number
  /** Transmissions of a message before it is given up, >= 1. Default 10; Infinity never gives up. */
  readonly maxAttempts?: number
  /** Size of the sliding window, in messages, >= 1. Default 16; 1 is stop-and-wait. */
  readonly window?: number
  /** Whether messages are received in the order sent; otherwise as they come. Default true. */
  readonly inOrder?: boolean
  /** Bytes added to each message on the wire. Default 0. */
  readonly headerBytes?: number
  /** Size of an acknowledgement. Default 0. */
  readonly ackBytes?: number
  /** Called exactly once for each message, at the receiver. */
  readonly onReceived: (payload: T, bytes: number, sequence: number) => void
  /** Called at the sender for each message given up. It may have arrived, with only its acknowledgements lost. */
  readonly onFailed?: (payload: T, sequence: number) => void
  /** Name used in reports. Default `<from>-><to>`. */
  readonly name?: string
}

/** Their names. */
export const reliableOptions: OptionNames<ReliableOptions<unknown>> = {
  from: true,
  to: true,
  timeout: true,
  backoff: true,
  maxTimeout: true,
  maxAttempts: true,
  window: true,
  inOrder: true,
  headerBytes: true,
  ackBytes: true,
  onReceived: true,
  onFailed: true,
  name: true,
}

/** The options with their defaults filled in. */
export type ReliableSettings<T> = Required<Omit<ReliableOptions<T>, 'from' | 'to' | 'onFailed' | 'name'>>

/** Fills in the defaults. @throws SimulationError for an option that is invalid, or a host that is not there */
export function reliableSettings<T>(options: ReliableOptions<T>, name: string, hosts: number): ReliableSettings<T> {
  const { from, to, timeout, backoff = 2, maxTimeout = Infinity, maxAttempts = 10 } = options
  const { window = 16, inOrder = true, headerBytes = 0, ackBytes = 0, onReceived } = options
  const owner = `Channel "${name}"`
  requireHost(owner, 'from', from, hosts)
  requireHost(owner, 'to', to, hosts)
  requirePositive(owner, 'timeout', timeout, 'number of seconds')
  requireNumber(backoff >= 1 && backoff < Infinity, owner, 'backoff', backoff, 'a finite factor >= 1')
  requireNumber(maxTimeout >= timeout, owner, 'maxTimeout', maxTimeout, `at least the timeout of ${timeout} s`)
  requireLimit(owner, 'maxAttempts', maxAttempts)
  requireLimit(owner, 'window', window)
  requireNotNegative(owner, 'headerBytes', headerBytes)
  requireNotNegative(owner, 'ackBytes', ackBytes)
  return { timeout, backoff, maxTimeout, maxAttempts, window, inOrder, headerBytes, ackBytes, onReceived }
}
