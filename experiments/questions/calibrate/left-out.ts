import { descend, type Fit, stepOf } from './least-squares.ts'
import { maxNorm, type Vector } from './matrix.ts'
import { type LoadNoise, posteriorOf } from './noise.ts'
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
  noise: readonly LoadNoise[],
): Promise<Simulated[] | undefined> {
  const { loads, unknowns } = simulator.problem
  if (loads[0]!.level === loads.at(-1)!.level) return undefined
  const wanted: { point: Vector; load: number }[] = []
  for (const [load, { level }] of loads.entries()) {
    // The size of the noise is estimated without the load too.
    const others = posteriorOf(noise, fits.slice(0, 1), level).weights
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
