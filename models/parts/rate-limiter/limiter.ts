import { later, type Once, type ProcessBody, type Simulation, type TimeWeighted } from '../../../engine/index.ts'
import { calledBy } from '../../framework/systems/calls/calls.ts'
import { readByClass } from '../../framework/systems/parts/classes.ts'
import type { Job } from '../../framework/systems/calls/job.ts'
import { type PartOptions, readOptions } from '../../framework/systems/parts/options.ts'
import type { Connections } from '../../framework/systems/parts/part.ts'
import { Contribution, poolOf } from '../../framework/systems/calls/seen.ts'
import { answer, failure, type Failure, type Outcome, type Service } from '../../framework/systems/calls/service.ts'
import { usable } from '../../algorithms/shedding/usable.ts'
import { WaitingCalls } from '../../algorithms/queue/waiting-calls.ts'
import { concurrencyLimit, type ConcurrencyLimit } from './concurrency.ts'
import { type Limit, limitOf, PerKey } from './limits.ts'
import { check, parameters, type Settings } from './parameters.ts'
import { QuotaGate } from './quota-gate.ts'
import { quotaParameters } from './quota.ts'
import { observe, type Seen } from './seen.ts'
import { toDigits } from '../../framework/values/numbers.ts'

/** The limits of a class of requests: its own, or those shared with the other classes. */
interface Limits {
  readonly rates: PerKey<Limit>
  /** Undefined except under the quota policy. */
  readonly quota: QuotaGate<Callers> | undefined
}

/** The calls of one class of requests, or those without a class. */
interface Callers extends Limits {
  readonly p: Settings
  readonly seen: Seen | undefined
  /** How long they wait for a permit, s. */
  readonly wait: number
  /** The calls in flight, under a concurrency limit. */
  out: number
}

/** A class that sets one of these has a rate limit of its own. */
export const ofRate = ['rate', 'burst', 'period', ...Object.values(quotaParameters)] as const

/** `wait` does not apply to a leaky bucket, which sets its own delays, nor to calls that are shed at once. */
function callersOf(p: Settings, { rates, quota }: Limits, seen?: Seen): Callers {
  return { p, rates, quota, seen, wait: p.policy === 'leaky-bucket' || p.shedAbove < 1 ? 0 : p.wait, out: 0 }
}

/** Rejects calls above a given rate. */
export class RateLimiter implements Service {
  readonly name: string
  readonly seen: Seen
  readonly sim: Simulation
  readonly next: Service
  /** Calls waiting for a permit. */
  waiting = 0
  private readonly defaultCallers: Callers
  private readonly classes: ReadonlyMap<string, Callers> | undefined
  /** Undefined under a policy that limits the rate. */
  private readonly concurrency: ConcurrencyLimit | undefined
  /** The concurrency limit over time; undefined also once the limiter has been removed. */
  private level: TimeWeighted | undefined
  /** To the numbers of copies and of quotas. */
  private readonly contributions: Contribution[]
  /** The waiting calls of each limit, under the priority discipline. */
  private readonly permitQueues: WeakMap<Limit, PermitQueue> | undefined
  private readonly limited: Failure
  /** Admitted calls in flight, under a concurrency limit. */
  private out = 0

