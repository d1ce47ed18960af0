import { Fifo, type Linked } from './fifo.ts'

/** Last come, first served. */
export class Lifo<Item extends Linked> extends Fifo<Item> {
  override first(): Item | undefined {
    const { shelf } = this
    if (this.tail === undefined && shelf !== undefined && shelf.length > 0) this.head = this.tail = shelf.takeLast()
    return this.tail
  }

  /** A new item never goes straight to the shelf: only the oldest are known to wait long. */
  override join(item: Item): void {
    this.link(item)
  }

  /** A preempted request is next, like a new arrival. */
  override rejoin(item: Item): void {
    this.join(item)
  }
}
