import { requireNumber, SimulationError, shown } from '../errors.ts'
import { checkOptions } from '../options.ts'
import { Once } from '../process/once.ts'
import { Wait, type Waitable, type Waiter } from '../process/waitable.ts'
import type { Tally } from '../monitor/tally.ts'
import type { TimeWeighted } from '../monitor/time-weighted.ts'
import type { Simulation } from '../simulation.ts'
import type { EventHandle } from '../time/event-list.ts'
import { reportWaits, type ClosingReport } from './closing-report.ts'

/** Options of a batch. */
export interface BatchOptions {
  /** Name used in reports. */
  name: string
  /** Batch size, an integer >= 1; Infinity: a batch leaves only at its time-out. */
  size: number
  /**
   * Seconds after its first member at which an incomplete batch leaves: a number, or a function called per batch.
   * Default: it waits until it is full.
   */
  timeout?: number | (() => number)
}

/** What the members of one batch share. */
export interface Batched<T> {
  /** The items of the members, in order of arrival. */
  readonly members: readonly T[]
  /** What the other members wait for while the first acts for the whole batch. */
  readonly done: Once
}

/** What `join` returns. */
export interface Membership<T> {
  readonly batch: Batched<T>
  /** Place in the batch; the member with position 0 came first. */
  readonly position: number
}

class Join<T> extends Wait<Membership<T>> {
  readonly item: T
  /** When it joined, seconds. */
  since = 0
  waiter: Waiter | undefined = undefined
  private readonly batch: Batch<T>
  private told: EventHandle | undefined = undefined

  constructor(batch: Batch<T>, item: T) {
    super()
    this.batch = batch
    this.item = item
  }

  attach(waiter: Waiter): void {
    this.waiter = waiter
    this.batch.enter(this)
  }

  detach(): void {
    if (this.told === undefined) this.batch.abandon(this)
    else this.batch.sim.cancel(this.told)
  }

  /** Resumes the member in a later event of this instant, because its batch leaves. */
  go(membership: Membership<T>): void {
    this.waiter!.arrival = membership
    this.told = this.batch.sim.schedule(0, this.waiter!)
  }

  describe(): string {
    return `batch "${this.batch.name}"`
  }
}

/**
 * Holds processes until a given number have arrived, then releases them together: a pallet, a bus that leaves full, a
 * barrier. The first (position 0) may then act for all, while the others wait for `batch.done`.
 */
export class Batch<T = void> {
  readonly sim: Simulation
  readonly name: string
  readonly size: number
  /** Members of the incomplete batch, over time. */
  readonly waiting: TimeWeighted
  /** Time from joining to the departure of the batch, seconds. */
  readonly wait: Tally
  private readonly timeout: number | (() => number)
  private joins: Join<T>[] = []
  /** @internal Whether it is in `sim.inspectable`. If not, it registers again when it has something to report. */
  isListed = true
  private deadline: EventHandle | undefined = undefined

  constructor(sim: Simulation, given: BatchOptions) {
    const { name, size, timeout = Infinity } = checkOptions('Batch', given, { name: true, size: true, timeout: true })
    const isSize = (Number.isInteger(size) || (size === Infinity && timeout !== Infinity)) && size >= 1
    requireNumber(isSize, `Batch "${name}"`, 'size', size, 'an integer >= 1, or Infinity with a time-out')
    if (typeof timeout !== 'function')
      requireNumber(timeout >= 0, `Batch "${name}"`, 'timeout', timeout, 'a number of seconds >= 0')
    this.sim = sim
    this.name = name
    this.size = size
    this.timeout = timeout
    this.waiting = sim.timeWeighted(`${name}.waiting`)
    this.wait = sim.tally(`${name}.wait`)
    sim.inspected(this)
  }

  /** Joins the batch with an item and waits until it is complete. */
  join(item: T): Waitable<Membership<T>> {
    return new Join(this, item)
  }

  /** @internal Implements `join`. */
  enter(join: Join<T>): void {
    if (!this.isListed) this.sim.inspected(this)
    join.since = this.sim.now
    this.joins.push(join)
    this.waiting.add(1)
    if (this.joins.length === this.size) this.leave()
    else if (this.joins.length === 1) this.setDeadline()
  }

  /** @internal A member stops waiting. */
  abandon(join: Join<T>): void {
    this.joins.splice(this.joins.indexOf(join), 1)
    this.waiting.add(-1)
    if (this.joins.length === 0) this.endDeadline()
  }

  /** @internal Whether `inspect` has nothing to report, so that the simulation may drop it from `sim.inspectable`. */
  get isIdle(): boolean {
    return this.joins.length === 0
  }

  /** @internal Implements `sim.inspect`. */
  inspect(report: ClosingReport): void {
    reportWaits(report, this.wait, this.joins, this.sim.now)
  }

  private leave(): void {
    this.endDeadline()
    const { joins } = this
    this.joins = []
    this.waiting.set(0)
    const batch = { members: joins.map(({ item }) => item), done: this.sim.once(`batch "${this.name}" done`) }
    for (const [position, join] of joins.entries()) {
      this.wait.record(this.sim.now - join.since)
      join.go({ batch, position })
    }
  }

  private setDeadline(): void {
    const timeout = typeof this.timeout === 'number' ? this.timeout : this.timeout()
    checkTimeout(this.name, timeout)
    if (timeout < Infinity) this.deadline = this.sim.timeOut(timeout, () => this.leave())
  }

  private endDeadline(): void {
    if (this.deadline !== undefined) this.sim.cancel(this.deadline)
    this.deadline = undefined
  }
}

function checkTimeout(name: string, timeout: number): void {
  if (timeout >= 0) return
  throw new SimulationError(`Batch "${name}", timeout = ${shown(timeout)}: expected a number of seconds >= 0.`)
}
