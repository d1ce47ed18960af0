import { Baulked, Rejected, requireNumber, SimulationError } from '../errors.ts'
import { checkOptions } from '../options.ts'
import type { Counter } from '../monitor/counter.ts'
import type { Tally } from '../monitor/tally.ts'
import type { TimeWeighted } from '../monitor/time-weighted.ts'
import type { Simulation } from '../simulation.ts'
import type { FutureEventList } from '../time/event-list.ts'
import { Order } from '../time/order.ts'
import type { ClosingReport } from './closing-report.ts'
import type { Fifo, Shelf } from './disciplines/fifo.ts'
import { Fleet } from './fleet.ts'
import { QueueLimits } from './queue-limits.ts'
import { requestQueue, type RequestQueue } from './request-queue.ts'
import { ORDINARY, type Refusal, type Request, type Servers } from './request.ts'
import { resourceOptions, type ResourceOptions } from './resource-options.ts'
import { Schedule } from './schedule.ts'
import { Statistics } from './statistics.ts'
import { Users } from './users.ts'

const BY_DISCIPLINE = 'rejected the request (queue discipline)'

/** The internals of a resource: granting, queueing, rejecting and preempting requests. */
export abstract class Admission implements Servers {
  readonly sim: Simulation
  /** The event list of `sim`, whose clock is read directly, for speed. */
  private readonly events: FutureEventList
  readonly name: string
  /** Requests refused because of the limits of the queue. */
  readonly rejected: Counter
  /** Requests that baulked: they chose not to join the queue. */
  readonly baulked: Counter
  /** Requests that left the queue because their patience ran out. */
  readonly reneged: Counter
  /** Users that lost their servers. */
  readonly preempted: Counter
  private readonly statistics: Statistics | undefined
  /** Servers in use. */
  protected used = 0
  /** Number of servers; under slots the size of the last slot. */
  protected servers: number
  /** The most servers that may be in use after a grant: the capacity, but -1 between service slots. */
  private limit: number
  /** Whether the capacity may change; then a request larger than it is not an error. */
  protected variable: boolean
  private admissionDue = false
  /** The callback of its admission events, created once. */
  private admission: (() => void) | undefined = undefined
  /**
   * Whether it is in `sim.inspectable`. The simulation may drop an idle one; its next request lists it again.
   * @internal
   */
  isListed = true
  private readonly slotted: boolean
  private readonly preemptive: boolean
  /** Whether the queue is FIFO without limits, so that a request without options simply joins its end. */
  private readonly plain: boolean
  /** Whether the discipline is a custom one. Then every request passes through the queue, even if a server is free. */
  private readonly ownDiscipline: boolean
  protected readonly waiting: RequestQueue
  private readonly limits: QueueLimits
  protected readonly users: Users
  /** Whether the priority of a request has any effect. */
  protected readonly looksAtPriority: boolean
  /** The upper limit of the capacity: the number of `speeds`, if given. */
  private readonly mostServers: number

  constructor(sim: Simulation, options: ResourceOptions) {
    checkOptions('Resource', options, resourceOptions)
    const { name, speeds, capacity = speeds?.length, discipline = 'fifo', victim = 'last', slots } = options
    this.sim = sim
    this.events = sim.scheduler.events
    this.name = name
    this.waiting = requestQueue(discipline, {
      sim,
      name: `Resource "${name}"`,
      hasServer: () => this.used < this.limit,
      admit: () => this.admit(),
      drop: (request) => this.turnAway(request, 'dropped the request (queue discipline)'),
    })
    this.limits = new QueueLimits(this.waiting, options)
    this.preemptive = discipline === 'preemptive'
    this.plain = discipline === 'fifo' && !this.limits.present
    this.ownDiscipline = typeof discipline !== 'string'
    this.looksAtPriority =
      (discipline !== 'fifo' && discipline !== 'lifo') ||
      options.pushOut === true ||
      options.queuePriorities !== undefined
    this.users = speeds === undefined ? new Users(victim) : new Fleet(victim, speeds, `Resource "${name}"`)
    this.mostServers = speeds?.length ?? Infinity
    this.statistics = options.observe === false ? undefined : new Statistics(sim, name)
    this.rejected = sim.counter(`${name}.rejected`)
    this.baulked = sim.counter(`${name}.baulked`)
    this.reneged = sim.counter(`${name}.reneged`)
    this.preempted = sim.counter(`${name}.preempted`)
    this.variable = capacity instanceof Schedule || capacity === 0
    this.slotted = slots !== undefined
    this.servers = this.slotted
      ? 0
      : this.checkedCapacity(capacity instanceof Schedule ? capacity.at(sim.now) : capacity!)
    this.limit = this.slotted ? -1 : this.servers
    this.countStaff()
  }

