import { Heap } from 'heap-js'
import type { RareQuestion, Repetition, SplittingPlan, Stage } from './question.ts'
import { Splitter, type State } from './splitter.ts'
import { biasedSuccesses, children, entries, relativeVariance, type Weighted, weightOf } from './stage.ts'

/**
 * One unbiased estimate: a pure function of question, plan and index, and independent of the pilot and of other indices.
 * @throws SplittingError when a replay differs or a path does not end
 * @throws RunFailed when the model throws
 */
export function repetition(question: RareQuestion, plan: SplittingPlan, index: number): Repetition {
  const { method, effort } = plan.settings
  const splitter = new Splitter(question, plan, `repetition ${index}`)
  try {
    const found = method === 'adaptive' ? adaptive(splitter, plan.stages, effort) : fixedEffort(splitter, plan.stages)
    const { clones, rejected, events, simulations } = splitter
    return { ...found, rejected: rejected / Math.max(clones, 1), events, simulations }
  } finally {
    splitter.close()
  }
}

/**
 * Adaptive multilevel splitting. Each path stands where it first reached its highest level. All paths at the lowest of these levels go
 * on until they exceed it; those that end first are replaced by clones of the others, and the estimate shrinks by their share.
 * Treating ties together, and cloning only above the level, keeps the estimate unbiased for integer levels and jumps.
 * @param stages the levels whose probabilities are reported; the last is the target
 * @source Cérou and Guyader, Adaptive multilevel splitting for rare event analysis, Stoch. Anal. Appl. 25(2), 2007; Bréhier, Gazeau,
 * Goudenège, Lelièvre and Rousset, Unbiasedness of some generalized adaptive multilevel splitting algorithms, Ann. Appl. Probab. 26(6), 2016, with k = 1.
 */
function adaptive(
  splitter: Splitter,
  stages: readonly Stage[],
  paths: number,
): Pick<Repetition, 'reached' | 'idealVariance'> {
  const target = stages.at(-1)!.level
  const states = new Heap<State>((a, b) => (a.level < b.level ? -1 : a.level > b.level ? 1 : 0))
  for (let i = 0; i < paths; i++) states.push(splitter.start())
  const reached = stages.map(() => 0)
  let probability = 1
  let idealVariance = 0
  let stage = 0
  for (;;) {
    const lowest = states.peek()!.level
    while (stage < stages.length && lowest >= stages[stage]!.level) reached[stage++] = probability
    if (lowest >= target) break
    while (states.peek()?.level === lowest) {
      const end = splitter.exceed(states.pop()!)
      if (end.level > lowest) states.push(end)
    }
    const survivors = states.length
    if (survivors === 0) break
    probability *= survivors / paths
    idealVariance += 1 / survivors - 1 / paths
    const pick = (): State => states.get(splitter.random.integer(0, survivors - 1))
    for (const parent of Array.from({ length: paths - survivors }, pick)) states.push(splitter.clone(parent))
  }
  return { reached, idealVariance }
}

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
