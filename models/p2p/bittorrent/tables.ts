import type { Connections } from './connections.ts'
import type { Peers } from './peers.ts'
import type { Pieces } from './pieces.ts'
import type { Transfers } from './transfers.ts'

/** The tables of a swarm that say who knows whom, what each has, and what is on its way. */
export interface Tables {
  readonly peers: Peers
  readonly connections: Connections
  readonly pieces: Pieces
  readonly transfers: Transfers
}
