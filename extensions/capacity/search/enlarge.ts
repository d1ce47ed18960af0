/**
 * A step of the search for the cheapest design. A design is one level on each axis, such as a number of servers for
 * each part. A higher level of an ordered axis is assumed to be no worse, so a design that fails rules out those below
 * it: all that differ only by lower levels of such axes.
 * @module
 */
import { type Evidence, negligibleExcess, type Trial } from './evidence.ts'
import type { Space } from './space.ts'
import type { Steps } from './sequential-test.ts'

/** Two designs that show that more is worse. */
export interface Reversal {
  readonly larger: Trial
  readonly smaller: Trial
}

/** What the steps of a search share. */
export interface SearchContext {
  readonly space: Space
  readonly evidence: Evidence
  /** Tests whether the larger of two designs is worse, and if so gives up the order of the axes on which they differ. */
  isReversed(pair: Reversal): Steps<boolean>
}

/**
 * Enlarges a design that seems to miss the objective, as long as it still seems to miss it and is not much harder to
 * decide. One decision there rules out all designs below it. Without a ceiling, levels are tried in growing steps, so
 * that good levels between bad ones are not skipped.
 * @param ceiling the cheapest design that seems to meet the objective; what costs as much need not be ruled out
 * @returns that design, and the largest on the way that has to be ruled out; undefined if a design below the ceiling
 * seems to meet the objective
 */
export function* enlarge(
  context: SearchContext,
  start: Trial,
  ceiling: Trial | undefined,
): Steps<{ largest: Trial; needed: Trial } | undefined> {
  const { space, evidence } = context
  // Following a predicted overload takes no runs, so the ceiling need not limit it.
  const isFree = evidence.seemsOverloaded(start)
  const limit = isFree || ceiling === undefined ? Infinity : ceiling.cost
  const ends = start.design.map((_, i) => space.highestBelow(start.design, i, limit))
  let reached = start
  let needed = start
  /** Raises axis `i` to a level if the design still seems to fail there; otherwise ends the axis before it. */
  function* moves(i: number, level: number): Steps<boolean> {
    const next = evidence.at(reached.design.with(i, level))
    const isTaken = isFree
      ? staysOverloaded(evidence, reached, next)
      : (yield* missesToo(evidence, next, needed, ceiling)) &&
        !(yield* context.isReversed({ larger: next, smaller: reached }))
    if (isTaken) reached = next
    else ends[i] = level - 1
    if (isTaken && next.cost < limit) needed = next
    return isTaken
  }
  const hasRoom = (i: number): boolean => space.isOrdered[i]! && reached.design[i]! < ends[i]!
  if (limit < Infinity) {
    for (const i of ends.keys()) {
      const level = space.highestBelow(reached.design, i, limit)
      if (level <= reached.design[i]! || (yield* moves(i, level))) continue
      const next = evidence.at(reached.design.with(i, level))
      if (next.cost >= start.cost && evidence.hopeful().includes(next)) return undefined
    }
    // The axes that do not help can go all the way.
    for (const i of ends.keys())
      if (hasRoom(i) && (yield* moves(i, reached.design[i]! + 1)) && hasRoom(i)) yield* moves(i, ends[i]!)
  }
  for (const i of ends.keys()) {
    if (limit === Infinity)
      for (let step = 1; hasRoom(i) && (yield* moves(i, Math.min(ends[i]!, start.design[i]! + step)));) step *= 2
    while (hasRoom(i)) yield* moves(i, Math.ceil((reached.design[i]! + ends[i]!) / 2))
  }
  return { largest: reached, needed }
}

/** Whether a part that is overloaded stays so, and no more than before. */
function staysOverloaded(evidence: Evidence, before: Trial, next: Trial): boolean {
  if (!evidence.seemsOverloaded(next) || next.verdict === 'error') return false
  return Object.entries(next.overload!.loads).some(
    ([part, load]) => load <= (before.overload!.loads[part] ?? 0) * (1 + 1e-9),
  )
}

/** Replications that decide a design far from the boundary, roughly. */
const fewestToDecide = 6

/**
 * Whether `next` seems to miss the objective too. If it costs as much as the ceiling or more, it must also be decidable
 * in about twice the runs of `needed`.
 * @param needed a design below it that has to be ruled out anyway
 */
function* missesToo(evidence: Evidence, next: Trial, needed: Trial, ceiling: Trial | undefined): Steps<boolean> {
  const excess = yield* evidence.guess(next)
  if (next.verdict !== 'open') return next.fails
  if (ceiling === undefined || next.cost < ceiling.cost) return excess > 0
  const own = evidence.excess(needed)
  // Designs share their random numbers, so the luck of a few runs shows in the design that has more of them.
  const count = next.runs.length
  const luck = count > 0 && count < needed.runs.length && own < 0.5 ? evidence.excessIn(needed, 0, count) - own : 0
  const expected = excess - (Number.isFinite(luck) ? luck : 0)
  const noise = 2.5 * evidence.spreadOf(ceiling)
  const runsFor = (missed: number): number =>
    fewestToDecide * (1 + (noise / (missed + negligibleExcess)) * (noise / (missed + negligibleExcess)))
  return expected > 0 && runsFor(expected) - count <= 2 * runsFor(Math.max(0, own))
}
