import {
  checkPatience,
  Preempted,
  Reneged,
  requireNumber,
  SimulationError,
  type Baulked,
  type Rejected,
} from '../errors.ts'
import type { OptionNames } from '../options.ts'
import type { Counter } from '../monitor/counter.ts'
import { Wait, type Waitable, type Waiter } from '../process/waitable.ts'
import type { Simulation } from '../simulation.ts'
import type { EventHandle } from '../time/event-list.ts'
import { Order } from '../time/order.ts'
import type { Linked, Shelf } from './disciplines/fifo.ts'
import type { Ranked } from './disciplines/priority.ts'
import type { Queued } from './queue-discipline.ts'

/** Options of `acquire`. */
export interface AcquireOptions {
  /** Lower numbers are served first, under the disciplines `priority` and `preemptive`. Default 0. */
  priority?: number
  /** For a custom queue discipline: the size of the job, in any unit; default 1. */
  size?: number
  /** For a custom queue discipline: any other data, such as a class or a deadline. */
  tag?: unknown
  /** Number of servers requested, all or none; default 1. */
  units?: number
  /** Under `preemptive`, whether to preempt a user of lower priority; default true. */
  preempt?: boolean
  /** Join the front of its priority class, as a preempted user does; default false. */
  ahead?: boolean
  /**
   * Maximum waiting time, seconds, >= 0: then `Reneged` is thrown where the process waits. A request that is granted
   * exactly at that instant is served. Default: no limit.
   */
  patience?: number
  /** Called when the request would have to wait; returning true throws `Baulked`. Default: never baulk. */
  baulk?: (queueLength: number) => boolean
}

/** The names of these options. */
export const acquireOptions: OptionNames<AcquireOptions> = {
  priority: true,
  size: true,
  tag: true,
  units: true,
  preempt: true,
  ahead: true,
  patience: true,
  baulk: true,
}

/** The empty options, shared so that they can be recognised by identity. */
export const ORDINARY: AcquireOptions = {}

/** The right to use servers of a resource until it is released: by `release()`, or at the end of a `using` block. */
export interface Lease extends Disposable {
  /**
   * Releases all servers, or the given number; does nothing if all were already released or preempted.
   * @throws SimulationError when it holds fewer
   */
  release(units?: number): void
}

/** A request for servers: a waitable that becomes the lease once granted. */
export interface ServerRequest extends Lease, Waitable<ServerRequest> {
  /** Number of servers requested, then held. */
  readonly units: number
  /** Speed of its server, or of the slowest of several; 1 unless the resource has `speeds`. */
  readonly speed: number
  readonly priority: number
  /**
   * Changes the priority, while waiting or in service. A waiting request is ordered by its original arrival within the
   * new priority, and its wait continues.
   */
  changePriority(priority: number): void
}

/** Why a request does not join a queue. */
export type Refusal = Baulked | Rejected

/** The resource, as its requests see it: all of this is the kernel's side of `acquire`, `serve` and `seize`. */
export interface Servers {
  readonly sim: Simulation
  readonly name: string
  /** Requests that left the queue because their patience ran out. */
  readonly reneged: Counter
  /** Grants a request or queues it. */
  enter(request: Request): void
  /** Called when a queued request is no longer awaited: queued requests may then move to the shelf. */
  shelve(shelf: Shelf<Request>): void
  /** A queued request is given up. */
  abandon(request: Request): void
  /** A lease ends, and waiting requests are granted at once. */
  leave(request: Request): void
  /** A lease goes on with fewer servers. */
  leaveInPart(request: Request, units: number): void
  /** A grant of this instant is returned before its waiter has seen or used it, so its wait is not counted. */
  unheard(request: Request): void
  /** Changes the priority of a waiting or granted request. */
  rank(request: Request, priority: number): void
  /** The speed of the servers that a request holds. */
  speedOf(request: Request): number
  /** Ends a service in the order class of releases; waiting requests are granted in that of admissions. */
  leaveInKernel(request: Request): void
  /** A preempted service queues again, keeping its turn. */
  comeBack(request: Request): void
  /** Grants the waiting requests that can be served. */
  admit(): void
  /** Queues a member of a group whose resources are not all free. */
  enterGroup(request: Request): void
  /** Whether a member of a group could have its servers now without joining the queue. */
  couldTakeAtOnce(request: Request): boolean
  /** Whether a queued member could have its servers now: they are free, and only members of groups are ahead. */
  couldTake(request: Request): boolean
  /** Gives a member of a group its servers. */
  take(request: Request, queued: boolean): void
}

/** Several requests that are granted together or not at all. */
export interface Group {
  /** Takes the servers of all members if every one of them can have its own now; false, and nothing happens, otherwise. */
  take(): boolean
  /** Refuses the group, because one of its members was refused. */
  turnAway(error: unknown): void
}

