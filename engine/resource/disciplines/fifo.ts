/** What stands in a line: carries its own links, so that joining and leaving allocate and search nothing. */
export interface Linked {
  /** One that has been taken off a shelf, and has not left the line yet, is its own. */
  previous: Linked | undefined
  following: Linked | undefined
}

/**
 * Compact storage for the front of a long queue: items that are not needed before their turn are kept as numbers, and
 * rebuilt when it comes.
 */
export interface Shelf<Item> extends Iterable<Item> {
  readonly length: number
  /** Stores a new arrival behind the others. @returns false when it cannot be stored compactly */
  keep(item: Item): boolean
  /** Stores an already queued item that is no longer awaited. @returns false when it cannot be stored compactly */
  put(item: Item): boolean
  /** Removes the oldest item and rebuilds it. */
  takeFirst(): Item
  /** Removes the newest item and rebuilds it. */
  takeLast(): Item
}

/** First come, first served: a doubly linked line, with a shelf before it where there is one. */
export class Fifo<Item extends Linked> implements Iterable<Item> {
  /** Those on the shelf included. */
  length = 0
  protected head: Item | undefined = undefined
  protected tail: Item | undefined = undefined
  protected shelf: Shelf<Item> | undefined = undefined
  /** The first of the shelf, made again. */
  private foremost: Item | undefined = undefined

  join(item: Item): void {
    if (this.shelf !== undefined && this.head === undefined && this.shelf.keep(item)) this.length++
    else this.link(item)
  }

  /** Counts one who goes straight to the shelf. @returns false where others stand behind that */
  joinShelf(): boolean {
    if (this.head !== undefined) return false
    this.length++
    return true
  }

  protected link(item: Item): void {
    item.previous = this.tail
    item.following = undefined
    if (this.tail === undefined) this.head = item
    else this.tail.following = item
    this.tail = item
    this.length++
  }

  /** Joins ahead of all: who was in service before keeps its turn. Not where there is a shelf. */
  rejoin(item: Item): void {
    item.previous = undefined
    item.following = this.head
    if (this.head === undefined) this.tail = item
    else this.head.previous = item
    this.head = item
    this.length++
  }

  first(): Item | undefined {
    return this.shelf === undefined ? this.head : this.firstOf(this.shelf)
  }

  private firstOf(shelf: Shelf<Item>): Item | undefined {
    if (this.foremost === undefined && shelf.length > 0) this.foremost = shelf.takeFirst()
    return this.foremost ?? this.head
  }

  /** Has those kept on a shelf, from the first of the line on, of whom it needs no more. */
  shelve(shelf: Shelf<Item>): void {
    this.shelf = shelf
    while (this.head !== undefined && shelf.put(this.head)) this.unlink(this.head)
  }

  leave(item: Item): void {
    this.length--
    if (item === this.foremost) this.foremost = undefined
    else if (item.previous === item) item.previous = undefined
    else this.unlink(item)
  }

  private unlink(item: Item): void {
    if (item.previous === undefined) this.head = item.following as Item | undefined
    else item.previous.following = item.following
    if (item.following === undefined) this.tail = item.previous as Item | undefined
    else item.following.previous = item.previous
    item.previous = item.following = undefined
  }

  /** In order of arrival, but for who was put ahead. */
  [Symbol.iterator](): Generator<Item, void, undefined> {
    return this.around(this.shelf ?? [])
  }

  /** Those among whom is who has waited longest: of the millions on a shelf that is the first. */
  earliest(): Iterable<Item> {
    const [first] = this.shelf ?? []
    return this.around(first === undefined ? [] : [first])
  }

  private *around(shelved: Iterable<Item>): Generator<Item, void, undefined> {
    if (this.foremost !== undefined) yield this.foremost
    yield* shelved
    let item = this.head
    while (item !== undefined) {
      // Read first: the consumer may take the item out.
      const following = item.following as Item | undefined
      yield item
      item = following
    }
  }
}
