import { Order, Procedure, type Simulation } from '../../../engine/index.ts'
import { Job } from './job.ts'
import { type Cancels, isPlain, LeavableCall } from './leavable-call.ts'
import type { Failure, Outcome, Service } from './service.ts'

export { cancellations, type Cancels, LeavableCall, OrphanedCall } from './leavable-call.ts'

/** What all callers of one part have in common. */
export interface Calling {
  readonly sim: Simulation
  /** What a caller is told when the time is over. */
  readonly late: Failure
  /** What becomes of the work then. */
  readonly cancels: Cancels
  /** Is called when work ends well after its caller has left. */
  readonly onLate: () => void
}

/** Where a long queue keeps calls as numbers. */
export interface Parking {
  /** Index of the call that was parked last. */
  readonly newest: number
  /** The caller has left, and the work goes on. */
  orphan(index: number, caller: TimedCaller): void
  /** The call is needed as an object: its caller is told by `unpark`. */
  takeOut(index: number): void
}

/**
 * A service that can take a call without any object being made for it. Under overload most attempts only wait until their time is over: what
 * is made for them outlives the processor's caches, and costs more than all else that happens to them.
 */
export interface Parks extends Service {
  /** Whom it would pass the job on to; itself where it does more than that. The choice is made, so that the job has to go there. */
  routeCall?(job: Job): Parks
  /** Queues the present attempt of a caller. @returns undefined where that has to be a call like any other */
  parkCall?(caller: TimedCaller): Parking | undefined
}

/** Makes calls with a time-out, one at a time. */
export abstract class TimedCaller<Host extends Calling = Calling> extends Procedure<Outcome> {
  readonly host: Host
  readonly job: Job
  /** Attempts so far, the present one included. */
  attempts = 0
  /** The call that lasts is one of these two. */
  private attempt: Attempt | undefined = undefined
  private parking: Parking | undefined = undefined
  /** Index in its parking; -1 for a job of which more has to be kept than numbers. */
  private parkedAt: number
  /** Slot of the time-out, -1 without one: a handle would take as much as an object. */
  private timeOut = -1
  /** How the call has ended, until the event that tells of it; null at other times. */
  private outcome: Outcome | null = null

  constructor(host: Host, job: Job) {
    super()
    this.host = host
    this.job = job
    this.parkedAt = isPlain(job) ? 0 : -1
  }

  /**
   * Reads what the time-outs of some callers will need. A second after their calls none of that is in the processor's caches, and loops as short as
   * these fetch it for many callers at once: it saves an eighth of the time of an overloaded system.
   * @returns a number to keep, or the compiler would drop the reads
   */
  static readAhead(some: readonly unknown[], from: number, to: number): number {
    let sum = 0
    for (let i = from; i < to; i++) {
      const one = some[i]
      if (one instanceof TimedCaller) sum += one.attempts + one.timeOut
    }
    // The start, the middle and the end of each job.
    for (let i = from; i < to; i++) {
      const one = some[i]
      if (one instanceof TimedCaller) sum += (one.job instanceof Job ? 1 : 0) + one.job.key + one.job.enteredAt
    }
    return sum
  }

  get scheduler(): Simulation['scheduler'] {
    return this.host.sim.scheduler
  }

  /** Is told how a call has ended, in a later event of the instant. */
  protected abstract answered(outcome: Outcome): void

  /** Makes a call. @param deadline until when it waits, from `sim.deadline` */
  protected callUntil(service: Parks, deadline: number): void {
    const called = service.routeCall?.(this.job) ?? service
    const parking = this.parkedAt < 0 ? undefined : called.parkCall?.(this)
    if (parking === undefined) {
      this.attempt = new Attempt(this)
      this.attempt.send(called)
    } else {
      this.parking = parking
      this.parkedAt = parking.newest
    }
    if (deadline < Infinity) this.timeOut = this.scheduler.insertAt(deadline, this, Order.late)
  }

  /** Its call is parked no more. @returns the job that stands for it from now on */
  unpark(): LeavableCall {
    this.parking = undefined
    this.attempt = new Attempt(this)
    return this.attempt
  }

  /** Its call has ended in time. */
  hear(outcome: Outcome): void {
    this.endTimeOut()
    this.tell(outcome)
  }

  override arrive(): void {
    const { outcome } = this
    if (outcome !== null) {
      this.outcome = null
      if (!this.done) this.answered(outcome)
    } else if (this.timeOut >= 0) {
      this.timeOut = -1
      this.leave(this.host.cancels, true)
      this.tell(this.host.late)
    } else super.arrive()
  }

  protected giveUp(): void {
    this.endTimeOut()
    this.leave('all')
  }

  /** Cancels its call if that waits for a server, and otherwise lets no more work begin for it. */
  protected drop(): void {
    if (this.parking !== undefined || this.attempt?.waits === true) {
      this.endTimeOut()
      this.leave('queued')
      this.tell(this.host.late)
    } else if (this.attempt !== undefined) this.attempt.dropped = true
  }

  private leave(cancels: Cancels, isLate = false): void {
    if (cancels === 'nothing') this.parking?.orphan(this.parkedAt, this)
    else this.parking?.takeOut(this.parkedAt)
    this.attempt?.leave(cancels, isLate)
  }

  private tell(outcome: Outcome): void {
    this.attempt = this.parking = undefined
    this.outcome = outcome
    this.scheduler.insertNow(this)
  }

  private endTimeOut(): void {
    if (this.timeOut >= 0) this.scheduler.events.cancelSlot(this.timeOut)
    this.timeOut = -1
  }
}

/** One call of a caller with a time-out. */
class Attempt extends LeavableCall {
  /** Undefined once it has left, so that wasted work keeps no more than itself. */
  private caller: TimedCaller | undefined

  constructor(caller: TimedCaller) {
    super(caller.host.sim, caller.job, caller.attempts, caller.host.onLate)
    this.caller = caller
  }

  override leave(cancels: Cancels, isLate = false): void {
    this.caller = undefined
    super.leave(cancels, isLate)
  }

  protected answer(outcome: Outcome): void {
    this.caller!.hear(outcome)
  }
}
