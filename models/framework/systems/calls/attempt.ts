/**
 * Calls with a time-out. A `TimedCaller`, such as a retry, makes one attempt at a time. Each attempt is a copy of the
 * job (an `AbandonableCall`), because the work downstream goes on after a time-out, as in most real systems, unless
 * `cancels` stops it.
 *
 * Fast path: under overload most attempts only wait in a queue until they time out. A station can *park* such an
 * attempt as a few numbers, and no object is made for it unless it is served. This changes no event;
 * `models/parts/station/shelf.test.ts` compares both paths.
 * Invariant: a caller has at most one open attempt, which is either an object or parked, and gets exactly one result
 * for it.
 * @module
 */
import { type Begun, type EndListener, Order, Procedure, type Simulation } from '../../../../engine/index.ts'
import type { Request } from './client-account.ts'
import { Job } from './job.ts'
import type { Failure, Outcome, Service } from './service.ts'

/** What is cancelled when a caller gives up: nothing, work that waits for a server, or all work. */
export const cancellations = ['nothing', 'queued', 'all'] as const
export type Cancels = (typeof cancellations)[number]

/** Whether a job refers to no object, so that it can be stored as numbers. */
export const isPlain = (job: Job): boolean =>
  job.served === undefined &&
  job.frame === undefined &&
  job.items === 1 &&
  job.payload === undefined &&
  job.tokens === undefined &&
  job.row === undefined &&
  job.machine === undefined

/**
 * Called when a caller abandons its call.
 * @param isLate whether a time-out is the reason
 */
type Watcher = (cancels: Cancels, isLate: boolean) => void

/** A call across a network, which tells the far side by a message that its caller has left. */
export interface CancelRelay {
  relay: Watcher
}

/** A job that tells of its abandonment. Only those that are watched have these fields, so that the others are no larger for them. */
export abstract class WatchedJob extends Job {
  declare private watchers: Watcher[] | undefined
  declare protected relays: CancelRelay[] | undefined

  get isWatched(): boolean {
    return this.watchers !== undefined
  }

  /** Registers a callback for its abandonment, by which a proxy learns of its caller's time-out or cancellation. */
  watch(watcher: Watcher): void {
    this.watchers = [...(this.watchers ?? []), watcher]
  }

  /** Whether a cancellation may take it out of a queue, or end its work. */
  get mayBeCancelled(): boolean {
    return true
  }

  /** Its cancellation has taken it out of a queue behind a network. The parts on the way are cancelled, and see no failure. */
  abstract withdraw(refusal: Failure): void

  relayTo(relay: CancelRelay): void {
    if (this.relays === undefined) this.relays = [relay]
    else this.relays.push(relay)
  }

  notify(cancels: Cancels, isLate: boolean): void {
    if (this.watchers !== undefined) for (const watcher of this.watchers) watcher(cancels, isLate)
    if (this.relays !== undefined) for (const one of this.relays) one.relay(cancels, isLate)
  }
}

/** A call that its caller may abandon before it ends. */
export abstract class AbandonableCall extends WatchedJob implements EndListener<Outcome> {
  protected readonly sim: Simulation
  readonly onLate: () => void
  /** The work downstream. */
  work: Begun<Outcome> | undefined = undefined

  /** @param onLate called if it succeeds after its caller has left (wasted work) */
  constructor(sim: Simulation, job: Job, attempt: number, onLate: () => void) {
    super(job.number, job.enteredAt)
    this.describeAs(job)
    this.attempt = attempt
    this.sim = sim
    this.onLate = onLate
  }

  /** Makes the call. */
  send(service: Service): void {
    this.work = this.sim.begin(service.call(this), this)
  }

  /** The job of its caller, if that has no more use for this call once the job is over: see `Crossing`. */
  get outer(): Job | undefined {
    return undefined
  }

  /** Passes the result to the caller, unless the call was abandoned. */
  protected abstract answer(outcome: Outcome): void

  ended(outcome: Outcome): void {
    if (this.isOver) {
      if (outcome === undefined) this.onLate()
      return
    }
    this.isOver = true
    this.answer(outcome)
  }

