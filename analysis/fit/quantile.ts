import type { Candidate } from './choose-law.ts'
import type { Sample } from './sample.ts'

/**
 * The p-quantile of a distribution ("law"), by bisection. Fast enough for a chart, but not for drawing variates.
 * @param below Distribution function.
 * @param near A value in the midst of the law, to begin from.
 * @param spread How far its values lie apart, above 0.
 */
export function quantile(below: (x: number) => number, p: number, near: number, spread: number): number {
  let width = spread
  let low = near - width
  while (below(low) > p) low = near - (width *= 2)
  width = spread
  let high = near + width
  while (below(high) < p && width < 1e300) high = near + (width *= 2)
  for (let middle = (low + high) / 2; middle > low && middle < high; middle = (low + high) / 2) {
    if (below(middle) < p) low = middle
    else high = middle
  }
  return high
}

/** A value, and the one that the law has in its place. */
export interface QuantilePair {
  readonly law: number
  readonly value: number
}

/** Values at each end, where a law goes wrong first and where there are few: all are shown. */
const atEnds = 10
/** Number of further points, at evenly spaced ranks. */
const between = 80

/** The points of a Q-Q plot: on the diagonal where law and values agree. */
export function quantilePairs({ family, law }: Candidate, { values, mean, variance }: Sample): QuantilePair[] {
  const below = family.below(law)
  const count = values.length
  const inside = Array.from({ length: between }, (_, i) => Math.round(((i + 0.5) / between) * (count - 1)))
  const ends = Array.from({ length: Math.min(atEnds, count) }, (_, i) => [i, count - 1 - i]).flat()
  const places = [...new Set([...ends, ...inside])].sort((a, b) => a - b)
  const spread = Math.sqrt(variance)
  return places.map((place) => ({
    law: quantile(below, (place + 0.5) / count, mean, spread),
    value: values[place]!,
  }))
}
