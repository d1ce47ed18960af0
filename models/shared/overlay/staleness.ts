import type { Simulation } from '../../../engine/index.ts'
import type { EntryCount, Roster } from './roster.ts'

/** Time between two looks, s, and nodes looked at each time. */
const period = 1
const nodesEach = 10

/**
 * Looks at the tables of random living nodes, once a second.
 * @param tables tells of the entries of a node
 * @returns what reads the share of the entries that name nodes which have left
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
