import { ProcessFailed } from '../errors.ts'
import type { Scheduler } from '../time/scheduler.ts'
import { DelegateWaiter, type Owner, Wait } from './waitable.ts'
import type { Begun, EndListener } from './end-listener.ts'

/** Runs a single wait for `sim.begin` and passes its result to a listener, without the cost of a process. */
export class SingleWait<T> extends DelegateWaiter implements Begun<T> {
  readonly scheduler: Scheduler
  listener: EndListener<T> | undefined
  private wait: Wait<T> | undefined
  /** The result of a wait that was over at once. Any other goes only to the listener. */
  readonly value: T | undefined = undefined

  constructor(scheduler: Scheduler, wait: Wait<T>, listener: EndListener<T> | undefined) {
    super()
    this.scheduler = scheduler
    this.listener = listener
    this.wait = wait
    scheduler.skipNone()
    // The first result of a wait is the wait itself.
    if (wait.next(undefined).done) [this.wait, this.value] = [undefined, wait.value as T]
    else wait.attach(this)
  }

  get done(): boolean {
    return this.wait === undefined
  }

  get owner(): Owner | undefined {
    return undefined
  }

  wake(value: unknown): void {
    this.wait = undefined
    if (this.listener !== undefined) this.listener.ended(value as T)
  }

  fail(error: unknown): void {
    const what = this.wait?.describe(this) ?? 'a wait'
    this.wait = undefined
    throw new ProcessFailed(what, this.scheduler.now, error)
  }

  cancel(): void {
    const { wait } = this
    if (wait === undefined) return
    this.wait = undefined
    wait.detach(this)
    this.listener?.ended(undefined)
  }
}
