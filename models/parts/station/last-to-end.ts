import { SortedLine } from '../../shared/queue/sorted-line.ts'

interface Entry<T> {
  readonly job: T
  readonly endsAt: number
  /** The order in which the jobs got their servers. */
  readonly turn: number
}

/**
 * The jobs in service by the time at which they end, so that SRPT finds its victim without ranking them all. The entry of a job
 * that has left stays until it comes to the top, or until such entries are the majority.
 */
export class LastToEnd<T> {
  private readonly entries = new Map<T, Entry<T>>()
  private heap = new SortedLine<Entry<T>>(latestFirst)
  private turns = 0

  add(job: T, endsAt: number): void {
    if (this.heap.length > 2 * this.entries.size) {
      this.heap = new SortedLine<Entry<T>>(latestFirst)
      for (const entry of this.entries.values()) this.heap.push(entry)
    }
    const entry = { job, endsAt, turn: this.turns++ }
    this.entries.set(job, entry)
    this.heap.push(entry)
  }

  delete(job: T): void {
    this.entries.delete(job)
  }

  /** The job that ends last and those that rounding could make so, in the order of their start. */
  latest(): T[] {
    const { heap, entries } = this
    const found: Entry<T>[] = []
    while (heap.head !== undefined && (found.length === 0 || heap.head.endsAt >= found[0]!.endsAt * (1 - 1e-12))) {
      const entry = heap.shift()!
      if (entries.get(entry.job) === entry) found.push(entry)
    }
    for (const entry of found) heap.push(entry)
    return found.sort((a, b) => a.turn - b.turn).map(({ job }) => job)
  }
}

const latestFirst = (a: Entry<unknown>, b: Entry<unknown>): number => b.endsAt - a.endsAt
