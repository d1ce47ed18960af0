import { type Candidate, distancesFrom } from './choose-law.ts'
import type { Arguments } from './family.ts'
import type { Recording } from './recorded.ts'
import { type Ends, makeSample } from './sample.ts'

/** A probability distribution ("law") with its moments and a random sampler. */
export interface MadeLaw {
  readonly mean: number
  readonly variance: number
  draw(): number
}

export type MakeLaw = (name: string, law: Arguments) => MadeLaw

/** The bootstrap stops once this many samples fit at least as badly as the data. */
const enoughBeyond = 10
/** Largest bootstrap sample. Beyond some hundred values the statistic hardly depends on the size (Stephens 1974). */
const mostValues = 1000
const mostSamples = 199
/**
 * The bootstrap also stops if, after the `first` samples, the statistic of the data exceeds this many times their
 * largest. Its tail falls off exponentially, so more samples would hardly reach it.
 */
const hopeless = 3
const first = 19

/**
 * The p-value of the Anderson-Darling test of a fitted distribution, by parametric bootstrap. Tables of critical values
 * assume known parameters, and would accept almost any fit. So samples are drawn from the fitted distribution, then
 * rounded and fitted in the same way as the data.
 * @source Stute, González Manteiga and Presedo Quindimil, Bootstrap based goodness-of-fit-tests, Metrika 40 (1993); it ends once ten
 *   lie beyond: Besag and Clifford, Sequential Monte Carlo p-values, Biometrika 78 (1991).
 */
export function chanceOf(
  { family, law, andersonDarling }: Candidate,
  count: number,
  { prepare }: Recording,
  ends: Ends | undefined,
  make: MakeLaw,
): number {
  const made = make(family.name, law)
  const length = Math.min(count, mostValues)
  let beyond = 0
  let largest = 0
  for (let samples = 1; samples <= mostSamples; samples++) {
    const sample = makeSample(prepare(Float64Array.from({ length }, () => made.draw())), ends)
    const fitted = family.estimate(sample) ?? law
    const distance = distancesFrom(family.below(fitted), sample.values).andersonDarling
    if (distance >= andersonDarling) beyond++
    largest = Math.max(largest, distance)
    if (beyond === enoughBeyond) return beyond / samples
    if (samples === first && andersonDarling > hopeless * largest) break
  }
  return (beyond + 1) / (mostSamples + 1)
}
