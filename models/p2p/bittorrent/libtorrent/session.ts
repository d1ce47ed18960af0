import type { RandomStream, Simulation } from '../../../../engine/index.ts'
import type { Rules } from '../parameters.ts'
import { bitOf, wordOf } from '../pieces.ts'
import { Slot } from '../slots.ts'
import type { Tables } from '../tables.ts'

/** What the parts of a swarm share. */
export interface Context extends Omit<Tables, 'transfers'> {
  readonly sim: Simulation
  readonly rules: Rules
  readonly stream: RandomStream
}

/**
 * The length of each message, bytes, without the payload of a block or a bitfield.
 * @source BEP 3; BEP 6 for `reject`
 */
export const messageBytes = {
  handshake: 68,
  bitfield: 5,
  have: 9,
  interested: 5,
  notInterested: 5,
  choke: 5,
  unchoke: 5,
  request: 17,
  cancel: 17,
  reject: 17,
  block: 13,
}

export interface Message {
  readonly kind: keyof typeof messageBytes
  /** The piece of a `have`; the block of a request and of what follows from it. */
  readonly index: number
  /** Bytes that are still to be written. */
  left: number
}

/** The client of one peer. Unlike the peer's id, it is never reused. */
export class Session {
  readonly peer: number
  /** In the order of connecting. */
  readonly links: Link[] = []
  hasLeft = false
  /** The peers that it will connect to, each with the earliest time, s. */
  readonly dials = new Map<Session, number>()
  /** The bytes that the rate limiter can hand out, and the links that wait for some. */
  tokens = 0
  waiting: Link[] = []
  /** Seconds until the next choke round, rotation of the optimistic slots, and search for neighbours. */
  untilRound = 0
  untilRotation = 0
  untilSearch = 0
  /** By serial number: when a peer last got an optimistic slot, s. This outlasts a connection. */
  readonly optimisticAt = new Map<number, number>()

  constructor(peer: number) {
    this.peer = peer
  }
}

/** One end of a connection. All that it knows of the neighbour has come in messages. Amounts are bytes, times seconds. */
export class Link {
  readonly session: Session
  /** The half on which it sends. */
  readonly half: number
  /** The other end. */
  twin: Link = this
  state: 'accepting' | 'dialling' | 'open' | 'closed' = 'accepting'

  /** The send buffer, its length, and the part of it that is being written. */
  readonly buffer: Message[] = []
  buffered = 0
  writing = 0
  isDirty = false
  /** What the limiter has allowed it to write. */
  quota = 0
  /** Its pending request to the limiter: the size, the part collected so far, and its age in ticks. */
  wanted = 0
  collected = 0
  ticks = 0
  /** All traffic in this second, and its moving average. */
  traffic = 0
  trafficRate = 0
  /** Blocks received: in this second, in the last one, and the moving average. */
  receivedThisSecond = 0
  receivedLastSecond = 0
  receiveRate = 0
  /** All blocks sent. */
  sent = 0

  /** Uploading: the slot of the neighbour, and the blocks that it waits for and that are not yet in the buffer. */
  slot: Slot = Slot.none
  readonly requests: number[] = []
  isNeighbourInterested = false
  chokedAt = 0
  unchokedAt = 0
  connectedAt = 0
  sentAtUnchoke = 0
  /** The totals at the last choke round, and at the one before. */
  sentMark = 0
  receivedMark = 0
  sentMarkBefore = 0
  receivedMarkBefore = 0

  /** Downloading: the bitfield of the neighbour, and how many of its pieces this peer lacks. */
  readonly offered: Int32Array
  lacking = 0
  isChoked = true
  /** Blocks that are reserved for this link but not yet requested, and those that are requested. */
  readonly reserved: number[] = []
  readonly outstanding: number[] = []
  /** How many requests should be outstanding; m_desired_queue_size in peer_connection.hpp. */
  depth = 4
  isInSlowStart = true
  /** Whether the last pick found too few blocks. */
  isExhausted = false
  requestedAt = 0
  lastPiece = -1
  /** The length of the blocks that have arrived whole, with their headers. */
  arrivedBytes = 0

  constructor(session: Session, half: number, words: number) {
    this.session = session
    this.half = half
    this.offered = new Int32Array(words)
  }

  offers(piece: number): boolean {
    return (this.offered[wordOf(piece)]! & bitOf(piece)) !== 0
  }
}

/**
 * Removes an entry from a list.
 * @returns whether it was there
 */
export function remove<T>(list: T[], entry: T): boolean {
  const at = list.indexOf(entry)
  if (at >= 0) list.splice(at, 1)
  return at >= 0
}
