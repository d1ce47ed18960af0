import { sketchesOf, type SummaryMethod, linearised } from '../estimate.ts'
import type { MetricDescription, RunRecord } from '../record.ts'
import { fewestForInterval } from '../statistics/mean-interval.ts'
import { average } from '../statistics/moments.ts'
import { smallest } from '../../models/framework/values/extremes.ts'
import { parseSketch, quantileReplicates } from '../statistics/sketch.ts'
import type { Margin } from './margin.ts'
import { MeanRatio } from './mean-ratio.ts'
import { neededReplications } from './needed-replications.ts'
import { type Best, isShare, mayBeShare, runsAmongFailures } from '../metric-kind.ts'
import { studentQuantile } from '../statistics/student-t.ts'

/** Largest probability of a wrong CHANGED anywhere in a comparison, and of a wrong EQUIVALENT. */
export const falseAlarms = 0.05

/**
 * A relative margin is as uncertain as the mean of A. If that rests on a few events, its test rejects nothing, however
 * small the change. So a change also passes if it is shown to be below this fraction of the estimated margin. That
 * errs only if A overestimates its mean tenfold.
 */
const negligible = 0.1

/** What became of a metric from one version to the other. */
export type CompareVerdict = 'IDENTICAL' | 'EQUIVALENT' | 'CHANGED' | 'INCONCLUSIVE'

/** The sign of a change for the worse. */
const worseSign = { smallest: 1, largest: -1 } as const

/** Facts about one metric at one design point; the verdict waits for all the others (Holm). */
export interface Finding {
  /** Estimates from finished runs, means unless `method` says otherwise; NaN without a value. */
  readonly meanA: number
  readonly meanB: number
  /** Replications behind the means. */
  readonly countA: number
  readonly countB: number
  /** Replications of the smaller side, including those without a value. */
  readonly runs: number
  readonly paired: boolean
  /** How the estimates and their difference were made, as in `summary.csv`. */
  readonly method: SummaryMethod
  /** B less A in the unit of the metric, with its interval; NaN where there is none. */
  readonly difference: number
  readonly low: number
  readonly high: number
  /** The same as a fraction of A; infinite ends where A is too near to 0. */
  readonly relative: number
  readonly relativeLow: number
  readonly relativeHigh: number
  /** Which values are better. Present where only the other direction counts: both p-values are then one-sided. */
  readonly best?: Best
  /** p-value of no difference; NaN where nothing was tested. */
  readonly p: number
  /** p-value of a difference as large as the margin or larger. */
  readonly equivalenceP: number
  /** A verdict that needs no test, with its reason. */
  readonly certain?: {
    readonly verdict: CompareVerdict
    readonly reason: string
    /** Present where one side is infinite, and the other is not. */
    readonly larger?: 'A' | 'B'
  }
  /** Standard deviation of the difference of one replication. */
  readonly spread: number
  /** What a relative margin refers to: the size of A, or of its remainder if it is a share above a half. */
  readonly scale: number
}

/** The test result of a metric that is not tested. */
const untested = {
  low: NaN,
  high: NaN,
  relativeLow: NaN,
  relativeHigh: NaN,
  p: NaN,
  equivalenceP: NaN,
  spread: NaN,
  scale: NaN,
}

type Cell = number | null

/**
 * Compares one metric over the runs of one design point.
 * @param best Makes the tests one-sided: CHANGED then means worse, and EQUIVALENT not worse by the margin or more.
 */
