import type { Call } from './call.ts'
import { type Slots, slotsOf } from './gauges.ts'
import { Rates } from './rates.ts'
import type { CopyRecording } from './recording.ts'

const kinds = ['present', 'servers', 'busy', 'wasted', 'queue', 'calls', 'ended', 'failed'] as const

/** Kinds without slots in which a call that has made no other is waiting. */
const holdBack = new Set(['balancer', 'rate-limiter', 'retry', 'cache'])

/** What one copy of a part does, interval by interval. */
export class CopyLog extends Rates<(typeof kinds)[number]> {
  /** The calls inside it. */
  readonly open = new Set<Call>()
  readonly copy: object
  private readonly number: number
  private readonly slots: Slots | undefined
  private readonly holdsBack: boolean
  /** Whether a job keeps its server while it calls another part. */
  private readonly holds: boolean
  /** Calls that were seen on a server in this interval, and the abandoned ones among them. */
  private served = 0
  private abandoned = 0

  /** @param past intervals that are over */
  constructor(copy: object, kind: string, number: number, past: number) {
    super(kinds, past)
    this.copy = copy
    this.number = number
    this.slots = slotsOf(copy)
    this.holdsBack = holdBack.has(kind)
    this.holds = !('holds' in copy) || copy.holds === true
  }

  /** Samples what no statistic of the part keeps. @param elapsed since the last sample, s */
  sample(elapsed: number, isPresent: boolean): void {
    if (isPresent) this.now.present += elapsed
    if (this.slots !== undefined) {
      for (const call of this.open) {
        if (call.isAway ? !this.holds : call.job.waits) continue
        this.served++
        if (call.isAbandoned) this.abandoned++
      }
    } else if (this.holdsBack) for (const call of this.open) if (!call.isAway) this.now.queue += elapsed
  }

  override close(length: number): void {
    const { now, slots } = this
    if (slots !== undefined) {
      now.servers = slots.servers(length)
      now.busy = slots.busy(length)
      now.queue = slots.queue(length)
      now.wasted = this.served === 0 ? 0 : (now.busy * this.abandoned) / this.served
    }
    this.served = this.abandoned = 0
    super.close(length)
  }

  get recording(): CopyRecording {
    return { number: this.number, ...this.series }
  }
}
