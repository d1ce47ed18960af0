import { fitBiases } from './biasing.ts'
import type { Bias } from './question.ts'
import type { Splitter } from './splitter.ts'
import { biasedSuccesses, entries, relativeVariance, type Weighted, weightOf } from './stage.ts'

/** A stage with importance sampling, as the pilot has tried it. */
export interface SteepStage {
  readonly level: number
  readonly biases: readonly Bias[]
  /** Probability of reaching the level from the floor. */
  readonly share: number
  /** Variance of the weight of one path over the square of its mean. */
  readonly variance: number
  readonly successes: readonly Weighted[]
}

/** Paths in one round, and paths that are followed to find the returns to the floor. */
const ROUND = 40
const SCOUTS = 8
/** Rounds with blind biases, until this many paths have succeeded. */
const MOST_BLIND_ROUNDS = 50
const FIRST_SUCCESSES = 4
/** Rounds with fitted biases, until the probability is known with this relative variance. */
const MOST_FITTED_ROUNDS = 6
const PRECISE = 0.1

/**
 * Looks for hidden variates that take paths above the floor when they lie far in a tail.
 * @param given the next level; default: the lowest that is found above the floor
 * @returns undefined if there seem to be none
 */
export function steepStage(
  splitter: Splitter,
  entered: readonly Weighted[],
  floor: number,
  given: number | undefined,
): SteepStage | undefined {
  const span = [floor, given ?? floor + Math.max(Math.abs(floor) * Number.EPSILON, Number.MIN_VALUE)] as const
  const below = entered.filter(({ state }) => state.level < span[1] && !state.isOver)
  const from = entries(splitter, below, SCOUTS, span)
  if (from.every(({ state }) => splitter.redrawsOf(state).length === 0)) return undefined
  const all: Required<Weighted>[] = []
  const round = (biases: readonly Bias[]): Required<Weighted>[] => {
    const successes = biasedSuccesses(splitter, from, ROUND, span, biases)
    for (const success of successes) all.push(success)
    return successes
  }
  const fit = (): Bias[] => fitBiases(all.map(({ biased }) => biased))
  for (let i = 0; i < MOST_BLIND_ROUNDS && all.length < FIRST_SUCCESSES; i++) round([])
  if (all.length < FIRST_SUCCESSES) return undefined
  let [successes, rounds]: [Weighted[], number] = [[], 0]
  do successes = [...successes, ...round(fit())]
  while (
    ++rounds < MOST_FITTED_ROUNDS &&
    (successes.length < 2 || relativeVariance(successes, rounds * ROUND) > PRECISE)
  )
  for (const { state } of all) splitter.release(state)
  if (successes.length < 2) return undefined
  return {
    level: given ?? successes.reduce((lowest, { state }) => Math.min(lowest, state.level), Infinity),
    biases: fit(),
    share: weightOf(successes) / rounds / weightOf(entered),
    variance: relativeVariance(successes, rounds * ROUND) * rounds * ROUND,
    successes,
  }
}
