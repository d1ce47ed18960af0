import { Heap } from 'heap-js'
import type { Repetition, Stage } from './question.ts'
import type { Splitter, State } from './splitter.ts'

/**
 * Adaptive multilevel splitting. Each path stands where it first reached its highest level. All paths at the lowest of these levels go
 * on until they exceed it; those that end first are replaced by clones of the others, and the estimate shrinks by their share.
 * Treating ties together, and cloning only above the level, keeps the estimate unbiased for integer levels and jumps.
 * @param stages the levels whose probabilities are reported; the last is the target
 * @source Cérou and Guyader, Adaptive multilevel splitting for rare event analysis, Stoch. Anal. Appl. 25(2), 2007; Bréhier, Gazeau,
 * Goudenège, Lelièvre and Rousset, Unbiasedness of some generalized adaptive multilevel splitting algorithms, Ann. Appl. Probab. 26(6), 2016, with k = 1.
 */
export function adaptive(
  splitter: Splitter,
  stages: readonly Stage[],
  paths: number,
): Pick<Repetition, 'reached' | 'idealVariance'> {
  const target = stages.at(-1)!.level
  const states = new Heap<State>((a, b) => (a.level < b.level ? -1 : a.level > b.level ? 1 : 0))
  for (let i = 0; i < paths; i++) states.push(splitter.start())
  const reached = stages.map(() => 0)
  let [probability, idealVariance, stage] = [1, 0, 0]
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
