import { SlotPool } from './slot-pool.ts'

/** Up to this many entries insertion sort is the fastest. */
const INSERTION_SORT = 48
/** Entries of the arrays at first; a power of two. */
const INITIAL = 256

/**
 * The events that come next, sorted by (time, key). Times are copied here, since to compare neighbours in an array costs
 * far less than to read them through their slots. Keys only break ties, and stay in the slots. An insertion moves the entries
 * before its place or those behind it: those on the side of the middle where it belongs. So the next event, the last, and
 * simultaneous ones in order cost O(1).
 */
export abstract class SortedBatch extends SlotPool {
  protected times = new Float64Array(INITIAL)
  protected slots = new Int32Array(INITIAL)
  /** Entries lie in [head, tail); there is always one place before them. */
  protected head = INITIAL >> 2
  protected tail = INITIAL >> 2

  get count(): number {
    return this.tail - this.head
  }

  /** Time of the earliest entry, seconds. */
  firstTime(): number {
    return this.times[this.head]!
  }

  /** Time of the latest entry, seconds. */
  lastTime(): number {
    return this.times[this.tail - 1]!
  }

  /** Key of the earliest entry. */
  firstKey(): number {
    return this.keyAt(this.head)
  }

  private keyAt(position: number): number {
    return this.stamp[this.slots[position]! + 1]!
  }

  /** Slot of the earliest entry. */
  firstSlot(): number {
    return this.slots[this.head]!
  }

  /** Adds an entry out of order; call `sort` before the next read. */
  protected append(time: number, slot: number): void {
    if (this.tail === this.times.length) this.makeRoom()
    const i = this.tail++
    this.times[i] = time
    this.slots[i] = slot
  }

  /** Adds an entry in its place. */
  protected insertSorted(slot: number): void {
    const time = this.stamp[slot]!
    if (this.tail === this.times.length || this.head === 1) this.makeRoom()
    const middle = (this.head + this.tail) >> 1
    const before = this.times[middle]!
    const forwards = this.head < this.tail && (before > time || (before === time && this.follows(middle, slot)))
    const i = forwards ? --this.head : this.tail++
    this.times[i] = time
    this.slots[i] = slot
    if (forwards) this.moveForwards(i)
    else this.moveBackwards(i, this.head)
  }

  protected sort(): void {
    if (this.count > INSERTION_SORT) {
      // Many events at once are mostly simultaneous ones, in order or in reverse order of insertion.
      if (this.isSorted(-1)) return this.reverse()
      if (!this.isSorted(1)) return this.sortAny()
      return
    }
    const head = this.head
    for (let i = head + 1; i < this.tail; i++) this.moveBackwards(i, head)
  }

  /** Empties the batch onto the front of a list, keeping its order, and returns the list. */
  protected relink(list: number, link: Int32Array): number {
    for (let i = this.tail - 1; i >= this.head; i--) {
      link[this.slots[i]!] = list
      list = this.slots[i]!
    }
    this.clear()
    return list
  }

  /**
   * Removes the entries later than `now` and links their slots to a list, latest first; -1, and all stay, when no more
   * than `few` are.
   */
  protected takeAfter(now: number, few: number): number {
    let later = this.head
    while (later < this.tail && this.times[later]! <= now) later++
    if (this.tail - later <= few) return -1
    let list = -1
    for (let i = later; i < this.tail; i++) {
      const slot = this.slots[i]!
      this.link[slot] = list
      list = slot
    }
    this.tail = later
    return list
  }

  /** Back to the middle of the arrays, so that there is room on both sides. Only for an empty batch. */
  protected clear(): void {
    this.head = this.tail = this.times.length >> 2
  }

  /** Whether the entry at a position comes after the simultaneous event in a slot. */
  private follows(position: number, slot: number): boolean {
    return this.keyAt(position) > this.stamp[slot + 1]!
  }

  /** Moves the entry at position i towards the end until the one behind it is later. */
  private moveForwards(i: number): void {
    const { times, slots } = this
    const time = times[i]!
    const slot = slots[i]!
    const last = this.tail - 1
    while (i < last) {
      const behind = times[i + 1]!
      if (behind > time || (behind === time && this.follows(i + 1, slot))) break
      times[i] = behind
      slots[i] = slots[i + 1]!
      i++
    }
    times[i] = time
    slots[i] = slot
  }

  /**
   * Moves the entry at position i towards the front, at `head`, until the one before it is earlier. Its time is no
   * argument: a double handed to a function that is not inlined costs an allocation.
   */
  private moveBackwards(i: number, head: number): void {
    const { times, slots } = this
    const time = times[i]!
    const slot = slots[i]!
    while (i > head) {
      const before = times[i - 1]!
      if (before < time || (before === time && !this.follows(i - 1, slot))) break
      times[i] = before
      slots[i] = slots[i - 1]!
      i--
    }
    times[i] = time
    slots[i] = slot
  }

  private sortAny(): void {
    const { times: time, slots: slot, head, count } = this
    const order = Array.from({ length: count }, (_, i) => head + i)
    order.sort((a, b) => time[a]! - time[b]! || this.keyAt(a) - this.keyAt(b))
    this.times = time.slice()
    this.slots = slot.slice()
    for (let i = 0; i < count; i++) {
      this.times[head + i] = time[order[i]!]!
      this.slots[head + i] = slot[order[i]!]!
    }
  }

  /** @param direction 1 for ascending, -1 for descending */
  private isSorted(direction: 1 | -1): boolean {
    const { times } = this
    for (let i = this.head + 1; i < this.tail; i++) {
      if (direction * (times[i]! - times[i - 1]! || this.keyAt(i) - this.keyAt(i - 1)) < 0) return false
    }
    return true
  }

  private reverse(): void {
    this.times.subarray(this.head, this.tail).reverse()
    this.slots.subarray(this.head, this.tail).reverse()
  }

  /** Centres the entries, in larger arrays when these are more than half full, so that both sides have room. */
  private makeRoom(): void {
    const { times: time, slots: slot, head, count } = this
    const size = count * 2 > time.length ? time.length * 2 : time.length
    const start = (size - count) >> 1
    if (size !== time.length) {
      this.times = new Float64Array(size)
      this.slots = new Int32Array(size)
    }
    // For the few entries there are, a loop is faster than a native copy.
    const { times, slots } = this
    if (start <= head) {
      for (let i = 0; i < count; i++) {
        times[start + i] = time[head + i]!
        slots[start + i] = slot[head + i]!
      }
    } else {
      for (let i = count - 1; i >= 0; i--) {
        times[start + i] = time[head + i]!
        slots[start + i] = slot[head + i]!
      }
    }
    this.head = start
    this.tail = start + count
  }
}
