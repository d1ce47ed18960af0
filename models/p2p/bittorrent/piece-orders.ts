import type { Orders } from './orders.ts'
import type { Picker } from './picker.ts'
import type { Tables } from './tables.ts'

/** Whole pieces: one request at a time per uploader, and never the same piece from two. */
export function pieceOrders(
  { connections, pieces, transfers }: Omit<Tables, 'peers'>,
  picker: Picker,
  pieceBits: number,
): Orders {
  /** Starts the next piece; false if there is none. @param follows whether another one has just arrived */
  function ask(half: number, follows: boolean): boolean {
    const sender = connections.end[half ^ 1]!
    const receiver = connections.end[half]!
    const piece = picker.pick(sender, receiver)
    if (piece < 0) return false
    picker.countSent(sender, piece, 1)
    const bits = pieces.fetch(receiver, piece, pieceBits)
    if (follows) transfers.proceed(half, piece, bits)
    else transfers.start(half, piece, bits)
    return true
  }

  return {
    done: [],
    pauses: false,
    begin: (half) => ask(half, false),
    arrived: (half) => transfers.piece[half]!,
    proceed: (half) => ask(half, true),
    refuse: () => false,
    stop(half, arrived) {
      const piece = transfers.piece[half]!
      const missing = transfers.stop(half)
      if (arrived) return false
      pieces.interrupt(connections.end[half]!, piece, missing)
      picker.countSent(connections.end[half ^ 1]!, piece, -1)
      return true
    },
  }
}
