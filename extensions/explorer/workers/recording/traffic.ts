import type { ProcessBody } from '../../../../engine/index.ts'
import type { System } from '../../../../models/framework/model/description.ts'
import { callsOf } from '../../../../models/framework/model/flat-calls.ts'
import type { Job } from '../../../../models/framework/systems/calls/job.ts'
import { poolOf } from '../../../../models/framework/systems/calls/seen.ts'
import { Occupied, type Outcome, type Service } from '../../../../models/framework/systems/calls/service.ts'
import { Delivery } from '../../../../models/parts/queue/delivery.ts'
import { withOwnFrame } from '../../../../models/framework/systems/calls/hops.ts'
import { intercept } from '../../../../models/framework/systems/calls/interceptors.ts'
import { Call, type CopyLog } from './copy-log.ts'
import { Rates } from './gauges.ts'
import type { WireRecording } from './recording.ts'

const kinds = ['calls', 'repeated', 'answers', 'failures', 'late'] as const

interface Wire {
  readonly from: string
  readonly to: string
  readonly rates: Rates<(typeof kinds)[number]>
  /** Whether each further call for one job is another attempt. */
  readonly repeats: boolean
  readonly isParallel: boolean
}

/**
 * Counts the calls on each wire (a pair of calling and called part) of a system. It wraps the `call` method of each
 * part, so runs that are not recorded have no overhead.
 */
export class Traffic {
  /** Calls that last, in all parts. */
  open = 0
  private readonly wires: readonly Wire[]
  /** Parts that a health check probes. */
  private readonly probed: ReadonlySet<unknown>
  /** The clients that have last begun a request, and whether it has yet to arrive. */
  private sender = ''
  private isSending = false

  constructor({ parts }: System) {
    this.probed = new Set(Object.values(parts).map((part) => part['watches']))
    this.wires = Object.entries(parts).flatMap(([from, part]) => {
      const calls = callsOf(part)
      const isSingle = calls.length === 1 && (calls[0]!.times ?? 1) === 1
      const repeats = part.part === 'balancer' || part.part === 'hedge' || (part.part === 'retry' && isSingle)
      const called = new Set(calls.map(({ to }) => to))
      return Array.from(called, (to) => ({ from, to, repeats, isParallel: !!part.together, rates: new Rates(kinds) }))
    })
  }

  /** A job does not say which clients have sent it, but they count it as `inside` just before they do. */
  followClients(part: string, seen: Occupied): void {
    Object.defineProperty(seen, 'inside', {
      get: () => Reflect.get(Occupied.prototype, 'inside', seen),
      set: (jobs: number) => {
        if (jobs > seen.inside) {
          this.sender = part
          this.isSending = true
        }
        Reflect.set(Occupied.prototype, 'inside', jobs, seen)
      },
    })
  }

  /** Follows the calls of one copy of a part. */
  follow(part: string, service: Service, log: CopyLog): void {
    const incoming = this.wires.filter(({ to }) => to === part)
    const isProbed = this.probed.has(part)
    intercept(service, 'observer', (inner) => (job) => {
      const caller = this.callerOf(job)
      const isProbe = isProbed && caller === undefined
      const from = caller?.part ?? this.sender
      const wire = isProbe ? undefined : (incoming.find((one) => one.from === from) ?? incoming[0])
      const call = new Call(part, wire?.isParallel === true ? withOwnFrame(job) : job, caller)
      if (caller !== undefined) {
        call.isRepeated =
          caller.isRepeated ||
          (wire?.repeats === true && caller.latest !== undefined) ||
          (job !== caller.job && job.attempt > 1)
        caller.latest = call
      }
      return this.pass(call, inner, wire, log)
    })
  }

  private callerOf(job: Job): Call | undefined {
    const frame = job.frame as Call | undefined
    // A delivery begins with the frame of whoever sent the message.
    if (job instanceof Delivery && !(frame?.job instanceof Delivery && frame.job.message === job.message))
      return this.origin(job.sender.name, job)
    if (!this.isSending) return frame
    this.isSending = false
    return frame ?? (job.frame = this.origin(this.sender, job))
  }

  /** Stands for the part at which a job begins. */
  private origin(name: string, job: Job): Call {
    const call = new Call(poolOf(name), job)
    call.isOpen = false
    call.isRepeated = job.attempt > 1
    return call
  }

  private *pass(call: Call, inner: Service['call'], wire: Wire | undefined, log: CopyLog): ProcessBody<Outcome> {
    const { job } = call
    const before = job.frame
    const counts = wire?.rates.now
    if (counts !== undefined) {
      counts.calls++
      if (call.isRepeated) counts.repeated++
    }
    log.enter(call)
    this.open++
    job.frame = call
    /** Undefined on success. It stays null if the call is cancelled, which counts as a failure. */
    let outcome: Outcome | null = null
    try {
      return (outcome = yield* inner(job))
    } finally {
      job.frame = before
      this.open--
      log.leave(call, outcome !== undefined)
      if (counts !== undefined) counts[outcome !== undefined ? 'failures' : call.isAbandoned ? 'late' : 'answers']++
      call.isOpen = false
    }
  }

  /**
   * Ends an interval.
   * @param length s
   */
  close(length: number): void {
    for (const { rates } of this.wires) rates.close(length)
  }

  get recording(): WireRecording[] {
    return this.wires.map(({ from, to, rates }) => ({ from, to, ...rates.series }))
  }
}
