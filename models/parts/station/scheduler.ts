/**
 * A station under a discipline that ranks its jobs. The `Scheduler` is the queue of its servers. With `preempts` or a
 * `quantum`, a job works in slices: it gives its server back, and queues again with the work that remains.
 * Invariant: `working` has the sliced visits that do their own work. One that holds its server for a call is not preempted.
 */
import type { QueueDiscipline, Simulation, Tally, Waiter } from '../../../engine/index.ts'
import type { QueuedJob } from '../../framework/policies/discipline.ts'
import { type Place, RankedLine } from '../../algorithms/queue/ranked-line.ts'
import { HighestRanked } from './highest-ranked.ts'
import { isSliced, type Settings } from './parameters.ts'
import { RuledVisit } from './ruled-visit.ts'
import type { Order } from './rules.ts'

/** A job as its policy is shown it, and its place in the queue. */
interface Entry {
  readonly job: { -readonly [K in keyof QueuedJob]: QueuedJob[K] }
  turn: number
  place: Place<RuledVisit> | undefined
}

/** With up to so many servers, it is faster to rank all jobs in service than to keep them in order. */
const mostRanked = 32

export class Scheduler implements QueueDiscipline<RuledVisit>, Order {
  readonly p: Settings
  /** For each job, all the time in which it made no progress. Undefined if no job is preempted. */
  readonly waits: Tally | undefined
  private readonly line: RankedLine<RuledVisit>
  readonly working = new Set<SlicedVisit>()
  /** The same under a built-in discipline with many servers, as long as the ranks of all change at one rate. */
  private byRank: HighestRanked<SlicedVisit> | undefined
  /** The rate at which these ranks change, per second of service. */
  private readonly drift: number
  /** Whether ranks may be sums or differences of times, and so have rounding errors. */
  private readonly isRounded: boolean
  private largestWork = 0
  private readonly sim: Simulation
  private turns = 0

  constructor(sim: Simulation, name: string, p: Settings) {
    this.p = p
    this.drift = p.discipline === 'srpt' ? -1 : p.discipline === 'least-attained' ? 1 : 0
    this.isRounded = this.drift !== 0 || p.discipline === 'earliest-deadline' || typeof p.discipline !== 'string'
    const isTie = this.isRounded ? (a: number, b: number) => this.isTie(a, b) : undefined
    this.line = new RankedLine(sim, `${name}.discipline`, p.discipline, isSliced(p), isTie)
    this.waits = isSliced(p) ? sim.tally(`${name}.waits`) : undefined
    this.sim = sim
    const isRegular = typeof p.discipline === 'string' && (this.drift === 0 || p.preemptionCost === 0)
    this.byRank = p.preempts && isRegular && p.servers > mostRanked ? new HighestRanked() : undefined
  }

  get length(): number {
    return this.line.length
  }

  /** Whether two ranks differ only by the rounding of the clock and of many slices. Those of a user need not be times. */
  private isTie(a: number, b: number): boolean {
    const gap = Math.abs(a - b)
    return this.isRounded && gap <= 1e-6 * Math.abs(a) && gap <= 1e-14 * this.sim.now + 1e-12 * this.largestWork
  }

  private isAbove(rank: number, other: number): boolean {
    return rank > other && !this.isTie(rank, other)
  }

  arrived(visit: RuledVisit, dueAfter: number): void {
    const { work, entered, job: request } = visit
    const { kind, priority, key, enteredAt } = request
    const job = { work, remaining: work, arrived: entered, class: kind, priority, deadline: enteredAt + dueAfter, key }
    visit.entry = { job, turn: this.turns++, place: undefined } satisfies Entry
    this.line.policy.arrived?.(job)
  }

  started(visit: RuledVisit): void {
    this.line.policy.started?.(entryOf(visit).job)
  }

  ended(visit: RuledVisit, isServed: boolean): void {
    const { job } = entryOf(visit)
    if (isServed) job.remaining = 0
    this.line.policy.ended?.(job)
  }

  join(visit: RuledVisit, _now: number, idle: boolean): void {
    const entry = entryOf(visit)
    entry.place = this.line.add(visit, entry.job, entry.turn, idle)
  }

  first(): RuledVisit | undefined {
    return this.line.first()?.item
  }

  leave(visit: RuledVisit): void {
    this.line.remove(entryOf(visit).place!)
  }

  /** @internal */
  beginWork(visit: SlicedVisit): void {
    this.working.add(visit)
    this.largestWork = Math.max(this.largestWork, visit.work)
    this.byRank?.add(visit, this.rankOf(visit) - this.drift * this.sim.now)
  }

  /** @internal A slice takes longer or shorter than its work. */
  slowed(): void {
    if (this.drift !== 0) this.byRank = undefined
  }

  /**
   * @internal
   * @returns whether it was working
   */
  endWork(visit: SlicedVisit): boolean {
    this.byRank?.delete(visit)
    return this.working.delete(visit)
  }

