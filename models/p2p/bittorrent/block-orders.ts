import type { RandomStream, Simulation } from '../../../engine/index.ts'
import type { ModelNetwork } from '../../framework/model/definition.ts'
import { enlarge } from '../../algorithms/overlay/growing.ts'
import { bitsOfBlock } from './block-sizes.ts'
import { twin } from './connections.ts'
import type { Orders } from './orders.ts'
import type { Picker } from './picker.ts'
import type { Rules } from './parameters.ts'
import type { Tables } from './tables.ts'
import type { Peers } from './peers.ts'
import { bitOf, lowestBit, type Pieces, wordOf } from './pieces.ts'

/**
 * Block transfers: a peer has up to `pipeline` outstanding requests per uploader and finishes started pieces first. In
 * the end-game, when all that it lacks is requested, it duplicates requests and cancels them on arrival. An interrupted
 * block is lost, unless weights have stopped it (`keepPart`).
 * @param stream chooses the blocks to request again
 * @param wasted called with the number of wasted bits
 */
export function blockOrders(
  sim: Simulation,
  { peers, connections, pieces, transfers }: Tables,
  picker: Picker,
  rules: Rules,
  stream: RandomStream,
  wasted: (bits: number) => void,
  network?: ModelNetwork,
): Orders {
  const done: number[] = []
  const pauses = rules.roundTrip > 0 || network?.layout.hasLatency === true
  /** Requests open on a half, oldest first: the first `open[half]` entries from `half * pipeline`. */
  let queue = new Int32Array(0)
  let open = new Int32Array(0)
  /** When the first bit of an open request can arrive, s; empty without a round trip. */
  let readyAt = new Float64Array(0)
  /** Pending start of the oldest request, -1 for none. */
  let waiting = new Float64Array(0)
  const actions: (() => void)[] = []
  const blocks = new Blocks(peers, pieces, rules.blocksPerPiece, rules.maxUploaders)
  /** The bits that a receiver has of a block that is not in flight, by `partKey`. */
  const parts = new Map<number, number>()
  connections.follow((capacity) => {
    const before = open.length
    queue = enlarge(queue, capacity * rules.pipeline)
    open = enlarge(open, capacity)
    if (pauses) readyAt = enlarge(readyAt, capacity * rules.pipeline)
    waiting = enlarge(waiting, capacity).fill(-1, before)
  })

  function begin(half: number): void {
    ask(half, -1)
    sendNext(half)
  }

  function arrived(half: number): number {
    const receiver = connections.receiverOf(half)
    const block = queue[half * rules.pipeline]!
    const piece = transfers.piece[half]!
    remove(half, 0)
    const others = blocks.timesAsked(receiver, block) - 1
    const complete = blocks.arrive(receiver, block)
    if (others > 0) cancel(receiver, block)
    if (parts.size > 0) wasted(takePart(receiver, block))
    return complete ? piece : -1
  }

  function proceed(half: number): boolean {
    ask(half, transfers.piece[half]!)
    if (open[half] === 0) return false
    const next = half * rules.pipeline
    if (!pauses || readyAt[next]! <= sim.now) {
      transfers.proceed(half, pieceOf(queue[next]!), bitsToSend(half))
    } else {
      transfers.stop(half)
      sendNext(half)
    }
    return true
  }

  function stop(half: number, arrived: boolean): boolean {
    breakOff(half, arrived)
    return giveUp(half, 0)
  }

  /** Cancels all requests of a half except the oldest `kept`; returns whether the receiver must request one again. */
  function giveUp(half: number, kept: number): boolean {
    const sender = connections.senderOf(half)
    const receiver = connections.receiverOf(half)
    let lost = false
    while (open[half]! > kept) {
      const block = queue[half * rules.pipeline + --open[half]!]!
      picker.countSent(sender, pieceOf(block), -1)
      if (blocks.giveUp(receiver, block)) lost = true
    }
    return lost
  }

  /** Fills the pipeline of a half, with blocks of the piece that was sent last as long as there are any. */
  function ask(half: number, last: number): void {
    const { pipeline, endGame } = rules
    const sender = connections.senderOf(half)
    const receiver = connections.receiverOf(half)
    const from = peers.host[sender]!
    const to = peers.host[receiver]!
    const roundTrip = network ? network.latency(to, from) + network.latency(from, to) : rules.roundTrip
    const isSeed = pieces.isComplete(sender)
    let piece = last
    while (open[half]! < pipeline) {
      if (piece < 0 || !pieces.isBegun(receiver, piece))
        piece = picker.pick(sender, receiver, isSeed ? blocks.fromSeeds : undefined)
      if (piece < 0 && !(endGame && pieces.inEndGame(receiver))) return
      const block = piece >= 0 ? blocks.ask(receiver, piece, isSeed) : askAgain(half, sender, receiver)
      if (block < 0) return
      picker.countSent(sender, pieceOf(block), 1)
      const at = half * pipeline + open[half]!++
      queue[at] = block
      if (pauses) readyAt[at] = sim.now + roundTrip
    }
  }

  /** Requests a random block of the sender that is outstanding elsewhere; -1 if there is none. */
  function askAgain(half: number, sender: number, receiver: number): number {
    const { words, have, taken } = pieces
    let found = 0
    let chosen = -1
    for (let i = 0; i < words; i++) {
      const awaited = taken[receiver * words + i]! & ~have[receiver * words + i]!
      for (let rest = have[sender * words + i]! & awaited; rest !== 0; rest &= rest - 1) {
        const first = (i * 32 + lowestBit(rest)) * blocks.perPiece
        for (let block = first; block < first + blocks.perPiece; block++) {
          if (blocks.timesAsked(receiver, block) === 0 || placeOf(half, block) >= 0) continue
          if (stream.integer(0, found++) === 0) chosen = block
        }
      }
    }
    if (chosen >= 0) blocks.askAgain(receiver, chosen)
    return chosen
  }

  /** Place of a block among the open requests of a half; -1 when it is not there. */
  function placeOf(half: number, block: number): number {
    return queue.subarray(half * rules.pipeline, half * rules.pipeline + open[half]!).indexOf(block)
  }

  /** Cancels the duplicate requests for a block that has arrived. */
  function cancel(receiver: number, block: number): void {
    const { lists, degree } = connections
    const list = lists[receiver]!
    for (let i = degree[receiver]! - 1; i >= 0; i--) {
      const half = twin(list[i]!)
      const at = open[half] === 0 ? -1 : placeOf(half, block)
      if (at < 0) continue
      if (at === 0) breakOff(half, false)
      remove(half, at)
      picker.countSent(connections.senderOf(half), pieceOf(block), -1)
      if (open[half] === 0) done.push(half)
      else if (at === 0) sendNext(half)
    }
  }

  /** Sends the oldest outstanding request of an idle half, as soon as its first bit can arrive. */
  function sendNext(half: number): void {
    const next = half * rules.pipeline
    const piece = pieceOf(queue[next]!)
    if (!pauses || readyAt[next]! <= sim.now) return transfers.start(half, piece, bitsToSend(half))
    const action = (actions[half] ??= () => {
      waiting[half] = -1
      transfers.start(half, pieceOf(queue[half * rules.pipeline]!), bitsToSend(half))
      transfers.flush()
    })
    waiting[half] = sim.schedule(readyAt[next]! - sim.now, action)
  }

  /** Makes a half idle: the block in flight is lost unless it has arrived. */
  function breakOff(half: number, arrived: boolean): void {
    if (waiting[half]! >= 0) sim.cancel(waiting[half]!)
    waiting[half] = -1
    if (transfers.piece[half]! < 0) return
    const missing = transfers.stop(half)
    if (!arrived) wasted(bitsOfBlock(rules, queue[half * rules.pipeline]!) - missing)
  }

  function keepPart(half: number): void {
    if (transfers.piece[half]! < 0) return
    const receiver = connections.receiverOf(half)
    const block = queue[half * rules.pipeline]!
    // In the end-game there may be a part from another uploader.
    wasted(takePart(receiver, block))
    parts.set(partKey(receiver, block), bitsOfBlock(rules, block) - transfers.stop(half))
  }

  /** What is missing of the oldest request of a half, bit. */
  function bitsToSend(half: number): number {
    const block = queue[half * rules.pipeline]!
    const bits = bitsOfBlock(rules, block)
    return parts.size === 0 ? bits : bits - takePart(connections.receiverOf(half), block)
  }

  function takePart(receiver: number, block: number): number {
    const key = partKey(receiver, block)
    const bits = parts.get(key) ?? 0
    parts.delete(key)
    return bits
  }

  function partKey(receiver: number, block: number): number {
    return peers.serial[receiver]! * pieces.count * blocks.perPiece + block
  }

  function remove(half: number, at: number): void {
    const first = half * rules.pipeline
    const end = first + --open[half]!
    for (let i = first + at; i < end; i++) {
      queue[i] = queue[i + 1]!
      if (pauses) readyAt[i] = readyAt[i + 1]!
    }
  }

  function pieceOf(block: number): number {
    return Math.floor(block / blocks.perPiece)
  }

  return { done, pauses, begin, arrived, proceed, refuse: (half) => giveUp(half, 1), stop, keepPart }
}

