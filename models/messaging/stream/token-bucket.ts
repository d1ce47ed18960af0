/** Starts full, and gains a token every 1/r seconds unless it is full. */
export class TokenBucket {
  private readonly rate: number
  private readonly depth: number
  /** Number of tokens generated since the start at which the bucket is full again, if no more are taken. */
  private fullWith = 0

  /** @param rate tokens per second @param depth tokens that it holds, an integer >= 1 */
  constructor(rate: number, depth: number) {
    this.rate = rate
    this.depth = depth
  }

  /**
   * Takes a token, or reserves the next unreserved one.
   * @param patience longest acceptable wait, s; beyond it no token is taken
   * @returns seconds until the token is available, or undefined
   */
  take(now: number, patience: number): number | undefined {
    // A token due now counts as available despite rounding.
    const come = Math.floor(now * this.rate * (1 + 1e-14))
    const fullWith = Math.max(this.fullWith, come) + 1
    const token = fullWith - this.depth
    const wait = token <= come ? 0 : token / this.rate - now
    if (wait > patience) return undefined
    this.fullWith = fullWith
    return wait
  }
}
