import type { Context } from './enlarge.ts'
import type { Space } from './space.ts'
import type { Steps } from './sequential-test.ts'
import type { Trial } from './trial.ts'

const doubled = ({ axes, counts }: Space, i: number): number => Math.min(axes[i]!.most, 2 * counts[i]!)

/**
 * Doubles each default range as long as a design beyond it could cost less than the answer.
 * @param reversed axes on which more can be worse: each level costs runs there, so they grow only if the answer is at their edge
 * @returns whether any has grown
 */
export function growBelow(space: Space, { design, cost }: Trial, reversed: ReadonlySet<number>): boolean {
  const { counts, size } = space
  const bottom = counts.map(() => 0)
  const isPromising = (i: number): boolean =>
    (!reversed.has(i) || design[i] === counts[i]! - 1) &&
    space.leastCost(bottom.with(i, counts[i]!), space.top.with(i, doubled(space, i) - 1)) < cost
  for (const i of counts.keys()) while (doubled(space, i) > counts[i]! && isPromising(i)) counts[i] = doubled(space, i)
  return space.size > size
}

/** Takes back the doublings of an axis that some designs do not need. */
export function shrink(space: Space, i: number, kept: readonly Trial[]): void {
  const { counts, axes } = space
  counts[i] = axes[i]!.count
  while (kept.some(({ design }) => design[i]! >= counts[i]!)) counts[i] = doubled(space, i)
}

/** Where no design meets the objective: doubles the default ranges as long as that improves the largest design. @returns whether any has grown */
export function* growWhileItHelps({ space, evidence }: Context): Steps<boolean> {
  const { counts, size } = space
  /** The excess in the first replication, which has the same random numbers in every design. */
  function* seen(trial: Trial): Steps<number> {
    if (!evidence.seemsOverloaded(trial)) yield* trial.run(1)
    yield* evidence.guess(trial)
    return trial.runs.length === 0 ? Infinity : evidence.excessIn(trial, 0, 1)
  }
  for (;;) {
    const [before, after] = [evidence.at(space.top), evidence.at(counts.map((_, i) => doubled(space, i) - 1))]
    if (before === after) break
    const is = yield* seen(after)
    const was = yield* seen(before)
    // Without a steady state, or without a value of a metric, a run cannot tell how far a design is from the objective.
    const helps = evidence.seemsOverloaded(after)
      ? loadOf(after) < 0.99 * loadOf(before)
      : after.canRun &&
        (is <= 0 || after.means(0, 1) === undefined || (is === Infinity && before.fails) || 1 + is < 0.98 * (1 + was))
    if (!helps) break
    for (const i of counts.keys()) counts[i] = doubled(space, i)
    if (is <= 0) break
  }
  return space.size > size
}

const loadOf = ({ overload }: Trial): number => Object.values(overload?.loads ?? {}).reduce((a, b) => Math.max(a, b), 0)
