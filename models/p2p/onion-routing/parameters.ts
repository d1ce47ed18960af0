import { bytes, count, type Resolved } from '../../framework/model/definition.ts'
import { pathParameters } from '../../algorithms/anonymity/paths.ts'

export const parameters = {
  ...pathParameters,
  relays: count(1000, 'relays', 'Number of relays that circuits are chosen from.', { max: 10_000_000 }),
  corrupt: count(100, 'relays', 'Number of relays controlled by the adversary, c.', { min: 0 }),
  hops: count(3, 'relays', 'Number of relays in a circuit, l; 0: direct connection, no anonymity.', {
    min: 0,
    max: 1000,
  }),
  guards: count(
    0,
    'relays',
    'Number of entry guards per sender: the fixed set of relays from which it picks its first hop. Without guards, any relay can be the first hop.',
    { max: 1000 },
  ),
  circuits: count(100, 'circuits', 'Number of circuits per sender; the sender is found if any is compromised.', {
    max: 1_000_000,
  }),
  cell: bytes('512B', 'Size of a cell (the fixed-size packet of a circuit), including a 14 B header.', { min: 15 }),
}

export type Settings = Resolved<typeof parameters>

/** Reports settings that conflict. */
export function parameterProblem({ corrupt, relays, hops, guards }: Settings): string | undefined {
  if (corrupt > relays) return `corrupt = ${corrupt} with ${relays} relays: expected at most the number of relays`
  if (Math.max(hops, guards) <= relays) return undefined
  return `hops = ${hops} and guards = ${guards} with ${relays} relays: expected at most the number of relays`
}

/** Bytes of a cell that are not data: torspec, "Relay cells". */
const cellHeader = 14

/** Transfer time of a response, s: cells are pipelined, and each relay stores and forwards them. */
export function transferTime({ page, cell, hops, bandwidth }: Settings): number {
  if (hops === 0) return (8 * page) / bandwidth
  return ((Math.ceil(page / (cell - cellHeader)) + hops) * 8 * cell) / bandwidth
}
