import { Deadlock, SimulationError, shown } from '../errors.ts'
import { checkOptions, type OptionNames } from '../options.ts'
import type { Counter } from '../monitor/counter.ts'
import type { TimeWeighted } from '../monitor/time-weighted.ts'
import type { WaitTally } from '../monitor/wait-tally.ts'
import { type ProcessBody, Wait, type Waitable, type Waiter } from '../process/waitable.ts'
import type { Simulation } from '../simulation.ts'
import type { EventHandle } from '../time/event-list.ts'
import { reportUsers, reportWaits, type ClosingReport } from './closing-report.ts'
import { findCircle } from './deadlock.ts'
import { Fifo, type Linked } from './disciplines/fifo.ts'
import type { Lease } from './request.ts'

/** Options of locks. */
export interface LocksOptions<O = unknown> {
  /** Name used in reports. */
  name: string
  /**
   * Chooses the victim among the owners in a deadlock cycle. Default: the last to acquire its first lock. A victim that
   * restarts is again the youngest; to prevent starvation, choose by an age that survives restarts.
   */
  victim?: (circle: readonly O[]) => O
}

/** Options of `acquire`. */
export interface LockOptions {
  /** Whether to take a shared (read) lock rather than an exclusive (write) lock. Default false. */
  shared?: boolean
}

const knownOfLock: OptionNames<LockOptions> = { shared: true }

/**
 * The lock on a key. Like an account, it refers only to the latest of its leases, which are linked to each other: every
 * reference from an old object to a new one costs a write barrier of the garbage collector.
 */
class Lock<O, K> {
  latest: LockRequest<O, K> | undefined = undefined
  /** Whether it is held exclusively. */
  isExclusive = false
  /** Waiting requests, in order of service. */
  readonly queue = new Fifo<LockRequest<O, K>>()

  get isIdle(): boolean {
    return this.latest === undefined && this.queue.length === 0
  }

  add(lease: LockRequest<O, K>): void {
    lease.previous = this.latest
    if (this.latest !== undefined) this.latest.following = lease
    this.latest = lease
  }

  remove(lease: LockRequest<O, K>): void {
    const { previous, following } = lease
    if (previous !== undefined) previous.following = following
    if (following === undefined) this.latest = previous
    else following.previous = previous
    lease.previous = lease.following = undefined
  }
}

/** What an owner holds and waits for. */
class Account<O, K> {
  /** The lease that was granted last. */
  latest: LockRequest<O, K> | undefined = undefined
  waiting: LockRequest<O, K> | undefined = undefined
  /** The order of this owner among those that hold locks: by the grant since which it has held one. */
  turn = 0

  get isIdle(): boolean {
    return this.latest === undefined && this.waiting === undefined
  }

  get earliest(): LockRequest<O, K> | undefined {
    let lease = this.latest
    while (lease?.earlier !== undefined) lease = lease.earlier
    return lease
  }

  add(lease: LockRequest<O, K>): void {
    lease.earlier = this.latest
    if (this.latest !== undefined) this.latest.later = lease
    this.latest = lease
  }

  remove(lease: LockRequest<O, K>): void {
    const { earlier, later } = lease
    if (earlier !== undefined) earlier.later = later
    if (later === undefined) this.latest = earlier
    else later.earlier = earlier
    lease.earlier = lease.later = undefined
  }

  /** This owner's lease of a lock. Its leases and the lock's holders are searched in step: seldom are both many. */
  leaseOf(lock: Lock<O, K>): LockRequest<O, K> | undefined {
    let lease = this.latest
    let holder = lock.latest
    for (; lease !== undefined && holder !== undefined; lease = lease.earlier, holder = holder.previous) {
      if (lease.lock === lock) return lease
      if (holder.account === this) return holder
    }
    return undefined
  }
}

/**
 * A map whose entries are made on demand. Idle ones stay until it has doubled: to delete each from a `Map` and make it
 * again takes longer than all the rest of a lock. Until then their keys cannot be collected.
 */
class Table<Key, T extends { readonly isIdle: boolean }> {
  readonly entries = new Map<Key, T>()
  private readonly Class: new () => T
  private sweepAt = 64

