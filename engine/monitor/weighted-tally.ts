import { shown } from '../errors.ts'
/**
 * Statistics over weighted observations; a weight may be a time, a number of bytes or a probability. `reset()` discards
 * all observations; call it at the end of the warm-up.
 *
 * @example
 * const size = new WeightedTally('size')
 * size.record(2, 10)
 * size.record(6, 10)
 * size.mean // 4
 */
export class WeightedTally {
  readonly name: string
  private total = 0
  private weights = 0
  /** Sum of the squared weights. */
  private weightSquares = 0
  private average = 0
  /** Weighted sum of squared deviations from the mean. */
  private squares = 0
  private lowest = Infinity
  private highest = -Infinity

  constructor(name: string) {
    this.name = name
  }

  /**
   * Records one observation.
   * @param weight >= 0; with weight 0 it affects only `count`, `min` and `max`
   * @throws RangeError unless both are finite and the weight is not negative
   * @source West, Updating mean and variance estimates: an improved method, Communications of the ACM 22 (1979).
   */
  record(x: number, weight: number): void {
    if (!(Number.isFinite(x) && weight >= 0 && Number.isFinite(weight))) this.reject(x, weight)
    this.total++
    if (x < this.lowest) this.lowest = x
    if (x > this.highest) this.highest = x
    if (weight === 0) return
    this.weights += weight
    this.weightSquares += weight * weight
    const delta = x - this.average
    this.average += delta * (weight / this.weights)
    this.squares += weight * delta * (x - this.average)
  }

  /** Number of observations, those of weight 0 included. */
  get count(): number {
    return this.total
  }

  /** Sum of the weights. */
  get weight(): number {
    return this.weights
  }

  /** Weighted sum of the observations. */
  get sum(): number {
    return this.weights * this.average
  }

  /** Weighted sum of the squares of the observations. */
  get sumOfSquares(): number {
    return this.squares + this.weights * this.average * this.average
  }

  /** Weighted mean; NaN while the weights sum to 0. */
  get mean(): number {
    return this.weights === 0 ? NaN : this.average
  }

  /**
   * Weighted population variance, which does not change when an observation is split into two of half the weight. NaN
   * while the weights sum to 0.
   */
  get variance(): number {
    return this.weights === 0 ? NaN : this.squares / this.weights
  }

  /**
   * Unbiased estimate of the variance, treating the weights as reliability weights; splitting an observation changes
   * it. NaN unless at least two observations have a positive weight.
   * @source Reliability weights: divisor W - sum(w^2) / W, with W the sum of the weights.
   */
  get unbiasedVariance(): number {
    const divisor = this.weights - this.weightSquares / this.weights
    return divisor > 0 ? this.squares / divisor : NaN
  }

  /** Smallest observation, of any weight; NaN without observations. */
  get min(): number {
    return this.total === 0 ? NaN : this.lowest
  }

  /** Largest observation, of any weight; NaN without observations. */
  get max(): number {
    return this.total === 0 ? NaN : this.highest
  }

  /** Discards all observations. */
  reset(): void {
    Object.assign(this, new WeightedTally(this.name))
  }

  /** An independent copy of this tally. */
  copy(): WeightedTally {
    return Object.assign(new WeightedTally(this.name), this)
  }

  private reject(x: number, weight: number): never {
    throw new RangeError(
      `Weighted tally "${this.name}": record(${shown(x)}, ${shown(weight)}): expected finite numbers and a weight >= 0.`,
    )
  }
}
