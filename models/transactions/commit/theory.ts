import { costs, perByte } from './costs.ts'
import type { Settings } from './parameters.ts'

/** Costs of a transaction by protocol, and its latency when no disk is involved. */
export const formulas = {
  time,
  localCalls: ({ protocol, servers }: Settings) =>
    2 + (protocol === 'volatile' || protocol === 'recoverable' ? 2 : 1) * servers,
}

/** The sum of all calls of a transaction that logs nothing. */
function time({ protocol, place, localIpc, remoteIpc, servers, operations, size }: Settings): number | undefined {
  if (protocol !== 'read-only' && protocol !== 'one-phase') return undefined
  const beyond = size - 32
  const ends = 2 * localIpc + costs.transaction + servers * (localIpc + costs.server)
  if (place === 'here') return ends + servers * operations * (localIpc + beyond * perByte.local + costs.read)
  const operation = remoteIpc.mean + beyond * perByte.remote + costs.remoteOperation + costs.read
  return ends + remoteIpc.mean + costs.node + servers * (costs.nodeServer + operations * operation)
}
