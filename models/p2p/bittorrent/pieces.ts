import { enlarge } from '../../shared/overlay/growing.ts'
import type { Peers } from './peers.ts'

/** Marks a held piece in `availability`: more than the maximum number of neighbours. */
export const HELD = 65_535

/** Pieces by peer: three bitfields (rows of 32-bit words), and the amount missing of each interrupted piece. */
export class Pieces {
  readonly count: number
  private readonly endGame: boolean
  /** Words in a row. */
  readonly words: number
  /** Pieces held. */
  have = new Uint32Array(0)
  /** Pieces held or fully requested. */
  taken = new Uint32Array(0)
  /** Started pieces that are not fully requested: interrupted, or with only some blocks requested. */
  begun = new Uint32Array(0)
  /** Bits, or blocks, missing of a begun piece, `peer * count + piece`. */
  missing = new Float64Array(0)
  /** Number of pieces held, and of pieces all of which is in flight or requested, by peer. */
  held = new Int32Array(0)
  private inFlight = new Int32Array(0)
  /** Neighbours that hold the piece, `peer * count + piece`; `HELD` where the peer holds it itself. */
  availability = new Uint16Array(0)

  /** @param endGame whether requests are duplicated once everything has been requested */
  constructor(peers: Peers, count: number, endGame: boolean) {
    this.count = count
    this.endGame = endGame
    this.words = Math.ceil(count / 32)
    peers.follow((capacity) => {
      this.have = enlarge(this.have, capacity * this.words)
      this.taken = enlarge(this.taken, capacity * this.words)
      this.begun = enlarge(this.begun, capacity * this.words)
      this.missing = enlarge(this.missing, capacity * count)
      this.held = enlarge(this.held, capacity)
      this.inFlight = enlarge(this.inFlight, capacity)
      this.availability = enlarge(this.availability, capacity * count)
    })
  }

  /** Gives a new peer all pieces but one. */
  fillBut(peer: number, piece: number): void {
    this.reset(peer, true)
    this.have[peer * this.words + (piece >>> 5)]! &= ~(1 << (piece & 31))
    this.taken[peer * this.words + (piece >>> 5)]! &= ~(1 << (piece & 31))
    this.availability[peer * this.count + piece] = 0
    this.held[peer]!--
  }

  /** Makes the row of a new peer empty, or full. */
  reset(peer: number, full: boolean): void {
    const { words, count } = this
    const row = peer * words
    this.have.fill(full ? 0xffffffff : 0, row, row + words)
    if (full && count % 32 !== 0) this.have[row + words - 1] = (1 << (count % 32)) - 1
    this.taken.set(this.have.subarray(row, row + words), row)
    this.begun.fill(0, row, row + words)
    this.availability.fill(full ? HELD : 0, peer * count, (peer + 1) * count)
    this.held[peer] = full ? count : 0
    this.inFlight[peer] = 0
  }

  /** For observers. 0: the peer holds the piece; 1: it has requested or received some of it; 2: neither. */
  state(peer: number, piece: number): number {
    const isIn = (bits: Uint32Array): boolean => (bits[peer * this.words + (piece >>> 5)]! & (1 << (piece & 31))) !== 0
    return isIn(this.have) ? 0 : isIn(this.taken) || isIn(this.begun) ? 1 : 2
  }

  isComplete(peer: number): boolean {
    return this.held[peer] === this.count
  }

  /** Whether `receiver` lacks a piece of `sender` that is not in flight; in the end-game, any piece of `sender`. */
  couldServe(sender: number, receiver: number): boolean {
    const { words, have } = this
    const unwanted = this.endGame && this.inEndGame(receiver) ? have : this.taken
    for (let i = 0, from = sender * words, to = receiver * words; i < words; i++, from++, to++) {
      if ((have[from]! & ~unwanted[to]!) !== 0) return true
    }
    return false
  }

  /** Whether a peer has begun a piece and not yet requested all of it. */
  isBegun(peer: number, piece: number): boolean {
    return (this.begun[peer * this.words + (piece >>> 5)]! & (1 << (piece & 31))) !== 0
  }

  /**
   * The piece is in flight to `peer`.
   * @param whole bits of a whole piece
   * @returns bits still to be sent
   */
  fetch(peer: number, piece: number, whole: number): number {
    const bits = this.isBegun(peer, piece) ? this.missing[peer * this.count + piece]! : whole
    this.askedWhole(peer, piece)
    return bits
  }

  /** The piece is no longer in flight; what has arrived of it is kept. */
  interrupt(peer: number, piece: number, missing: number): void {
    this.askedInPart(peer, piece)
    this.missing[peer * this.count + piece] = missing
  }

  /** A part of the piece is requested, and a part is not. */
  begin(peer: number, piece: number): void {
    this.begun[peer * this.words + (piece >>> 5)]! |= 1 << (piece & 31)
  }

  /** What was left of a piece has been requested. */
  askedWhole(peer: number, piece: number): void {
    const word = peer * this.words + (piece >>> 5)
    this.begun[word]! &= ~(1 << (piece & 31))
    this.taken[word]! |= 1 << (piece & 31)
    this.inFlight[peer]!++
  }

  /** Part of a fully requested piece has been cancelled. */
  askedInPart(peer: number, piece: number): void {
    const word = peer * this.words + (piece >>> 5)
    this.taken[word]! &= ~(1 << (piece & 31))
    this.begun[word]! |= 1 << (piece & 31)
    this.inFlight[peer]!--
  }

  /** Clears the begun mark of a piece of which nothing is received or requested. */
  forget(peer: number, piece: number): void {
    this.begun[peer * this.words + (piece >>> 5)]! &= ~(1 << (piece & 31))
  }

  /** Whether all that a peer lacks has been requested. */
  inEndGame(peer: number): boolean {
    return this.held[peer]! + this.inFlight[peer]! === this.count && this.inFlight[peer]! > 0
  }

  /** The piece has arrived. */
  gain(peer: number, piece: number): void {
    this.inFlight[peer]!--
    this.have[peer * this.words + (piece >>> 5)]! |= 1 << (piece & 31)
    this.availability[peer * this.count + piece] = HELD
    this.held[peer]!++
  }

  /** Counts the pieces `sender` has and `receiver` lacks, and adds `change` (+1 or -1) to their availability. */
  countNews(sender: number, receiver: number, change: number): number {
    const { words, have, availability } = this
    const base = receiver * this.count
    let news = 0
    for (let i = 0; i < words; i++) {
      for (let rest = have[sender * words + i]! & ~have[receiver * words + i]!; rest !== 0; rest &= rest - 1) {
        availability[base + i * 32 + 31 - Math.clz32(rest & -rest)]! += change
        news++
      }
    }
    return news
  }
}
