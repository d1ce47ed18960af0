import type { Connections } from './connections.ts'
import type { Peers } from './peers.ts'
import type { Pieces } from './pieces.ts'
import type { Transfers } from './transfers.ts'

/** The state of a swarm: peers, connections, pieces and transfers in flight. */
export interface Tables {
  readonly peers: Peers
  readonly connections: Connections
  readonly pieces: Pieces
  readonly transfers: Transfers
}
