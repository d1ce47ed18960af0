import { Heap } from 'heap-js'

/** The fields that a priority queue keeps in each item. */
export interface Ranked {
  priority: number
  /** Its order within its priority: lower is first. For an item in service, the number of its grant, from 1. */
  turn: number
  /** Its index in the heap. */
  place: number
}

const before = (a: Ranked, b: Ranked): boolean =>
  a.priority < b.priority || (a.priority === b.priority && a.turn < b.turn)

/** Greater than any arrival or grant number: subtracting it puts an item ahead of all new arrivals. */
const AHEAD = 0x8_0000_0000_0000

/**
 * Lower priority numbers first, FIFO among equals. It is an indexed binary heap, so any item can leave in O(log n),
 * however many priorities there are.
 */
export class Priority<Item extends Ranked> implements Iterable<Item> {
  length = 0
  /** Undefined from `length` on: to shrink and grow the arrays costs more than all else in a short queue. */
  private readonly heap: (Item | undefined)[] = [undefined]
  /** The priorities in heap order, so that sifting in a long queue need not read the items. */
  private readonly priorities: number[] = []
  private last = 0
  private ahead = -AHEAD

  join(item: Item): void {
    item.turn = ++this.last
    this.rise(item, this.length++)
  }

  /** Joins ahead of all of the same priority; preempted requests keep their order among themselves. */
  rejoin(item: Item): void {
    item.turn = item.turn > 0 ? item.turn - AHEAD : --this.ahead
    this.rise(item, this.length++)
  }

  /** Changes the priority of an item; a queued one keeps its turn within the new priority. */
  rank(item: Item, priority: number): void {
    const waits = this.heap[item.place] === item
    if (waits) this.leave(item)
    item.priority = priority
    if (waits) this.rise(item, this.length++)
  }

  first(): Item | undefined {
    return this.heap[0]
  }

  leave(item: Item): void {
    const last = this.heap[--this.length]!
    this.heap[this.length] = undefined
    if (last === item) return
    const { place } = item
    if (before(last, item)) this.rise(last, place)
    else this.sink(last, place)
  }

  /** In the order in which they would be served. */
  *[Symbol.iterator](): Generator<Item, void, undefined> {
    const { heap } = this
    const next = new Heap<Item>((a, b) => (before(a, b) ? -1 : 1))
    if (this.length > 0) next.add(heap[0]!)
    for (let item = next.pop(); item !== undefined; item = next.pop()) {
      const below = 2 * item.place + 1
      for (const each of heap.slice(below, below + 2)) if (each !== undefined) next.add(each)
      yield item
    }
  }

  /** Sifts an item up from a vacant index. */
  private rise(item: Item, free: number): void {
    const { heap, priorities } = this
    const { priority } = item
    let place = free
    while (place > 0) {
      const above = (place - 1) >> 1
      const other = priorities[above]!
      if (other < priority || (other === priority && heap[above]!.turn < item.turn)) break
      this.put(heap[above]!, other, place)
      place = above
    }
    this.put(item, priority, place)
  }

  /** Sifts an item down from a vacant index. */
  private sink(item: Item, free: number): void {
    const { heap, priorities, length } = this
    const { priority } = item
    let place = free
    for (let below = 2 * place + 1; below < length; below = 2 * place + 1) {
      let least = priorities[below]!
      if (below + 1 < length) {
        const right = priorities[below + 1]!
        if (right < least || (right === least && heap[below + 1]!.turn < heap[below]!.turn)) {
          least = right
          below++
        }
      }
      if (priority < least || (priority === least && item.turn < heap[below]!.turn)) break
      this.put(heap[below]!, least, place)
      place = below
    }
    this.put(item, priority, place)
  }

  private put(item: Item, priority: number, place: number): void {
    item.place = place
    this.heap[place] = item
    this.priorities[place] = priority
  }
}