/** A request that waits, is granted and becomes the lease itself. */
export class Request extends Wait<ServerRequest> implements ServerRequest, Queued, Linked, Ranked {
  previous: Linked | undefined = undefined
  following: Linked | undefined = undefined
  readonly resource: Servers
  readonly options: AcquireOptions
  priority: number
  units: number
  /** Position among the waiting requests, then among the holders. */
  place = 0
  /** @internal Position among those that wait under a custom discipline, which may use `place` itself. */
  supervisedAt = 0
  /** Its order among requests of one priority: the number of its arrival or, while it holds servers, of its grant. */
  turn = 0
  /** Start of the wait, then start of use, seconds. */
  since = 0
  /** The group that it belongs to, when several resources are seized together; set by seize.ts. */
  group: Group | undefined = undefined
  /** The waiter, which also identifies the holder of the lease. */
  waiter: Waiter | undefined = undefined
  /** True once the event that notifies the waiter is scheduled. */
  protected told = false
  /** True while it holds servers. */
  protected holding = false
  /** The time-out of its patience; after a failure, the event that delivers the error. */
  private alarm: EventHandle | undefined = undefined

  constructor(resource: Servers, options: AcquireOptions) {
    super()
    this.resource = resource
    this.options = options
    const { priority = 0 } = options
    if (!(typeof priority === 'number' && priority === priority)) checkPriority(resource.name, priority)
    this.priority = priority
    this.units = options.units ?? 1
  }

  override get awaited(): Servers {
    return this.resource
  }

  get size(): number {
    return this.options.size ?? 1
  }

  get tag(): unknown {
    return this.options.tag
  }

  get speed(): number {
    return this.resource.speedOf(this)
  }

  changePriority(priority: number): void {
    checkPriority(this.resource.name, priority)
    this.resource.rank(this, priority)
  }

  /** Name of the process that waits or holds, for reports. */
  get holder(): string {
    return this.waiter?.owner?.name ?? 'unknown'
  }

  attach(waiter: Waiter): void {
    this.waiter = waiter
    this.resource.enter(this)
  }

  detach(waiter: Waiter): void {
    if (!this.told) {
      this.endPatience()
      this.resource.abandon(this)
      return
    }
    if (this.alarm === undefined) waiter.cancelArrival()
    else this.endPatience()
    if (this.holding) this.resource.unheard(this)
    this.release()
  }

  /** The request does not join the queue: its wait cannot begin. */
  denyEntry(refusal: Refusal): void {
    throw refusal
  }

  /** The request has to wait: its patience begins. */
  queued(): void {
    if (this.options.patience !== undefined) this.beginPatience(this.options.patience)
  }

  private beginPatience(patience: number): void {
    if (!(typeof patience === 'number' && patience >= 0)) checkPatience(this.describe(), patience)
    // A time-out runs late in its instant, so a request granted exactly at the end of its patience is served.
    if (patience < Infinity) this.alarm = this.resource.sim.timeOut(patience, () => this.renege())
  }

  /** Makes the request a lease; the waiter runs in a later event of this instant. */
  grant(): void {
    this.endPatience()
    this.since = this.resource.sim.now
    this.holding = true
    this.tell(this.waiter!)
  }

  /** Takes the servers as a member of a group, whether queued or not; the group notifies the waiter. */
  hold(queued: boolean): void {
    this.resource.take(this, queued)
    this.since = this.resource.sim.now
    this.holding = true
  }

  /** Ends the wait of a queued request that will not be served: the error is thrown where the waiter waits. */
  turnAway(error: unknown): void {
    this.endPatience()
    this.tellOf(error)
  }

  release(units?: number): void {
    if (!this.holding) return
    if (units !== undefined && units !== this.units) return this.releasePart(units)
    this.holding = false
    this.resource.leave(this)
  }

  private releasePart(units: number): void {
    const { resource } = this
    if (!(Number.isInteger(units) && units >= 1 && units < this.units)) {
      throw new SimulationError(
        `Resource "${resource.name}", release(${units}): expected an integer from 1 to the ${this.units} that it holds.`,
      )
    }
    this.units -= units
    resource.leaveInPart(this, units)
  }

  /** Preempts the servers; `Preempted` is thrown in the process that holds them. */
  revoke(by: Request | undefined): void {
    this.holding = false
    const { owner } = this.waiter!
    owner?.throwInside(new Preempted(this.resource.name, this.since, by && by.holder))
  }

  /** Releases the servers, at the end of a `using` block. */
  [Symbol.dispose](): void {
    this.release()
  }

  describe(): string {
    return `resource "${this.resource.name}"`
  }

  /** Schedules the waiter to resume with the result. */
  protected tell(waiter: Waiter): void {
    this.told = true
    waiter.arrival = this
    waiter.arriveNow()
  }

  /** Schedules the error to be thrown in the waiter. */
  protected tellOf(error: unknown): void {
    const waiter = this.waiter!
    this.told = true
    const { events } = waiter.scheduler
    this.alarm = events.handle(events.insertNow(Order.normal, () => waiter.fail(error)))
  }

  /** Cancels the time-out of its patience. */
  protected endPatience(): void {
    if (this.alarm !== undefined) this.cancelAlarm(this.alarm)
  }

  private cancelAlarm(alarm: EventHandle): void {
    this.resource.sim.cancel(alarm)
    this.alarm = undefined
  }

  private renege(): void {
    this.alarm = undefined
    const error = new Reneged(this.describe(), this.options.patience!)
    // Notified before the queue advances, so that its event comes first.
    this.tellOf(error)
    this.resource.reneged.increment()
    this.resource.abandon(this)
  }
}

/** @throws SimulationError for NaN, and for strings, which would sort "10" before "9" */
function checkPriority(resource: string, priority: number): void {
  requireNumber(priority <= Infinity, `Resource "${resource}"`, 'priority', priority, 'a number; lower is served first')
}
