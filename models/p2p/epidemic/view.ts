import type { Simulation } from '../../../engine/index.ts'
import { spectatorOf } from '../../systems/parts/spectator.ts'
import { showInRows } from '../../shared/gossip/in-rows.ts'
import type { Rumour } from './rumour.ts'

/** Shows the sites in rows, with their states and contacts. */
export function showSites(sim: Simulation, rumour: Rumour, sites: number): void {
  const spectator = spectatorOf(sim)
  if (spectator === undefined) return
  showInRows(sim, sites, ['spreading', 'stopped spreading', 'uninformed'], (site) => [2, 0, 1][rumour.stateOf(site)]!)
  const { meet } = rumour
  rumour.meet = (site) => {
    const partner = meet.call(rumour, site)
    if (partner >= 0) spectator.message?.(site, partner, sim.now, sim.now)
    return partner
  }
}
