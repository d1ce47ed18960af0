import type { Action, EventHandle, KeepingEventList } from './event-list.ts'
import { Ladder } from './ladder.ts'
import { KEY_STRIDE, Order, ORDER_CLASSES } from './order.ts'
import { KEPT } from './slot-pool.ts'

/** Tombstones may outnumber the pending events by this many before they are swept out of the buckets. */
const SLACK = 1024

/**
 * Future event list in amortised constant time: a sorted batch of what comes next, a ladder of buckets for what comes
 * later, and a ring for events at the current instant.
 *
 * An event is a slot (slot-pool.ts): `stamp[slot]` is its time, `stamp[slot | 1]` its tie-breaking key, and
 * `actions[slot >> 1]` its action. A cancelled event stays as a tombstone, without an action, until it is reached.
 * @internal
 */
export class LadderList extends Ladder implements KeepingEventList {
  private readonly ring = new InstantRing()

  /** Computed on demand, since most runs never read it. Taking an event leaves its slot in `slots[head - 1]`. */
  get key(): number {
    return this.keyAt(this.head - 1)
  }

  get tag(): number {
    return this.stamp[this.takenSlot | 1]! | 0
  }

  insert(time: number, order: Order, action: Action): number {
    // `takeSlot`, in place: where V8 stops inlining, there is then one call and not two.
    if (this.firstFree < 0) this.extend()
    const slot = this.firstFree
    this.firstFree = this.link[slot]!
    this.actions[slot >> 1] = action
    this.insertKept(time, order, slot)
    return slot
  }

  insertKept(time: number, order: Order, slot: number): void {
    const { stamp, times, head, tail } = this
    stamp[slot] = time
    stamp[slot | 1] = order * KEY_STRIDE + this.insertions++
    if (!(tail - head < this.takesAny && tail < times.length && time > this.now))
      return this.insertElsewhere(slot, order)
    // The last event and the first need no loop, which would make V8 check the arrays again.
    let i = tail
    if (head === tail || time > times[tail - 1]!) this.tail++
    else if (head > 1 && time < times[head]!) i = --this.head
    else return this.insertSorted(slot)
    times[i] = time
    this.slots[i] = slot
  }

  /** Adds an event that does not simply go into the batch from its end. */
  private insertElsewhere(slot: number, order: Order): void {
    if (this.stamp[slot] === this.now) this.ring.push(slot, order)
    else this.place(slot)
  }

  insertNow(order: Order, action: Action): number {
    const slot = this.takeSlot(action)
    this.insertKeptNow(order, slot)
    return slot
  }

  insertKeptNow(order: Order, slot: number): void {
    const { stamp, head, now } = this
    stamp[slot] = now
    stamp[slot | 1] = order * KEY_STRIDE + this.insertions++
    if (head > 1 && this.ring.occupied === 0 && (head === this.tail || this.times[head]! > now)) {
      // The only event of this instant so far is simply the next of the batch.
      this.times[head - 1] = now
      this.slots[head - 1] = slot
      this.head = head - 1
    } else this.ring.push(slot, order)
  }

  cancel(handle: EventHandle): boolean {
    const slot = this.slotOf(handle)
    if (slot < 0) return false
    this.cancelSlot(slot)
    return true
  }

  cancelSlot(slot: number): void {
    this.markCancelled(slot)
    this.cancelled++
    if (++this.tombstones > this.size + SLACK && this.tombstones > this.sweepAbove) this.sweep()
  }

  cancelKept(slot: number): number {
    const renewed = this.keepSlot(this.actions[slot >> 1]!)
    this.cancelSlot(slot)
    return renewed
  }

  take(limit: number): Action | undefined {
    if (this.ring.occupied !== 0) {
      const action = this.now <= limit ? this.takeNow() : undefined
      if (action !== undefined) return action
    } else if (this.head < this.tail || this.refill()) {
      const { head, actions, link } = this
      const time = this.times[head]!
      const slot = this.slots[head]!
      const action = actions[slot >> 1]
      if (time <= limit && action !== undefined) {
        this.head = head + 1
        this.now = time
        this.taken++
        this.takenSlot = slot
        // `freeUnlessKept`, in place: V8 inlines the actions into the run loop first, and would then call it.
        if (link[slot | 1] === KEPT) return action
        actions[slot >> 1] = undefined
        link[slot] = this.firstFree
        this.firstFree = slot
        return action
      }
    }
    // With a second call that takes `limit`, V8 would box it for every event.
    return this.takeElsewhere(limit)
  }

