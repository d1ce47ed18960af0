import { erlangC } from '../../framework/formulas/erlang.ts'
import { closedForms } from '../../algorithms/formulas/closed-forms.ts'
import type { Settings } from './parameters.ts'

/** Closed forms for linear loops whose output does not saturate. */
export const formulas = closedForms(['error', 'growth'], (p: Settings) => {
  if (p.goal !== 'utilisation' || !isLinear(p) || p.startUp > 0 || p.lag > 0) return undefined
  // Distance of the pole of a loop without delay from 0.
  const growth = Math.abs(p.controller === 'integral' ? 1 - p.plantGain * p.integralGain : p.plantGain * p.gain)
  // An unstable loop oscillates until its output saturates at zero.
  if (growth >= 1) return undefined
  return { error: p.controller === 'proportional' ? 1 / (1 + p.plantGain * p.gain) : 0, growth }
})

function isLinear({ controller, min, max }: Settings): boolean {
  return (controller === 'integral' || controller === 'proportional') && min === 0 && max === Infinity
}

/**
 * Smallest number of servers with which the metric is at or below its target.
 * @source Erlang C
 */
export function serversNeeded({ goal, load, target }: Settings): number {
  if (goal === 'utilisation') return load / target
  let tooFew = Math.ceil(load) - 1
  let enough = 2 * Math.ceil(load) + 10
  while ((erlangC(enough, load) ?? 1) > target) enough *= 2
  while (enough - tooFew > 1) {
    const middle = Math.floor((tooFew + enough) / 2)
    if ((erlangC(middle, load) ?? 1) > target) tooFew = middle
    else enough = middle
  }
  return enough
}
