import { Wait, type Waiter, wakeLast } from '../process/waitable.ts'
import type { Arrival } from '../time/event-list.ts'
import type { Scheduler } from '../time/scheduler.ts'
import type { Linked } from './disciplines/fifo.ts'

/**
 * A store, as seen by its requests. It sets their `since`, `ahead` and `isTentative`. `abandon...` removes a request
 * that still waits; `withdraw` and `giveBack` undo one that was served, but whose process has not resumed yet.
 * `takeBack` returns the item of a finished get whose combination (`anyOf`, `allOf`) is given up.
 */
interface Host<T> {
  readonly name: string
  readonly sim: { readonly scheduler: Scheduler }
  /** Room reserved for items whose removal is not yet final. */
  reserved: number
  readonly size: number
  skipsPut(item: T): boolean
  skipsWait(): boolean
  takeFirst(): T
  enterPut(put: Put<T>): void
  confirmPut(put: Put<T>): void
  abandonPut(put: Put<T>): void
  withdraw(put: Put<T>): void
  servePuts(): void
  enterGet(get: Get<T>): void
  abandonGet(get: Get<T>): void
  giveBack(get: Get<T>, item: T): void
  takeBack(item: T): void
  serveGets(): void
}

/** Schedules a request to resume later in this instant. */
function tell(scheduler: Scheduler, action: Arrival): void {
  scheduler.tells()
  scheduler.insertNow(action)
}

/** Waits for room for an item. */
export class Put<T> extends Wait<void> implements Linked, Arrival {
  previous: Linked | undefined = undefined
  following: Linked | undefined = undefined
  readonly item: T
  /** Start of the wait, seconds. */
  since = 0
  waiter: Waiter | undefined = undefined
  /** Whether it is part of a combination and may still lose. Its room is reserved, and its item is added if it wins. */
  isTentative = false
  private readonly store: Host<T>
  private admitted = false

  constructor(store: Host<T>, item: T) {
    super()
    this.store = store
    this.item = item
  }

  override next(value: unknown): this {
    if (this.begun === true || this.store.skipsPut(this.item)) return Wait.over(this, value)
    this.begun = true
    return this
  }

  attach(waiter: Waiter): void {
    this.waiter = waiter
    this.store.enterPut(this)
  }

  detach(): void {
    this.waiter = undefined
    if (this.admitted) this.store.withdraw(this)
    else this.store.abandonPut(this)
  }

  override endsNow(): boolean {
    return this.admitted
  }

  /** Marks it as admitted. A later event of this instant serves the gets and resumes the process. */
  admit(): void {
    this.admitted = true
    tell(this.store.sim.scheduler, this)
  }

  arrive(): void {
    if (this.isTentative && this.waiter !== undefined) this.store.confirmPut(this)
    this.store.serveGets()
    wakeLast(this.waiter, undefined)
  }

  describe(): string {
    return `room in store "${this.store.name}"`
  }
}

/** Waits for an item. */
export class Get<T> extends Wait<T> implements Linked, Arrival {
  previous: Linked | undefined = undefined
  following: Linked | undefined = undefined
  /** The filter on the items that it takes; undefined accepts any. */
  readonly accepts: ((item: T) => boolean) | undefined
  /** Start of the wait, seconds. */
  since = 0
  waiter: Waiter | undefined = undefined
  private readonly store: Host<T>
  private served = false
  private item: T | undefined = undefined
  /** How many items were ahead of the one it took, so that a returned item gets its old position. */
  ahead = 0
  /** Whether it is part of a combination and may still lose. The room of its item stays reserved until it wins. */
  isTentative = false

  constructor(store: Host<T>, accepts: ((item: T) => boolean) | undefined) {
    super()
    this.store = store
    this.accepts = accepts
  }

  override next(value: unknown): this {
    if (this.begun === true) return Wait.over(this, value)
    const { store } = this
    if (this.accepts === undefined && store.size > 0 && store.skipsWait()) return Wait.over(this, store.takeFirst())
    this.begun = true
    return this
  }

  attach(waiter: Waiter): void {
    this.waiter = waiter
    this.store.enterGet(this)
  }

  detach(): void {
    this.waiter = undefined
    // If it is interrupted after being served but before resuming, the item goes back, so nothing is lost.
    if (this.served) this.store.giveBack(this, this.item!)
    else this.store.abandonGet(this)
  }

  override undo(): void {
    this.store.takeBack(this.item!)
  }

  override endsNow(): boolean {
    return this.served
  }

  /** Gives it its item. A later event of this instant admits the puts and resumes the process. */
  serve(item: T): void {
    this.served = true
    this.item = item
    tell(this.store.sim.scheduler, this)
  }

  arrive(): void {
    if (this.isTentative && this.waiter !== undefined) this.store.reserved--
    this.store.servePuts()
    wakeLast(this.waiter, this.item)
  }

  describe(): string {
    return `store "${this.store.name}"`
  }
}
