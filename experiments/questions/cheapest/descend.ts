import type { Context } from './enlarge.ts'
import type { Design } from './space.ts'
import type { Steps } from './sequential-test.ts'
import type { Trial } from './trial.ts'

/** Looks for any design that seems to meet the objective, by raising all ordered axes together in growing steps. */
export function* scout({ space, evidence }: Context, { design }: Trial): Steps {
  const { isOrdered, top } = space
  for (let step = 1, before = design; ; step *= 2) {
    const next: Design = design.map((level, i) => (isOrdered[i] ? Math.min(top[i]!, level + step) : level))
    if (next.join() === before.join() || (yield* evidence.guess(evidence.at(next))) <= 0) return
    before = next
  }
}

/**
 * Goes from a design that seems to meet the objective to cheaper ones that seem to: less on one axis, or less on one and more on another.
 * The cheaper the design that it finds, the fewer designs have to be ruled out.
 * @param isOpen whether a design is not ruled out
 */
export function* descend({ space, evidence }: Context, start: Trial, isOpen: (trial: Trial) => boolean): Steps {
  let best = start
  function* improves(design: Design): Steps<boolean> {
    const trial = evidence.at(design)
    if (trial.cost >= best.cost || !isOpen(trial) || (yield* evidence.guess(trial)) > 0) return false
    best = trial
    return true
  }
  const axes = [...start.design.keys()].filter((i) => space.isOrdered[i])
  for (let before: Trial | undefined; before !== best;) {
    before = best
    for (const i of axes) {
      if (best.design[i] === 0 || !(yield* improves(best.design.with(i, best.design[i]! - 1)))) continue
      for (let low = 0; low < best.design[i]!;) {
        const middle = Math.floor((low + best.design[i]!) / 2)
        if (!(yield* improves(best.design.with(i, middle)))) low = middle + 1
      }
    }
    for (const [less, more] of axes.flatMap((i) => axes.filter((j) => j !== i).map((j) => [i, j] as const))) {
      if (best.design[less] === 0) continue
      const lowered = best.design.with(less, best.design[less]! - 1)
      yield* improves(lowered.with(more, space.highestBelow(lowered, more, best.cost)))
    }
  }
}
