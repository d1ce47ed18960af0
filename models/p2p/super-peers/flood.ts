import { FetchedRows, TOGETHER } from '../../algorithms/graph/rows.ts'
import type { Overlay } from './overlay.ts'

/** Floods one query at a time among clusters (super-peers with their clients), in arrays compact enough to cache. */
export class Flood {
  /** Messages that carry a query, by the cluster that gets them and by the one that sends them. */
  readonly received: Int32Array
  readonly sent: Int32Array
  /** Messages of all clusters. */
  forwarded = 0
  /** The forwarded messages that went to clusters that already had the query. */
  duplicates = 0
  /** Clusters that the last query has reached, the one that asks included. */
  tail = 0
  /** These clusters in order of arrival, `queue[0 .. tail)`, and for each the queue index of its sender. */
  readonly queue: Int32Array
  readonly from: Int32Array
  private readonly overlay: Overlay
  /** Super-peers of each cluster that are up. */
  private readonly up: Uint8Array
  /** A bit for each cluster that has the query. */
  private readonly reached: Int32Array
  private readonly rows: FetchedRows

  constructor(overlay: Overlay, up: Uint8Array) {
    const { clusters } = overlay
    this.overlay = overlay
    this.rows = new FetchedRows(overlay)
    this.up = up
    this.received = new Int32Array(clusters)
    this.sent = new Int32Array(clusters)
    this.queue = new Int32Array(clusters)
    this.from = new Int32Array(clusters)
    this.reached = new Int32Array((clusters + 31) >>> 5)
  }

  /** Zeroes all message counts, at the end of the warm-up. */
  reset(): void {
    this.forgetMessages()
    this.forwarded = this.duplicates = 0
  }

  /**
   * Zeroes only `received` and `sent`, and keeps the totals. These 32-bit counters would overflow in a long run, so the
   * caller regularly adds them to its byte counts and then calls this.
   */
  forgetMessages(): void {
    this.received.fill(0)
    this.sent.fill(0)
  }

  /** Forwards a query on first receipt to all neighbours except its sender, up to `ttl` hops. */
  flood(origin: number, ttl: number): void {
    if (this.overlay.complete) this.floodComplete(origin, ttl)
    else this.floodRows(origin, ttl)
  }

  private floodRows(origin: number, ttl: number): void {
    const { queue, from, reached, up, received, sent, rows } = this
    const { begins, ends } = rows
    const { neighbour } = this.overlay
    // Counted in variables: a field of `this` would be written to memory with each message.
    let forwarded = 0
    let duplicates = 0
    let head = 0
    let tail = 1
    queue[0] = origin
    reached[origin >>> 5]! |= 1 << (origin & 31)
    for (let hop = 1; hop <= ttl && head < tail; hop++) {
      const level = tail
      while (head < level) {
        const count = Math.min(TOGETHER, level - head)
        rows.fetch(queue, head, count)
        for (let k = 0; k < count; k++, head++) {
          const back = head === 0 ? -1 : queue[from[head]!]!
          // Messages that this cluster sends.
          let told = 0
          for (let i = begins[k]!, end = ends[k]!; i < end; i++) {
            const other = neighbour[i]!
            if (other === back) continue
            told++
            // No super-peer of that cluster is up.
            if (up[other] === 0) continue
            received[other]!++
            const bit = 1 << (other & 31)
            const bits = reached[other >>> 5]!
            if ((bits & bit) !== 0) {
              duplicates++
              continue
            }
            reached[other >>> 5] = bits | bit
            from[tail] = head
            queue[tail++] = other
          }
          sent[queue[head]!]! += told
          forwarded += told
        }
      }
    }
    for (let i = 0; i < tail; i++) reached[queue[i]! >>> 5] = 0
    this.tail = tail
    this.forwarded += forwarded
    this.duplicates += duplicates
  }

  /** Full mesh: all others are one hop away; a second hop sends only duplicates, to all but the origin. */
  private floodComplete(origin: number, ttl: number): void {
    const { queue, from, up, received, sent } = this
    const others = this.overlay.clusters - 1
    // Clusters that are up, not counting the origin.
    let listening = -1
    for (let other = 0; other <= others; other++) if (up[other]! > 0) listening++
    // In the second hop each of them sends `told` messages, also to clusters that are down, and receives `heard`.
    const told = ttl > 1 ? others - 1 : 0
    const heard = ttl > 1 ? listening - 1 : 0
    let tail = 1
    queue[0] = origin
    for (let other = 0; other <= others; other++) {
      if (up[other] === 0 || other === origin) continue
      from[tail] = 0
      queue[tail++] = other
      received[other]! += 1 + heard
      sent[other]! += told
    }
    sent[origin]! += others
    this.tail = tail
    this.forwarded += others + listening * told
    this.duplicates += listening * heard
  }
}
