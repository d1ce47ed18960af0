import { descend, type Fit, stepOf, type Weights } from './least-squares.ts'
import { maxNorm, type Vector } from './matrix.ts'
import { lowest } from './search.ts'
import type { Simulated, Simulator } from './simulator.ts'
import { moved } from './unknowns.ts'

/** Up to this logarithm of a factor the linear model gives the fit without a load; beyond it the search runs again. */
const linearUpTo = 0.1

/**
 * Cross-validation: fits the unknowns without each load in turn, and simulates that load.
 * @param fits one for each combination of the integers to choose from
 * @returns undefined with a single level of load
 */
export async function predictLeftOut(
  simulator: Simulator,
  fits: readonly Fit[],
  weights: Weights,
): Promise<Simulated[] | undefined> {
  const { loads, unknowns } = simulator.problem
  if (loads[0]!.level === loads.at(-1)!.level) return undefined
  const wanted: { point: Vector; load: number }[] = []
  for (const [load, { level }] of loads.entries()) {
    // A repeated measurement of the same load would give the answer away.
    const others = weights.map((weight, i) => (loads[i]!.level === level ? undefined : weight))
    const fit = lowest(fits, (one) => stepOf(one, others).cost)
    const { by } = stepOf(fit, others)
    const point =
      maxNorm(by) < linearUpTo
        ? moved(unknowns, fit.point, by)
        : (await descend(simulator, fit.point, others, { slopes: fit.slopes, steps: 4 })).point
    wanted.push({ point, load })
  }
  return await simulator.each(wanted)
}
