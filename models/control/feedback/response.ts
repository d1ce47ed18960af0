import { math } from '../../../engine/index.ts'
import { largest } from '../../contract/values/extremes.ts'

/** A loop has settled once it stays within this fraction of its largest deviation. */
const SETTLED = 0.02
/** Steps this small relative to the largest are rounding errors. */
const NEGLIGIBLE = 1e-6
const STILL = 0.01

/**
 * How far a loop overshoots the required value, as a fraction of the step.
 * @param values the servers that ran at each sample, here and below
 */
export function overshoot(values: readonly number[], needed: number): number {
  const way = needed - values[0]!
  return way === 0 ? 0 : values.reduce((most, value) => Math.max(most, (value - needed) / way), 0)
}

/**
 * Long-run growth factor of the steps per sample: below 1 the loop settles, at 1 it oscillates forever. Compares the
 * steps of the second half with those of the first.
 */
export function growth(values: readonly number[]): number {
  const steps = values.slice(1).map((value, i) => Math.abs(value - values[i]!))
  const longest = largest(steps)
  const count = steps.findLastIndex((step) => step > NEGLIGIBLE * longest) + 1
  const half = Math.floor(count / 2)
  // A loop that does nothing more after a large step has settled at once.
  const stopsDead = count < 0.9 * steps.length && steps[count - 1]! > STILL * longest
  if (half === 0 || stopsDead) return 0
  const [before, after] = [steps.slice(count - 2 * half, count - half), steps.slice(count - half, count)]
  return math.pow(largest(after) / largest(before), 1 / half)
}

/**
 * Number of samples until the response stays within 2 % of its largest distance from its final value, interpolated
 * exponentially between samples. Undefined if it never does.
 */
export function settling(values: readonly number[]): number | undefined {
  const deviations = values.map((value) => Math.abs(value - values.at(-1)!))
  const limit = SETTLED * largest(deviations)
  if (limit === 0) return 0
  const outside = deviations.findLastIndex((deviation) => deviation > limit)
  if (outside > 0.9 * values.length) return undefined
  const [from, to] = [deviations[outside]!, deviations[outside + 1]!]
  return outside + (to === 0 ? 1 : math.ln(limit / from) / math.ln(to / from))
}
