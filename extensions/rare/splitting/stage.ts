/**
 * The parts of one stage of fixed-effort splitting. A stage starts paths (simulated trajectories) from the states that
 * reached the previous level, its floor, and follows them to the next level. A biased clone uses importance sampling on
 * its hidden variates: those that were drawn but have had no effect yet.
 * @module
 */
import { type Biased, Biasing } from './biasing.ts'
import type { Bias } from './question.ts'
import type { Splitter, State } from './splitter.ts'

/** A state, and the probability that it stands for. */
export interface Weighted {
  readonly state: State
  readonly weight: number
  /** Present if its hidden variates were drawn with a bias. Its weight then depends on them, so only its clones may go on. */
  readonly biased?: Biased
}

/** Returns to the floor that are kept of one path. */
const MOST_RETURNS = 16

export const weightOf = (states: readonly Weighted[]): number => states.reduce((sum, { weight }) => sum + weight, 0)

/** Starts paths from states in proportion to their weights. The last child of a state is the state itself, which needs no replay. */
export function* children(splitter: Splitter, entered: readonly Weighted[], paths: number): Generator<Weighted> {
  const weight = weightOf(entered) / paths
  for (const [{ state, biased }, count] of assign(entered, paths, splitter.random.uniform01())) {
    for (let i = 1; i <= count; i++)
      yield { state: i === count && biased === undefined ? state : splitter.clone(state), weight }
    splitter.release(state)
  }
}

/**
 * The states at which paths enter a level: for the first time, and again after they have fallen below it. A path that reaches the next
 * level does so after exactly one of its entries and before the next, so the probabilities of that add up to the one of the stage.
 * @param paths how many are followed to find the later entries
 */
export function entries(
  splitter: Splitter,
  entered: readonly Weighted[],
  paths: number,
  [floor, level]: readonly [floor: number, level: number],
): Weighted[] {
  const found = [...entered]
  for (const { state } of entered) splitter.redrawsOf(state)
  for (const { state: from, weight } of children(splitter, entered, paths)) {
    const kept: State[] = []
    let count = 0
    let state = splitter.advance(from, level, floor)
    for (; !state.isOver && state.level < level; state = splitter.advance(state, level, floor)) {
      // Reservoir sampling: each return is kept with the same probability.
      const at = count < MOST_RETURNS ? count : splitter.random.integer(0, count)
      count++
      if (at >= MOST_RETURNS) continue
      kept[at] = state
      splitter.redrawsOf(state)
    }
    splitter.release(state)
    for (const one of kept) found.push({ state: one, weight: (weight * count) / kept.length })
  }
  return found
}

/**
 * Follows biased clones of entries until they reach the level, enter the floor again, or end.
 * @returns those that reach it
 */
export function biasedSuccesses(
  splitter: Splitter,
  from: readonly Weighted[],
  paths: number,
  [floor, level]: readonly [floor: number, level: number],
  biases: readonly Bias[],
): Required<Weighted>[] {
  const successes: Required<Weighted>[] = []
  const weight = weightOf(from) / paths
  for (const [{ state: entry }, count] of assign(from, paths, splitter.random.uniform01())) {
    if (count === 0) continue
    const biasing = new Biasing(splitter.redrawsOf(entry), biases)
    for (let i = 0; i < count; i++) {
      const biased = biasing.draw(splitter.random)
      const state = splitter.advance(splitter.clone(entry, biased.uniforms), level, floor)
      if (state.level >= level) successes.push({ state, weight: weight * biased.weight, biased })
      else splitter.release(state)
    }
  }
  return successes
}

/** The variance of the sum of the weights over its square, from a number of independent paths of which these succeeded. */
export function relativeVariance(successes: readonly Weighted[], paths: number): number {
  const total = weightOf(successes)
  return Math.max(0, successes.reduce((sum, { weight }) => sum + (weight / total) * (weight / total), 0) - 1 / paths)
}

/** Systematic sampling: each state gets its share of the paths, rounded up or down so that the mean is exact. */
function* assign(states: readonly Weighted[], paths: number, uniform: number): Generator<[Weighted, number]> {
  const total = weightOf(states)
  let passed = 0
  let given = 0
  for (const state of states) {
    passed += state.weight
    const upTo = Math.min(paths, Math.floor((passed / total) * paths + uniform))
    yield [state, upTo - given]
    given = upTo
  }
}
