import { type Action, type EventHandle, type KeepingEventList, perform, type RunBounds } from './event-list.ts'
import { NearAlarms } from './near-alarms.ts'
import { KEY_STRIDE, Order, ORDER_CLASSES } from './order.ts'
import { KEPT } from './slot-pool.ts'

/** Tombstones may outnumber the pending events by this many before they are swept out of the buckets. */
const SLACK = 1024

/**
 * Future event list in amortised constant time: a sorted batch of what comes next, a ladder of buckets for what comes
 * later, a ring for events at the current instant, and a short list of alarms. The next event is the first of any of them.
 *
 * An event is a slot (slot-pool.ts): `stamp[slot]` is its time, `stamp[slot | 1]` its tie-breaking key, and
 * `actions[slot >> 1]` its action. A cancelled event stays as a tombstone, without an action, until it is reached.
 * @internal
 */
export class LadderList extends NearAlarms implements KeepingEventList {
  private readonly ring = new InstantRing()
  /** Only `take` sets it, since most runs never read it. */
  key = NaN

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

  /**
   * The usual cases, an event of the batch or an alarm that is strictly the earliest, are written in place: V8 would not
   * inline them, and would box the times that it passes.
   */
  run(bounds: RunBounds): boolean {
    const { limit, hash } = bounds
    while (this.taken < bounds.last) {
      let action: Action | undefined
      if (this.ring.occupied === 0) {
        const hasNext = this.head < this.tail || (this.takesAny === 0 && this.refill())
        const { head, firstAlarm: alarm } = this
        if (alarm !== undefined && (!hasNext || alarm.time < this.times[head]!)) {
          if (alarm.time > limit) return false
          this.takeAlarm(alarm)
          action = alarm.action
          if (hash !== undefined) hash.add(this.now, alarm.insertion | 0)
        } else if (hasNext) {
          const { actions, link } = this
          const time = this.times[head]!
          const slot = this.slots[head]!
          if (time <= limit && (alarm === undefined || time < alarm.time)) action = actions[slot >> 1]
          if (action !== undefined) {
            this.head = head + 1
            this.now = time
            this.taken++
            this.takenSlot = slot
            if (link[slot | 1] !== KEPT) {
              actions[slot >> 1] = undefined
              link[slot] = this.firstFree
              this.firstFree = slot
            }
            if (hash !== undefined) hash.add(time, this.stamp[slot | 1]! | 0)
          }
        }
      }
      if (action === undefined) {
        action = this.take(bounds.limit)
        if (action === undefined) return false
        if (hash !== undefined) hash.add(this.now, this.key | 0)
      }
      perform(action)
    }
    return true
  }

  take(limit: number): Action | undefined {
    const slot = this.nextSlot()
    const time = slot < 0 ? Infinity : this.stamp[slot]!
    const alarm = this.firstAlarm
    if (alarm !== undefined && alarm.time <= time) {
      const key = alarm.order * KEY_STRIDE + alarm.insertion
      if (alarm.time < time || key < this.stamp[slot | 1]!) {
        if (alarm.time > limit) return undefined
        this.takeAlarm(alarm)
        this.key = key
        return alarm.action
      }
    }
    if (slot < 0 || time > limit) return undefined
    const action = this.actions[slot >> 1]
    this.removeNext(slot)
    this.now = time
    this.key = this.stamp[slot | 1]!
    this.taken++
    this.takenSlot = slot
    this.freeUnlessKept(slot)
    return action
  }

  takeAtOnce(time: number): number {
    const { head, firstAlarm: alarm } = this
    const isNext = head < this.tail ? time < this.times[head]! : time === this.now || this.takesAny > 0
    if (!isNext || this.ring.occupied !== 0 || (alarm !== undefined && alarm.time <= time)) return -1
    this.now = time
    this.taken++
    return Order.normal * KEY_STRIDE + this.insertions++
  }

  /** The slot of the first pending event of the ring and the batch, -1 if there is none. It frees the tombstones before it. */
  private nextSlot(): number {
    for (;;) {
      const order = this.ring.first
      if (order < 0 && this.count === 0 && !this.refill()) return -1
      // Pending events of this very instant are older than the ring's, so they lead inside their class.
      const isInBatch =
        order < 0 || (this.count > 0 && this.firstTime() === this.now && this.firstKey() < (order + 1) * KEY_STRIDE)
      const slot = isInBatch ? this.firstSlot() : this.ring.peek(order)
      if (this.actions[slot >> 1] !== undefined) return slot
      this.removeNext(slot)
      this.freeTombstone(slot)
    }
  }

  /** Removes the slot that `nextSlot` has found. */
  private removeNext(slot: number): void {
    if (this.count > 0 && this.firstSlot() === slot) this.head++
    else this.ring.take(this.ring.first)
  }

  timeOf(slot: number): number {
    return this.stamp[slot]!
  }

  peekTime(): number {
    const slot = this.nextSlot()
    return Math.min(slot < 0 ? Infinity : this.stamp[slot]!, this.firstAlarm?.time ?? Infinity)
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
