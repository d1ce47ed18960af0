import { requirePositive } from '../../../errors.ts'
import type { Linked } from '../../../resource/disciplines/fifo.ts'
import type { Queued, QueueDiscipline, QueueOwner } from '../../../resource/queue-discipline.ts'
import type { QueueLimits } from '../require.ts'
import { DropTail } from './drop-tail.ts'

/** Controlled delay. */
export interface CoDelOptions extends QueueLimits {
  kind: 'codel'
  /** Wait that is acceptable as a standing one, seconds, > 0; default 0.005. */
  target?: number
  /** How long waits must stay above the target before a packet is dropped, seconds, > 0; default 0.1. */
  interval?: number
}

/**
 * Drops from the head of the queue once all packets have waited longer than `target` for an `interval`, then more and
 * more often until the wait is short. Beyond `packets` or `bytes` it drops at the tail as well.
 * @source K. Nichols, V. Jacobson, A. McGregor and J. Iyengar, "Controlled Delay Active Queue Management", RFC 8289
 *   (2018), section 5
 */
export class CoDel<Item extends Queued & Linked> extends DropTail<Item> {
  private readonly owner: QueueOwner
  private readonly target: number
  private readonly interval: number
  /** When waits will have been above target for an interval, seconds; Infinity while they are below. */
  private firstAbove = Infinity
  private dropping = false
  /** The variables of RFC 8289: time of the next drop, and the drop count now and when dropping last began. */
  private dropNext = 0
  private count = 0
  private lastCount = 0
  /** Size of the largest packet so far; it stands in for the MTU. */
  private largest = 0

  constructor(options: CoDelOptions, owner: QueueOwner) {
    const { target = 0.005, interval = 0.1 } = options
    requirePositive(owner.name, 'queue.target', target, 'number of seconds')
    requirePositive(owner.name, 'queue.interval', interval, 'number of seconds')
    super(options, owner.name)
    this.owner = owner
    this.target = target
    this.interval = interval
  }

  override join(item: Item, now: number, idle: boolean): boolean {
    if (!super.join(item, now, idle)) return false
    if (item.size > this.largest) this.largest = item.size
    return true
  }

  override first(now: number): Item | undefined {
    let late = this.isLate(now)
    if (this.dropping) {
      if (!late) this.dropping = false
      while (this.dropping && now >= this.dropNext) {
        this.owner.drop(this.oldest!)
        this.count++
        late = this.isLate(now)
        if (late) this.dropNext = this.after(this.dropNext)
        else this.dropping = false
      }
    } else if (late) {
      this.owner.drop(this.oldest!)
      this.isLate(now)
      this.startDropping(now)
    }
    return this.oldest
  }

  /** Whether waits have been above target for an interval, and that of the first is. */
  private isLate(now: number): boolean {
    const { oldest } = this
    // One packet's worth of queue behind it is no standing queue, however slow the link.
    if (oldest === undefined || now - oldest.since < this.target || this.bytes - oldest.size <= this.largest) {
      this.firstAbove = Infinity
      return false
    }
    if (this.firstAbove === Infinity) this.firstAbove = now + this.interval
    return now >= this.firstAbove
  }

  private startDropping(now: number): void {
    this.dropping = true
    // Within 16 intervals of the last dropping state (RFC 8289), resume near the drop rate that was enough then.
    const delta = this.count - this.lastCount
    this.count = delta > 1 && now - this.dropNext < 16 * this.interval ? delta : 1
    this.dropNext = this.after(now)
    this.lastCount = this.count
  }

  private after(time: number): number {
    return time + this.interval / Math.sqrt(this.count)
  }
}

/**
 * CoDel (RFC 8289) as the queue discipline of a resource; a dropped request throws `Rejected`.
 *
 * @example
 * new Resource(sim, { name: 'desk', capacity: 1, discipline: (owner) => controlledDelay(owner, 0.005, 0.1) })
 * @param target wait that is acceptable as a standing one, seconds, > 0
 * @param interval how long waits must stay above the target before a request is dropped, seconds, > 0
 */
export function controlledDelay(owner: QueueOwner, target: number, interval: number): QueueDiscipline {
  return new CoDel({ kind: 'codel', target, interval }, owner)
}
