/** Trips after a given number of consecutive failures. */
export class Streak {
  private readonly failures: number
  private inARow = 0

  constructor(failures: number) {
    this.failures = failures
  }

  isOpenedBy(succeeded: boolean): boolean {
    this.inARow = succeeded ? 0 : this.inARow + 1
    return this.inARow >= this.failures
  }

  clear(): void {
    this.inARow = 0
  }
}

/** Trips when a given number of calls in a sliding window have failed, once the window is full. */
export class Window {
  private readonly failures: number
  private readonly failed: boolean[]
  private calls = 0
  private sum = 0

  /** @param size number of calls in the window */
  constructor(size: number, failures: number) {
    this.failures = failures
    this.failed = Array.from({ length: size }, () => false)
  }

  isOpenedBy(succeeded: boolean): boolean {
    const { failed } = this
    const place = this.calls++ % failed.length
    this.sum += Number(!succeeded) - Number(failed[place]!)
    failed[place] = !succeeded
    return this.sum >= this.failures && this.calls >= failed.length
  }

  clear(): void {
    this.failed.fill(false)
    this.calls = 0
    this.sum = 0
  }
}