  constructor(Class: new () => T) {
    this.Class = Class
  }

  of(key: Key): T {
    return this.entries.get(key) ?? this.add(key)
  }

  private add(key: Key): T {
    const { entries } = this
    if (entries.size >= this.sweepAt) {
      for (const [other, entry] of entries) if (entry.isIdle) entries.delete(other)
      this.sweepAt = Math.max(64, 2 * entries.size)
    }
    const entry = new this.Class()
    entries.set(key, entry)
    return entry
  }
}

/** What `acquire` returns. The lock is asked for when the wait begins. */
class Asking<O, K> implements Waitable<Lease> {
  readonly locks: Locks<O, K>
  readonly owner: O
  readonly key: K
  readonly shared: boolean

  constructor(locks: Locks<O, K>, owner: O, key: K, shared: boolean) {
    this.locks = locks
    this.owner = owner
    this.key = key
    this.shared = shared
  }

  [Symbol.iterator](): ProcessBody<Lease> {
    return this.locks.ask(this)
  }
}

/** A request for a lock: a waitable that becomes the lease once granted. It is in the queue of its lock, then among its holders. */
class LockRequest<O, K> extends Wait<Lease> implements Lease, Linked {
  previous: LockRequest<O, K> | undefined = undefined
  following: LockRequest<O, K> | undefined = undefined
  readonly units = 1
  readonly asking: Asking<O, K>
  readonly account: Account<O, K>
  readonly lock: Lock<O, K>
  /** Its neighbours among the leases of its owner, in order of their grant. */
  earlier: LockRequest<O, K> | undefined = undefined
  later: LockRequest<O, K> | undefined = undefined
  isHeld = false
  /** Start of the wait, then of the use, seconds. */
  since: number
  /** How long it was queued, seconds; undefined unless it was granted from the queue. */
  waited: number | undefined = undefined
  /** The waiter, which also identifies the holder of the lock. */
  waiter: Waiter | undefined
  /** The event that throws `Deadlock` in the waiter. */
  private refusal: EventHandle | undefined = undefined

  constructor(asking: Asking<O, K>, lock: Lock<O, K>, account: Account<O, K>) {
    super()
    this.asking = asking
    this.lock = lock
    this.account = account
    this.since = asking.locks.sim.now
    this.waiter = asking.locks.sim.currentProcess
  }

  /** One that is granted at once is over before its wait begins. */
  override next(value: unknown): this {
    return this.done === true ? this : super.next(value)
  }

  attach(waiter: Waiter): void {
    this.waiter = waiter
    this.asking.locks.enter(this)
  }

  detach(waiter: Waiter): void {
    const { locks } = this.asking
    if (this.refusal !== undefined) locks.sim.cancel(this.refusal)
    else if (this.waited === undefined) locks.abandon(this)
    else {
      waiter.cancelArrival()
      locks.undo(this)
    }
  }

  /** The wait ends with the lock, in a later event of this instant. */
  grant(lease: Lease): void {
    const waiter = this.waiter!
    waiter.scheduler.tells()
    waiter.arrival = lease
    waiter.arriveNow()
  }

  /** Ends the request with an error, in an event of its own. */
  refuse(error: Deadlock): void {
    this.refusal = this.asking.locks.sim.schedule(0, () => this.waiter!.fail(error))
  }

  release(): void {
    this.asking.locks.giveBack(this)
  }

  [Symbol.dispose](): void {
    this.release()
  }

  describe(): string {
    return `lock ${String(this.asking.key)} of "${this.asking.locks.name}"`
  }
}

/**
 * Shared and exclusive locks on arbitrary keys, such as the rows of a table. Each lock has a FIFO queue; an upgrade
 * from shared to exclusive goes to its front. Deadlocks are detected immediately: a victim is chosen, and `Deadlock` is
 * thrown where its process waits.
 */
