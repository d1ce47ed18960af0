import { requireNumber } from '../errors.ts'
import type { Simulation } from '../simulation.ts'
import type { Action } from '../time/event-list.ts'

/** Why a message did not arrive. */
export type DropReason = 'queue full' | 'lost' | 'host down' | 'link down' | 'partitioned' | 'no route'

/** Is told why a message did not arrive. */
export type OnDropped = (reason: DropReason) => void

/**
 * A network that carries whole messages between hosts, which are the integers from 0 to `hosts - 1`. Packet networks,
 * latency networks and the fault layer over either are carriers; transports and models are written against this.
 */
export interface Carrier {
  readonly sim: Simulation
  /** Number of hosts. */
  readonly hosts: number
  /**
   * Sends a message.
   * @param bytes size on the wire, finite, >= 0
   * @param onDelivered called when the last byte reaches `to`: a function, or an object whose `arrive` runs
   * @param onDropped called once, at the time the message is dropped
   */
  send(from: number, to: number, bytes: number, onDelivered: Action, onDropped?: OnDropped): void
}

/** @throws SimulationError unless an option names one of so many hosts */
export function requireHost(owner: string, option: string, host: number, hosts: number): void {
  const valid = Number.isSafeInteger(host) && host >= 0 && host < hosts
  requireNumber(valid, owner, option, host, `a host from 0 to ${hosts - 1}`)
}
