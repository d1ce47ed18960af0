import type { Simulation } from '../../../engine/index.ts'
import { clear } from '../../algorithms/overlay/growing.ts'
import type { Choker } from './choker.ts'
import { twin } from './connections.ts'
import type { Orders } from './orders.ts'
import { Slot } from './slots.ts'
import type { Tables } from './tables.ts'

/** Starts and ends uploads, each on a `half` (one direction of a connection). Freed slots fill at an event's end. */
export class Services {
  /** Peers that may have a slot to fill, and peers that a neighbour with a free slot could serve now. */
  private readonly idle: number[] = []
  private readonly waiting: number[] = []
  /** The peers with weights that have been asked in this event. A second answer could undo the first, and so on for ever. */
  private readonly reweighed: number[] = []
  private readonly sim: Simulation
  private readonly orders: Orders
  private readonly peers: Tables['peers']
  private readonly connections: Tables['connections']
  private readonly pieces: Tables['pieces']
  private readonly transfers: Tables['transfers']
  private readonly choker: Choker

  constructor(sim: Simulation, tables: Tables & { readonly choker: Choker }, orders: Orders) {
    this.sim = sim
    this.orders = orders
    this.peers = tables.peers
    this.connections = tables.connections
    this.pieces = tables.pieces
    this.transfers = tables.transfers
    this.choker = tables.choker
  }

  /** Notes that a peer may have a free slot. `fill` then looks for a neighbour to unchoke. */
  mayServe(peer: number): void {
    this.idle.push(peer)
  }

  /** Notes that a peer has something new to request. `fill` then looks for neighbours with a free slot. */
  mayBeServed(peer: number): void {
    this.waiting.push(peer)
  }

  /** Fills free slots: the last step of an event before rates are updated. */
  fill(): void {
    const { present } = this.peers
    // Weights may end uploads, whose receivers then look for other servers.
    do {
      for (const peer of this.waiting) if (present[peer] === 1) this.findServers(peer)
      clear(this.waiting)
      for (const peer of this.idle) if (present[peer] === 1) this.fillSlots(peer)
      clear(this.idle)
    } while (this.waiting.length > 0)
    clear(this.reweighed)
  }

  /** Gives a neighbour a slot and sends what it asks for. */
  begin(half: number, slot: Slot): void {
    this.choker.occupy(half, slot, this.sim.now)
    this.orders.begin(half)
  }

  /** Chokes a neighbour after the data in flight or, if `closed` is false, undoes that. */
  close(half: number, closed: boolean): void {
    this.choker.closing[half] = closed ? 1 : 0
    if (closed && this.orders.refuse(half)) this.waiting.push(this.connections.receiverOf(half))
  }

  /** What was in flight has arrived, and nothing follows: the slot is free. */
  end(half: number): void {
    const { connections, choker } = this
    if (this.orders.stop(half, true)) this.waiting.push(connections.receiverOf(half))
    choker.vacate(half)
    this.idle.push(connections.senderOf(half))
  }

  /** Ends an upload before what is in flight has arrived. */
  interrupt(half: number): void {
    this.orders.stop(half, false)
    this.choker.vacate(half)
    this.waiting.push(this.connections.receiverOf(half))
  }

  /**
   * Ends the uploads of a peer that are idle while a request makes its round trip.
   * @param kept this many first entries of `choker.chosen` continue
   */
  interruptPaused(peer: number, kept: number): void {
    const { connections, transfers, choker } = this
    if (!this.orders.pauses) return
    const list = connections.lists[peer]!
    for (let i = connections.degree[peer]! - 1; i >= 0; i--) {
      const half = list[i]!
      if (choker.slot[half] !== Slot.none && transfers.piece[half]! < 0 && !choker.isChosen(half, kept))
        this.interrupt(half)
    }
  }

  /** Ends the idle uploads to a peer that leaves. The caller must first interrupt those with data in flight. */
  dropPaused(peer: number): void {
    const { connections, choker } = this
    if (!this.orders.pauses) return
    const list = connections.lists[peer]!
    for (let i = connections.degree[peer]! - 1; i >= 0; i--) {
      const half = twin(list[i]!)
      if (choker.slot[half] === Slot.none) continue
      this.idle.push(connections.senderOf(half))
      this.interrupt(half)
    }
  }

  /** Unchokes the next candidates until no slot is free or none could use it. */
  fillSlots(peer: number): void {
    const { choker } = this
    while (choker.freeSlot(peer) !== Slot.none && !choker.hasNoSlots(peer)) {
      const slot = choker.freeSlot(peer)
      const half = choker.successor(peer, slot)
      if (half < 0) break
      this.begin(half, slot)
    }
    if (!choker.hasNoSlots(peer)) return
    if (!this.reweighed.includes(peer)) choker.reweigh(peer)
    this.followWeights(peer)
  }

  /** Serves the neighbours that have a weight in the last answer of a peer, and stops all its other uploads at once. */
  followWeights(peer: number): void {
    const { connections, choker } = this
    const halves = connections.lists[peer]!.subarray(0, connections.degree[peer])
    this.reweighed.push(peer)
    for (const half of halves) {
      const slot = choker.weights.slot[half] as Slot
      if (choker.slot[half] === Slot.none) {
        if (slot !== Slot.none && this.canBegin(half, peer, connections.receiverOf(half))) this.begin(half, slot)
      } else if (slot === Slot.none) {
        this.orders.keepPart(half)
        this.interrupt(half)
      } else {
        choker.relabel(half, slot)
        choker.closing[half] = 0
      }
    }
  }

  private canBegin(half: number, server: number, receiver: number): boolean {
    const { choker } = this
    return (
      choker.isInterested(half, server, receiver) && this.pieces.couldServe(server, receiver) && choker.affords(half)
    )
  }

  /** Takes free slots at neighbours that have something for a peer. */
  private findServers(peer: number): void {
    const { connections, choker } = this
    const { neighbours, lists, degree } = connections
    const list = lists[peer]!
    const near = neighbours[peer]!
    for (let i = degree[peer]! - 1; i >= 0; i--) {
      const half = twin(list[i]!)
      const server = near[i]!
      const slot = choker.freeSlot(server)
      if (slot === Slot.none || choker.slot[half] !== Slot.none) continue
      if (!this.canBegin(half, server, peer)) continue
      if (!choker.hasNoSlots(server) && choker.wants(half, server, slot)) this.begin(half, slot)
      // The call of `wants` may have got the first answer with weights.
      if (choker.hasNoSlots(server)) this.idle.push(server)
    }
  }
}
