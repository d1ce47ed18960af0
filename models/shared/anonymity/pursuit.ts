import type { Simulation } from '../../../engine/index.ts'

/** The sender among those whom the observer may suspect. */
export const sender = 0

/**
 * The observer follows one sender after another over many paths, and counts whom each path points at.
 * @param rounds paths after which the observer names somebody
 * @param sightings paths that have to point at the sender until he counts as exposed
 */
export function pursue(sim: Simulation, rounds: number, sightings: number) {
  const seen = {
    /** 1 when the sender is ahead of all others after so many paths, else 0. */
    found: sim.tally('found'),
    roundsToExpose: sim.tally('paths until exposed'),
    roundsToLead: sim.tally('paths until ahead'),
  }
  const counts = new Map<number, number>()
  /** Paths of this sender so far, and the most that have pointed at somebody else. */
  let [paths, most] = [0, 0]
  let hasLed = false

  /**
   * One more path of the sender, and whom it points at, if at anybody.
   * @param isSafe whether no path can ever point at this sender: there is nothing to wait for
   */
  function follow(suspect: number | undefined, isSafe: boolean): void {
    paths++
    if (suspect !== undefined) {
      const count = (counts.get(suspect) ?? 0) + 1
      counts.set(suspect, count)
      if (suspect !== sender) most = Math.max(most, count)
      else if (count === sightings) seen.roundsToExpose.record(paths)
    }
    const own = counts.get(sender) ?? 0
    if (own > most && !hasLed) seen.roundsToLead.record(paths)
    hasLed ||= own > most
    if (paths === rounds) seen.found.record(own > most ? 1 : 0)
    if (paths < rounds || !(isSafe || (hasLed && own >= sightings))) return
    // The next sender.
    paths = most = 0
    counts.clear()
    hasLed = false
  }
  return { seen, follow, paths: (): number => paths }
}
