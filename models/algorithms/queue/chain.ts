/** A FIFO queue that is linked through its items, each of which is in at most one such queue. */
export class Chain<Item extends { behind: Item | undefined }> {
  length = 0
  private first: Item | undefined = undefined
  private last: Item | undefined = undefined

  push(item: Item): void {
    if (this.length++ === 0) this.first = item
    else this.last!.behind = item
    this.last = item
  }

  shift(): Item | undefined {
    if (this.length === 0) return undefined
    const item = this.first!
    this.first = item.behind
    item.behind = undefined
    this.length--
    return item
  }
}