  /**
   * Busy servers over time.
   * @throws SimulationError when the resource has `observe: false`, like the other statistics
   */
  get busy(): TimeWeighted {
    return this.observed().busy
  }

  /** Servers present, over time: the capacity, plus servers that are finishing their work after a cut. */
  get staffed(): TimeWeighted {
    return this.observed().staffed
  }

  /**
   * Time-average busy servers divided by time-average servers present, so it holds under a schedule too. NaN while
   * there have been no servers.
   */
  get utilisation(): number {
    return this.busy.averagedIntegral / this.staffed.averagedIntegral
  }

  /** Queue length over time. */
  get queue(): TimeWeighted {
    return this.observed().queue
  }

  /** Waiting time of granted requests, seconds; after a preemption a new wait begins. */
  get wait(): Tally {
    return this.observed().wait
  }

  /** @internal Implements `acquire`: grants the request or queues it. */
  enter(request: Request): void {
    if (!this.isListed) this.sim.inspected(this)
    request.since = this.events.now
    // A new request does not overtake waiting ones, even if it would fit, so none starves.
    if (this.couldTakeAtOnce(request) || (this.preemptive && this.takesByForce(request))) {
      this.statistics?.wait.record(0)
      this.users.append(request)
      this.setUsed(this.used + request.units)
      request.grant()
    } else if (this.plain && request.options === ORDINARY) {
      this.waiting.join(request, false)
      this.statistics?.queue.set(this.waiting.length)
    } else this.enterByRules(request)
  }

  /** Queues a request that has options, or whose queue has limits or is not FIFO. */
  private enterByRules(request: Request): void {
    if (this.ownDiscipline) return this.enterByOwnDiscipline(request)
    const refusal = this.refuseOrPushOut(request)
    if (refusal !== undefined) return request.denyEntry(refusal)
    request.queued()
    this.join(request)
    // A request of higher priority may fit where the previous head was too large.
    if (this.waiting.length > 1 && this.waiting.first() === request) this.admit()
  }

  private enterByOwnDiscipline(request: Request): void {
    const idle = this.waiting.length === 0 && this.used + request.units <= this.limit
    const refusal = idle ? undefined : this.refuseOrPushOut(request)
    if (refusal !== undefined) return request.denyEntry(refusal)
    if (this.waiting.join(request, idle) === false) return request.denyEntry(this.rejection(BY_DISCIPLINE))
    this.limits.occupy(request)
    request.queued()
    this.admit()
    // Recorded after `admit`, so that a request served at once does not count as queued.
    this.statistics?.queue.set(this.waiting.length)
  }

  /** @internal */
  enterGroup(request: Request): void {
    if (!this.isListed) this.sim.inspected(this)
    request.since = this.events.now
    const refusal = this.refuseOrPushOut(request)
    if (refusal === undefined) this.join(request)
    else request.denyEntry(refusal)
  }

  /** @internal */
  shelve(shelf: Shelf<Request>): void {
    this.waiting.shelve?.(shelf)
  }

  /**
   * @internal Counts a request that is about to go on the shelf of a FIFO queue.
   * @returns false if that is not possible
   */
  joinShelf(): boolean {
    if (!this.plain || !(this.waiting as Fifo<Request>).joinShelf()) return false
    this.statistics?.queue.set(this.waiting.length)
    return true
  }

  /** @internal */
  abandon(request: Request): void {
    this.dequeue(request, false)
    if (this.waiting.length > 0) this.admit()
  }

  /** @internal */
  leave(request: Request): void {
    const next = this.waiting.first()
    const { units } = request
    if (next !== undefined && next.units === units && next.group === undefined && this.used <= this.limit) {
      // The usual case under load: the servers pass directly to the next request, and the number in use is unchanged.
      this.waiting.leave(next, true)
      if (this.limits.present) this.limits.vacate(next)
      this.users.replace(request, next)
      this.statistics?.handedOver(next, this.used - units, this.waiting.length)
      next.grant()
      // A smaller request behind this one may fit too.
      if (this.used < this.limit) this.admit()
      return
    }
    this.users.remove(request)
    this.setUsed(this.used - request.units)
    if (this.waiting.length > 0) this.admit()
  }

