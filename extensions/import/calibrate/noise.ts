/*
 * The residuals of a load have four sources of noise: the finite simulation; the finite measurement, whose metrics are correlated as
 * those of the replications are; a disturbance of each value; and a disturbance that all latencies of the load share. The sizes of the
 * last three are not known, and a few loads cannot fix them. So every combination on a grid counts, by its restricted likelihood.
 * Source: Harville, Bayesian inference for variance components using only error contrasts, Biometrika 61 (1974).
 */
import { average, moments } from '../../../analysis/statistics/moments.ts'
import { math } from '../../../engine/index.ts'
import { type Fit, type Step, stepOf, type Weights } from './least-squares.ts'
import { Cholesky, dot, type Matrix, sum, type Vector } from '../../../analysis/statistics/matrix.ts'
import { offsetOf, type Simulated } from './simulator.ts'
import type { Load } from './targets.ts'

/** What is known of the noise at a load: standard deviations of the logarithm of each target, and their correlations. */
export interface LoadNoise {
  readonly load: Load
  readonly simulation: Vector
  readonly measurement: Vector
  readonly correlations: Matrix
}

/** Variances: a factor on that of the measurement, and those of the two disturbances. */
type Variances = readonly [measurement: number, own: number, shared: number]

/** The length that is assumed of a measurement that does not state it, give or take a factor of 60. */
export const usualRequests = 10_000
const trivialVariance = 0.05 * 0.05

/**
 * Estimates the noise at each load from the replications of its simulation. A measurement without a standard error is
 * taken to be as noisy as a simulation of as many requests.
 */
export function noiseOf(loads: readonly Load[], simulated: readonly Simulated[]): LoadNoise[] {
  const columns = simulated.map(({ replicates }) => replicates.map(standardised))
  // Few replications give a rough correlation, so it is averaged over the loads and shrunk.
  const correlation = (a: string, b: string): number => {
    const each = loads.flatMap(({ targets }, l) => {
      const [x, y] = [a, b].map((name) => columns[l]![targets.findIndex(({ metric }) => metric === name)]?.scores)
      return x === undefined || y === undefined ? [] : dot(x, y) / (x.length - 1)
    })
    return a === b ? 1 : 0.95 * average(each)
  }
  return loads.map((load, l) => {
    const simulation = columns[l]!.map(({ deviation, scores }) => deviation / Math.sqrt(scores.length))
    const shorter = Math.sqrt(simulated[l]!.requests / (load.requests ?? usualRequests))
    const measurement = load.targets.map((target, t) =>
      target.standardError ? target.standardError / (target.value + offsetOf(target)) : shorter * simulation[t]!,
    )
    const correlations = load.targets.map((a) => load.targets.map((b) => correlation(a.metric, b.metric)))
    return { load, simulation, measurement, correlations }
  })
}

const isStated = ({ requests, targets }: Load): boolean =>
  requests !== undefined || targets.every(({ standardError, isTrivial }) => isTrivial || standardError !== undefined)

function standardised(values: Vector): { deviation: number; scores: Vector } {
  const { mean, variance } = moments(values)
  const deviation = Math.sqrt(variance)
  return { deviation, scores: values.map((value) => (deviation > 0 ? (value - mean) / deviation : 0)) }
}

function weightsOf(noise: readonly LoadNoise[], [factor, own, shared]: Variances, leftOut?: number): Weights {
  return noise.map(({ load: { level, targets }, simulation, measurement, correlations }) => {
    if (level === leftOut) return undefined
    return new Cholesky(targets.length, (i, j) => {
      const a = targets[i]!
      const b = targets[j]!
      if (a.isTrivial || b.isTrivial) return i === j ? trivialVariance : 0
      const sampling = simulation[i]! * simulation[j]! + factor * measurement[i]! * measurement[j]!
      return correlations[i]![j]! * sampling + (i === j ? own : 0) + (a.unit === 's' && b.unit === 's' ? shared : 0)
    })
  })
}

/**
 * The grid, with the prior weight of each point. A disturbance is uniform up to 10 %: equal weights on its logarithm would favour none at all,
 * and give intervals that are too narrow. Source: Gelman, Prior distributions for variance parameters, Bayesian Analysis 1 (2006).
 */
function* gridOf(noise: readonly LoadNoise[]): Generator<readonly [Variances, number]> {
  const factors = noise.every(({ load }) => isStated(load)) ? [0.5, 1, 1, 2] : [1 / 64, 1 / 16, 1 / 4, 1, 4, 16, 64]
  for (const factor of factors)
    for (let deviation = 0.002; deviation < 1.5; deviation *= 1.5) {
      const variance = deviation * deviation
      const prior = Math.min(deviation / 0.1, 0.01 / variance)
      yield [[factor, variance, 0], prior]
      yield [[factor, variance, variance], prior / 4]
      yield [[factor, variance / 8, variance], prior / 4]
    }
}

/** One combination of the integers with one size of the noise: a normal distribution of the other unknowns. */
export interface Component {
  readonly fit: Fit
  readonly step: Step
  /** Its probability; those of all components add up to 1. */
  readonly share: number
}

export interface Posterior {
  readonly components: readonly Component[]
  /** For least squares, at the expected size of the noise. */
  readonly weights: Weights
}

/**
 * @param fits the best one first
 * @param leftOut a level of load that does not count
 */
export function posteriorOf(noise: readonly LoadNoise[], fits: readonly Fit[], leftOut?: number): Posterior {
  const all = [...gridOf(noise)].flatMap(([sizes, prior]) => {
    const weights = weightsOf(noise, sizes, leftOut)
    const steps = fits.map((fit) => stepOf(fit, weights))
    const volume =
      sum(weights.map((weight) => (weight ? logDeterminant(weight) : 0))) + logDeterminant(steps[0]!.information)
    return steps.map((step, i) => ({ fit: fits[i]!, step, sizes, log: math.ln(prior) - (volume + step.cost) / 2 }))
  })
  const highest = all.reduce((most, { log }) => Math.max(most, log), -Infinity)
  const likely = all.filter(({ log }) => log > highest - 15)
  const odds = likely.map(({ log }) => math.exp(log - highest))
  const total = sum(odds)
  const components = likely.map((one, i) => ({ ...one, share: odds[i]! / total }))
  const expected = (i: 0 | 1 | 2): number => sum(components.map(({ sizes, share }) => share * sizes[i]))
  return { components, weights: weightsOf(noise, [expected(0), expected(1), expected(2)], leftOut) }
}

const logDeterminant = ({ diagonal }: Cholesky): number => 2 * sum(diagonal.map((entry) => math.ln(entry)))