export function compareMetric(
  metric: MetricDescription,
  runsA: readonly RunRecord[],
  runsB: readonly RunRecord[],
  margin: Margin,
  best?: Best,
): Finding {
  const paired = sameSeed(runsA, runsB)
  const [rowsA, rowsB] = paired ? commonReplications(runsA, runsB) : [runsA, runsB]
  // A run with a denominator of 0 has no ratio of its own, but counts in the totals.
  // A side may lack the terms of a study's own ratio.
  const linearA = linearised(metric, rowsA)
  const linearB = linearised(metric, rowsB)
  const hasTotals = linearA !== rowsA && linearB !== rowsB
  const cellsA = (hasTotals ? linearA : rowsA).map((run) => cell(run, metric.name))
  const cellsB = (hasTotals ? linearB : rowsB).map((run) => cell(run, metric.name))
  const plain = withoutTest(rowsA, rowsB, cellsA, cellsB, paired)
  // Two infinite percentiles are the same only if the runs are.
  const isRepeated =
    plain?.verdict === 'IDENTICAL' && rowsA.every((run, i) => run.fingerprint === rowsB[i]!.fingerprint)
  const certain =
    (isRepeated ? plain : (amongFailures(metric, rowsA, rowsB) ?? plain)) ??
    (paired && cellsA.every((value, i) => isRounded(value, cellsB[i]!, margin))
      ? { verdict: 'EQUIVALENT' as const, reason: 'equal to 9 digits' }
      : undefined)
  const usableA = rowsA.filter((_, i) => isFinite_(cellsA[i]!) && (!paired || isFinite_(cellsB[i]!)))
  const usableB = rowsB.filter((_, i) => isFinite_(cellsB[i]!) && (!paired || isFinite_(cellsA[i]!)))
  const { a, b, method, problem } = estimates(metric, usableA, usableB)
  const counts = { countA: usableA.length, countB: usableB.length, runs: Math.min(rowsA.length, rowsB.length) }
  const means = { meanA: average(a), meanB: average(b), ...counts, paired, method, ...(best && { best }) }
  if (problem !== undefined || certain?.verdict === 'IDENTICAL') {
    const hasValue = [...cellsA, ...cellsB].some((value) => value !== null)
    const reason = hasValue ? (problem ?? '') : 'no run has a value; leave it out with --metric'
    const few = { verdict: 'INCONCLUSIVE', reason } as const
    const difference = means.meanB - means.meanA
    const relative = difference === 0 ? 0 : means.meanB / means.meanA - 1
    return { ...means, difference, relative, ...untested, certain: certain ?? few }
  }
  const ratio = new MeanRatio(a, b, paired)
  const hasSides = isShare(metric)
    ? metric.kind !== 'utilisation'
    : best !== undefined && mayBeShare(metric, [...a, ...b])
  // Subtracting 1 keeps the differences, and makes a relative margin refer to the remainder.
  const lessOne = (values: readonly number[]): number[] => values.map((value) => value - 1)
  const small = hasSides && ratio.meanA > 0.5 ? new MeanRatio(lessOne(a), lessOne(b), paired) : ratio
  const pWithin = (size: number, relative: boolean): number =>
    best === undefined ? small.equivalenceP(size, relative) : small.withinP(worseSign[best], size, relative)
  const negligibleP = margin.relative ? pWithin(negligible * margin.size * Math.abs(small.meanA), false) : 1
  const withinP = Math.min(pWithin(margin.size, margin.relative), negligibleP)
  const [low, high] = ratio.differenceInterval(1 - falseAlarms)
  const [relativeLow, relativeHigh] = ratio.relativeInterval(1 - falseAlarms)
  return {
    ...means,
    difference: ratio.difference,
    low,
    high,
    relative: ratio.meanB / ratio.meanA - 1,
    relativeLow,
    relativeHigh,
    p: best === undefined ? ratio.p : ratio.movedP(worseSign[best]),
    // A difference of exactly 0 is within any margin, even one relative to 0.
    equivalenceP: low === 0 && high === 0 ? 0 : withinP,
    scale: Math.abs(small.meanA),
    spread: ratio.error * Math.sqrt(Math.min(a.length, b.length)),
    ...(certain && { certain }),
  }
}

/**
 * The verdict of a finding, once its p-value is adjusted. EQUIVALENT is tested first: a significant change within the
 * margin does not matter. Its p-value needs no adjustment, because the comparison as a whole is equivalent only if
 * every metric is (an intersection-union test).
 * @param adjusted Holm's p-value.
 * @param tests Number of tests in the family.
 */
