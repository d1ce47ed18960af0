import { math } from '../../../engine/index.ts'
import { largest } from '../../contract/extremes.ts'

/** Share of the largest deviation within which a loop has settled. */
const SETTLED = 0.02
/** Steps so small against the largest are rounding. */
const NEGLIGIBLE = 1e-6
const STILL = 0.01

/**
 * How far a loop goes beyond what is needed, over the way there.
 * @param values the servers that ran at each sample, here and below
 */
export function overshoot(values: readonly number[], needed: number): number {
  const way = needed - values[0]!
  return way === 0 ? 0 : values.reduce((most, value) => Math.max(most, (value - needed) / way), 0)
}

/**
 * Factor by which its steps grow from sample to sample in the long run: below 1 it settles, at 1 it swings for ever. Steps of the
 * second half are held against those of the first.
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
 * Samples until it stays within 2 % of its largest distance from where it ends; between two samples as if it went there
 * exponentially. Undefined where it never does.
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
