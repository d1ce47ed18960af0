/**
 * Whether the runs of a design point have settled, by the course of each metric over the measured time.
 *
 * The drift of a run is its mean in the second half less its mean in the first quarter. Replications are independent, so a
 * t test over them needs no assumption about the dependence within a run. A single queue near saturation is too noisy
 * for that test. It shows by the correlation of its batch means, which is near that of a random walk. The same test of
 * correlation applies to the backlog of requests, which a time-out or a full queue can hide from every metric.
 * The thresholds are chosen by judgement. `npm run bench -- verdicts` counts their hits and false alarms.
 * @source Law, Simulation Modeling and Analysis, sections 9.5.1 and 9.5.3
 */
import type { RunRecord } from './record.ts'
import { average, moments } from './statistics/moments.ts'
import { normalQuantile } from './statistics/normal-quantile.ts'
import { studentTail } from './statistics/student-t.ts'

/** Where a metric that has not settled is heading; `UNKNOWN` if it changes too slowly for the runs to tell. */
export type Drift = 'RISING' | 'FALLING' | 'UNKNOWN'

/** The means of a metric in the four quarters of the measured time, and the correlation of its batch means. */
type Course = NonNullable<RunRecord['courses']>[string]

/** Probability of finding a drift in any metric of a settled design point. */
const testLevel = 0.01
/** Relative drift that matters: a drift that is over biases a mean by a quarter of its size, but a drift that goes on may lead anywhere. */
const leastDrift = { over: 0.15, goingOn: 0.02 }
/**
 * Correlations of 16 batch means. From `high` on a run holds only a few independent observations, and below `low` it
 * holds many. `noise` is the standard deviation of the estimate if there is no correlation.
 */
const correlation = { high: 0.5, low: 0.2, noise: 0.235 }
/**
 * Coefficients of variation of the quarters of all runs. A slow metric below `calm` only wanders around its mean.
 * A queue that is measured for 40 relaxation times has 0.3. Beyond `bursty`, a few long bursts make up the mean, and a `low` correlation is too much.
 */
const variation = { flat: 0.05, calm: 0.15, bursty: 0.4 }
/** So many runs have enough bursts between them. */
const manyRuns = 30

/**
 * The drift of one metric; undefined if it has settled, or has no course.
 * @param runs of one design point
 * @param isShare whether its drift is relative to its small side
 */
export function driftOf(metric: string, runs: readonly RunRecord[], isShare: boolean): Drift | undefined {
  const followedRuns = followedIn(metric, runs)
  if (followedRuns.length === 0) return undefined
  const storedCourses = followedRuns.map((run) => run.courses![metric]!)
  // A negative metric is tested by its size.
  const isNegative = average(storedCourses.map(([a, b, c, d]) => a + b + c + d)) < 0
  const courses = isNegative ? storedCourses.map(([a, b, c, d, r]): Course => [-a, -b, -c, -d, r]) : storedCourses
  const [larger, smaller] = isNegative ? (['FALLING', 'RISING'] as const) : (['RISING', 'FALLING'] as const)
  const { warmUp, horizon, isSteady = false } = followedRuns[0]!
  const drift = contrast(courses, ([a, , c, d]) => (c + d) / 2 - a)
  const sign = Math.sign(drift.mean)
  // A run without a warm-up is meant to measure its start, but no queue that keeps growing.
  if (warmUp === 0 && (isShare || sign < 0)) return undefined
  const mean = average(courses.map(([a, b, c, d]) => (a + b + c + d) / 4))
  // What grows from time 0 changes little within a late window.
  const scale = (isShare && mean < 1 ? Math.min(mean, 1 - mean) : mean) * (1 - warmUp / horizon)
  // Each metric has up to six one-sided tests.
  const significance = testLevel / 6 / Object.keys(followedRuns[0]!.courses!).length
  if (isSteady && warmUp > 0 && !isShare && isPastPeak(courses, scale, significance)) return smaller
  const isSlow = isCorrelated(courses)
  if (!isSlow && Math.abs(drift.mean) <= leastDrift.goingOn * scale) return undefined
  // A slow course may turn back in all runs by chance. A script explains its correlation only if it explains most of its variance.
  if (!isSteady && followsScript(courses, sign, scale) && (!isSlow || isMostlyShared(courses))) return undefined
  const goesOn = isAbove(
    contrast(courses, ([a, b, c, d]) => Math.min(sign * (c - a), sign * (d - b)) - (leastDrift.goingOn * scale) / 4),
    testLevel,
  )
  const least = scale * (goesOn ? leastDrift.goingOn : leastDrift.over)
  const size = { ...drift, mean: Math.abs(drift.mean) }
  // Relative drifts vary less than absolute drifts, whose size depends on the luck of a run. Only drifts between two
  // quarters have the mean 0 without a drift: a half has a rare event more often than a quarter.
  const change = (from: number, to: number): number => (to - from) / (Math.abs(to) + Math.abs(from)) || 0
  const relative = contrast(courses, ([a, , c, d]) => sign * (change(a, c) + change(a, d)))
  const isLarge = isAbove(size, significance) || (isAbove(size, 0.05) && isAbove(relative, significance))
  // A run without any event has no course.
  const valueWithoutEvents = sign > 0 ? 0 : isShare ? 1 : NaN
  const isRare = runs.some((run) => (run.courses?.[metric]?.[3] ?? run.responses[metric]) === valueWithoutEvents)
  const isShown = isLarge && !(isRare && mayBeLuck(courses, sign, significance))
  if (size.mean > least && isShown && (warmUp > 0 || goesOn)) return sign > 0 ? larger : smaller
  // A few runs may be too few to show a drift.
  const isCalm = courses.length >= 5 && variationOf(courses) < variation.calm && !isAbove(size, testLevel)
  return isSlow && !isCalm && size.mean + 2 * (size.error || 0) > leastDrift.over * scale ? 'UNKNOWN' : undefined
}

