import { withOwnFrame } from '../../../../models/framework/systems/calls/hops.ts'
import { Delivery } from '../../../../models/parts/queue/delivery.ts'
import type { Frame, Job } from '../../../../models/framework/systems/calls/job.ts'
import { zoneOf } from '../../../../models/framework/systems/parts/zones.ts'
import { Rates, type Slots, slotsOf } from './gauges.ts'
import type { CopyRecording } from './recording.ts'

/**
 * A call of a part, for as long as it lasts or the calls that it has made do. While it is open, it is stored in
 * `job.frame`, like a stack frame, so that nested calls can find their caller.
 */
export class Call implements Frame {
  /** Required by `Frame`; a recording does not use it. */
  waited = 0
  readonly part: string
  readonly job: Job
  readonly caller: Call | undefined
  /** Whether it is a further attempt (a retry or a hedge), or is made on behalf of one. Set by traffic.ts. */
  isRepeated = false
  /** Whether the call is still in progress. Like `latest`, it is set by traffic.ts. */
  isOpen = true
  /** Its place among the calls inside its copy. */
  index = 0
  /** The last call that it has made. */
  latest: Call | undefined = undefined

  constructor(part: string, job: Job, caller?: Call) {
    this.part = part
    this.job = job
    this.caller = caller
  }

  branch<T>(job: Job, call: (job: Job) => T): T {
    return call(withOwnFrame(job))
  }

  /** Whether nobody waits for its answer any more, here or further upstream. */
  get isAbandoned(): boolean {
    const { job, caller } = this
    // The sender of a message had its answer when the queue accepted it.
    if (job instanceof Delivery) return job.isLate
    return job.isOver || (caller !== undefined && caller.isOpen && caller.isAbandoned)
  }

  /** Whether it waits for a call that it has made. */
  get isAway(): boolean {
    const { latest } = this
    // A call under another job, such as an attempt or a parallel call, stops counting once that job is over.
    return latest !== undefined && latest.isOpen && (latest.job === this.job || !latest.job.isOver)
  }
}

const kinds = ['present', 'servers', 'busy', 'wasted', 'batch', 'queue', 'calls', 'ended', 'failed'] as const

/** Kinds of part that have no servers, but in which a call counts as queued unless it waits for a call of its own. */
const holdBack = new Set(['balancer', 'rate-limiter', 'retry', 'cache'])

/** The mean number of calls that a sample may scan: a longer queue is scanned less often. */
const perSample = 2000

/** What one copy of a part does, interval by interval. */
export class CopyLog extends Rates<(typeof kinds)[number]> {
  /** The instance of the part, by which the recorder checks whether this copy is still present. */
  readonly copy: object
  /** The calls inside it. */
  private readonly open: Call[] = []
  private readonly number: number
  private readonly slots: Slots | undefined
  private readonly holdsBack: boolean
  /** Whether a job keeps its server while it calls another part. */
  private readonly holds: boolean
  /** Calls that were seen on a server in this interval, and the abandoned ones among them. */
  private served = 0
  private abandoned = 0
  /** The result of the last scan of the open calls (`look`); `age` counts the samples since. */
  private found = { served: 0, abandoned: 0, waiting: 0 }
  private age = 0

  /** @param past intervals that are over */
  constructor(copy: object, kind: string, number: number, past: number) {
    super(kinds, past)
    this.copy = copy
    this.number = number
    this.slots = slotsOf(copy, kind)
    this.holdsBack = holdBack.has(kind)
    this.holds = !('holds' in copy) || copy.holds === true
  }

  enter(call: Call): void {
    this.now.calls++
    call.index = this.open.push(call) - 1
  }

  leave(call: Call, hasFailed: boolean): void {
    this.now.ended++
    if (hasFailed) this.now.failed++
    const last = this.open.pop()!
    if (last === call) return
    last.index = call.index
    this.open[call.index] = last
  }

  /**
   * Samples what no statistic of the part keeps.
   * @param elapsed since the last sample, s
   */
  sample(elapsed: number, isPresent: boolean): void {
    if (isPresent) this.now.present += elapsed
    if (++this.age * perSample >= this.open.length) this.look()
    this.served += this.found.served
    this.abandoned += this.found.abandoned
    this.now.queue += this.found.waiting * elapsed
  }

  private look(): void {
    const found = { served: 0, abandoned: 0, waiting: 0 }
    if (this.slots !== undefined) {
      for (const call of this.open) {
        if (call.isAway ? !this.holds : call.job.waits) continue
        found.served++
        if (call.isAbandoned) found.abandoned++
      }
    } else if (this.holdsBack) for (const call of this.open) if (!call.isAway) found.waiting++
    this.found = found
    this.age = 0
  }

  override close(length: number): void {
    const { now, slots } = this
    if (slots !== undefined) {
      now.servers = slots.servers(length)
      now.busy = slots.busy(length)
      now.batch = slots.batch?.(length) ?? 0
      now.queue = slots.queue(length)
      now.wasted = this.served === 0 ? 0 : (now.busy * this.abandoned) / this.served
    }
    this.served = this.abandoned = 0
    super.close(length)
  }

  get recording(): CopyRecording {
    const zone = zoneOf(this.copy)
    return { number: this.number, ...(zone !== undefined && { zone }), ...this.series }
  }
}