  /** A job has joined the queue: it takes the server of the working job with the highest rank, if that is above its own. */
  preemptForArrival(): void {
    const next = this.line.first()
    if (next === undefined) return
    let victim = undefined as SlicedVisit | undefined
    let highest = next.rank
    // Rounding can reorder ranks that drift. A wide margin costs only time, since all jobs within it are ranked.
    const top = this.byRank?.highest(this.isRounded ? 1e-9 * (this.sim.now + this.largestWork) : 0)
    for (const visit of top === undefined || top.some(({ isDone }) => isDone) ? this.working : top) {
      const rank = this.rankOf(visit)
      // Among equal ranks, the last job to start is the victim. A job whose work ends in this instant is left alone.
      if (this.isAbove(rank, next.rank) && !this.isAbove(highest, rank) && !visit.isDone)
        [victim, highest] = [visit, rank]
    }
    victim?.preempt()
  }

  /** A quantum has ended: whether a waiting job is now ahead. The visit goes behind those of its rank. */
  mustYield(visit: SlicedVisit): boolean {
    const next = this.line.first()
    if (next === undefined || this.isAbove(next.rank, this.rankOf(visit))) return false
    entryOf(visit).turn = this.turns++
    return true
  }

  private rankOf(visit: SlicedVisit): number {
    const { job } = entryOf(visit)
    job.remaining = visit.remaining
    return this.line.policy.choose(job)
  }
}

const entryOf = ({ entry }: RuledVisit): Entry => entry as Entry

/** A job that can lose its server before its work is done. */
export class SlicedVisit extends RuledVisit {
  /** Its work that was left when the slice began, and how much of that the slice is to do, s. NaN before the first. */
  private left = NaN
  private slice = 0
  /** When the work of the slice begins, after the cost of a preemption, s; and the factor on its time. */
  private from = 0
  private slowdown = 1
  /** The time in which it has made progress, and when it last joined the queue, s. */
  private served = 0
  private queuedAt = 0

  private get order(): Scheduler {
    return this.rules.order as Scheduler
  }

  /** Its work that is left now, s, while it has a server. */
  get remaining(): number {
    return Math.max(0, this.left - Math.max(0, this.station.clock.now - this.from) / this.slowdown)
  }

  /** Whether its work is done, but for the rounding of its slices and of the clock. */
  get isDone(): boolean {
    return this.remaining <= 1e-9 * this.work + 1e-15 * this.station.clock.now
  }

  override attach(waiter: Waiter): void {
    super.attach(waiter)
    if (this.order.p.preempts && this.isQueued) this.order.preemptForArrival()
  }

  protected override begin(): number {
    const { station, job } = this
    const resumes = !Number.isNaN(this.left)
    if (!resumes) [this.left, this.queuedAt] = [this.work, this.entered]
    this.takeServer()
    job.waits = false
    if (job.frame !== undefined) job.frame.waited += station.clock.now - this.queuedAt
    station.workers?.add(1)
    const cost = resumes ? this.order.p.preemptionCost : 0
    const seconds = this.beginSlice(cost)
    this.order.beginWork(this)
    station.backlog?.begin(this, this.left, cost + this.left * this.slowdown)
    return seconds
  }

  /** @returns how long it takes, s */
  private beginSlice(cost: number): number {
    const { quantum } = this.order.p
    this.slowdown = this.station.workOf(1)
    if (this.slowdown !== 1) this.order.slowed()
    this.from = this.station.clock.now + cost
    // Work of ten quanta ends with the tenth, although ten subtractions would leave a rounding error.
    this.slice = this.left * this.slowdown <= quantum * (1 + 1e-9) ? this.left : quantum / this.slowdown
    return cost + this.slice * this.slowdown
  }

  protected override workDone(): void {
    const { order, station } = this
    this.served += this.slice * this.slowdown
    this.left -= this.slice
    this.from = station.clock.now
    if (this.left > 0) {
      if (order.mustYield(this)) this.queueAgain()
      else this.slot = this.scheduler.insert(this.beginSlice(0), this)
      return
    }
    order.endWork(this)
    this.endWait()
    super.workDone()
  }

  override goOn(left: number, paused: number): void {
    this.from += paused
    super.goOn(left, paused)
  }

  private endWait(): void {
    const wait = Math.max(0, this.station.clock.now - this.entered - this.served)
    this.order.waits!.record(wait)
    this.recordWait(wait)
    if (this.stay !== undefined) this.stay.wait = wait
  }

  /** Ends its slice early. */
  preempt(): void {
    const { remaining } = this
    this.served += (this.left - remaining) * this.slowdown
    this.left = remaining
    this.scheduler.events.cancelSlot(this.slot)
    this.slot = -1
    this.queueAgain()
  }

  private queueAgain(): void {
    const { station } = this
    this.order.endWork(this)
    station.workers?.add(-1)
    station.backlog?.stop(this)
    station.backlog?.add(this.left)
    this.queuedAt = station.clock.now
    this.release()
    this.own.waiting++
    this.joinQueue()
  }

  protected override get queuedWork(): number {
    return Number.isNaN(this.left) ? this.work : this.left
  }

  protected override givenUp(hadServer: boolean): void {
    const wasWorking = this.order.endWork(this)
    if (wasWorking) this.served += (this.left - this.remaining) * this.slowdown
    // As without preemption, every job that has started has a wait.
    if (wasWorking || this.left > 0) this.endWait()
    super.givenUp(hadServer)
  }
}
