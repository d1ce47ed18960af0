import type { Action, EventHandle } from './event-list.ts'

/** A handle is `mark * HANDLE_STRIDE + slot`. */
const HANDLE_STRIDE = 67_108_864
/**
 * The mark of an event is the lower part of its insertion number: a handle comes back only when its slot is used again
 * exactly 2^27 insertions later, or a multiple.
 */
const MARK_MASK = 0x7ffffff
/** Marks a slot that is kept. */
export const KEPT = 1

const handleOf = (insertion: number, slot: number): EventHandle => (insertion & MARK_MASK) * HANDLE_STRIDE + slot

/**
 * Storage of pending events, structure of arrays: an event is a slot, slots are reused, nothing is allocated per event.
 * A cancelled event leaves a tombstone: its slot, with time NaN and no action, until the list comes across it.
 *
 * What is scheduled again and again, a process for instance, keeps one slot for all its events: see docs/decisions/0004.
 *
 * A slot is an even number, the index of the first of its two fields in `stamp` and in `link`, so that fields that are
 * used together share a cache line. `slot | 1` is `slot + 1` without a check for overflow.
 * @internal
 */
export abstract class SlotPool {
  /** `stamp[slot]` is the time, `stamp[slot + 1]` the key. */
  stamp = new Float64Array(128)
  /** `link[slot]` is the next slot of the same list, -1 at the end; `link[slot + 1]` is `KEPT` or 0. */
  link = new Int32Array(128)
  /** `actions[slot >> 1]`, undefined for a slot that is free or whose event was cancelled. */
  readonly actions: (Action | undefined)[] = []
  /** The head of the list of free slots, which `link` chains; -1 if none is free. */
  protected firstFree = -1
  /** Events inserted so far. The subclass counts them, and puts each event's number into its key. */
  protected insertions = 0
  private allocated = 0
  /** See `KeepingEventList`. */
  takenSlot = -1

  /** A slot for one event of an action. */
  protected takeSlot(action: Action): number {
    if (this.firstFree < 0) this.extend()
    const slot = this.firstFree
    this.firstFree = this.link[slot]!
    this.actions[slot >> 1] = action
    return slot
  }

  /** A slot for all events of an action. */
  keepSlot(action: Action): number {
    const slot = this.takeSlot(action)
    this.link[slot | 1] = KEPT
    // It may be the slot of the present event, which was another's.
    this.takenSlot = -1
    return slot
  }

  /** The action in a slot; undefined where there is none. */
  keeper(slot: number): Action | undefined {
    return this.actions[slot >> 1]
  }

  /** All actions that keep a slot. */
  kept(): Action[] {
    return this.actions.filter((action, i) => action !== undefined && this.link[2 * i + 1] === KEPT) as Action[]
  }

  /** The handle of the event that was inserted last. It reads no array, so V8 drops it where nobody uses it. */
  handle(slot: number): EventHandle {
    return handleOf(this.insertions - 1, slot)
  }

  /** The slot a handle names, -1 when its event has run or was cancelled. */
  slotOf(handle: EventHandle): number {
    // Not `%`, which for a number beyond 32 bits calls a slow library function.
    const slot = handle & (HANDLE_STRIDE - 1)
    if (!(slot < this.allocated) || this.actions[slot >> 1] === undefined || this.link[slot + 1] === KEPT) return -1
    // The lowest bits of a key are those of its insertion number.
    return handleOf(this.stamp[slot + 1]!, slot) === handle ? slot : -1
  }

  /** Turns an event into a tombstone; what its action holds can be collected at once. */
  markCancelled(slot: number): void {
    this.stamp[slot] = NaN
    this.actions[slot >> 1] = undefined
  }

  /** The event in a slot has been taken. */
  protected freeUnlessKept(slot: number): void {
    if (this.link[slot + 1] !== KEPT) this.free(slot)
  }

  /** Makes a slot available for reuse. */
  free(slot: number): void {
    this.actions[slot >> 1] = undefined
    this.link[slot] = this.firstFree
    this.link[slot | 1] = 0
    this.firstFree = slot
  }

  /** Adds one new slot to the free list. */
  protected extend(): void {
    const slot = this.allocated
    if (slot === this.link.length) this.grow()
    this.allocated += 2
    this.actions.push(undefined)
    this.free(slot)
  }

  private grow(): void {
    const size = this.link.length * 2
    if (size > HANDLE_STRIDE) {
      throw new RangeError(
        `More than ${HANDLE_STRIDE / 2} events are pending: does a process schedule in an endless loop?`,
      )
    }
    const stamp = new Float64Array(size)
    stamp.set(this.stamp)
    this.stamp = stamp
    const link = new Int32Array(size)
    link.set(this.link)
    this.link = link
  }
}
