import type { PointNote } from '../../../analysis/summary.ts'
import { anyTarget, distanceToTargets } from './certainty.ts'
import type { Allocation, Sampling } from './sampling.ts'
import { smallest } from '../../../analysis/extremes.ts'
import { increment } from './until-precise.ts'

/** Share of the design points that get more in one round. */
const share = 0.1

/**
 * Spends a time budget: first the minimum replications, round-robin, so a short budget still covers every point; then
 * rounds that add five to the tenth of the points with the widest intervals relative to their target (or estimate). A
 * round is always finished, since stopping would favour quick runs and bias the sample. Ends early when all points meet
 * their targets or their maximum.
 */
export function whileThereIsTime(
  sampling: Sampling,
  notesNow: () => readonly PointNote[],
  timeIsOver: () => boolean,
): Allocation {
  const { min, max, until } = sampling.replications
  return (counts, recordsOf) => {
    const fewest = smallest(counts)
    // One replication of each there must be, whatever the time.
    if (fewest > 0 && timeIsOver()) return [...counts]
    if (fewest < min) return counts.map((count) => Math.max(count, fewest + 1))
    const hasTargets = Object.keys(until).length > 0
    const targets = hasTargets ? until : anyTarget(sampling.metrics)
    // A fixed number is the fewest here: time decides about the rest.
    const most = hasTargets ? max : Infinity
    const notes = notesNow()
    const candidates = counts
      .map((count, point) => {
        const distance = distanceToTargets(sampling, targets, point, recordsOf(point, count), notes)
        return { point, count, distance: count >= most ? 0 : distance }
      })
      .filter(({ distance }) => distance > 1)
      .sort((a, b) => b.distance - a.distance || a.point - b.point)
    const next = [...counts]
    for (const { point, count } of candidates.slice(0, Math.ceil(share * counts.length))) {
      next[point] = Math.min(most, count + increment)
    }
    return next
  }
}