  constructor(sim: Simulation, options: PartOptions<typeof parameters> & Connections) {
    const { name, byClass = {} } = options
    const p = readOptions(name, parameters, options, check)
    this.name = name
    this.sim = sim
    this.next = calledBy(sim, options)
    this.limited = { ...failure(name, 'limited'), ...(p.status === '503' && { status: 503 }) }
    this.seen = observe(sim, name)
    this.contributions = [new Contribution(this.seen.present, 1)]
    const limitsOf = (own: Settings): Limits => {
      const quota = own.policy === 'quota' ? new QuotaGate<Callers>(this, own, this.seen.quota()) : undefined
      if (quota !== undefined && !own.perKey) this.contributions.push(new Contribution(this.seen.quota().quotas, 1))
      return { rates: new PerKey(own.perKey, () => limitOf(own)), quota }
    }
    this.defaultCallers = callersOf(p, limitsOf(p))
    const classes = readByClass(parameters, options, check)
    const ofClass = ([one, classValues]: [string, Settings]): [string, Callers] => {
      const limits = ofRate.some((key) => key in (byClass[one] ?? {})) ? limitsOf(classValues) : this.defaultCallers
      return [one, callersOf(classValues, limits, observe(sim, `${poolOf(name)}.${one}`))]
    }
    this.classes = classes && new Map(Array.from(classes, ofClass))
    this.permitQueues = p.discipline === 'priority' ? new WeakMap() : undefined
    this.concurrency = concurrencyLimit(p)
    this.level = this.concurrency && sim.timeWeighted(`${name}.limit`, this.concurrency.limit)
    if (this.level !== undefined) this.seen.limits.push(this.level)
  }

  get inside(): number {
    return this.waiting + this.next.inside
  }

  /** Leaves its limits out of the metrics of its pool, when this copy is removed. */
  retire(): void {
    for (const contribution of this.contributions) contribution.withdraw()
    this.level?.set(0)
    this.level = undefined
  }

  /** The metrics of one class of requests. */
  seenOf(name: string): Seen | undefined {
    return this.classes?.get(name)?.seen
  }

  call(job: Job): ProcessBody<Outcome> {
    const { concurrency } = this
    const callers = this.classes?.get(job.kind) ?? this.defaultCallers
    const { shedAbove, guaranteed } = callers.p
    this.seen.made.increment()
    callers.seen?.made.increment()
    if (callers.quota !== undefined) return callers.quota.call(job, callers)
    if (concurrency !== undefined) {
      const { limit } = concurrency
      const isAdmitted = this.out < usable(limit, shedAbove) || callers.out < guaranteed * limit - 1e-9
      return isAdmitted ? this.callAndMeasure(job, callers, concurrency) : answer(this.refuse(callers))
    }
    const { now } = this.sim
    const limit = callers.rates.of(job.key, now)
    const passesAt = limit.admit(now, callers.wait, shedAbove)
    const isShed = passesAt === undefined && shedAbove < 1
    if (this.permitQueues !== undefined && passesAt !== now && !isShed)
      return this.waitByPriority(job, callers, limit, passesAt)
    if (passesAt === undefined) {
      // As in Resilience4j, a call that will get no permit in time still waits for all of `wait` before it fails.
      const refusal = this.refuseAt(now + callers.wait, callers, limit)
      return callers.wait === 0 ? answer(refusal) : this.holdBack(job, later(now, callers.wait), refusal)
    }
    this.pass(callers, passesAt - now)
    return passesAt === now ? this.next.call(job) : this.holdBack(job, passesAt)
  }

  /**
   * Delays a call until a time, s.
   * @param refusal returned after the delay, in place of calling the next service
   */
  private *holdBack(job: Job, until: number, refusal?: Failure): ProcessBody<Outcome> {
    const since = this.sim.now
    this.waiting++
    try {
      yield* this.sim.until(until)
      if (job.frame !== undefined) job.frame.waited += until - since
    } finally {
      this.waiting--
    }
    return refusal ?? (yield* this.next.call(job))
  }

  /**
   * Waits by priority.
   * @param reserved the time of the permit that the call has reserved, if any, s
   */
  private *waitByPriority(
    job: Job,
    callers: Callers,
    limit: Limit,
    reserved: number | undefined,
  ): ProcessBody<Outcome> {
    const since = this.sim.now
    const queue = this.permitQueues!.get(limit) ?? new PermitQueue(this.sim)
    this.permitQueues!.set(limit, queue)
    const isLeaky = callers.p.policy === 'leaky-bucket'
    // A call without a permit of its own may still get that of a less urgent one.
    if (reserved !== undefined) queue.reserve(reserved)
    else if (isLeaky ? !queue.displace(job.priority) : callers.wait === 0) return this.refuseAt(since, callers, limit)
    this.waiting++
    try {
      const hasPermit = yield* queue.wait(job.priority, isLeaky ? Infinity : callers.wait)
      if (job.frame !== undefined) job.frame.waited += this.sim.now - since
      if (!hasPermit) return this.refuseAt(this.sim.now, callers, limit)
    } finally {
      this.waiting--
    }
    this.pass(callers, this.sim.now - since)
    return yield* this.next.call(job)
  }

