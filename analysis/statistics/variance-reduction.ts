import { meanInterval, type MeanInterval } from './mean-interval.ts'
import { moments } from './moments.ts'
import { requireConfidence } from './require.ts'
import { studentQuantile } from './student-t.ts'
import { Cholesky, dot } from './matrix.ts'

/** A mean over pairs of runs of which one mirrors the random numbers of the other. */
export interface AntitheticMean extends MeanInterval {
  /** Variance reduction factor relative to as many independent runs; below 1, antithetic pairs did harm. */
  readonly varianceReduction: number
}

/**
 * Mean of antithetic pairs: the average of a pair is one independent observation, and `count` is the number of pairs.
 * @param plain Response of each run, finite; `mirrored` that of the run with 1 - u for each of its random numbers u.
 * @throws RangeError when the lengths differ.
 * @source Law, Simulation Modeling and Analysis, section 11.3.
 */
export function antitheticMean(
  plain: readonly number[],
  mirrored: readonly number[],
  confidence: number,
): AntitheticMean {
  if (plain.length !== mirrored.length) {
    throw new RangeError(`There are ${plain.length} runs and ${mirrored.length} mirrored ones; expected pairs.`)
  }
  const averages = plain.map((value, i) => (value + mirrored[i]!) / 2)
  const independent = (moments(plain).variance + moments(mirrored).variance) / 4
  return { ...meanInterval(averages, confidence), varianceReduction: independent / moments(averages).variance }
}

/** A control variate: a per-run value with known expectation, such as the mean of the sampled service times. */
export interface Control {
  /** One finite number from each replication. */
  readonly values: readonly number[]
  /** Its expectation. */
  readonly expected: number
}

/** A mean corrected by control variates. */
export interface ControlledMean extends MeanInterval {
  /** Weight of each control, by least squares. */
  readonly weights: readonly number[]
  /** Variance reduction factor: the variance of the plain mean divided by that of the controlled one. */
  readonly varianceReduction: number
}

/**
 * Control-variate estimate of a mean: the intercept of a regression of the responses
 * on the controls, each centred at its expectation, with the interval of that regression.
 * @param values One finite number from each replication, at least three more than there are controls.
 * @throws RangeError for too few replications, a control of a different length, or collinear controls.
 * @source Lavenberg and Welch, A perspective on the use of control variables, Management Science 27 (1981).
 */
export function controlledMean(
  values: readonly number[],
  controls: readonly Control[],
  confidence: number,
): ControlledMean {
  requireConfidence(confidence)
  const count = values.length
  const degrees = count - controls.length - 1
  if (degrees < 2)
    throw new RangeError(`There are ${count} runs for ${controls.length} controls; expected 3 more runs than controls.`)
  if (controls.some((control) => control.values.length !== count)) {
    throw new RangeError(`Each control needs one value for each of the ${count} runs.`)
  }
  const y = moments(values)
  const deviations = controls.map((control) => {
    const { mean } = moments(control.values)
    return control.values.map((value) => value - mean)
  })
  const products = new Cholesky(controls.length, (i, j) => dot(deviations[i]!, deviations[j]!))
  if (products.isSingular)
    throw new RangeError('The controls are collinear, or one of them is constant; leave one out.')
  const centred = values.map((value) => value - y.mean)
  const withValues = deviations.map((deviation) => dot(deviation, centred))
  const weights = products.solve(withValues)
  const misses = controls.map((control) => moments(control.values).mean - control.expected)
  const mean = y.mean - dot(weights, misses)
  const residuals = values.map(
    (value, r) => value - y.mean - weights.reduce((sum, weight, k) => sum + weight * deviations[k]![r]!, 0),
  )
  const scatter = dot(residuals, residuals) / degrees
  // The intercept is known less well the farther the controls' means lie from their expectations.
  const variance = scatter * (1 / count + dot(misses, products.solve(misses)))
  const halfWidth = studentQuantile((1 + confidence) / 2, degrees) * Math.sqrt(variance)
  return { count, mean, halfWidth, weights, varianceReduction: y.variance / count / variance }
}