export class Locks<O = unknown, K = unknown> {
  readonly sim: Simulation
  readonly name: string
  /** Queue length over time. */
  readonly queue: TimeWeighted
  /** Waiting time of granted requests, seconds. */
  readonly wait: WaitTally
  /** Number of deadlock victims. */
  readonly deadlocks: Counter
  private readonly victim: (circle: readonly O[]) => O
  private readonly locks = new Table<K, Lock<O, K>>(Lock)
  private readonly accounts = new Table<O, Account<O, K>>(Account)
  /** How many leases there are, and how many there have been. */
  private held = 0
  private grants = 0
  /** @internal Whether it is in `sim.inspectable`. If not, it registers again when it has something to report. */
  isListed = true

  constructor(sim: Simulation, given: LocksOptions<O>) {
    const { name, victim } = checkOptions('Locks', given, { name: true, victim: true })
    this.sim = sim
    this.name = name
    this.victim = victim ?? ((circle) => this.youngestOf(circle))
    this.queue = sim.timeWeighted(`${name}.queue`)
    this.queue.jobs = {}
    this.wait = sim.waits(`${name}.wait`)
    this.deadlocks = sim.counter(`${name}.deadlocks`)
    sim.inspected(this)
  }

  /**
   * Acquires a lock: `using lease = yield* locks.acquire(owner, key)`. A free lock is granted immediately, without an
   * event. `Deadlock` is thrown here if the owner becomes a victim.
   * @param owner such as a transaction; it can wait for only one lock at a time
   */
  acquire(owner: O, key: K, given?: LockOptions): Waitable<Lease> {
    const shared = given !== undefined && (checkOptions('Lock', given, knownOfLock).shared ?? false)
    if (key === undefined)
      throw new SimulationError(`Locks "${this.name}", acquire(${shown(owner)}): expected an owner and a key.`)
    return new Asking(this, owner, key, shared)
  }

  /** Releases all locks of an owner. */
  release(owner: O): void {
    for (let lease = this.accounts.entries.get(owner)?.earliest; lease !== undefined;) {
      const { later } = lease
      this.giveBack(lease)
      lease = later
    }
  }

  /** @internal The wait for a lock begins. */
  ask(asking: Asking<O, K>): ProcessBody<Lease> {
    if (!this.isListed) this.sim.inspected(this)
    const lock = this.locks.of(asking.key)
    const request = new LockRequest(asking, lock, this.accounts.of(asking.owner))
    const lease = request.account.leaseOf(lock)
    const isNext = lock.queue.length === 0 || lease !== undefined
    if (isNext && isFree(request, lease)) {
      this.wait.record(0)
      request.value = this.grant(request, lease)
      request.done = true
    }
    return request as unknown as ProcessBody<Lease>
  }

  /** @internal Ends a lease. */
  giveBack(lease: LockRequest<O, K>): void {
    const { lock, account } = lease
    if (lease.isHeld === false) return
    lease.isHeld = false
    lock.remove(lease)
    account.remove(lease)
    this.held--
    if (lock.queue.length > 0) this.serve(lock)
  }

  /** @internal A request has to wait. */
  enter(request: LockRequest<O, K>): void {
    const { lock, account } = request
    if (account.waiting !== undefined)
      throw new SimulationError(
        `${request.describe()}: its owner already waits for ${account.waiting.describe()}, and can wait for only one.`,
      )
    // An upgrade goes first: the others would have to wait for its owner anyway.
    if (account.leaseOf(lock) === undefined) lock.queue.join(request)
    else lock.queue.rejoin(request)
    account.waiting = request
    this.queue.add(1)
    if (account.latest !== undefined) this.resolveDeadlocks(request)
  }

  /** @internal A request is given up; it may have held back those behind it. */
  abandon(request: LockRequest<O, K>): void {
    this.leaveQueue(request)
    this.serve(request.lock)
  }

  /** @internal A request was granted, but its process ended before it resumed. Restores what the owner held before. */
  undo(request: LockRequest<O, K>): void {
    const { lock, account } = request
    const lease = account.leaseOf(lock)
    this.wait.forget(request.waited!)
    if (lease === request) this.giveBack(request)
    else if (lease !== undefined) {
      lock.isExclusive = false
      this.serve(lock)
    }
  }

  /** @internal Whether `inspect` has nothing to report, so that the simulation may drop it from `sim.inspectable`. */
  get isIdle(): boolean {
    return this.held === 0 && this.queue.level === 0
  }