  /** No further work starts for it, but its caller still waits. */
  drop(): void {
    this.dropped = true
    for (const one of this.relays ?? []) one.relay('queued', false)
  }

  withdraw(refusal: Failure): void {
    this.work!.listener = undefined
    this.work!.cancel()
    this.ended(refusal)
  }

  /** @param isLate whether a time-out is the reason */
  abandon(cancels: Cancels, isLate = false): void {
    if (this.isOver) return
    this.notify(cancels, isLate)
    this.isOver = true
    if (cancels === 'all' || (cancels === 'queued' && this.waits)) {
      this.work!.listener = undefined
      this.work!.cancel()
    } else {
      this.dropped = cancels === 'queued'
      if (this.waits) this.work!.orphan?.()
    }
  }

  /** Its work has succeeded on the far side of a network before the cancellation arrived, and so was wasted. */
  succeededAnyway(): void {
    if (this.work === undefined || this.work.listener !== undefined) return
    this.work = undefined
    this.onLate()
  }

  /** Whether it is abandoned and can be stored as numbers: only its success is still counted, as wasted work. */
  get isOrphaned(): boolean {
    return this.isOver && isPlain(this)
  }
}

/** Whether a job tells of its abandonment: an `AbandonableCall`, or one that has crossed a network. */
export const isWatchable = (job: Job): job is Job & Pick<WatchedJob, 'watch'> => 'watch' in job

/** An abandoned call that was stored as numbers, rebuilt for its service. */
export class OrphanedCall extends Job implements EndListener<Outcome> {
  private readonly onLate: () => void

  constructor(number: number, enteredAt: number, onLate: () => void) {
    super(number, enteredAt)
    this.onLate = onLate
    this.isOver = true
  }

  ended(outcome: Outcome): void {
    if (outcome === undefined) this.onLate()
  }
}

/** What all callers of one part have in common. */
export interface CallContext {
  readonly sim: Simulation
  /** The failure that a caller gets on a time-out. */
  readonly late: Failure
  /** The work that a time-out cancels. */
  readonly cancels: Cancels
  /** Counts work that succeeds after its call was abandoned. */
  readonly onLate: () => void
}

/** Where a long queue keeps calls as numbers. */
export interface Parking {
  /** Index of the call that was parked last. */
  readonly newest: number
  /** The caller has abandoned the call, which stays in the queue. */
  orphan(index: number, caller: TimedCaller): void
  /** Turns the call into an object, by `unpark` of its caller, so that it can be cancelled. */
  takeOut(index: number): void
}

/** A service that can park a call, or pass it to one that can. */
export interface ParkingService extends Service {
  /** Chooses the service that gets the job, which must then go there. Returns itself if it does more than choose. */
  routeCall?(job: Job): ParkingService
  /**
   * Queues the present attempt of a caller.
   * @returns undefined if that has to be an ordinary call
   */
  parkCall?(caller: TimedCaller): Parking | undefined
  /**
   * Queues a request that nothing else refers to.
   * @returns false if that has to be an ordinary call
   */
  parkRequest?(request: Request): boolean
}

/** In place of the slot of a time-out that has expired while its host is paused. */
const held = -2

/** Makes calls with a time-out, one at a time. */
export abstract class TimedCaller<Host extends CallContext = CallContext> extends Procedure<Outcome> {
  readonly host: Host
  job: Job
  /** Attempts so far, the present one included. */
  attempts = 0
  /** The open attempt, if it is an object. */
  private attempt: Attempt | undefined = undefined
  /** Where the open attempt is, if it is parked. */
  private parking: Parking | undefined = undefined
  /** Its index there; -1 for a job that cannot be parked. */
  private parkedAt: number
  /** Slot of the time-out in the event list, -1 or `held`. A handle would be one more object. */
  private timeOut = -1
  /** The result of the attempt, until the event that delivers it; null at other times. */
  private outcome: Outcome | null = null

  constructor(host: Host, job: Job) {
    super()
    this.host = host
    this.job = job
    this.parkedAt = isPlain(job) ? 0 : -1
  }