export function verdictOn(
  finding: Finding,
  adjusted: number,
  tests: number,
  margin: Margin,
): { verdict: CompareVerdict; reason: string; needed?: number } {
  if (finding.certain !== undefined) return { verdict: finding.certain.verdict, reason: finding.certain.reason }
  if (finding.equivalenceP < falseAlarms) return { verdict: 'EQUIVALENT', reason: '' }
  if (adjusted < falseAlarms) return { verdict: 'CHANGED', reason: '' }
  const needed = replicationsFor(finding, tests)
  const unlimited = margin.relative && (finding.scale === 0 || !Number.isFinite(finding.relativeHigh))
  const reason =
    needed !== undefined
      ? `needs about ${needed} replications`
      : unlimited
        ? 'too close to 0 for a relative margin; give one in the unit of the metric'
        : 'on the edge of the margin'
  return { verdict: 'INCONCLUSIVE', reason, ...(needed !== undefined && { needed }) }
}

/** Replications that would probably show a change or equivalence, whichever needs fewer, if the estimates stay. */
function replicationsFor(finding: Finding, tests: number): number | undefined {
  const { difference, spread, best, equivalenceP, countA, countB } = finding
  const count = Math.min(countA, countB)
  const [apart, tails] = best === undefined ? [Math.abs(difference), 2] : [worseSign[best] * difference, 1]
  const changed = neededReplications(spread, apart, falseAlarms / (tails * Math.max(1, tests)))
  // The distance from the margin in standard errors, which include the uncertainty of a relative margin.
  const inside = equivalenceP < 0.5 ? studentQuantile(1 - equivalenceP, count - 1) : 0
  const equivalent = neededReplications(Math.sqrt(count), inside, falseAlarms)
  const both = [changed, equivalent].filter((n) => n !== undefined)
  return both.length === 0 ? undefined : Math.ceil((Math.max(count + 1, smallest(both)) * finding.runs) / count)
}

function sameSeed(a: readonly RunRecord[], b: readonly RunRecord[]): boolean {
  return a.length > 0 && b.length > 0 && a[0]!.seed === b[0]!.seed
}

function commonReplications(
  a: readonly RunRecord[],
  b: readonly RunRecord[],
): [readonly RunRecord[], readonly RunRecord[]] {
  const ofB = new Map(b.map((run) => [run.replication, run]))
  const rows = a.filter((run) => ofB.has(run.replication))
  return [rows, rows.map((run) => ofB.get(run.replication)!)]
}

function cell(run: RunRecord, metric: string): Cell {
  if (run.stop === 'error') return null
  const value = run.responses[metric] ?? null
  return value === null || Number.isNaN(value) ? null : value
}

/** What a number changes by, relatively, when a spreadsheet leaves 9 digits of it. */
const rounding = 5.001e-9

/** Whether two values differ by no more than such a rounding, and by less than matters. */
function isRounded(a: Cell, b: Cell, { size, relative }: Margin): boolean {
  if (!isFinite_(a) || !isFinite_(b)) return a === b
  const apart = Math.abs(a - b)
  const largest = Math.max(Math.abs(a), Math.abs(b))
  return apart <= rounding * largest && apart <= (relative ? size * largest : size)
}

function isFinite_(value: Cell): value is number {
  return value !== null && Number.isFinite(value)
}

/** One number a run of each side, made in the same way on both, and what speaks against testing them. */
function estimates(
  metric: MetricDescription,
  runsA: readonly RunRecord[],
  runsB: readonly RunRecord[],
): { a: readonly number[]; b: readonly number[]; method: SummaryMethod; problem?: string } {
  const a = replicates(metric, runsA)
  const b = replicates(metric, runsB)
  const few = runsA.length < fewestForInterval || runsB.length < fewestForInterval
  const problem = few
    ? { problem: `needs at least ${fewestForInterval} replications` }
    : a === 'too few observations' || b === 'too few observations'
      ? { problem: 'too few observations for this quantile' }
      : {}
  if (typeof a === 'object' && typeof b === 'object' && a.method === b.method) {
    return { a: a.values, b: b.values, method: a.method, ...problem }
  }
  const plain = (runs: readonly RunRecord[]): number[] => runs.map((run) => run.responses[metric.name] ?? NaN)
  return { a: plain(runsA), b: plain(runsB), method: 'replication-t', ...problem }
}