  /** @internal Implements `sim.inspect`. */
  inspect(report: ClosingReport, ended: boolean): void {
    const accounts = [...this.accounts.entries.values()].toSorted((a, b) => a.turn - b.turn)
    const leases: LockRequest<O, K>[] = []
    for (const { earliest } of accounts) for (let one = earliest; one !== undefined; one = one.later) leases.push(one)
    const waits = accounts.flatMap(({ waiting }) => waiting ?? [])
    reportUsers(report, this.name, leases, ended)
    reportWaits(report, this.wait, waits, this.sim.now)
  }

  /** @param lease what its owner holds of the lock already */
  private grant(request: LockRequest<O, K>, lease: LockRequest<O, K> | undefined): Lease {
    const { lock, account, asking } = request
    lock.isExclusive = !asking.shared || (lease !== undefined && lock.isExclusive)
    if (lease !== undefined) return lease
    if (account.latest === undefined) account.turn = ++this.grants
    lock.add(request)
    account.add(request)
    request.isHeld = true
    this.held++
    return request
  }

  private serve(lock: Lock<O, K>): void {
    for (let next = lock.queue.first(); next !== undefined; next = lock.queue.first()) {
      const lease = next.account.leaseOf(lock)
      if (!isFree(next, lease)) return
      this.leaveQueue(next)
      const { now } = this.sim
      this.wait.record((next.waited = now - next.since))
      next.since = now
      next.grant(this.grant(next, lease))
    }
  }

  private leaveQueue(request: LockRequest<O, K>): void {
    request.lock.queue.leave(request)
    request.account.waiting = undefined
    this.queue.add(-1)
  }

  /** Aborts one victim in each cycle that a request has closed in the wait-for graph. */
  private resolveDeadlocks({ account, asking }: LockRequest<O, K>): void {
    while (isWaitedFor(account)) {
      const circle = findCircle(asking.owner, (one) => blockersOf(this.accounts.of(one)))
      if (circle.length === 0) return
      const victim = this.victim(circle)
      if (!circle.includes(victim))
        throw new SimulationError(
          `Locks "${this.name}", victim(...) = ${shown(victim)}: expected a member of the cycle.`,
        )
      const request = this.accounts.of(victim).waiting!
      this.deadlocks.increment()
      request.refuse(new Deadlock(request.describe(), circle.length))
      this.abandon(request)
    }
  }

  /** The last to acquire its first lock. One that only waits is no victim. */
  private youngestOf(circle: readonly O[]): O {
    const turnOf = (owner: O): number => {
      const { latest, turn } = this.accounts.of(owner)
      return latest === undefined ? 0 : turn
    }
    return circle.reduce((youngest, owner) => (turnOf(owner) > turnOf(youngest) ? owner : youngest))
  }
}

/**
 * Whether a request is compatible with the current holders of its lock.
 * @param lease that of its owner among them
 */
function isFree<O, K>({ lock, asking }: LockRequest<O, K>, lease: Lease | undefined): boolean {
  const isAlone = lock.latest === lease && lock.latest?.previous === undefined
  return isAlone || (asking.shared && !lock.isExclusive)
}

function isWaitedFor<O, K>({ latest }: Account<O, K>): boolean {
  for (let lease = latest; lease !== undefined; lease = lease.earlier) if (lease.lock.queue.length > 0) return true
  return false
}

/** The owners that block an owner: the holders of its lock and those queued ahead, except where both would share it. */
function blockersOf<O, K>(account: Account<O, K>): O[] {
  const { waiting } = account
  if (waiting === undefined) return []
  const { lock, asking } = waiting
  const blockers: O[] = []
  if (lock.isExclusive || !asking.shared)
    for (let one = lock.latest; one !== undefined; one = one.previous)
      if (one.account !== account) blockers.push(one.asking.owner)
  // In order of their grant.
  blockers.reverse()
  for (let one = lock.queue.first()!; one !== waiting; one = one.following!)
    if (!(one.asking.shared && asking.shared)) blockers.push(one.asking.owner)
  return blockers
}
