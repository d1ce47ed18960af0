import { requireNotNegative, requireNumber } from '../../errors.ts'

/**
 * How long messages travel between hosts, bandwidth left aside. Your own is any object with these two members;
 * `LatencyNetwork` refuses what is negative, infinite or NaN when a message is sent.
 */
export interface LatencyModel {
  /** Hosts it knows, ids 0 to `hosts - 1`; Infinity when it takes any. */
  readonly hosts: number
  /**
   * Seconds from one host to another, which differ. The same each time for a pair, unless the model draws for every
   * message. Does not check that the hosts exist: it is asked for every message.
   */
  latency(from: number, to: number): number
}

/** @throws SimulationError unless the value is a finite number >= 0 */
export function requireSeconds(model: string, name: string, value: number): void {
  requireNotNegative(`Latency model "${model}"`, name, value, 'number of seconds')
}

/** @throws SimulationError unless the value is an integer >= 1 that 32 bits hold, as they do the ids of hosts */
export function requireHosts(owner: string, name: string, value: number): void {
  requireNumber(Number.isInteger(value) && value >= 1 && value <= 0x7fffffff, owner, name, value, 'an integer >= 1')
}
