import type { Simulation } from '../../../engine/index.ts'
import type { EntryCount, Roster } from './roster.ts'

/** Time between samples, s, and nodes per sample. */
const period = 1
const nodesEach = 10

/**
 * Samples the tables of random live nodes once per second.
 * @param tables reports the entries of a node
 * @returns a function that reads the fraction of entries that point to departed nodes
 */
export function watchEntries(sim: Simulation, roster: Roster, tables: (node: number, count: EntryCount) => void) {
  const chosen = sim.stream('table samples')
  const seen = { dead: 0, entries: 0 }
  const count: EntryCount = (alive) => {
    seen.entries++
    if (!alive) seen.dead++
  }
  const look = (): void => {
    for (let i = 0; i < nodesEach; i++) tables(roster.anyone(chosen), count)
    sim.schedule(period, look)
  }
  sim.schedule(period, look)
  sim.onWarmUpEnd(() => (seen.dead = seen.entries = 0))
  return (): number => seen.dead / seen.entries
}
