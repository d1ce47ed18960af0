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
/** Rounds with blind biases, until this many paths have succeeded: enough that some are near the odds that matter. */
const MOST_BLIND_ROUNDS = 50
const FIRST_SUCCESSES = 12
/** Rounds with fitted biases, until these have settled and the probability is known with this relative variance. */
const MOST_FITTED_ROUNDS = 8
const PRECISE = 0.1
/** If fewer of the biased paths succeed, no single variate causes the step, and their weights mislead. */
const LEAST_SUCCESSFUL = 0.05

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
  if (all.length < 2) return undefined
  let biases = fit()
  let successes: Weighted[] = []
  let rounds = 0
  for (let i = 0; i < MOST_FITTED_ROUNDS; i++) {
    // Rounds with biases that were still far off say little of the variance.
    if (rounds === 0) successes = []
    for (const success of round(biases)) successes.push(success)
    rounds++
    const before = biases
    biases = fit()
    if (i + 1 < MOST_FITTED_ROUNDS && !isSettled(before, biases)) rounds = 0
    else if (successes.length >= 2 && relativeVariance(successes, rounds * ROUND) <= PRECISE) break
  }
  for (const { state } of all) splitter.release(state)
  if (successes.length < LEAST_SUCCESSFUL * rounds * ROUND) return undefined
  return {
    level: given ?? successes.reduce((lowest, { state }) => Math.min(lowest, state.level), Infinity),
    biases,
    share: weightOf(successes) / rounds / weightOf(entered),
    variance: relativeVariance(successes, rounds * ROUND) * rounds * ROUND,
    successes,
  }
}

/** Whether the main biases have changed by less than a factor of 2. */
function isSettled(before: readonly Bias[], after: readonly Bias[]): boolean {
  const isNear = (a: Bias, b: Bias): boolean =>
    a.family === b.family && a.tail === b.tail && a.odds < 2 * b.odds && b.odds < 2 * a.odds
  return after.every((bias) => bias.share < 0.2 || before.some((earlier) => isNear(earlier, bias)))
}