  /**
   * Prefetches what the time-outs of some callers will read, which has left the processor's caches by then. Short loops overlap
   * the cache misses, and save an eighth of the time of an overloaded system.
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

  /** See `AbandonableCall`. */
  get outer(): Job | undefined {
    return undefined
  }

  /** Receives the result of an attempt, in a later event of the same instant. */
  protected abstract answered(outcome: Outcome): void

  /**
   * Makes an attempt.
   * @param deadline when it times out, from `sim.deadline`
   */
  protected callUntil(service: ParkingService, deadline: number): void {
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

  /** Creates the object of the parked attempt. */
  unpark(): AbandonableCall {
    this.parking = undefined
    this.attempt = new Attempt(this)
    return this.attempt
  }

  /** The attempt has ended before its time-out. */
  onResult(outcome: Outcome): void {
    this.endTimeOut()
    this.notify(outcome)
  }

  /** Handles its own events: the delivery of a result, a time-out, or else the end of a pause. */
  override arrive(): void {
    const { outcome } = this
    if (outcome !== null) {
      this.outcome = null
      if (!this.done) this.answered(outcome)
    } else if (this.timeOut >= 0) this.expire()
    else super.arrive()
  }

  private expire(): void {
    if (this.job.machine?.isPaused === true) return this.expireAfterPause()
    this.timeOut = -1
    this.abandon(this.host.cancels, true)
    this.notify(this.host.late)
  }

  /** A reply that has arrived earlier in the pause is handled first. */
  private expireAfterPause(): void {
    this.timeOut = held
    this.job.machine!.whenRunning(() => this.timeOut === held && this.expire())
  }

  /** Called when the caller itself is cancelled. */
  protected giveUp(): void {
    this.endTimeOut()
    this.abandon('all')
  }

  /** Cancels the attempt if it waits for a server; otherwise no further work will start for it. */
  protected drop(): void {
    if (this.parking !== undefined || this.attempt?.waits === true) {
      this.endTimeOut()
      this.abandon('queued')
      this.notify(this.host.late)
    } else this.attempt?.drop()
  }

  private abandon(cancels: Cancels, isLate = false): void {
    if (cancels === 'nothing') this.parking?.orphan(this.parkedAt, this)
    else this.parking?.takeOut(this.parkedAt)
    this.attempt?.abandon(cancels, isLate)
  }

  private notify(outcome: Outcome): void {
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
class Attempt extends AbandonableCall {
  /** Undefined once it is abandoned, so that wasted work does not keep the caller in memory. */
  private caller: TimedCaller | undefined

  constructor(caller: TimedCaller) {
    super(caller.host.sim, caller.job, caller.attempts, caller.host.onLate)
    this.caller = caller
  }

  override get outer(): Job | undefined {
    return this.caller?.outer
  }

  override get mayBeCancelled(): boolean {
    return this.caller !== undefined && (this.caller.host.cancels !== 'nothing' || this.caller.outer !== undefined)
  }

  override abandon(cancels: Cancels, isLate = false): void {
    this.caller = undefined
    super.abandon(cancels, isLate)
  }

  protected answer(outcome: Outcome): void {
    this.caller!.onResult(outcome)
  }
}

/** One call of a service, with a time-out: `const outcome = yield* new TimedCall(...).wait`. */
export class TimedCall extends TimedCaller {
  private readonly service: Service
  private readonly deadline: number

  /**
   * @param deadline until when it waits for the answer, from `sim.deadline`
   * @param before attempts of the job that have failed
   */
  constructor(host: CallContext, service: Service, job: Job, deadline: number, before = 0) {
    super(host, job)
    this.service = service
    this.deadline = deadline
    this.attempts = job.attempt + before
  }

  describe(): string {
    return `an answer of "${this.service.name}"`
  }

  protected start(): void {
    this.callUntil(this.service, this.deadline)
  }

  /** Never called: a single call does not pause. */
  protected resume(): void {}

  protected answered(outcome: Outcome): void {
    this.end(outcome)
  }
}
