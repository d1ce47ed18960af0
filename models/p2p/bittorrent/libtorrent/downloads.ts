import { Blocks } from '../block-orders.ts'
import { ownPicker } from '../own-policies.ts'
import { bitOf, PieceState, wordOf } from '../pieces.ts'
import type { Observer } from '../swarm.ts'
import { makePicker } from './picker.ts'
import { type Context, type Link, remove, type Session } from './session.ts'
import type { Wire } from './wire.ts'

/** A link keeps the blocks of so many seconds outstanding (request_queue_time), and at least min_request_queue. */
const QUEUE_TIME = 3
const LEAST_DEPTH = 2
/** A link that found nothing to request tries again after this time, s. */
const RETRY_AFTER = 5
/** Slow start ends when a second brings no more than this beyond the one before, bytes. */
const LEAST_GROWTH = 5000

/** Interest and requests. The functions named in the comments are those of peer_connection.cpp. */
export function makeDownloads(context: Context, wire: Wire, observer: Observer) {
  const { sim, peers, pieces, rules } = context
  const blocks = new Blocks(peers, pieces, rules.blocksPerPiece, rules.maxUploaders)
  const userPicker = ownPicker(sim, { ...context, transfers: wire.transfers }, rules)
  const reserve = makePicker(context, blocks, userPicker)
  const depthOf = (link: Link): number => (link.isExhausted ? 1 : Math.min(link.depth, rules.pipeline))

  /** @source send_block_requests */
  function request(link: Link): void {
    if (link.isChoked || link.lacking === 0) return
    const { reserved, outstanding } = link
    const count = depthOf(link) - reserved.length - outstanding.length
    if (count > 0) link.isExhausted = !reserve(link, count)
    while (reserved.length > 0 && outstanding.length < depthOf(link)) {
      const block = reserved.shift()!
      outstanding.push(block)
      link.requestedAt = sim.now
      wire.send(link, 'request', block)
    }
  }

  /**
   * Only the piece that makes a neighbour interesting starts a pick.
   * @source incoming_have
   */
  function onHave(link: Link, piece: number): void {
    const { peer } = link.session
    link.offered[wordOf(piece)]! |= bitOf(piece)
    pieces.availability[peer * pieces.count + piece]!++
    if (pieces.state(peer, piece) === PieceState.held || link.lacking++ > 0) return
    wire.send(link, 'interested')
    request(link)
  }

  /**
   * Outstanding requests stay until they are answered or rejected.
   * @source incoming_choke
   */
  function onChoke(link: Link): void {
    link.isChoked = true
    link.isExhausted = false
    for (const block of link.reserved.splice(0)) release(link, block)
  }

  function onUnchoke(link: Link): void {
    link.isChoked = false
    request(link)
  }

  /** @source incoming_reject_request */
  function onReject(link: Link, block: number): void {
    remove(link.outstanding, block)
    release(link, block)
    request(link)
  }

  function release({ session: { peer } }: Link, block: number): void {
    if (blocks.timesAsked(peer, block) > 0) blocks.giveUp(peer, block)
  }

  /**
   * @returns whether the block completes the file
   * @source incoming_piece
   */
  function onBlock(link: Link, block: number): boolean {
    const { session } = link
    const times = blocks.timesAsked(session.peer, block)
    remove(link.outstanding, block)
    link.arrivedBytes += wire.bytesOf(block)
    if (link.isInSlowStart) link.depth++
    if (times === 0) observer.wasted(wire.bitsOf(wire.bytesOf(block)))
    else if (blocks.arrive(session.peer, block)) gain(session, Math.floor(block / blocks.perPiece))
    if (times > 1) for (const other of session.links) cancel(other, block)
    request(link)
    return times > 0 && pieces.isComplete(session.peer)
  }

  /** @source cancel_request */
  function cancel(link: Link, block: number): void {
    if (link.outstanding.includes(block)) wire.send(link, 'cancel', block)
    else remove(link.reserved, block)
  }

  /** @source announce_piece, send_not_interested */
  function gain({ peer, links }: Session, piece: number): void {
    pieces.gain(peer, piece)
    userPicker?.ended(piece, peer)
    for (const link of links) {
      if (link.state !== 'open') continue
      wire.send(link, 'have', piece)
      if (!link.offers(piece) || --link.lacking > 0) continue
      link.isInSlowStart = false
      wire.send(link, 'notInterested')
    }
  }

  /** @source second_tick, update_desired_queue_size */
  function everySecond(link: Link): void {
    const { receivedLastSecond, receivedThisSecond } = link
    if (link.isExhausted && link.outstanding.length === 0 && sim.now - link.requestedAt >= RETRY_AFTER) {
      link.requestedAt = sim.now
      request(link)
    }
    if (!link.isChoked && receivedLastSecond > 0 && receivedThisSecond <= receivedLastSecond + LEAST_GROWTH)
      link.isInSlowStart = false
    wire.measure(link)
    if (link.isInSlowStart) return
    link.depth = Math.max(LEAST_DEPTH, Math.floor((QUEUE_TIME * 8 * link.receiveRate) / rules.blockBits))
  }

  function close(link: Link): void {
    for (const block of [...link.reserved, ...link.outstanding]) release(link, block)
    const row = link.session.peer * pieces.count
    for (let piece = 0; piece < pieces.count; piece++) if (link.offers(piece)) pieces.availability[row + piece]!--
  }

  return { onHave, onChoke, onUnchoke, onReject, onBlock, everySecond, close }
}