/**
 * Which blocks each peer has requested and received. A piece counts as begun while some of its blocks have been asked
 * for, and as taken when all have; what `Pieces` calls missing is here the number of blocks that have not arrived.
 * Blocks are numbered through the file: `piece * perPiece + place`.
 */
export class Blocks {
  readonly perPiece: number
  /**
   * Bitfields by peer: the begun pieces for which it has asked a seed. A seed is asked first only for these, since
   * it would otherwise spend its uplink on pieces that the leechers can give each other.
   * @source `seedstarted` in PiecePicker.py of the Mainline client
   */
  fromSeeds = new Int32Array(0)
  private readonly pieces: Pieces
  /** Outstanding requests per block, or the marker `arrived` (the type's maximum); a row of all blocks per peer. */
  private asked: Uint8Array | Uint32Array
  private readonly arrived: number
  /** Blocks of a begun piece that are neither requested nor received, `peer * pieces + piece`. */
  private left = new Uint16Array(0)
  /** No such block of the piece lies before this place, so that a large piece is not searched from its start. */
  private searchFrom = new Uint16Array(0)

  /** @param maxUploaders maximum number of outstanding requests for one block */
  constructor(peers: Peers, pieces: Pieces, perPiece: number, maxUploaders: number) {
    this.perPiece = perPiece
    this.pieces = pieces
    this.arrived = maxUploaders < 255 ? 255 : 4_294_967_295
    this.asked = maxUploaders < 255 ? new Uint8Array(0) : new Uint32Array(0)
    peers.follow((capacity) => {
      this.asked = enlarge(this.asked, capacity * pieces.count * perPiece)
      this.fromSeeds = enlarge(this.fromSeeds, capacity * pieces.words)
      this.left = enlarge(this.left, capacity * pieces.count)
      this.searchFrom = enlarge(this.searchFrom, capacity * pieces.count)
    })
  }

