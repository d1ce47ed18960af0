import { requireNotNegative, requireNumber } from '../../errors.ts'

/**
 * The one-way delay between hosts, ignoring bandwidth. Any object with these two members will do; `LatencyNetwork`
 * rejects a negative, infinite or NaN delay when a message is sent.
 */
export interface LatencyModel {
  /** Number of hosts covered, ids 0 to `hosts - 1`; Infinity if any id is valid. */
  readonly hosts: number
  /**
   * One-way delay between two different hosts, seconds. Constant for a pair, unless the model draws it per message.
   * Does not check that the hosts exist, because it is called for every message.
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
