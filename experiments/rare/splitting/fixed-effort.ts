import type { Repetition, Stage } from './question.ts'
import type { Splitter, State } from './splitter.ts'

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
  let [probability, idealVariance] = [1, 0]
  /** The states at the last level, each with the number of paths that it stands for. */
  let entered = new Map<State, number>()
  for (const [k, { level, paths }] of stages.entries()) {
    const next = new Map<State, number>()
    const follow = (state: State): void => {
      const end = splitter.advance(state, Infinity, level)
      if (end.level >= level) next.set(end, 1)
    }
    if (k === 0) for (let i = 0; i < paths; i++) follow(splitter.start())
    for (const [state, children] of assign(entered, paths, splitter.random.uniform01())) {
      if (children === 0 || state.isOver) splitter.release(state)
      if (children === 0) continue
      if (state.level >= level) next.set(state, children)
      else if (!state.isOver) {
        for (let i = 1; i < children; i++) follow(splitter.clone(state))
        // The last child needs no replay.
        follow(state)
      }
    }
    entered = next
    const successes = total(entered)
    if (successes === 0) break
    reached[k] = probability *= successes / paths
    idealVariance += 1 / successes - 1 / paths
  }
  return { reached, idealVariance }
}

const total = (states: ReadonlyMap<State, number>): number => [...states.values()].reduce((sum, n) => sum + n, 0)

/** Systematic sampling: each state gets its share of the paths, rounded up or down so that the mean is exact. */
function* assign(states: ReadonlyMap<State, number>, paths: number, uniform: number): Generator<[State, number]> {
  const all = total(states)
  const offset = Math.floor(uniform * all)
  let [passed, given] = [0, 0]
  for (const [state, count] of states) {
    passed += count
    const upTo = Math.floor((passed * paths + offset) / all)
    yield [state, upTo - given]
    given = upTo
  }
}