  /** Asks for the first block of a piece that has not been requested: there must be one. */
  ask(peer: number, piece: number, isOfSeed = false): number {
    const { pieces, perPiece, asked } = this
    const at = peer * pieces.count + piece
    const word = peer * pieces.words + wordOf(piece)
    if (!pieces.isBegun(peer, piece)) {
      this.fromSeeds[word]! &= ~bitOf(piece)
      asked.fill(0, at * perPiece, (at + 1) * perPiece)
      this.left[at] = perPiece
      this.searchFrom[at] = 0
      pieces.missing.set(at, perPiece)
      pieces.begin(peer, piece)
    }
    if (isOfSeed) this.fromSeeds[word]! |= bitOf(piece)
    let place = this.searchFrom[at]!
    while (asked[at * perPiece + place]! !== 0) place++
    asked[at * perPiece + place] = 1
    this.searchFrom[at] = place + 1
    if (--this.left[at]! === 0) pieces.askedWhole(peer, piece)
    return piece * perPiece + place
  }

  /** Counts a duplicate request for a block that is already outstanding (end-game). */
  askAgain(peer: number, block: number): void {
    this.asked[peer * this.pieces.count * this.perPiece + block]!++
  }

  /** Number of a peer's outstanding requests for a block; 0 once it has arrived. */
  timesAsked(peer: number, block: number): number {
    const times = this.asked[peer * this.pieces.count * this.perPiece + block]!
    return times === this.arrived ? 0 : times
  }

  /** A block has arrived; returns whether its piece is complete. */
  arrive(peer: number, block: number): boolean {
    const { pieces, perPiece } = this
    this.asked[peer * pieces.count * perPiece + block] = this.arrived
    const at = peer * pieces.count + Math.floor(block / perPiece)
    const missing = pieces.missing.get(at)! - 1
    pieces.missing.set(at, missing)
    return missing === 0
  }

  /** Cancels a request for a block; returns whether no other request for it is outstanding. */
  giveUp(peer: number, block: number): boolean {
    const { pieces, perPiece } = this
    const piece = Math.floor(block / perPiece)
    const at = peer * pieces.count + piece
    const place = block % perPiece
    if (--this.asked[at * perPiece + place]! > 0) return false
    this.searchFrom[at] = Math.min(this.searchFrom[at]!, place)
    const left = ++this.left[at]!
    if (left === 1) pieces.askedInPart(peer, piece)
    // No block of the piece has arrived or is outstanding, so it loses its priority.
    if (left === perPiece) pieces.forget(peer, piece)
    return true
  }
}
