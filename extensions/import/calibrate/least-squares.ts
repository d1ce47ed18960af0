/*
 * Levenberg-Marquardt on the logarithms of the unknowns. Libraries for it call a synchronous function one point at a time, and use
 * Math.pow and Math.log, whose last bits differ between engines. Here a Jacobian is one batch of asynchronous runs.
 */
import { math } from '../../../engine/index.ts'
import { Cholesky, dot, type Matrix, maxNorm, type Vector } from '../../../analysis/statistics/matrix.ts'
import { missingResidual, type Simulator } from './simulator.ts'
import { moved } from './unknowns.ts'

/** The covariance of the residuals of each load; undefined for a load that is left out. */
export type Weights = readonly (Cholesky | undefined)[]

/** A point of the search, and the linear model of the residuals around it. */
export interface Fit {
  readonly point: Vector
  /** By load and target. */
  readonly residuals: Matrix
  /** The derivatives of the residuals by the logarithm of each unknown; 0 for integers, which have a search of their own. */
  readonly slopes: readonly Matrix[]
}

/** The minimum of a linear model. */
export interface Step {
  /** Logarithms of the factors that lead there. */
  readonly by: Vector
  /** The weighted sum of squares there. */
  readonly cost: number
  /** The inverse of the covariance of `by`. */
  readonly information: Cholesky
}

/** Keeps an unknown without any effect in its place, with a standard deviation of a factor of 10. */
const leastDamping = 1 / (Math.LN10 * Math.LN10)

const whitened = (values: Matrix, weights: Weights): number[] =>
  weights.flatMap((weight, load) => weight?.whiten(values[load]!) ?? [])

/** The weighted sum of squares. */
export function costOf(residuals: Matrix, weights: Weights): number {
  const white = whitened(residuals, weights)
  return dot(white, white)
}

/** @param radius limit on the logarithm of each factor */
export function stepOf({ residuals, slopes }: Fit, weights: Weights, radius = Infinity): Step {
  const white = whitened(residuals, weights)
  const columns = slopes.map((slope) => whitened(slope, weights))
  const descent = columns.map((column) => -dot(column, white))
  const products = columns.map((a) => columns.map((b) => dot(a, b)))
  for (let damping = leastDamping; ; damping *= 2) {
    const information = new Cholesky(columns.length, (i, j) => products[i]![j]! + (i === j ? damping : 0))
    const by = information.solve(descent)
    if (!(maxNorm(by) > radius)) return { by, cost: dot(white, white) - dot(by, descent), information }
  }
}

/** Differences over a step that is wide against the roughness of a simulation. Central ones take twice the runs. */
export async function slopesAt(simulator: Simulator, point: Vector, isCentral = false): Promise<Matrix[]> {
  const { unknowns } = simulator.problem
  const ends = unknowns.flatMap(({ kind, low }, i) => {
    // Another shape draws other random numbers, so it needs a wider step.
    const step = kind === 'integer' ? 0 : kind === 'cv' ? 0.15 : 0.05
    const at = (sign: number): Vector =>
      moved(
        unknowns,
        point,
        point.map((_, j) => (i === j ? sign * step : 0)),
      )
    return [at(-1), isCentral || point[i]! < 1.05 * low ? at(1) : point]
  })
  const results = await simulator.all(ends)
  return unknowns.map((_, i) => {
    const width = math.ln(ends[2 * i + 1]![i]! / ends[2 * i]![i]!)
    return results[2 * i]!.map(({ residuals }, load) =>
      residuals.map((below, target) => {
        const above = results[2 * i + 1]![load]!.residuals[target]!
        return width === 0 || below === missingResidual || above === missingResidual ? 0 : (above - below) / width
      }),
    )
  })
}

export async function residualsAt(simulator: Simulator, point: Vector): Promise<Matrix> {
  return (await simulator.all([point]))[0]!.map(({ residuals }) => residuals)
}

export interface Descent {
  /** The slopes at a nearby point, used for as long as they lead downhill. */
  readonly slopes?: Fit['slopes']
  /** The search ends when it cannot get below this cost. */
  readonly hopeless?: number
  readonly steps?: number
}

/** Minimises the cost over the unknowns that are not integers. */
export async function descend(simulator: Simulator, start: Vector, weights: Weights, how: Descent = {}): Promise<Fit> {
  const { unknowns } = simulator.problem
  const { hopeless = Infinity, steps = 20 } = how
  const slopes = how.slopes ?? (await slopesAt(simulator, start))
  let fit: Fit = { point: start, residuals: await residualsAt(simulator, start), slopes }
  // `radius` is the trust region, in logarithms. `isFresh`: the slopes were computed at the current point.
  let radius = 1
  let isFresh = how.slopes === undefined
  for (let i = 0; i < steps && radius > 0.005; i++) {
    const cost = costOf(fit.residuals, weights)
    const step = stepOf(heldAtBounds(simulator, fit, weights), weights, radius)
    const isFlat = cost - step.cost < 0.1 + 0.01 * cost
    // Slopes from another point are no reason to give up on a poor fit.
    if (isFlat && (isFresh || cost <= hopeless)) break
    if (isFlat) {
      fit = { point: fit.point, residuals: fit.residuals, slopes: await slopesAt(simulator, fit.point) }
      isFresh = true
      continue
    }
    if (isFresh && step.cost > hopeless && cost - step.cost < 0.3 * cost) break
    const point = moved(unknowns, fit.point, step.by)
    const residuals = await residualsAt(simulator, point)
    // The actual decrease of the cost, as a share of the decrease that the linear model predicts.
    const gained = (cost - costOf(residuals, weights)) / (cost - step.cost)
    const length = maxNorm(step.by)
    if (gained > 0) [fit, radius, isFresh] = [{ ...fit, point, residuals }, Math.min(1, 2 * radius), false]
    else if (isFresh) radius = length / 3
    if (isFresh || (gained > 0.5 && length < 0.15)) continue
    fit = { point: fit.point, residuals: fit.residuals, slopes: await slopesAt(simulator, fit.point) }
    isFresh = true
  }
  return fit
}

/** Without the slopes of unknowns that are at an end of their range and would step beyond it. */
function heldAtBounds({ problem: { unknowns } }: Simulator, fit: Fit, weights: Weights): Fit {
  const { by } = stepOf(fit, weights)
  const slopes = unknowns.map(({ low, high }, i) => {
    const isHeld = by[i]! < 0 ? fit.point[i]! < 1.001 * low : fit.point[i]! > 0.999 * high
    return isHeld ? fit.slopes[i]!.map((load) => load.map(() => 0)) : fit.slopes[i]!
  })
  return { ...fit, slopes }
}
