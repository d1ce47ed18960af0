import { type Candidate, distancesFrom } from './choose-law.ts'
import type { Arguments } from './family.ts'
import type { Recording } from './recorded.ts'
import { type Ends, makeSample } from './sample.ts'

/** A law as simulations have it: with its moments, and to be drawn from. */
export interface MadeLaw {
  readonly mean: number
  readonly variance: number
  draw(): number
}

export type MakeLaw = (name: string, law: Arguments) => MadeLaw

const enoughBeyond = 10
/** How far chance leads hardly depends on the number of values, once there are some hundred (Stephens 1974). */
const mostValues = 1000
const mostSamples = 199
/** So many times the largest distance of the first samples is hopeless: the law of these distances falls off exponentially. */
const hopeless = 3
const first = 19

/**
 * The probability that a sample of this very law lies as far from the law fitted to it, by Anderson-Darling. Tables hold for laws that
 * were not fitted, and would call almost any fit a good one; so samples are drawn, recorded and fitted in the same way.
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
