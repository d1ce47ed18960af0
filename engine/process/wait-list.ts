import type { Arrival } from '../time/event-list.ts'
import type { Scheduler } from '../time/scheduler.ts'
import { checkWorld, type ProcessBody, Wait, type Waiter } from './waitable.ts'

/** One wait in a `WaitList`. The first of those that are woken together is also their event. */
class ListedWait extends Wait implements Arrival {
  /** Undefined once it is given up. */
  waiter: Waiter | undefined = undefined
  previous: ListedWait | undefined = undefined
  following: ListedWait | undefined = undefined
  /** The `round` of the list in which it was added. */
  round = 0
  /** What its event passes to the waiters. */
  result: unknown = undefined
  private readonly list: WaitList

  constructor(list: WaitList) {
    super()
    this.list = list
  }

  override get awaited(): { readonly name: string } | undefined {
    return this.list.process
  }

  attach(waiter: Waiter): void {
    checkWorld(waiter, this.list.scheduler, this.list.what)
    this.waiter = waiter
    this.list.add(this)
  }

  detach(): void {
    this.waiter = undefined
    this.list.remove(this)
  }

  arrive(): void {
    resumeAll(this, false, this.result)
  }

  describe(): string {
    return this.list.what
  }
}

function resumeAll(first: ListedWait | undefined, failed: boolean, result: unknown): void {
  for (let wait = first; wait !== undefined; wait = wait.following) {
    if (failed) wait.waiter?.fail(result)
    else wait.waiter?.wake(result)
  }
}

/** The waits for a `Once`, a `Signal` or a `Gate`, linked in order of arrival. */
export class WaitList {
  readonly scheduler: Scheduler
  /** For reports, such as `signal "unchoked"`. */
  readonly what: string
  /** The process whose end is waited for, where it is one. */
  readonly process: { readonly name: string } | undefined
  size = 0
  private first: ListedWait | undefined = undefined
  private last: ListedWait | undefined = undefined
  /** How often the list was emptied. */
  private round = 0

  constructor(scheduler: Scheduler, what: string, process?: { readonly name: string }) {
    this.scheduler = scheduler
    this.what = what
    this.process = process
  }

  /** The iterator of a new wait. */
  wait<T>(): ProcessBody<T> {
    return new ListedWait(this) as unknown as ProcessBody<T>
  }

  add(wait: ListedWait): void {
    wait.round = this.round
    wait.previous = this.last
    if (this.last === undefined) this.first = wait
    else this.last.following = wait
    this.last = wait
    this.size++
  }

  /** A wait of an earlier round stays linked to the others, and is skipped when they are woken. */
  remove(wait: ListedWait): void {
    const { round, previous, following } = wait
    if (round !== this.round) return
    wait.round = -1
    wait.previous = wait.following = undefined
    if (previous === undefined) this.first = following
    else previous.following = following
    if (following === undefined) this.last = previous
    else following.previous = previous
    this.size--
  }

  /** Wakes all who wait now, in a later event of this instant. */
  wakeAll(value: unknown): void {
    const first = this.takeAll()
    if (first === undefined) return
    first.result = value
    this.scheduler.insertNow(first)
  }

  /** Wakes all who wait now within the current event, or throws the result in them. */
  resumeAll(failed: boolean, result: unknown): void {
    resumeAll(this.takeAll(), failed, result)
  }

  private takeAll(): ListedWait | undefined {
    const { first } = this
    this.first = this.last = undefined
    this.size = 0
    this.round++
    return first
  }
}
