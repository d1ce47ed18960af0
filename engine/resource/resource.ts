/**
 * What processes compete for. A `Resource` is a number of servers with a queue. This file has its public methods, and
 * `admission.ts` decides who is granted a server, queued, rejected or preempted. A `Request` (`request.ts`) waits in a
 * queue of `disciplines/`, and is listed in `users.ts` while it holds servers. `service.ts`, `stint.ts` and
 * `customers.ts` join the wait and the work in one object, for speed. `trying.ts` has the forms that return a refusal.
 *
 * Other resources have a file each: `store.ts`, `container.ts`, `batch.ts`, `locks.ts` and `processor-sharing.ts`.
 * `seize.ts` takes several at once. `closing-report.ts` and `deadlock.ts` report what is wrong at the end of a run.
 *
 * Invariant: the servers in use are those that the users hold. Links and other shared capacities are in `../network`.
 * @module
 */
import { SimulationError } from '../errors.ts'
import { checkOptions, type OptionNames, warnOfNoEffect } from '../options.ts'
import type { Waitable } from '../process/waitable.ts'
import type { Simulation } from '../simulation.ts'
import { Order } from '../time/order.ts'
import { Admission } from './admission.ts'
import { CallbackRequest, Callbacks, type RequestOptions } from './callback-request.ts'
import { type ClosingReport, reportUsers, reportWaits } from './closing-report.ts'
import { LevelWaits } from './level-waits.ts'
import { acquireOptions, type AcquireOptions, type Lease, ORDINARY, Request, type ServerRequest } from './request.ts'
import type { ResourceOptions } from './resource-options.ts'
import { Schedule } from './schedule.ts'
import { type Served, type ServeOptions, Service, type Visit } from './service.ts'
import { type Trying, TryingRequest, TryingService } from './trying.ts'

const requestOptions: OptionNames<RequestOptions> = { ...acquireOptions, onRefused: true, onPreempted: true }
const serveOptions: OptionNames<ServeOptions> = { ...acquireOptions, onPreemption: true }

/**
 * Identical servers with a queue. It records busy servers and queue length over time, the waiting time of each granted
 * request (0 if granted at once), and the numbers rejected, baulked, reneged and preempted. With `observe: false` it
 * keeps only the counts.
 */
export class Resource extends Admission {
  private readonly callbacks = new Callbacks()
  private lengthWaits: LevelWaits | undefined = undefined

  constructor(sim: Simulation, options: ResourceOptions) {
    super(sim, options)
    const { capacity, slots, capacitated = false } = options
    if (slots !== undefined) followSchedule(sim, slots, (size) => this.openSlot(size, capacitated))
    else if (capacity instanceof Schedule) followSchedule(sim, capacity, (value) => this.changeCapacityInKernel(value))
    sim.inspected(this)
  }

  /** Number of servers; under slots the size of the last slot. */
  get capacity(): number {
    return this.servers
  }

  /** Servers in use; more than the capacity while users finish after a cut. */
  get inUse(): number {
    return this.used
  }

  /** Number of waiting requests. */
  get queueLength(): number {
    return this.waiting.length
  }

  /** The waiting requests, in order of service: for the conditions and reports of a model. */
  waitingRequests(): readonly {
    readonly process: string
    readonly priority: number
    readonly units: number
    readonly since: number
  }[] {
    return Array.from(this.waiting, ({ holder, priority, units, since }) => ({
      process: holder,
      priority,
      units,
      since,
    }))
  }

  /** The current holders, in order of grant. */
  holders(): readonly { readonly process: string; readonly units: number; readonly since: number }[] {
    return Array.from(this.users, ({ holder, units, since }) => ({ process: holder, units, since }))
  }

  /** @internal The requests that hold servers, in order of grant. */
  get granted(): Iterable<Request> {
    return this.users
  }

  /**
   * Changes the number of servers. After a cut, users in excess finish; under the discipline `preemptive` they lose
   * their servers at once, lowest priority first.
   */
  setCapacity(capacity: number): void {
    this.changeCapacity(capacity)
    this.admit()
  }

  /**
   * Requests servers: `using lease = yield* resource.acquire()`. Throws `Rejected` there if the queue is full, and
   * `Reneged` if the patience runs out.
   * @throws SimulationError when more units are asked for than the resource has
   */
  acquire(options: AcquireOptions = ORDINARY): ServerRequest {
    if (options !== ORDINARY) this.checkRequest('acquire', options, acquireOptions)
    return new Request(this, options)
  }

  /**
   * Like `acquire`, but the wait returns undefined, later in the same instant, where that throws: the request baulks, is
   * rejected or reneges. A lease that is preempted later still throws `Preempted`.
   *
   * @example
   * using lease = yield* desk.tryAcquire({ patience: 3 })
   * if (lease === undefined) return
   */
  tryAcquire(options: AcquireOptions = ORDINARY): Trying<ServerRequest> {
    if (options !== ORDINARY) this.checkRequest('tryAcquire', options, acquireOptions)
    return new TryingRequest(this, options) as Trying<ServerRequest>
  }

