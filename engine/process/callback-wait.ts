import { Wait, type Waiter } from './waitable.ts'

/** Adapts a callback-based operation to `yield*`: it starts when the wait begins, and is cancelled with the wait. */
export class CallbackWait<T> extends Wait<T> {
  private readonly what: string
  private readonly begin: (waiter: Waiter) => () => void
  private giveUp: (() => void) | undefined = undefined

  /**
   * @param what for reports, such as `reply of host 3`
   * @param begin begins what is waited for, which wakes the waiter in a later event; returns how to give it up
   */
  constructor(what: string, begin: (waiter: Waiter) => () => void) {
    super()
    this.what = what
    this.begin = begin
  }

  attach(waiter: Waiter): void {
    this.giveUp = this.begin(waiter)
  }

  detach(): void {
    this.giveUp!()
  }

  describe(): string {
    return this.what
  }
}