  /** @internal */
  leaveInKernel(request: Request): void {
    this.users.remove(request)
    this.setUsed(this.used - request.units)
    if (this.waiting.length > 0) this.admitInKernel()
  }

  /** @internal */
  leaveInPart(request: Request, units: number): void {
    this.users.shrink(request, units)
    this.setUsed(this.used - units)
    if (this.waiting.length > 0) this.admit()
  }

  /** @internal */
  rank(request: Request, priority: number): void {
    if (this.waiting.rank === undefined) request.priority = priority
    else this.waiting.rank(request, priority)
    if (this.waiting.length > 0) this.admit()
  }

  /** @internal */
  unheard(request: Request): void {
    this.statistics?.wait.forgetBefore(this.users.grantedAfter(request))
  }

  /** @internal */
  get isIdle(): boolean {
    return this.used === 0 && this.waiting.length === 0
  }

  /** @internal Implements `sim.inspect`. */
  abstract inspect(report: ClosingReport, ended: boolean): void

  /** @internal */
  speedOf(request: Request): number {
    return this.users.speedOf(request)
  }

  /** @internal */
  comeBack(request: Request): void {
    request.since = this.events.now
    const refusal = this.limits.present ? this.applyLimits(request, true) : undefined
    if (refusal === undefined) this.join(request, true)
    else request.turnAway(refusal)
  }

  /** @internal */
  couldTakeAtOnce(request: Request): boolean {
    return this.waiting.length === 0 && this.used + request.units <= this.limit && !this.ownDiscipline
  }

  /** @internal */
  couldTake(request: Request): boolean {
    if (this.used + request.units > this.limit) return false
    const first = this.waiting.first()
    if (first === request) return true
    if (first === undefined || first.group === undefined) return false
    for (const ahead of this.waiting) {
      if (ahead === request) return true
      if (ahead.group === undefined) return false
    }
    return true
  }

  /** @internal */
  take(request: Request, queued: boolean): void {
    if (!this.isListed) this.sim.inspected(this)
    if (queued) this.dequeue(request, true)
    else request.since = this.events.now
    this.statistics?.waited(request)
    this.users.append(request)
    this.setUsed(this.used + request.units)
  }

  /** @internal Applies a scheduled change of capacity. Waiting requests are granted later in this instant. */
  changeCapacityInKernel(capacity: number): void {
    this.changeCapacity(capacity)
    this.admitInKernel()
  }

  /** @internal A slot with the given number of services begins now. */
  openSlot(size: number, capacitated: boolean): void {
    this.servers = this.checkedCapacity(size)
    if (capacitated) this.revokeExcess()
    this.countStaff()
    this.limit = capacitated ? size : this.used + size
    this.admitInKernel()
  }

  /** @internal */
  admit(): void {
    for (let next = this.waiting.first(); next !== undefined; next = this.waiting.first()) {
      if (next.group !== undefined) {
        if (next.group.take() || this.takeNextGroup()) continue
        return
      }
      const fits = this.used + next.units <= this.limit
      if (!fits && !(this.preemptive && this.canPreempt(next))) return
      this.dequeue(next, true)
      if (!fits) this.makeRoom(next)
      this.statistics?.wait.record(this.events.now - next.since)
      this.users.append(next)
      this.setUsed(this.used + next.units)
      next.grant()
    }
  }

  /** Serves the first group that can be served, among those ahead of every request for this resource alone. */
  private takeNextGroup(): boolean {
    for (const { group } of this.waiting) {
      if (group === undefined) return false
      if (group.take()) return true
    }
    return false
  }

  /** Like `admit`, but in an event of class `admission`: after all releases and capacity changes of this instant. */
  private admitInKernel(): void {
    if (this.admissionDue) return
    this.admissionDue = true
    this.sim.scheduler.tells()
    this.events.insertNow(Order.admission, (this.admission ??= this.admissionAction()))
  }

  private admissionAction(): () => void {
    return () => {
      this.admissionDue = false
      this.admit()
      if (this.slotted) this.limit = -1
    }
  }

  private join(request: Request, ahead = request.options.ahead): void {
    const joined = ahead === true ? this.waiting.rejoin(request) : this.waiting.join(request, false)
    if (joined === false) throw this.rejection(BY_DISCIPLINE)
    this.limits.occupy(request)
    this.statistics?.queue.set(this.waiting.length)
  }

