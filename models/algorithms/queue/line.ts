/** A FIFO queue that scales to millions of items: a ring buffer, which doubles when it is full. */
export class Line<T> {
  /** Its length is a power of two, or 0. */
  private items: (T | undefined)[] = []
  private first = 0
  private count = 0

  get length(): number {
    return this.count
  }

  /** The item that leaves next. */
  get head(): T | undefined {
    return this.items[this.first]
  }

  *[Symbol.iterator](): Generator<T> {
    for (let i = 0; i < this.count; i++) yield this.items[this.indexOf(i)]!
  }

  push(item: T): void {
    if (this.count === this.items.length) this.grow()
    this.items[this.indexOf(this.count++)] = item
  }

  shift(): T | undefined {
    if (this.count === 0) return undefined
    const item = this.items[this.first]
    this.items[this.first] = undefined
    this.first = this.indexOf(1)
    this.count--
    return item
  }

  /** @param place in the queue, from 0 */
  private indexOf(place: number): number {
    return (this.first + place) & (this.items.length - 1)
  }

  private grow(): void {
    const { items, first, count } = this
    this.items = items.slice(first).concat(items.slice(0, first), Array(count || 4).fill(undefined))
    this.first = 0
  }
}