/** The names of the courses of a run's backlogs: a star, and in a system the name of a part. */
export const backlogsOf = ({ courses = {} }: RunRecord): string[] =>
  Object.keys(courses).filter((name) => name.startsWith('*'))

/**
 * The backlogs that change too slowly for the runs: of each part of a system, or under the empty name that of a model.
 * @param burstsMatter false where callers give up, since a burst then weighs no more than its duration
 */
export function unsettledBacklogs(runs: readonly RunRecord[], burstsMatter = true): [part: string, drift: Drift][] {
  return [...new Set(runs.flatMap(backlogsOf))].flatMap((name): [string, Drift][] => {
    const courses = followedIn(name, runs).map((run) => run.courses![name]!)
    const drift = isCorrelated(courses, burstsMatter) ? driftOf(name, runs, false) : undefined
    return drift === undefined ? [] : [[name.slice(1), drift]]
  })
}

/** The share of a throughput that the change of a backlog must make up to bias the throughput. */
export const notableGrowth = 0.03

/** How fast a backlog grows from the middle of the first quarter to that of the last, in requests per second. */
export function growthOf(backlog: string, runs: readonly RunRecord[]): number {
  const { warmUp, horizon } = runs[0]!
  const changes = runs.map(({ courses }) => {
    const [first = 0, , , last = 0] = courses?.[backlog] ?? []
    return last - first
  })
  return average(changes) / (0.75 * (horizon - warmUp))
}

/** Whether the runs have measured their backlogs, and none changes by the half-width of a throughput, or by a notable share of it. */
export function keepsPace({ estimate, high }: { estimate: number; high: number }, runs: readonly RunRecord[]): boolean {
  const backlogs = [...new Set(runs.flatMap(backlogsOf))]
  const most = Math.min(notableGrowth * estimate, high - estimate)
  return backlogs.length > 0 && backlogs.every((name) => Math.abs(growthOf(name, runs)) < most)
}

/** Whether the batch means of a time are nearly independent, so that it cannot depend on a slow backlog. */
export function isUncorrelated(metric: string, runs: readonly RunRecord[]): boolean {
  // A correlation of 0 may stand for an unknown correlation.
  const correlations = runs.flatMap(({ courses }) => courses?.[metric]?.[4] || [])
  return 2 * correlations.length > runs.length && average(correlations) < correlation.low
}

/** Whether a metric is nearly the same in every quarter of every run. */
export const isLevel = (metric: string, runs: readonly RunRecord[]): boolean =>
  runs.every(({ courses }) => courses?.[metric]) &&
  variationOf(runs.map(({ courses }) => courses![metric]!)) < variation.flat