  takeAtOnce(time: number): number {
    const { head } = this
    const isNext = head < this.tail ? time < this.times[head]! : time === this.now || this.size === 0
    if (!isNext || this.ring.occupied !== 0) return -1
    this.now = time
    this.taken++
    return Order.normal * KEY_STRIDE + this.insertions++
  }

  /** Takes the next event of the ring, unless it was cancelled or the batch has one of the present instant. */
  private takeNow(): Action | undefined {
    const { head, now } = this
    // Pending events of this very instant are older than the ring's, so they lead inside their class.
    if (head === this.tail || this.times[head]! > now) {
      const slot = this.ring.take(this.ring.first)
      const action = this.actions[slot >> 1]
      if (action !== undefined) {
        this.slots[head - 1] = slot
        this.taken++
        this.takenSlot = slot
        this.freeUnlessKept(slot)
        return action
      }
      this.freeTombstone(slot)
    }
    return undefined
  }

  /** The rare cases: an event of the present instant is due, a tombstone is ahead, the batch is empty. */
  private takeElsewhere(limit: number): Action | undefined {
    for (;;) {
      let slot: number
      let time = this.now
      const order = this.ring.first
      if (order >= 0) {
        if (time > limit) return undefined
        // Pending events of this very instant are older than the ring's, so they lead inside their class.
        if (this.count > 0 && this.firstTime() === time && this.firstKey() < (order + 1) * KEY_STRIDE) {
          slot = this.takeFirst()
        } else {
          slot = this.ring.take(order)
          this.slots[this.head - 1] = slot
        }
      } else {
        if (this.count === 0 && !this.refill()) return undefined
        time = this.firstTime()
        if (time > limit) return undefined
        slot = this.takeFirst()
      }
      const action = this.actions[slot >> 1]
      if (action === undefined) {
        this.freeTombstone(slot)
        continue
      }
      this.now = time
      this.taken++
      this.takenSlot = slot
      this.freeUnlessKept(slot)
      return action
    }
  }

  timeOf(slot: number): number {
    return this.stamp[slot]!
  }

  peekTime(): number {
    if (this.size === 0) return Infinity
    // Tombstones may lie before the first pending event.
    for (;;) {
      const order = this.ring.first
      if (order >= 0) {
        const slot = this.ring.peek(order)
        if (this.actions[slot >> 1] !== undefined) return this.now
        this.freeTombstone(this.ring.take(order))
        continue
      }
      if (this.count === 0 && !this.refill()) return Infinity
      if (this.actions[this.firstSlot() >> 1] !== undefined) return this.firstTime()
      this.freeTombstone(this.takeFirst())
    }
  }

  advance(time: number): void {
    // What is due at `time` must be in the batch before others join the ring at that instant: peekTime loads it.
    this.peekTime()
    this.now = time
  }
}

/** First-in first-out queue of slots in a circular typed array, doubled when full. */
class Fifo {
  count = 0
  private slots = new Int32Array(16)
  private head = 0

  push(slot: number): void {
    if (this.count === this.slots.length) this.grow()
    this.slots[(this.head + this.count++) & (this.slots.length - 1)] = slot
  }

  peek(): number {
    return this.slots[this.head]!
  }

  take(): number {
    const slot = this.slots[this.head]!
    this.head = (this.head + 1) & (this.slots.length - 1)
    this.count--
    return slot
  }

  private grow(): void {
    const size = this.slots.length
    const slots = new Int32Array(size * 2)
    slots.set(this.slots.subarray(this.head))
    slots.set(this.slots.subarray(0, this.head), size - this.head)
    this.slots = slots
    this.head = 0
  }
}

/** Events at the current instant, in insertion order for each order class: no comparison, no search. */
class InstantRing {
  /** Bit c is set while order class c has events; 0 when the ring is empty. */
  occupied = 0
  private readonly classes = Array.from({ length: ORDER_CLASSES }, () => new Fifo())

  /** Lowest order class with an event, -1 when the ring is empty. */
  get first(): number {
    return 31 - Math.clz32(this.occupied & -this.occupied)
  }

  push(slot: number, order: Order): void {
    this.classes[order]!.push(slot)
    this.occupied |= 1 << order
  }

  peek(order: number): number {
    return this.classes[order]!.peek()
  }

  take(order: number): number {
    const fifo = this.classes[order]!
    if (fifo.count === 1) this.occupied &= ~(1 << order)
    return fifo.take()
  }
}