  /**
   * Like `acquire`, in callback style (the fast path), with the same queue and statistics.
   *
   * @example
   * desk.request((lease) => sim.schedule(3, () => lease.release()))
   * @param onGranted called when servers are granted: within this call, or within another request's release
   * @returns the lease, whose `release()` gives the request up while it waits
   * @throws SimulationError when more units are asked for than the resource has
   */
  request(onGranted: (lease: ServerRequest) => void, options: RequestOptions = ORDINARY): ServerRequest {
    if (options !== ORDINARY) this.checkRequest('request', options, requestOptions)
    const request = new CallbackRequest(this, this.callbacks, onGranted, options)
    request.enter()
    return request
  }

  /**
   * @internal Like `request` without options, but reuses an earlier request if that was for this resource.
   * @param earlier has the same callback, and has been released
   */
  requestAgain(earlier: Lease | undefined, onGranted: (lease: ServerRequest) => void): ServerRequest {
    if (!(earlier instanceof CallbackRequest && earlier.resource === this)) return this.request(onGranted)
    earlier.enterAgain()
    return earlier
  }

  /**
   * A whole visit in one wait: queue, hold a server for `work` seconds, leave. After a preemption it continues as
   * `onPreemption` says. The service ends before the capacity changes and admissions of its instant, whereas a process
   * releases a lease after them.
   * @param work seconds, >= 0, or a function that draws them: once per visit, and again at each preemption under `resample`
   */
  serve(work: number | (() => number), options: ServeOptions = ORDINARY): Visit {
    if (options !== ORDINARY) this.checkRequest('serve', options, serveOptions)
    return new Service(this, work, options) as unknown as Visit
  }

  /**
   * Like `serve`, but the wait returns undefined, later in the same instant, where that throws: the customer baulks, is
   * rejected, reneges, or leaves after a preemption.
   */
  tryServe(work: number | (() => number), options: ServeOptions = ORDINARY): Trying<Served> & Served {
    if (options !== ORDINARY) this.checkRequest('tryServe', options, serveOptions)
    return new TryingService(this, work, options) as unknown as Trying<Served> & Served
  }

  /**
   * Waits until the queue reaches the given length, without joining it: `yield* desk.queueReaches(10)`. The process
   * resumes in a later event of the instant.
   * @throws SimulationError when the resource has `observe: false`
   */
  queueReaches(length: number): Waitable<void> {
    return this.queueWaits().reaches(length)
  }

  /** Like `queueReaches`, until the queue length is at most the given one. */
  queueFallsTo(length: number): Waitable<void> {
    return this.queueWaits().fallsTo(length)
  }

  private queueWaits(): LevelWaits {
    return (this.lengthWaits ??= new LevelWaits(this.sim, `queue of "${this.name}"`, this.queue, Infinity))
  }

  /** @internal Implements `sim.inspect`. */
  inspect(report: ClosingReport, ended: boolean): void {
    reportUsers(report, this.name, this.users, ended)
    const { waiting } = this
    if (this.observes) reportWaits(report, this.wait, waiting.earliest?.() ?? waiting, this.sim.now, waiting.length)
  }

  private checkRequest<O extends AcquireOptions>(method: string, options: O, known: OptionNames<O>): void {
    if ((options as unknown) === 1)
      warnOfNoEffect(
        `Resource "${this.name}": the 1 given to ${method} has no effect. Options are an object, such as { units: 1 }.`,
      )
    else if (typeof options !== 'object') checkOptions(`Resource "${this.name}", ${method}`, options, known)
    // The usual ones are compared, not looked up, because this is a hot path.
    for (const name in options) {
      if (name !== 'priority' && name !== 'patience' && !(name in known))
        checkOptions(`Resource "${this.name}", ${method}`, options, known)
    }
    const { units = 1, priority = 0 } = options
    if (units !== 1) this.checkUnits(units)
    if (priority !== 0 && !this.looksAtPriority) {
      warnOfNoEffect(
        `Resource "${this.name}" has no priorities, so the option priority of ${method} has no effect. Create it with discipline: 'priority' or 'preemptive'.`,
      )
    }
  }

  private checkUnits(units: number): void {
    const most = this.variable ? 'Infinity' : this.servers
    if (Number.isInteger(units) && units >= 1 && (this.variable || units <= this.servers)) return
    throw new SimulationError(
      `Resource "${this.name}", units = ${units}: expected an integer from 1 to its capacity, ${most}.`,
    )
  }
}

/**
 * Has a resource follow a schedule, in the order class of capacity changes. One event is pending while the schedule has
 * changes to come, so a run with a periodic one ends at its horizon or when it is stopped.
 */
function followSchedule(sim: Simulation, schedule: Schedule, apply: (value: number) => void): void {
  const plan = (after: number): void => {
    const change = schedule.next(after)
    if (change === undefined) return
    const [time, value] = change
    const step = (): void => {
      apply(value)
      plan(time)
    }
    sim.scheduleAt(time, step, Order.capacity)
  }
  plan(sim.now)
}