/** A percentile that falls among the failed requests in some runs has changed only if it does in all of one side, and in none of the other. */
function amongFailures(
  metric: MetricDescription,
  a: readonly RunRecord[],
  b: readonly RunRecord[],
): Finding['certain'] {
  const [inA = 0, inB = 0] = [a, b].map((runs) => runsAmongFailures(metric, runs).length)
  if (inA + inB === 0) return undefined
  const isClear = inA * inB === 0 && (inA === a.length || inB === b.length) && inA + inB >= fewestForInterval
  const reason = `runs among the failed requests: ${inA} in A, ${inB} in B`
  return isClear ? { verdict: 'CHANGED', reason, larger: inA > 0 ? 'A' : 'B' } : { verdict: 'INCONCLUSIVE', reason }
}

/** What can be said without statistics: equal values, or a run that one version does not finish. */
function withoutTest(
  rowsA: readonly RunRecord[],
  rowsB: readonly RunRecord[],
  a: readonly Cell[],
  b: readonly Cell[],
  paired: boolean,
): Finding['certain'] {
  if (paired && a.length > 0 && a.every((value, i) => Object.is(value, b[i]))) {
    const failed = rowsA.some((run, i) => (run.stop === 'error') !== (rowsB[i]!.stop === 'error'))
    if (!failed) return { verdict: 'IDENTICAL', reason: '' }
  }
  const failures = (runs: readonly RunRecord[]): number => runs.filter(({ stop }) => stop === 'error').length
  if (failures(rowsA) !== failures(rowsB)) {
    return { verdict: 'CHANGED', reason: `failed runs: ${failures(rowsA)} in A, ${failures(rowsB)} in B` }
  }
  const unequal = (count: (cells: readonly Cell[]) => number, what: string): Finding['certain'] =>
    count(a) === count(b) || !paired
      ? undefined
      : { verdict: 'CHANGED', reason: `${what}: ${count(a)} in A, ${count(b)} in B` }
  return (
    unequal((cells) => cells.filter((value) => value === null).length, 'runs without a value') ??
    unequal((cells) => cells.filter((value) => value !== null && !isFinite_(value)).length, 'infinite values')
  )
}

/** One number for each run, whose mean is the estimate of the metric and whose spread tells that of the estimate. */
interface Replicates {
  readonly values: readonly number[]
  readonly method: SummaryMethod
}

/** Why there are none that can be compared. */
type NoReplicates = 'too few observations'

/**
 * What the runs of one side say of a metric, made as its estimate in `summary.csv` is, so that a t-test of the numbers is
 * one of the estimates. A quantile has Tukey's pseudo-values of the pooled observations (a mean of the runs' own quantiles
 * would compare what short runs make of it); a ratio of totals has its residuals; all others have their responses.
 * @param runs Finished ones with a finite response.
 */
export function replicates(metric: MetricDescription, runs: readonly RunRecord[]): Replicates | NoReplicates {
  const { name, pooledWith = name, of = pooledWith, quantile } = metric
  const sketches = quantile === undefined ? [] : sketchesOf(of, runs)
  if (quantile !== undefined && runs.length > 0 && sketches.length === runs.length) {
    const found = quantileReplicates(
      sketches.map((text) => parseSketch(text)),
      quantile,
    )
    if (found === 'too few') return 'too few observations'
    if (found !== 'discrete') return { values: found, method: 'pooled+jackknife-t' }
  }
  const linear = linearised(metric, runs)
  const values = linear.map((run) => run.responses[name] ?? NaN)
  return { values, method: linear === runs ? 'replication-t' : metric.ratio ? 'ratio-of-totals' : 'jackknife-t' }
}
