import type { PointNote } from '../../../analysis/summary.ts'
import { distanceToTargets } from './certainty.ts'
import type { Allocation, Sampling } from './sampling.ts'

/** Replications that are added to a design point at once. */
export const increment = 5

/**
 * Replications until every named metric is precise enough, or there are as many as are allowed: after the fewest, and
 * after every five more, each design point is looked at by itself. To stop as soon as an interval happens to be narrow
 * makes intervals cover a little less than they say: 89.4 % instead of 90 % at a target of 10 %, 87.4 % at 20 %, in the
 * skewed case of docs/methodology.md. The looks are few and begin late to keep it little. A share that no run has seen is
 * precise when the bound that is known of it is.
 * @param notesNow what the search for the warm-up found out, known when the first replications are
 * @source Law, Simulation Modeling and Analysis, section 9.4.1 (sequential procedure, at least 10 replications).
 */
export function untilPrecise(sampling: Sampling, notesNow: () => readonly PointNote[]): Allocation {
  const { min, max, until: targets } = sampling.replications
  return (counts, recordsOf) => {
    const notes = notesNow()
    return counts.map((count, point) => {
      if (count === 0) return min
      if (count >= max) return count
      const distance = distanceToTargets(sampling, targets, point, recordsOf(point, count), notes)
      return distance <= 1 ? count : Math.min(max, count + increment)
    })
  }
}
