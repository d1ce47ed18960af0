import { LISTS, Rung } from './rung.ts'
import { SortedBatch } from './sorted-batch.ts'
import type { Arrival } from './event-list.ts'

/** A bucket with at most this many events is sorted; a fuller one is spread over a rung of its own. */
const BATCH_SIZE = 48
/** Insertions may let the batch grow to this size before it is spread over a rung. */
const BATCH_LIMIT = 4 * BATCH_SIZE
/** A batch of up to this many events takes any event, however late, while the rungs are empty. */
const BATCH_ALONE = 40
/** More pending events than this do not fit into the fast caches of a processor. */
const CACHED_EVENTS = 4096
/** More events than there can be. */
const ALL = 0x7fffffff
/** Rungs at most; what the last one cannot tell apart is sorted as one batch. */
const MAX_RUNGS = 12

/**
 * The later events of a ladder queue (Tang, Goh and Thng, ACM TOMACS 15(3), 2005), laid out in typed arrays.
 *
 * An event waits in an unsorted bucket of a rung and is sorted only when its bucket is next, with the few others in it.
 * Each rung keeps the events beyond its range in an overflow list and is rebuilt over that list when its buckets
 * are used up; a bucket too full to sort becomes a finer rung below. So the layout follows the events, whatever their
 * spacing, and no event is allocated: all live in the slots of one pool.
 */
export abstract class Ladder extends SortedBatch {
  now: number
  /**
   * Events taken and events cancelled so far. `size` is computed from them, which saves a write for every insertion.
   */
  taken = 0
  protected cancelled = 0
  private readonly rungs: Rung[] = [new Rung()]
  /** Rungs in use; rungs[depth - 1] is the finest. Rung 0 is always in use: its overflow list is the far future. */
  private depth = 1
  /**
   * While the batch holds fewer events than this, it takes any event without a look at the rungs: 0 unless they are all
   * empty. A queue or two, M/M/1 for instance, never needs more.
   */
  protected takesAny = BATCH_ALONE
  /** Cancelled events that still hold a slot, which is freed when the list comes across it. */
  protected tombstones = 0
  private readonly ahead = new ReadAhead()
  /** As many tombstones must gather before the next sweep, which leaves those in the ring and the batch alone. */
  protected sweepAbove = 0

  constructor(startTime: number) {
    super()
    this.now = startTime
  }

  get size(): number {
    return this.insertions - this.taken - this.cancelled
  }

  protected freeTombstone(slot: number): void {
    this.tombstones--
    this.free(slot)
  }

  /** Puts an event later than `now` into a bucket, an overflow list or the sorted batch. */
  protected place(slot: number): void {
    const { link } = this
    const time = this.stamp[slot]!
    if (this.takesAny > 0) {
      if (this.count < BATCH_ALONE || time <= this.lastTime()) return this.placeInBatch(slot)
      this.useLadder()
    }
    for (let level = 0; level < this.depth; level++) {
      const rung = this.rungs[level]!
      if (time > rung.limit) {
        rung.pushOverflow(slot, link)
        return
      }
      const position = (time - rung.start) * rung.scale
      if (position >= rung.current) {
        rung.pushBucket(slot, position, link)
        return
      }
    }
    this.placeInBatch(slot)
  }

  private placeInBatch(slot: number): void {
    this.insertSorted(slot)
    if (this.count > BATCH_LIMIT) this.spreadBatch()
  }

  private useLadder(): void {
    this.takesAny = 0
    this.rungs[0]!.exhaust(this.lastTime())
  }

  /** Loads the next events into the empty batch; false when there are none. */
  protected refill(): boolean {
    this.clear()
    if (this.takesAny > 0) return false
    for (;;) {
      const { depth } = this
      const rung = this.rungs[depth - 1]!
      if (rung.current >= rung.unread && this.size > CACHED_EVENTS) rung.unread = this.ahead.read(rung, this)
      const list = rung.takeBucket()
      if (list >= 0) {
        this.load(list)
      } else if (rung.overflow >= 0) {
        this.layOut(rung, rung.takeOverflow())
      } else if (depth > 1) {
        this.depth--
      } else {
        this.takesAny = BATCH_ALONE
        return false
      }
      if (this.count > 0) {
        this.sort()
        return true
      }
    }
  }

  /** Moves one bucket into the batch, or spreads it over a finer rung when it is too full. */
  private load(list: number): void {
    const rest = this.appendList(list, this.depth === MAX_RUNGS ? ALL : BATCH_SIZE)
    if (rest < 0) return
    this.layOut(this.addRung(), this.relink(rest, this.link))
  }

