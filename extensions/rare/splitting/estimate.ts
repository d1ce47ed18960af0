import { fewestForInterval } from '../../../analysis/statistics/mean-interval.ts'
import { average, moments } from '../../../analysis/statistics/moments.ts'
import { requireConfidence } from '../../../analysis/statistics/require.ts'
import { studentQuantile } from '../../../analysis/statistics/student-t.ts'
import { math } from '../../../engine/index.ts'
import { type Repetition, shownLevel, type SplittingPlan, type Stage } from './question.ts'
import { roundedPercent, toDigits } from '../../../models/framework/values/numbers.ts'

/**
 * A probability estimated by multilevel splitting: that a path (a simulated trajectory) reaches the target level. A
 * stage leads from one level to the next; a repetition is one independent estimate over all stages.
 */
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

/** Levels with the probability of reaching them. */
type Reached = readonly (Stage & { readonly probability: number })[]

/** A variance this many times the ideal one is no accident, with ten repetitions or more. */
const POOR = 4
/** Beyond this relative error the repetitions are too skewed for their interval. */
const ROUGH = 0.5
/** A stage that fewer paths pass costs almost what plain runs do. */
const STEEP = 0.001

/**
 * The share of clones that may lose their bias, because the redrawn variates changed the past. Unbiased clones succeed
 * too rarely to be seen, so a larger share may make the estimate too low.
 */
const MOST_REJECTED = 0.02

/** What speaks against an estimate, and what to do about it. */
function diagnose(
  { settings, barred }: SplittingPlan,
  repetitions: readonly Repetition[],
  stages: Reached,
  relativeError: number | undefined,
  shown: (level: number) => string,
): string[] {
  const count = repetitions.length
  const alive = repetitions.filter(({ reached }) => reached.at(-1)! > 0)
  const moreEffort =
    settings.method === 'adaptive' ? 'Raise --effort, or use --method fixed-effort.' : 'Raise --effort.'
  if (alive.length === 0) return [`${extinction(stages, shown)} ${moreEffort}`]
  if (relativeError === undefined) return [`An interval needs at least ${fewestForInterval} replications.`]
  const warnings: string[] = []
  const excess = (relativeError * relativeError * count) / average(alive.map(({ idealVariance }) => idealVariance))
  if (excess > POOR) warnings.push(poorLevel(excess, barred))
  if (alive.length <= 0.8 * count) {
    const ended = `In ${count - alive.length} of ${count} replications all paths ended below the target`
    warnings.push(`${ended}, so the interval is not reliable. ${moreEffort}`)
  } else if (relativeError > ROUGH) {
    warnings.push(`A few replications make up most of the estimate, so the interval is not reliable. ${moreEffort}`)
  }
  const rejected = average(repetitions.map((one) => one.rejected))
  if (rejected > MOST_REJECTED && stages.some(({ biases }) => biases !== undefined)) {
    const share = roundedPercent(rejected)
    warnings.push(
      `Importance sampling could not be applied to ${share} of the paths, so the estimate may be too low. Compare it with --no-biasing.`,
    )
  }
  for (const [k, { level, probability, biases }] of stages.entries()) {
    const share = probability / (stages[k - 1]?.probability ?? 1)
    if (share >= STEEP || biases !== undefined) continue
    const from = k === 0 ? 'the start' : `level ${shown(stages[k - 1]!.level)}`
    const odds = toDigits(1 / share, 1)
    warnings.push(
      `Only 1 path in ${odds} gets from ${from} to level ${shown(level)}. A level in between would cost less.`,
    )
  }
  return warnings
}

function extinction(stages: Reached, shown: (level: number) => string): string {
  const last = stages.findLast(({ probability }) => probability > 0)
  const found =
    last && ` It is less than that of level ${shown(last.level)}, about ${last.probability.toExponential(0)}.`
  return `No path reached the target, so there is no estimate: the probability need not be 0.${found ?? ''}`
}

function poorLevel(excess: number, barred: readonly string[]): string {
  const streams = [...new Set(barred.map((group) => `"${group.slice(0, group.lastIndexOf(':'))}"`))]
  const cause =
    streams.length === 0
      ? ''
      : ` Times drawn in advance can have the same effect: some of ${streams.join(', ')} cannot be redrawn.`
  return `The variance is ${Math.round(excess)} times that of an ideal level: states at the same level differ widely in their chance to reach the target, and the estimate may be too low. Let the level include more of the state, such as the queues upstream.${cause}`
}
