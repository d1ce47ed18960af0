import { fewestForInterval } from '../../../../analysis/statistics/mean-interval.ts'
import { average } from '../../../../analysis/statistics/moments.ts'
import type { Repetition, SplittingPlan, Stage } from './question.ts'

/** Levels with the probability of reaching them. */
type Reached = readonly (Stage & { readonly probability: number })[]

/** A variance this many times the ideal one is no accident, with ten repetitions or more. */
const POOR = 4
/** Beyond this relative error the repetitions are too skewed for their interval. */
const ROUGH = 0.5
/** A stage that fewer paths pass costs almost what plain runs do. */
const STEEP = 0.001

/** The successes of clones that could not be biased are too rare to be seen. */
const MOST_REJECTED = 0.02

/** What speaks against an estimate, and what to do about it. */
export function diagnose(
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
    const share = `${Math.round(100 * rejected)} %`
    warnings.push(
      `Importance sampling could not be applied to ${share} of the paths, so the estimate may be too low. Compare it with --no-biasing.`,
    )
  }
  for (const [k, { level, probability, biases }] of stages.entries()) {
    const share = probability / (stages[k - 1]?.probability ?? 1)
    if (share >= STEEP || biases !== undefined) continue
    const from = k === 0 ? 'the start' : `level ${shown(stages[k - 1]!.level)}`
    const odds = Number((1 / share).toPrecision(1))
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
