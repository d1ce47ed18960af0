import type { Repetition, Stage } from './question.ts'
import type { Splitter } from './splitter.ts'
import { biasedSuccesses, children, entries, relativeVariance, type Weighted, weightOf } from './stage.ts'

/** For this many biased paths, one is followed to find where paths return to a level. */
const PATHS_PER_SCOUT = 5

/**
 * Fixed-effort splitting: each stage starts a fixed number of paths from the states in which the last stage reached its level, and
 * the estimate is the product of the fractions that reach the next. A state that has jumped over a level passes that stage as it is.
 * @source Garvels, The splitting method in rare event simulation, thesis, Twente 2000; L'Ecuyer, Demers and Tuffin, Rare events,
 * splitting, and quasi-Monte Carlo, ACM TOMACS 17(2), 2007: fixed effort with fixed assignment.
 */
export function fixedEffort(
  splitter: Splitter,
  stages: readonly Stage[],
): Pick<Repetition, 'reached' | 'idealVariance'> {
  const reached = stages.map(() => 0)
  let idealVariance = 0
  let entered: Weighted[] = []
  for (const [k, { level, paths, biases }] of stages.entries()) {
    const jumped = entered.filter(({ state }) => state.level >= level)
    const below = entered.filter(({ state }) => state.level < level && !state.isOver)
    let successes: Weighted[]
    if (biases === undefined) {
      successes = reaching(splitter, k === 0 ? starts(splitter, paths) : children(splitter, below, paths), level)
    } else {
      const span = [stages[k - 1]!.level, level] as const
      const from = entries(splitter, below, Math.ceil(paths / PATHS_PER_SCOUT), span)
      successes = biasedSuccesses(splitter, from, paths, span, biases)
    }
    entered = [...jumped, ...successes]
    if (entered.length === 0) break
    reached[k] = weightOf(entered)
    const share = weightOf(successes) / reached[k]
    idealVariance += share * share * relativeVariance(successes, paths)
  }
  return { reached, idealVariance }
}

function* starts(splitter: Splitter, paths: number): Generator<Weighted> {
  for (let i = 0; i < paths; i++) yield { state: splitter.start(), weight: 1 / paths }
}

function reaching(splitter: Splitter, paths: Iterable<Weighted>, level: number): Weighted[] {
  const successes: Weighted[] = []
  for (const { state: from, weight } of paths) {
    const state = splitter.advance(from, level)
    if (state.level >= level) successes.push({ state, weight })
  }
  return successes
}
