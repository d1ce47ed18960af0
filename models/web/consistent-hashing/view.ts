import type { Simulation } from '../../../engine/index.ts'
import { showInRows } from '../../shared/gossip/in-rows.ts'
import type { Server } from './schemes.ts'

/** Maximum number of keys shown, as a sample of all. */
const most = 2500

/** Shows which keys move when a server joins. @param before the server of each key, by key number */
export function showKeys(sim: Simulation, before: readonly Server[], after: readonly Server[], joined: Server): void {
  const keys = Math.min(most, before.length)
  const states = ['keys move to the new server', 'move between existing servers', 'stay']
  showInRows(sim, keys, states, (key) => (after[key] === before[key] ? 2 : after[key] === joined ? 0 : 1))
}