  /** Puts an empty rung below the finest. */
  private addRung(): Rung {
    const rung = (this.rungs[this.depth++] ??= new Rung())
    rung.reset()
    return rung
  }

  /** Moves a list into the batch until that holds `most` events; returns the rest of the list. */
  private appendList(list: number, most: number): number {
    const { link, stamp } = this
    let slot = list
    while (slot >= 0 && this.count < most) {
      const following = link[slot]!
      const time = stamp[slot]!
      // The time of a cancelled event is NaN, which is not equal to itself.
      if (time === time) this.append(time, slot)
      else this.freeTombstone(slot)
      slot = following
    }
    return slot
  }

  /**
   * Lays a rung out over the events of a list, one bucket an event on average; few or simultaneous ones go straight to
   * the batch. Lists hold the event inserted last first, and so must buckets, hence the reversal on the way.
   */
  private layOut(rung: Rung, list: number): void {
    const { link, stamp } = this
    let low = Infinity
    let high = -Infinity
    let count = 0
    let live = -1
    for (let slot = list; slot >= 0;) {
      const following = link[slot]!
      const time = stamp[slot]!
      if (time === time) {
        if (time < low) low = time
        if (time > high) high = time
        link[slot] = live
        live = slot
        count++
      } else this.freeTombstone(slot)
      slot = following
    }
    if (count <= BATCH_SIZE || low === high) {
      rung.exhaust(high)
      this.appendList(live, ALL)
      if (this.depth === 1) this.takesAny = BATCH_ALONE
      return
    }
    rung.divide(low, high, count)
    for (let slot = live; slot >= 0;) {
      const following = link[slot]!
      rung.pushBucket(slot, (stamp[slot]! - low) * rung.scale, link)
      slot = following
    }
  }

  /** Turns a batch that has grown too large into a rung, but for the events of this instant, which precede the ring's. */
  private spreadBatch(): void {
    if (this.depth === MAX_RUNGS || this.lastTime() === this.firstTime()) return
    if (this.takesAny > 0) this.useLadder()
    const list = this.takeAfter(this.now, BATCH_SIZE)
    if (list >= 0) this.layOut(this.addRung(), list)
  }

  /** Unlinks the cancelled events from all buckets, so that they never outnumber the pending ones. */
  protected sweep(): void {
    for (let level = 0; level < this.depth; level++) this.tombstones -= this.rungs[level]!.sweep(this)
    this.sweepAbove = 2 * this.tombstones
  }
}

/** Events that are read ahead at most: what they need has to fit into the fast caches. */
const EVENTS = 128
/** Pending events from which it pays to read full buckets to their end: at 10 000 that costs up to 5 %. */
const UNCACHED_EVENTS = 1 << 18

/**
 * Reads what the events of the next buckets will need, so that the processor fetches it from memory all at once. JavaScript
 * has no prefetch instruction, but reads that do not depend on each other overlap in the same way.
 */
class ReadAhead {
  /** What was read: kept, or the compiler would drop the reads. */
  found = 0
  private readonly slots = new Int32Array(EVENTS + LISTS)

  /**
   * Reads the buckets of a rung from the current one on.
   * @returns the first bucket that was not read
   */
  read(rung: Rung, { link, stamp, actions, size }: Ladder): number {
    const { slots } = this
    const { heads, buckets } = rung
    let count = 0
    let found = 0
    let bucket = rung.current
    // `~slot >>> 31` is 1 for a slot and 0 for the end of a list. A branch would have to wait for each read.
    for (; bucket < buckets && count < rung.lists; bucket++) count += ~(slots[count] = heads[bucket]!) >>> 31
    for (let i = 0; i < count && count < EVENTS; i++) count += ~(slots[count] = link[slots[i]!]!) >>> 31
    // Fewer lists where buckets are full, so that each is read to its end.
    if (count >= EVENTS && size > UNCACHED_EVENTS) rung.lists = Math.max(1, rung.lists - 1)
    else if (2 * count < EVENTS) rung.lists = Math.min(LISTS, rung.lists + 1)
    // Each step has a loop of its own, so that many of its reads are under way at the same time.
    let bodies = 0
    for (let i = 0; i < count; i++) {
      const slot = slots[i]!
      const action = actions[slot >> 1]
      if (stamp[slot]! < 0) found++
      if (typeof action === 'object' && action.processBody !== undefined) bodies++
    }
    if (bodies === 0) count = 0
    for (let i = 0; i < count; i++) {
      if (typeof (actions[slots[i]! >> 1] as Arrival | undefined)?.processBody === 'object') found++
    }
    this.found = found
    return bucket
  }
}
