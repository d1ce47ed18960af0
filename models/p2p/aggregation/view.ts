import type { Simulation } from '../../../engine/index.ts'
import { showInRows } from '../../shared/gossip/in-rows.ts'
import type { Averaging } from './average.ts'

/** Shows how far the value of each node is from the mean. */
export function showValues(sim: Simulation, averaging: Averaging): void {
  const { value } = averaging
  let [event, mean] = [-1, NaN]
  showInRows(sim, value.length, ['within 1 % of the mean', 'within 10 %', 'more than 10 % off'], (node) => {
    if (event !== sim.executed) [event, mean] = [sim.executed, averaging.mean]
    const off = Math.abs(value[node]! / mean - 1)
    return off <= 0.01 ? 0 : off <= 0.1 ? 1 : 2
  })
}
