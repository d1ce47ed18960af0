import type { RandomStream } from '../../../engine/index.ts'
import type { Job } from '../../contract/parts/job.ts'

/** Eviction policies: LRU, FIFO, random and LFU. */
export const policies = ['lru', 'fifo', 'random', 'lfu'] as const

/** A key that a cache has. */
export interface Entry {
  readonly key: number
  /** Until when it may be used, s. */
  until: number
  /** The lowest makes room first. */
  rank: number
  /** The rank by which it stands in the heap, at most its rank. */
  place: number
  /** Who wrote what only the cache has. */
  writtenBy: Job | undefined
}

/** What a cache holds, and who leaves it when it is full. */
export class Contents {
  private readonly size: number
  private readonly policy: (typeof policies)[number]
  private readonly stream: RandomStream
  private readonly entries = new Map<number, Entry>()
  /**
   * The entries by their places, the lowest first; unused without a limit. A rank that rises leaves the heap as it is until
   * the entry stands at its top: a hit costs nothing here.
   */
  private readonly heap: Entry[] = []
  /** How often each key was asked for, of those that have no place too. */
  private readonly asked = new Map<number, number>()
  private clock = 0
  private sweepAt = 1024

  /** @param stream for the policy `random` */
  constructor(size: number, policy: (typeof policies)[number], stream: RandomStream) {
    this.size = size
    this.policy = policy
    this.stream = stream
  }

  get count(): number {
    return this.entries.size
  }

  /** All that are inside, those too that are too old. */
  get keys(): Iterable<number> {
    return this.entries.keys()
  }

  /** Whether a key may be used. Asking does not change the eviction order. */
  has(key: number, now: number): boolean {
    const entry = this.entries.get(key)
    return entry !== undefined && entry.until > now
  }

  /** Forgets all of it. */
  clear(): void {
    this.entries.clear()
    this.heap.length = 0
    this.asked.clear()
  }

  /** Looks for a key that is asked for. */
  find(key: number): Entry | undefined {
    const entry = this.entries.get(key)
    if (this.policy === 'lru') {
      if (entry !== undefined) entry.rank = ++this.clock
    } else if (this.policy === 'lfu') {
      const times = (this.asked.get(key) ?? 0) + 1
      this.asked.set(key, times)
      if (entry !== undefined) entry.rank = times
    }
    return entry
  }

  /** Has every key from 1 to the size, the first ones as those most asked for. */
  fill(until: () => number): void {
    for (let key = this.size; key >= 1; key--) {
      // As often as under a Zipf law of exponent 1, the last one ten times.
      if (this.policy === 'lfu') this.asked.set(key, Math.ceil((10 * this.size) / key))
      this.put(key, until(), 0)
    }
  }

  /**
   * Takes a key in, or renews it.
   * @param onOut is called with each evicted key
   * @returns undefined when there is no room at all, or all that are inside are asked for more often
   */
  put(key: number, until: number, now: number, onOut?: (entry: Entry) => void): Entry | undefined {
    const before = this.entries.get(key)
    if (before !== undefined) {
      before.until = until
      return before
    }
    if (this.size === 0) return undefined
    const rank = this.policy === 'lfu' ? this.asked.get(key)! : ++this.clock
    const entry: Entry = { key, until, rank, place: rank, writtenBy: undefined }
    if (this.size === Infinity) this.sweep(now)
    else if (this.heap.length < this.size) this.rise(entry)
    else {
      const place = this.policy === 'random' ? Math.floor(this.stream.uniform01() * this.size) : this.lowest()
      const out = this.heap[place]!
      if (this.policy === 'lfu' && out.rank >= rank) return undefined
      this.entries.delete(out.key)
      this.heap[place] = entry
      if (this.policy !== 'random') this.sink()
      onOut?.(out)
    }
    this.entries.set(key, entry)
    return entry
  }

  /** Forgets what is too old: without a limit nobody makes room for others. */
  private sweep(now: number): void {
    if (this.entries.size < this.sweepAt) return
    for (const [key, { until, writtenBy }] of this.entries)
      if (until <= now && writtenBy === undefined) this.entries.delete(key)
    this.sweepAt = Math.max(1024, 2 * this.entries.size)
  }

  /** Brings the entry of lowest rank to the top. */
  private lowest(): number {
    for (;;) {
      const top = this.heap[0]!
      if (top.place === top.rank) return 0
      top.place = top.rank
      this.sink()
    }
  }

  private rise(entry: Entry): void {
    const { heap } = this
    let i = heap.length
    while (i > 0) {
      const above = (i - 1) >> 1
      if (heap[above]!.place <= entry.place) break
      heap[i] = heap[above]!
      i = above
    }
    heap[i] = entry
  }

  private sink(): void {
    const { heap } = this
    const entry = heap[0]!
    let i = 0
    for (;;) {
      let below = 2 * i + 1
      if (below >= heap.length) break
      if (below + 1 < heap.length && heap[below + 1]!.place < heap[below]!.place) below++
      if (heap[below]!.place >= entry.place) break
      heap[i] = heap[below]!
      i = below
    }
    heap[i] = entry
  }
}
