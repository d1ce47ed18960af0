import type { Simulation } from '../../../engine/index.ts'
import { clear } from '../../shared/overlay/growing.ts'
import type { Choker } from './choker.ts'
import { twin } from './connections.ts'
import type { Orders } from './orders.ts'
import { Slot } from './slots.ts'
import type { Tables } from './tables.ts'

/** Starts and ends uploads, each on a `half` (one direction of a connection). Freed slots fill at an event's end. */
export function makeServices(sim: Simulation, tables: Tables & { readonly choker: Choker }, orders: Orders) {
  const { peers, connections, pieces, transfers, choker } = tables
  /** Peers that may have a slot to fill, and peers that a neighbour with a free slot could serve now. */
  const idle: number[] = []
  const waiting: number[] = []

  /** Notes that a peer may have a free slot. `fill` then looks for a neighbour to unchoke. */
  function mayServe(peer: number): void {
    idle.push(peer)
  }

  /** Notes that a peer has something new to request. `fill` then looks for neighbours with a free slot. */
  function mayBeServed(peer: number): void {
    waiting.push(peer)
  }

  /** Fills free slots: the last step of an event before rates are updated. */
  function fill(): void {
    const { present } = peers
    for (const peer of waiting) if (present[peer] === 1) findServers(peer)
    clear(waiting)
    for (const peer of idle) if (present[peer] === 1) fillSlots(peer)
    clear(idle)
  }

  /** Gives a neighbour a slot and sends what it asks for. */
  function begin(half: number, slot: Slot): void {
    choker.occupy(half, slot, sim.now)
    orders.begin(half)
  }

  /** Chokes a neighbour after the data in flight or, if `closed` is false, undoes that. */
  function close(half: number, closed: boolean): void {
    choker.closing[half] = closed ? 1 : 0
    if (closed && orders.refuse(half)) waiting.push(connections.receiverOf(half))
  }

  /** What was in flight has arrived, and nothing follows: the slot is free. */
  function end(half: number): void {
    if (orders.stop(half, true)) waiting.push(connections.receiverOf(half))
    choker.vacate(half)
    idle.push(connections.senderOf(half))
  }

  /** Ends an upload before what is in flight has arrived. */
  function interrupt(half: number): void {
    orders.stop(half, false)
    choker.vacate(half)
    waiting.push(connections.receiverOf(half))
  }

  /**
   * Ends the uploads of a peer that are idle while a request makes its round trip.
   * @param kept this many first entries of `choker.chosen` continue
   */
  function interruptPaused(peer: number, kept: number): void {
    if (!orders.pauses) return
    const list = connections.lists[peer]!
    for (let i = connections.degree[peer]! - 1; i >= 0; i--) {
      const half = list[i]!
      if (choker.slot[half] !== Slot.none && transfers.piece[half]! < 0 && !choker.isChosen(half, kept)) interrupt(half)
    }
  }

  /** Ends the idle uploads to a peer that leaves. The caller must first interrupt those with data in flight. */
  function dropPaused(peer: number): void {
    if (!orders.pauses) return
    const list = connections.lists[peer]!
    for (let i = connections.degree[peer]! - 1; i >= 0; i--) {
      const half = twin(list[i]!)
      if (choker.slot[half] === Slot.none) continue
      idle.push(connections.senderOf(half))
      interrupt(half)
    }
  }

  /** Unchokes the next candidates until no slot is free or none could use it. */
  function fillSlots(peer: number): void {
    for (let slot = choker.freeSlot(peer); slot !== Slot.none; slot = choker.freeSlot(peer)) {
      const half = choker.successor(peer, slot)
      if (half < 0) return
      begin(half, slot)
    }
  }

  /** Takes free slots at neighbours that have something for a peer. */
  function findServers(peer: number): void {
    const { neighbours, lists, degree } = connections
    const list = lists[peer]!
    const near = neighbours[peer]!
    for (let i = degree[peer]! - 1; i >= 0; i--) {
      const half = twin(list[i]!)
      const server = near[i]!
      const slot = choker.freeSlot(server)
      if (slot === Slot.none || choker.slot[half] !== Slot.none) continue
      if (!choker.isInterested(half, server, peer)) continue
      if (pieces.couldServe(server, peer) && choker.affords(half) && choker.wants(half, server, slot)) begin(half, slot)
    }
  }

  return { mayServe, mayBeServed, fill, begin, close, end, interrupt, interruptPaused, dropPaused, fillSlots }
}

export type Services = ReturnType<typeof makeServices>