  private *callAndMeasure(job: Job, callers: Callers, concurrency: ConcurrencyLimit): ProcessBody<Outcome> {
    const { sim, seen } = this
    const { policy, target } = callers.p
    const sent = sim.now
    const inTime = sim.deadline(target)
    this.pass(callers, 0)
    const outThen = ++this.out
    callers.out++
    try {
      const outcome = yield* this.next.call(job)
      const isLate = outcome !== undefined || sim.now > inTime
      concurrency.learn({ sent, now: sim.now, isLate, outThen, out: this.out })
      if (concurrency.limit !== this.level?.level) this.level?.set(concurrency.limit)
      if (policy === 'adaptive') {
        seen.answers.increment()
        if (isLate) seen.late.increment()
      }
      return outcome
    } finally {
      this.out--
      callers.out--
    }
  }

  /** Counts a call that passes after this wait, s. */
  pass({ seen }: Callers, wait: number): void {
    this.seen.through.increment()
    this.seen.wait.record(wait)
    seen?.through.increment()
    seen?.wait.record(wait)
  }

  /**
   * Counts a rejected call.
   * @param due time until it would pass, s; Infinity if never, or if that is unknown
   */
  refuse({ p, seen }: Callers, due = Infinity): Failure {
    this.seen.turnedAway.increment()
    seen?.turnedAway.increment()
    if (!p.retryAfter || due === Infinity) return this.limited
    // The tolerance keeps a rounding error from adding a step.
    const steps = Math.max(1, Math.ceil((due - 5e-10) / p.retryAfterStep))
    return { ...this.limited, retryAfter: toDigits(steps * p.retryAfterStep, 15) }
  }

  /** @param time when the caller receives the rejection, s */
  private refuseAt(time: number, callers: Callers, limit: Limit): Failure {
    return this.refuse(callers, callers.p.retryAfter ? limit.freeAt(callers.p.shedAbove) - time : Infinity)
  }
}

/** The calls that wait for the permits of one limit: each permit goes to the most urgent call, whichever has reserved it. */
class PermitQueue {
  private readonly sim: Simulation
  private readonly waiting = new WaitingCalls<Once<boolean>>()

  constructor(sim: Simulation) {
    this.sim = sim
  }

  /** Hands out a permit at this time, s. */
  reserve(time: number): void {
    this.sim.scheduleAt(time, () => this.end(this.waiting.next(), true))
  }

  /**
   * Rejects the least urgent call, so that one of this priority can wait in its place.
   * @returns false if none is less urgent
   */
  displace(priority: number): boolean {
    const displaced = this.waiting.displacedBy(priority)
    this.end(displaced, false)
    return displaced !== undefined
  }

  /**
   * @param patience maximum wait, s
   * @returns whether the call has got a permit
   */
  *wait(priority: number, patience: number): ProcessBody<boolean> {
    const { sim, waiting } = this
    const turn = sim.once<boolean>('a permit')
    waiting.add(turn, priority)
    const timeOut = patience < Infinity ? sim.timeOut(patience, () => this.end(turn, false)) : undefined
    try {
      return yield* turn
    } finally {
      waiting.remove(turn)
      if (timeOut !== undefined) sim.cancel(timeOut)
    }
  }

  private end(turn: Once<boolean> | undefined, hasPermit: boolean): void {
    if (turn === undefined || turn.triggered) return
    this.waiting.remove(turn)
    turn.succeed(hasPermit)
  }
}