/** The independent runs that have a course of this name; none if they are less than a quarter of all. */
function followedIn(name: string, runs: readonly RunRecord[]): RunRecord[] {
  // The twin of an antithetic pair is no independent replication.
  const followedRuns = runs.filter(({ courses, twinOf }) => twinOf === undefined && courses?.[name] !== undefined)
  return 4 * followedRuns.length < runs.length ? [] : followedRuns
}

function variationOf(courses: readonly Course[]): number {
  const { mean, variance } = moments(courses.flatMap((course) => course.slice(0, 4)))
  return Math.sqrt(variance) / Math.abs(mean)
}

function isCorrelated(courses: readonly Course[], burstsMatter = true): boolean {
  const isBursty = burstsMatter && courses.length < manyRuns && variationOf(courses) > variation.bursty
  const high = isBursty ? correlation.low : correlation.high
  const least = Math.max(high, (3 * correlation.noise) / Math.sqrt(courses.length))
  return average(courses.map((course) => course[4])) > least
}

/**
 * Whether a drift towards more of a rare event may be luck. The few events of all runs can miss the first quarter, and the
 * t test then finds too little variance. So if the last quarter of some run has none, the drift must also stand out among the
 * permutations of the quarters of each run. Over these, its variance is 1.5 times that of the three quarters.
 */
function mayBeLuck(courses: readonly Course[], sign: number, significance: number): boolean {
  const variance = average(courses.map(([a, , c, d]) => moments([a, c, d]).variance))
  const drift = sign * average(courses.map(([a, , c, d]) => (c + d) / 2 - a))
  return drift < normalQuantile(1 - significance) * Math.sqrt((variance * 1.5) / courses.length)
}

/**
 * Whether the last quarter is below the second or third by 30 % of the mean. The drift misses such a peak, since it
 * compares only with the first quarter. A flat second half at a tenth of the first quarter, in every run, needs
 * no test.
 */
function isPastPeak(courses: readonly Course[], scale: number, significance: number): boolean {
  const isFarBelow = ([a, , c, d]: Course): boolean => d > 0 && a > 10 * d && c < 2 * d && d < 2 * c
  if (courses.length >= 3 && courses.every(isFarBelow)) return true
  return [1, 2].some((i) => {
    const fall = contrast(courses, (course) => course[i]! - course[3])
    return fall.mean > 2 * leastDrift.over * scale && isAbove(fall, significance)
  })
}

/** Whether each of a few runs, too few for the test, changes by a third or more in one direction. */
export function mayDrift(metric: string, runs: readonly RunRecord[], isShare: boolean, sign: 1 | -1): boolean {
  return runs.every(({ courses, warmUp }) => {
    const [a = 0, , c = 0, d = 0] = courses?.[metric] ?? []
    return warmUp > 0 && sign * ((c + d) / 2 - a) > (isShare ? Math.min(a, 1 - a) : a) / 3
  })
}

/** The effect of the start fades. A course that turns back, or changes faster later on, follows a script of its model. */
function followsScript(courses: readonly Course[], sign: number, scale: number): boolean {
  const isClear = (difference: (course: Course) => number): boolean =>
    isAbove(
      contrast(courses, (course) => sign * difference(course) - leastDrift.goingOn * scale),
      testLevel / 5,
    )
  return (
    [0, 1, 2].some((i) => isClear((course) => course[i]! - course[i + 1]!)) ||
    [1, 2].some((i) => isClear((course) => course[i + 1]! - course[i]! - 2 * (course[1] - course[0])))
  )
}

/** Whether the mean course of the runs varies more over the quarters than the runs do around it. */
function isMostlyShared(courses: readonly Course[]): boolean {
  const quarters = [0, 1, 2, 3].map((i) => moments(courses.map((course) => course[i]!)))
  return moments(quarters.map(({ mean }) => mean)).variance > average(quarters.map(({ variance }) => variance))
}

/** A mean over the replications, with its standard error. */
interface Contrast {
  readonly count: number
  readonly mean: number
  readonly error: number
}

function contrast(courses: readonly Course[], difference: (course: Course) => number): Contrast {
  const { count, mean, variance } = moments(courses.map(difference))
  return { count, mean, error: Math.sqrt(variance / count) }
}

/** One-sided t test against 0. */
const isAbove = ({ count, mean, error }: Contrast, significance: number): boolean =>
  count > 1 && mean > error && (error === 0 || studentTail(mean / error, count - 1) < significance)
