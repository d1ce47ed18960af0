import { fewestForInterval } from '../../../analysis/statistics/mean-interval.ts'
import { average, moments } from '../../../analysis/statistics/moments.ts'
import { requireConfidence } from '../../../analysis/statistics/require.ts'
import { studentQuantile } from '../../../analysis/statistics/student-quantile.ts'
import { math } from '../../../engine/index.ts'
import { diagnose } from './diagnosis.ts'
import type { Repetition, SplittingPlan, Stage } from './question.ts'

/** A probability estimated by splitting. */
export interface RareEstimate {
  /** Mean of the repetitions, which is unbiased; 0 if no path reached the target. */
  readonly probability: number
  /** Confidence interval; undefined if no path reached the target, or with fewer than three repetitions. */
  readonly interval: readonly [low: number, high: number] | undefined
  /** Standard error over the probability; undefined where the interval is. */
  readonly relativeError: number | undefined
  readonly repetitions: number
  /** Events of the pilot and the repetitions, those of replays included. */
  readonly events: number
  /** Mean number of events in one plain run. */
  readonly eventsPerRun: number
  /** Events that plain runs would need for the same relative error; undefined where that is. */
  readonly plainEvents: number | undefined
  /** Each stage with the probability of reaching its level. */
  readonly stages: readonly (Stage & { readonly probability: number })[]
  /** Reasons to distrust the estimate, as sentences that say what to do. */
  readonly warnings: readonly string[]
}

/**
 * Combines independent repetitions. Their estimates are skewed to the right: a low mean comes with a low variance, so the usual interval
 * would often lie below the truth. The relative error hardly depends on the mean, so the interval is Student's for the logarithm of the mean.
 * @param repetitions at least one
 * @param confidence above 0 and below 1
 * @source Asmussen and Glynn, Stochastic Simulation (2007), section III.3: the delta method.
 */
export function estimateOf(plan: SplittingPlan, repetitions: readonly Repetition[], confidence: number): RareEstimate {
  requireConfidence(confidence)
  const stages = plan.stages.map((stage, k) => ({
    ...stage,
    probability: average(repetitions.map(({ reached }) => reached[k]!)),
  }))
  const { probability } = stages.at(-1)!
  const count = repetitions.length
  const hasInterval = probability > 0 && count >= fewestForInterval
  const relativeError = hasInterval ? Math.sqrt(relativeVariance(repetitions, probability) / count) : undefined
  return {
    probability,
    interval: relativeError === undefined ? undefined : intervalOf(plan, count, probability, relativeError, confidence),
    relativeError,
    repetitions: count,
    events: repetitions.reduce((sum, { events }) => sum + events, plan.events),
    eventsPerRun: plan.eventsPerRun,
    plainEvents: relativeError
      ? (plan.eventsPerRun * (1 - probability)) / (probability * relativeError * relativeError)
      : undefined,
    stages,
    warnings: diagnose(plan, repetitions, stages, relativeError),
  }
}

/** Variance of one repetition over the square of the mean. */
function relativeVariance(repetitions: readonly Repetition[], mean: number): number {
  const { variance } = moments(repetitions.map(({ reached }) => reached.at(-1)! / mean))
  // With a single stage the estimates are fractions of few paths, and can all be equal by chance.
  return variance > 0 ? variance : average(repetitions.map(({ idealVariance }) => idealVariance))
}

function intervalOf(
  { settings }: SplittingPlan,
  count: number,
  probability: number,
  relativeError: number,
  confidence: number,
): [number, number] {
  const tail = (1 - confidence) / 2
  // All paths reached the target: the limit of Clopper and Pearson.
  if (relativeError === 0) return [math.pow(tail, 1 / (count * settings.effort)), 1]
  const factor = math.exp(studentQuantile(1 - tail, count - 1) * relativeError)
  return [probability / factor, Math.min(1, probability * factor)]
}
