import type { Simulation } from '../../../engine/index.ts'
import { showInRows } from '../../shared/gossip/in-rows.ts'
import type { Server } from './schemes.ts'

/** Keys that are shown at most: they stand for the others. */
const most = 2500

/** Shows what becomes of keys when one more server joins. @param before whose each key was, by its number */
export function showKeys(sim: Simulation, before: readonly Server[], after: readonly Server[], joined: Server): void {
  const keys = Math.min(most, before.length)
  const states = ['keys go to a server that joins', 'go from one of the others to another', 'stay']
  showInRows(sim, keys, states, (key) => (after[key] === before[key] ? 2 : after[key] === joined ? 0 : 1))
}
