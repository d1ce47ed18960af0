/** Exponentially weighted moving average and mean deviation. */
export class MovingAverage {
  mean = 0
  deviation = 0
  private count = 0
  private readonly weight: number

  /** @param weight of the latest number, > 0 and <= 1 */
  constructor(weight: number) {
    this.weight = weight
  }

  record(value: number): void {
    // A plain mean for the first values, so that the initial state does not linger.
    const weight = Math.max(this.weight, 1 / ++this.count)
    this.mean += weight * (value - this.mean)
    this.deviation += weight * (Math.abs(value - this.mean) - this.deviation)
  }
}
