import type { Simulation } from '../../simulation.ts'
import type { Arrival } from '../../time/event-list.ts'
import { Order } from '../../time/order.ts'
import type { Scheduler } from '../../time/scheduler.ts'
import { LinkRecord } from './link-record.ts'
import type { Packet } from './packet.ts'

/**
 * The packets of a link that have left its sender or will leave at a known time, in order of arrival. Only the arrival of
 * the first is in the event list, as the link itself: a list of a few events is faster than one that holds all packets
 * in flight.
 */
export abstract class Flight extends LinkRecord implements Arrival {
  /** @internal Schedules; a slot, unlike a handle, costs nothing to remember. */
  readonly scheduler: Scheduler
  private first: Packet | undefined = undefined
  private last: Packet | undefined = undefined
  /** The event-list slot for the arrival of the first packet; reused for each arrival. */
  private slot: number

  constructor(sim: Simulation, name: string) {
    super(sim, name)
    this.scheduler = sim.scheduler
    this.slot = sim.scheduler.events.keepSlot(this)
  }

  /** @internal The packet is at the far end. */
  abstract receive(packet: Packet): void

  /** @internal The first of the packets is at the far end. */
  arrive(): void {
    const packet = this.first!
    const { following } = packet
    this.first = following
    if (following !== undefined) {
      packet.following = undefined
      this.scheduler.events.insertKept(following.tail, Order.normal, this.slot)
    }
    this.receive(packet)
  }

  /** Appends a packet, which arrives no earlier than those before it. Its arrival time is kept in `packet.tail`. */
  protected follow(packet: Packet, arrival: number): void {
    if (!(arrival < Infinity)) this.scheduler.checkDelay(arrival)
    packet.tail = arrival
    if (this.first === undefined) {
      this.first = packet
      this.scheduler.events.insertKept(arrival, Order.normal, this.slot)
    } else {
      const last = this.last!
      last.following = packet
      // Rounding errors must not let it overtake the packet before it.
      if (arrival < last.tail) packet.tail = last.tail
    }
    this.last = packet
  }

  /** Takes out the packets that have not left by now, in order; they are the last of all. */
  protected cutShort(now: number): Packet[] {
    let gone: Packet | undefined
    for (let packet = this.first; packet !== undefined && packet.departure <= now; packet = packet.following)
      gone = packet
    let packet = gone === undefined ? this.first : gone.following
    if (gone !== undefined) gone.following = undefined
    else if (this.first !== undefined) {
      this.slot = this.scheduler.events.cancelKept(this.slot)
      this.first = undefined
    }
    this.last = gone
    const out: Packet[] = []
    while (packet !== undefined) {
      const { following } = packet
      packet.following = undefined
      out.push(packet)
      packet = following
    }
    return out
  }
}