  /** @param served false if the request is rejected or gives up */
  private dequeue(request: Request, served: boolean): void {
    this.waiting.leave(request, served)
    if (this.limits.present) this.limits.vacate(request)
    this.statistics?.queue.set(this.waiting.length)
  }

  private setUsed(used: number): void {
    this.used = used
    this.statistics?.busy.set(used)
    if (this.variable) this.countStaff()
  }

  private countStaff(): void {
    // A statistic cannot record Infinity.
    this.statistics?.staffed.set(Math.min(Number.MAX_VALUE, Math.max(this.servers, this.used)))
  }

  /** @throws SimulationError when the resource does not observe itself */
  protected observed(): Statistics {
    if (this.statistics !== undefined) return this.statistics
    throw new SimulationError(
      `Resource "${this.name}" keeps no statistics: create it without observe: false to read busy, queue or wait.`,
    )
  }

  protected get observes(): boolean {
    return this.statistics !== undefined
  }

  /**
   * Applies the queue limits and the request's `baulk` rule.
   * @returns the refusal, or undefined if it may join
   */
  private refuseOrPushOut(request: Request): Refusal | undefined {
    if (!this.limits.present && request.options.baulk === undefined) return undefined
    return this.applyLimits(request, request.options.ahead ?? false)
  }

  private applyLimits(request: Request, preempted: boolean): Refusal | undefined {
    const { waiting, limits } = this
    if (!preempted && request.options.baulk?.(waiting.length)) {
      this.baulked.increment()
      return new Baulked(`Resource "${this.name}"`, waiting.length)
    }
    const refusal = limits.refusal(request, preempted)
    if (refusal !== undefined) return this.rejection(refusal)
    for (const other of limits.pushedOutBy(request, preempted)) {
      this.turnAway(other, 'pushed the request out of its queue for one of higher priority')
    }
    return undefined
  }

  /** Counts a rejection, and makes its error. */
  private rejection(why: string): Rejected {
    this.rejected.increment()
    return new Rejected(`Resource "${this.name}"`, why)
  }

  /** Rejects a queued request. */
  private turnAway(request: Request, why: string): void {
    const error = this.rejection(why)
    if (request.group === undefined) {
      this.dequeue(request, false)
      request.turnAway(error)
    } else request.group.turnAway(error)
  }

  /**
   * Sets the number of servers, and preempts any excess if the discipline is preemptive. The caller then admits waiting
   * requests.
   */
  protected changeCapacity(capacity: number): void {
    if (this.slotted)
      throw new SimulationError(`Resource "${this.name}" serves in slots: their schedule sets its size.`)
    this.servers = this.limit = this.checkedCapacity(capacity)
    this.variable = true
    this.revokeExcess()
    this.countStaff()
  }

  private revokeExcess(): void {
    if (!this.preemptive) return
    while (this.used > this.servers) this.revoke(this.users.worst()!, undefined)
  }

  private canPreempt(request: Request): boolean {
    if (request.options.preempt === false || this.limit < 0) return false
    return this.limit - this.used + this.users.unitsWorseThan(request.priority) >= request.units
  }

  /** Preempts users of lower priority for a request that would be next; false if that is not possible. */
  private takesByForce(request: Request): boolean {
    if (!this.wouldBeNext(request) || !this.canPreempt(request)) return false
    this.makeRoom(request)
    return true
  }

  /** Whether a request that came now would be first. */
  private wouldBeNext({ priority, options: { ahead } }: Request): boolean {
    const first = this.waiting.first()
    return first === undefined || priority < first.priority || (ahead === true && priority === first.priority)
  }

  /** Preempts users of lower priority until the request fits. */
  private makeRoom(request: Request): void {
    while (this.used + request.units > this.limit) this.revoke(this.users.worst()!, request)
  }

  private revoke(user: Request, by: Request | undefined): void {
    this.users.remove(user)
    this.setUsed(this.used - user.units)
    this.preempted.increment()
    user.revoke(by)
  }

  private checkedCapacity(capacity: number): number {
    const { mostServers } = this
    if ((Number.isInteger(capacity) || capacity === Infinity) && capacity >= 0 && capacity <= mostServers)
      return capacity
    const expected =
      mostServers < Infinity ? `an integer from 0 to the ${mostServers} speeds` : 'an integer >= 0, or Infinity'
    requireNumber(false, `Resource "${this.name}"`, 'capacity', capacity, expected)
    return capacity
  }
}
