import { math } from '../../../engine/index.ts'
import { sobolPoints } from '../../../experiments/study/design/sobol.ts'
import { costOf, descend, type Fit, stepOf, type Weights } from './least-squares.ts'
import { Cholesky, sum, type Vector } from '../../../analysis/statistics/matrix.ts'
import type { Problem, Simulator } from './simulator.ts'
import { moved, type Unknown, clamp } from './unknowns.ts'

/** The search along an integer unknown goes up to about this multiple of its best value. */
export const furthestMultiple = 16

/** The first of some things with the lowest score. */
export const minBy = <T>(things: readonly T[], score: (thing: T) => number): T =>
  things.reduce((best, thing) => (score(thing) < score(best) ? thing : best))

/**
 * Finds the region of the best fit with short runs, from the study's values and from the best of many other points.
 * @returns a fit for each combination of the integers that was tried, the best first
 * @throws when the model cannot be run at any of them
 */
export async function roughFits(simulator: Simulator): Promise<Fit[]> {
  const { loads, unknowns } = simulator.problem
  // The noise is not known yet, so every residual gets a standard deviation of 0.1, or about 10 %.
  const weights = loads.map(({ targets }) => new Cholesky(targets.length, (i, j) => (i === j ? 0.01 : 0)))
  const points = startsOf(simulator.problem)
  const results = await simulator.all(points)
  if (results.every((result) => result.some(({ error }) => error !== undefined)))
    throw new Error(`Runs fail at every setting that was tried: ${results[0]!.find(({ error }) => error)!.error}`)
  const costs = results.map((result) =>
    costOf(
      result.map(({ residuals }) => residuals),
      weights,
    ),
  )
  const ranked = points.map((_, i) => i).toSorted((a, b) => costs[a]! - costs[b]!)
  const cost = ({ residuals }: Fit): number => costOf(residuals, weights)
  const fits: Fit[] = []
  // Point 0 holds the study's own values, and is a start however it ranks.
  for (const i of new Set([...ranked.slice(0, Math.max(2, unknowns.length - 1)), 0]))
    fits.push(await descend(simulator, points[i]!, weights, { steps: 10 }))
  const walks = await walkIntegers(simulator, minBy(fits, cost), weights, { firstStep: 0.2, margin: 10 })
  return [await descend(simulator, minBy(walks, cost).point, weights), ...walks]
}

/** The study's values, and points up to 12 times off. In most of these, the service times share the lowest measured latency. */
function startsOf({ loads, unknowns }: Problem): Vector[] {
  const start = unknowns.map((unknown) => clamp(unknown, unknown.start))
  const latency = loads.find((load) => load.latency > 0)?.latency
  const isWork = ({ kind, unit, parameter }: Unknown): boolean =>
    kind === 'mean' && unit === 's' && !parameter.endsWith('think')
  const spread = sobolPoints(8 * unknowns.length + 1, unknowns.length).slice(1)
  const others = spread.map((shares, n) => {
    const by = shares.map((share, i) => (2 * share - 1) * (unknowns[i]!.kind === 'cv' ? 0.7 : math.ln(12)))
    const point = moved(unknowns, start, by)
    if (latency === undefined || n % 3 === 2) return point
    const total = sum(shares.filter((_, i) => isWork(unknowns[i]!)))
    return unknowns.map((one, i) => (isWork(one) ? clamp(one, (0.9 * latency * shares[i]!) / total) : point[i]!))
  })
  return [start, ...others]
}

export interface Walk {
  /** Relative size of the first step; the following ones double. */
  readonly firstStep: number
  /** A walk ends where the cost is this much above the best. */
  readonly margin: number
  /** Earlier fits: where one has the same integers, the search starts there. */
  readonly hints?: readonly Fit[]
}

/**
 * Walks each integer down and up from the best fit, with the other unknowns fitted again at every step, until the best stays the same.
 * @returns a fit for each combination of the integers that was tried
 */
export async function walkIntegers(simulator: Simulator, from: Fit, weights: Weights, walk: Walk): Promise<Fit[]> {
  const { unknowns } = simulator.problem
  const integers = unknowns.flatMap(({ kind }, i) => (kind === 'integer' ? i : []))
  const keyOf = (point: Vector): string => integers.map((i) => point[i]).join()
  const cost = ({ residuals }: Fit): number => costOf(residuals, weights)
  const fits = new Map([[keyOf(from.point), from]])
  let best = from
  for (let before: Fit | undefined; before !== best;) {
    before = best
    for (const i of integers)
      for (const sign of [-1, 1]) {
        let last = best
        for (const value of stepsFrom(unknowns[i]!, best.point[i]!, sign, walk.firstStep)) {
          const point = last.point.with(i, value)
          const hopeless = cost(best) + walk.margin
          const hint = walk.hints?.find((one) => keyOf(one.point) === keyOf(point))
          const how = { slopes: (hint ?? last).slopes, hopeless }
          last = fits.get(keyOf(point)) ?? (await descend(simulator, hint?.point ?? point, weights, how))
          fits.set(keyOf(point), last)
          if (stepOf(last, weights).cost > hopeless) break
          // Without a least gain the walk would follow the noise across a plateau.
          if (cost(last) < cost(best) - 0.2) best = last
        }
      }
  }
  return [...fits.values()]
}

/** The values of an integer unknown above `start` (`sign` 1) or below it (-1), in growing steps. */
function* stepsFrom(unknown: Unknown, start: number, sign: number, firstStep: number): Generator<number> {
  for (let [value, step] = [start, firstStep]; value < furthestMultiple * start;) {
    const wanted = sign > 0 ? Math.max(value + 1, value * (1 + step)) : Math.min(value - 1, value / (1 + step))
    const next = clamp(unknown, wanted)
    if (next === value) return
    yield (value = next)
    step = Math.min(2 * step, sign > 0 ? 1 : 0.4)
  }
}
