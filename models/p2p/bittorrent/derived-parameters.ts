import type { BitTorrent } from './parameters.ts'

/** The parameters and the values derived from them. */
export type Rules = ReturnType<typeof rulesOf>

export function rulesOf(p: BitTorrent) {
  const fileBits = 8 * p.fileSize
  const pieceBits = fileBits / p.pieces
  return {
    ...p,
    fileBits,
    pieceBits,
    endGame: p.transferUnit === 'block' && p.endGame,
    /** Maximum that a leecher sends a neighbour beyond what it has received from it, bit; Infinity: no limit. */
    creditBits: p.leecherChoking === 'pairwise' ? p.pairwiseCredit * pieceBits : Infinity,
    /** Whether leechers unchoke at random, as if all their slots were optimistic. */
    blindLeechers: p.leecherChoking === 'random',
    /** Maximum number of neighbours that may upload to a peer at once. */
    maxUploaders: Math.max(p.maxNeighbours, p.initialSeeds),
    /** Leechers know only the initial seeds, upload nothing, and download from all of them at once. */
    clientServer: p.distribution === 'client-server',
  }
}
