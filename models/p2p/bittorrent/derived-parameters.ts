import type { BitTorrent } from './parameters.ts'

/** The parameters, and what follows from them for a swarm. */
export type Rules = ReturnType<typeof rulesOf>

export function rulesOf(p: BitTorrent) {
  const fileBits = 8 * p.fileSize
  const pieceBits = fileBits / p.pieces
  return {
    ...p,
    fileBits,
    pieceBits,
    endGame: p.transferUnit === 'block' && p.endGame,
    /** What a leecher sends a neighbour beyond what it has received from it, at most, bit; Infinity: no limit. */
    creditBits: p.leecherChoking === 'pairwise' ? p.pairwiseCredit * pieceBits : Infinity,
    /** Whether leechers serve anybody, as if all their slots were optimistic. */
    blindLeechers: p.leecherChoking === 'random',
    /** Most neighbours that may serve a peer at once. */
    mostServers: Math.max(p.maxNeighbours, p.initialSeeds),
    /** Leechers know the initial seeds alone, upload nothing, and each is served by all of these at once. */
    clientServer: p.distribution === 'client-server',
  }
}
