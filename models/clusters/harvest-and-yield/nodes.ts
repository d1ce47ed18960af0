import type { Simulation, TimeWeighted } from '../../../engine/index.ts'
import { alternateUpAndDown } from '../../contract/faults/up-and-down.ts'
import type { Settings } from './parameters.ts'

/**
 * Number of nodes down over time: permanently dead, under repair, or being upgraded.
 * @param onChange called whenever a node goes down or recovers
 */
export function nodesDown(sim: Simulation, p: Settings, onChange: (alive: number) => void): TimeWeighted {
  const down = sim.timeWeighted('down')
  /** One group after the other is upgraded. */
  const groups = { none: 0, rolling: p.nodes, 'big-flip': 2, 'fast-reboot': 1 }[p.upgrade]
  for (let node = 0; node < p.nodes; node++) {
    let reasons = 0
    const change = (by: 1 | -1): void => {
      const wasDown = reasons > 0
      reasons += by
      if (reasons > 0 === wasDown) return
      down.add(by)
      onChange(p.nodes - down.level)
    }
    const outage = { begin: () => change(1), end: () => change(-1) }
    if (node < p.dead) outage.begin()
    if (p.mttr > 0) alternateUpAndDown(sim, `failures of node ${node}`, { up: p.mtbf - p.mttr, down: p.mttr }, outage)
    if (groups === 0) continue
    const begin = Math.floor((node * groups) / p.nodes) * p.upgradeTime
    sim.schedule(begin, outage.begin)
    sim.schedule(begin + p.upgradeTime, outage.end)
  }
  return down
}
