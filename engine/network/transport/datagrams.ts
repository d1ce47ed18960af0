import { requireNotNegative, SimulationError } from '../../errors.ts'
import { checkOptions } from '../../options.ts'
import type { Counter } from '../../monitor/counter.ts'
import type { Carrier } from '../carrier.ts'

/** Handles a datagram at a host: `to` is the host itself, `bytes` the size without header. */
export type DatagramHandler<T> = (payload: T, from: number, to: number, bytes: number) => void

/** Options of datagrams. */
export interface DatagramOptions {
  /** Bytes added to each on the wire. Default 0; UDP over IPv4 has 28. */
  readonly headerBytes?: number
  /** Name used in reports. Default `datagrams`. */
  readonly name?: string
}

/**
 * Unreliable, unordered messages, like UDP. A port is a small integer; the handler bound to it on a host receives what
 * is sent there, and datagrams to an unbound port are dropped.
 */
export class Datagrams<T = undefined> {
  readonly carrier: Carrier
  /** Datagrams sent. */
  readonly sent: Counter
  /** Datagrams that a handler got. */
  readonly delivered: Counter
  /** Datagrams that the network dropped. */
  readonly dropped: Counter
  /** Datagrams that arrived at an unbound port. */
  readonly unclaimed: Counter
  private readonly headerBytes: number
  private readonly onDropped = (): void => this.dropped.increment()
  /** By port, then by host. */
  private readonly handlers: (DatagramHandler<T> | undefined)[][] = []

  constructor(carrier: Carrier, given: DatagramOptions = {}) {
    const { headerBytes = 0, name = 'datagrams' } = checkOptions('Datagrams', given, { headerBytes: true, name: true })
    requireNotNegative(`Datagrams "${name}"`, 'headerBytes', headerBytes)
    const { sim } = carrier
    this.carrier = carrier
    this.headerBytes = headerBytes
    this.sent = sim.counter(`${name}.sent`)
    this.delivered = sim.counter(`${name}.delivered`)
    this.dropped = sim.counter(`${name}.dropped`)
    this.unclaimed = sim.counter(`${name}.unclaimed`)
  }

  /**
   * Binds `handler` to a port of a host.
   * @throws SimulationError when it is already bound, or there is no such host
   */
  bind(host: number, port: number, handler: DatagramHandler<T>): void {
    const { hosts } = this.carrier
    if (!(Number.isSafeInteger(host) && host >= 0 && host < hosts))
      throw new SimulationError(`Cannot bind a port of host ${host}: expected a host from 0 to ${hosts - 1}.`)
    const byHost = this.atPort(port)
    if (byHost[host] !== undefined)
      throw new SimulationError(`Port ${port} of host ${host} is already bound: unbind it first.`)
    byHost[host] = handler
  }

  /** Binds `handler` to a port on every host, for models in which all hosts behave alike. */
  bindAll(port: number, handler: DatagramHandler<T>): void {
    for (let host = 0; host < this.carrier.hosts; host++) this.bind(host, port, handler)
  }

  /** Unbinds a port of a host; datagrams in flight to it will be unclaimed. */
  unbind(host: number, port: number): void {
    this.atPort(port)[host] = undefined
  }

  /**
   * Sends a datagram.
   * @param bytes size without header, finite, >= 0
   */
  send(from: number, to: number, port: number, bytes: number, payload: T): void {
    const byHost = this.atPort(port)
    this.sent.increment()
    this.carrier.send(
      from,
      to,
      bytes + this.headerBytes,
      () => {
        const handler = byHost[to]
        if (handler === undefined) return this.unclaimed.increment()
        this.delivered.increment()
        handler(payload, from, to, bytes)
      },
      this.onDropped,
    )
  }

  private atPort(port: number): (DatagramHandler<T> | undefined)[] {
    const known = this.handlers[port]
    if (known !== undefined) return known
    if (!(Number.isSafeInteger(port) && port >= 0 && port < MOST_PORTS))
      throw new SimulationError(`Port ${port}: expected an integer from 0 to ${MOST_PORTS - 1}.`)
    return (this.handlers[port] = [])
  }
}

const MOST_PORTS = 65_536
