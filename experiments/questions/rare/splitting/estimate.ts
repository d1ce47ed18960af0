import { fewestForInterval } from '../../../../analysis/statistics/mean-interval.ts'
import { average, moments } from '../../../../analysis/statistics/moments.ts'
import { requireConfidence } from '../../../../analysis/statistics/require.ts'
import { studentQuantile } from '../../../../analysis/statistics/student-quantile.ts'
import { math } from '../../../../engine/index.ts'
import { diagnose } from './diagnosis.ts'
import { type Repetition, shownLevel, type SplittingPlan, type Stage } from './question.ts'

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
 * Combines independent repetitions. Their estimates are products, and so skewed to the right: a low mean comes with a low variance, and
 * the usual interval would often lie below the truth. So it is Student's interval for the logarithm of the mean, and its upper limit is
 * raised by the Cornish-Fisher term for lognormal estimates. The lower limit stays: that term would narrow it most where the sample is worst.
 * @param repetitions at least one
 * @param confidence above 0 and below 1
 * @param shown writes the levels in warnings
 * @source Hall, The Bootstrap and Edgeworth Expansion (1992), ch. 2: expansions for a studentised smooth function of a mean.
 */
export function estimateOf(
  plan: SplittingPlan,
  repetitions: readonly Repetition[],
  confidence: number,
  shown = shownLevel,
): RareEstimate {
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
    warnings: diagnose(plan, repetitions, stages, relativeError, shown),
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
  const t = studentQuantile(1 - tail, count - 1)
  const square = relativeError * relativeError
  // The skewness of a lognormal distribution with a coefficient of variation c is c (3 + c^2), where c^2 = count * square.
  const skew = square * (((2 * t * t + 1) * (3 + count * square)) / 6 - (t * t) / 2)
  return [probability * math.exp(-t * relativeError), Math.min(1, probability * math.exp(t * relativeError + skew))]
}
