/** How a piece is divided into blocks. Blocks are numbered through the file: `piece * blocksPerPiece + place`. */

/**
 * What a client requests at once, bytes.
 * @source `download_slice_size` of the Mainline client; `default_block_size` of libtorrent
 */
const requestSize = 16_384

export interface BlockSizes {
  readonly blocksPerPiece: number
  /** The size of each block of a piece but the last, and that of the last, bit. */
  readonly blockBits: number
  readonly lastBlockBits: number
}

interface File {
  readonly fileSize: number
  readonly pieces: number
  readonly blocksPerPiece: number | undefined
}

/** A stated number of blocks divides a piece equally. Otherwise blocks have 16 KiB, and the last has the remainder. */
export function blockSizesOf({ fileSize, pieces, blocksPerPiece }: File): BlockSizes {
  const pieceBits = (8 * fileSize) / pieces
  if (blocksPerPiece !== undefined) {
    const blockBits = pieceBits / blocksPerPiece
    return { blocksPerPiece, blockBits, lastBlockBits: blockBits }
  }
  const blockBits = Math.min(8 * requestSize, pieceBits)
  const count = Math.ceil(pieceBits / blockBits)
  return { blocksPerPiece: count, blockBits, lastBlockBits: pieceBits - (count - 1) * blockBits }
}

/** The size of a block, bit. */
export function bitsOfBlock({ blocksPerPiece, blockBits, lastBlockBits }: BlockSizes, block: number): number {
  return (block + 1) % blocksPerPiece === 0 ? lastBlockBits : blockBits
}
