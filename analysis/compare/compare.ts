/**
 * Compares two sets of results, metric by metric: are they identical, equivalent or changed?
 *
 * `load-side.ts` reads a folder, and `match-points.ts` pairs the design points. `compare-metric.ts` tests one metric
 * against its `margin.ts`, with the statistics of `mean-ratio.ts`. This file adjusts the p-values of all tests by
 * Holm's method, so that the chance of any false CHANGED is at most 5 %. `one-sided.ts` asks only what got worse.
 *
 * `compare-estimates.ts` is the weaker comparison for results that have a summary but no single runs.
 * @module
 */
import { type Columns, factorText } from '../csv/factor-table.ts'
import { AnalysisError } from '../errors.ts'
import type { SummaryMethod } from '../estimate.ts'
import { type MetricDescription, type PlainValue, type RunRecord, type StudyDescription } from '../record.ts'
import { pairsOf } from '../reduction.ts'
import { holm } from '../statistics/holm.ts'
import { compareMetric, type CompareVerdict, falseAlarms, type Finding, verdictOn } from './compare-metric.ts'
import { readMargins } from './margin.ts'
import { type MatchedPoint, type Matching, matchPoints, type Side } from './match-points.ts'
import {
  gatedMetrics,
  gateVerdict,
  hiddenFailures,
  hasMistake,
  withDirections,
  type OneSided,
  type OneSidedVerdict,
} from './one-sided.ts'
import { directionOf } from '../metric-kind.ts'
import { metricsAt } from '../variants.ts'
import { eachLevel } from '../levels.ts'
import { isUnended, keepsBound } from '../unended.ts'

/** One metric at one design point. */
export interface Difference extends Omit<Finding, 'certain' | 'spread' | 'scale' | 'runs'> {
  readonly factors: Readonly<Record<string, PlainValue>>
  readonly metric: string
  readonly unit: string
}

/** The same with its verdict. */
export interface Comparison extends Difference {
  readonly verdict: CompareVerdict | OneSidedVerdict
  /** In words, where numbers do not tell; else empty. */
  readonly reason: string
  /** Holm's p-value over all tests of the comparison; NaN where nothing was tested. */
  readonly adjustedP: number
  /** Replications that would probably decide; only of INCONCLUSIVE. */
  readonly needed?: number
}

/** All that a comparison found. */
export interface ComparisonReport {
  readonly a: string
  readonly b: string
  readonly comparisons: readonly Comparison[]
  /** What has changed among the metrics that a gate does not judge. */
  readonly unjudged: readonly Difference[]
  /** The settings in which the sides differ, such as `servers: 2 -> 3`. */
  readonly differences: readonly string[]
  /** The worst verdict; INCONCLUSIVE too when there are remarks. */
  readonly verdict: Comparison['verdict']
  /** Pairs of runs with one seed and replication, and how many of them have equal fingerprints. */
  readonly pairs: number
  readonly equalFingerprints: number
  /** What could not be compared. */
  readonly remarks: readonly string[]
  /** How metrics were compared that are no means. */
  readonly notes: readonly string[]
}

export interface CompareOptions {
  /** As `readMargins` reads them; default 2 % of the mean. */
  readonly margins?: readonly string[]
  /** Factors that may differ between the sides. */
  readonly ignore?: readonly string[]
  /** The metrics to compare, beside those that `oneSided` names; default: all. */
  readonly metrics?: readonly string[] | undefined
  /** Present if only a change for the worse counts. */
  readonly oneSided?: OneSided | undefined
}

/**
 * Compares two sets of runs, metric by metric at each design point that both have.
 *
 * IDENTICAL: equal to the last bit in every replication. EQUIVALENT: shown to be within the margin (two one-sided tests
 * at 5 %). CHANGED: a difference that chance produces anywhere in the whole comparison with a probability of at most 5 %
 * (t-test, Holm). INCONCLUSIVE: neither. Runs with the same seed are compared replication by replication. Each metric is
 * estimated as in `summary.csv`: quantiles are pooled where the runs come with their observations.
 * @throws AnalysisError when nothing can be compared, or an option makes no sense.
 */
export function compareRuns(a: Side, b: Side, asked: CompareOptions = {}): ComparisonReport {
  const options = forEachLevel(
    asked,
    a.study.metrics.filter(({ name, by }) => by !== undefined && b.study.metrics.some((one) => one.name === name)),
  )
  const { margins = [], ignore = [], oneSided } = options
  const { points, unmatched, differences } = matchPoints(independent(a), independent(b), ignore)
  const ofB = new Map(b.study.metrics.map((metric) => [metric.name, metric]))
  const noMeans = [...a.study.metrics, ...b.study.metrics].filter((metric) => !isComparable(metric))
  const skipped = [...new Set(noMeans.map(({ name }) => name))]
  const shared = a.study.metrics
    .filter(({ name }) => ofB.has(name) && !skipped.includes(name) && !isUnmeasured(a, name) && !isUnmeasured(b, name))
    // One side may declare more of a metric.
    .map((metric) => ({ ...ofB.get(metric.name), ...metric }))
  const names = shared.map(({ name }) => name)
  const named = { '--metric': options.metrics, '--smallest': oneSided?.smallest, '--largest': oneSided?.largest }
  for (const [flag, given = []] of Object.entries(named))
    for (const name of given) checkMetric(flag, name, names, skipped)
  const limits = readMargins(margins, names)
  const marginOf = (metric: string) => limits.byMetric.get(metric) ?? limits.all
  const wanted = Object.values(named).flatMap((given) => given ?? [])
  const all = oneSided ? withDirections(shared, b.study.metrics, oneSided) : shared
  const byDefault = oneSided ? gatedMetrics(all, [a, b], [...wanted, ...limits.byMetric.keys()]) : all
  const metrics = options.metrics === undefined ? byDefault : all.filter(({ name }) => wanted.includes(name))
  const findingsOf = (some: readonly MetricDescription[]): Found[] =>
    points.flatMap((point) =>
      asDefinedAt(point, a.study, b.study, some).map((metric) => ({
        point,
        metric,
        finding: compareMetric(metric, point.a, point.b, marginOf(metric.name), oneSided && directionOf(metric)),
      })),
    )
  const found = findingsOf(metrics)
  const adjusted = holm(found.map(({ finding }) => finding.p))
  const tests = found.filter(({ finding }) => !Number.isNaN(finding.p)).length
  const comparisons = found.map((one, index): Comparison => {
    const { point, metric, finding } = one
    const adjustedP = adjusted[index]!
    const judged = verdictOn(finding, adjustedP, tests, marginOf(metric.name))
    const ofGate = oneSided && gateVerdict(judged.verdict, finding, metric.name, point, [a, b])
    const passes = oneSided !== undefined && (judged.verdict === 'EQUIVALENT' || judged.verdict === 'IDENTICAL')
    return {
      ...differenceOf(one),
      adjustedP,
      ...judged,
      ...ofGate,
      ...ofLowerBounds(one, judged.verdict, a, b),
      ...(passes && hiddenFailures(metric, metrics, point, [a, b])),
      ...(hasMistake(b, point.b) && {
        reason: 'MISTAKE in B',
        ...((passes || judged.verdict === 'EQUIVALENT') && { verdict: 'INCONCLUSIVE' as const }),
      }),
    }
  })
  const unjudged = findingsOf(oneSided ? all.filter((metric) => !metrics.includes(metric)) : [])
    .filter(({ finding }) => finding.certain?.verdict !== 'IDENTICAL')
    .map(differenceOf)
  const isIdentical = unmatched.every((count) => count === 0) && comparisons.every((one) => one.verdict === 'IDENTICAL')
  const remarks = uncompared(a, b, unmatched, asked, isIdentical)
  const ofJudged = worst(comparisons, remarks.length > 0)
  const verdict = ofJudged === 'IDENTICAL' && unjudged.length > 0 ? 'NO-WORSE' : ofJudged
  const notes = methodNotes(metrics, comparisons)
  if (skipped.length > 0 && options.metrics === undefined)
    notes.push(`Not compared: ${skipped.join(', ')}. ${notMeans}`)
  if (unjudged.length > 0) notes.push('To judge another metric, name it under "measure" or after --metric.')
  if (oneSided !== undefined && unmatched[1] > 0)
    notes.push(`Not compared: ${unmatched[1]} design points that only ${b.name} has.`)
  const added = b.study.metrics.filter(
    ({ name, by }) => by !== undefined && a.study.metrics.every((one) => one.name !== name),
  )
  if (oneSided !== undefined && added.length > 0)
    notes.push(`Not compared: ${added.map(({ name }) => name).join(', ')}, which only ${b.name} has.`)
  return { a: a.name, b: b.name, differences, comparisons, unjudged, verdict, ...fingerprints(points), remarks, notes }
}

/** Some metrics as the variant of a design point computes them, without those that it does not have in A. */
function asDefinedAt(
  { a, b }: MatchedPoint,
  before: StudyDescription,
  study: StudyDescription,
  some: readonly MetricDescription[],
): readonly MetricDescription[] {
  if (study.variants === undefined) return some
  const pointMetrics = metricsAt(study, b[0]!.parameters)
  return some.flatMap((metric) => {
    const defined = pointMetrics.find(({ name }) => name === metric.name)
    const hasValue = a.some(({ responses }) => responses[metric.name] !== null)
    if (defined === undefined) return hasValue ? metric : []
    const isNew = !hasValue && metricsAt(before, a[0]!.parameters).every(({ name }) => name !== metric.name)
    return isNew ? [] : { ...defined, ...(metric.best && { best: metric.best }) }
  })
}

/** In the options, a metric by a key stands for each of these levels. */
function forEachLevel(options: CompareOptions, levels: readonly MetricDescription[]): CompareOptions {
  const { metrics, margins = [], oneSided } = options
  const each = (names: readonly string[] = []): string[] => eachLevel(levels, names)
  return {
    ...options,
    ...(metrics && { metrics: each(metrics) }),
    ...(oneSided && { oneSided: { ...oneSided, smallest: each(oneSided.smallest), largest: each(oneSided.largest) } }),
    margins: margins.flatMap((text) => {
      const equals = Math.max(0, text.lastIndexOf('='))
      return each([text.slice(0, equals)]).map((name) => name + text.slice(equals))
    }),
  }
}

interface Found {
  readonly point: MatchedPoint
  readonly metric: MetricDescription
  readonly finding: Finding
}

/**
 * A lower bound shows no equivalence, and no change towards a shorter time. It does show that a shorter time is no
 * worse, and that it is itself the longer one.
 */
function ofLowerBounds({ point, metric, finding }: Found, verdict: CompareVerdict, a: Side, b: Side) {
  const isBound = ({ study, summary }: Side, runs: readonly RunRecord[]): boolean =>
    isUnended(metric.name, study.metrics, runs, summary?.get(runs[0]!.point))
  const isTestedChange = verdict === 'CHANGED' && finding.certain === undefined
  if (!isTestedChange && verdict !== 'EQUIVALENT') return undefined
  // Any other expression of such a time may have any value.
  const isAnyValue = !keepsBound(metric)
  const mattersInA = isAnyValue || (isTestedChange ? finding.difference > 0 : finding.best !== 'smallest')
  const mattersInB = isAnyValue || !isTestedChange || finding.difference < 0
  const side = mattersInB && isBound(b, point.b) ? 'B' : mattersInA && isBound(a, point.a) ? 'A' : undefined
  return side && { verdict: 'INCONCLUSIVE' as const, reason: `MORE-THAN in ${side}` }
}

function differenceOf({ point, metric, finding }: Found): Difference {
  const { certain: _certain, spread: _spread, scale: _scale, runs: _runs, ...facts } = finding
  return { factors: point.factors, metric: metric.name, unit: metric.unit, ...facts }
}

const notMeans =
  'A percentile over runs, or a multiple of a pooled metric, is no mean of runs; compare the metrics that it uses.'

function checkMetric(flag: string, name: string, names: readonly string[], skipped: readonly string[]): void {
  if (names.includes(name)) return
  if (skipped.includes(name)) throw new AnalysisError(`${flag} ${name} cannot be compared. ${notMeans}`)
  throw new AnalysisError(
    `${flag} ${name}: there is no metric "${name}" on both sides. There are: ${names.join(', ')}.`,
  )
}

/** What only one side has. A one-sided comparison accepts other parameters, and whatever the second side adds. */
function uncompared(
  a: Side,
  b: Side,
  unmatched: Matching['unmatched'],
  { metrics, oneSided }: CompareOptions,
  isIdentical: boolean,
): string[] {
  // Results do not record defaults. So unless `added` tells, only identical results show that a parameter changes nothing.
  const isOfNoEffect = (side: Side, name: string): boolean =>
    name in (side.study.added ?? {})
      ? isAsBefore(side, name)
      : isIdentical && side.study.factors.every((one) => one.name !== name)
  const points = (side: Side, count: number): string[] =>
    count === 0 ? [] : [`${count} design points only in ${side.name}`]
  const names = (kind: 'parameter' | 'metric', side: Side, other: Side): string[] =>
    side.study[`${kind}s`]
      .filter(({ name }) => !other.study[`${kind}s`].some((one) => one.name === name))
      .filter(({ name }) =>
        kind === 'parameter'
          ? !isOfNoEffect(side, name)
          : metrics === undefined || eachLevel(side.study.metrics, metrics).includes(name),
      )
      .map(({ name }) => `${kind} "${name}" only in ${side.name}`)
  if (oneSided !== undefined) {
    // Runs that fail on both sides are identical, but show nothing.
    const failed = b.runs.filter(({ stop }) => stop === 'error').length
    const failures = failed === 0 ? [] : [`${failed} of ${b.runs.length} runs failed in ${b.name}`]
    return [...points(a, unmatched[0]), ...names('metric', a, b), ...failures]
  }
  const ofKinds = (['parameter', 'metric'] as const).flatMap((kind) => [...names(kind, a, b), ...names(kind, b, a)])
  return [...points(a, unmatched[0]), ...points(b, unmatched[1]), ...ofKinds]
}

/** Whether the model has gained a parameter, and all runs leave it at the value that earlier results count as having. */
const isAsBefore = ({ study: { added = {} }, runs }: Side, name: string): boolean =>
  name in added && runs.every(({ parameters }) => parameters[name] === added[name])

/** A derived metric that is no mean over the runs is left out; the metrics that it uses are compared. */
const isComparable = ({ derived }: MetricDescription): boolean =>
  derived === undefined || (derived.overRuns ?? derived.isMultiple) === undefined

/** Real runs cannot see the queue of an event loop, which is no difference between the sides. */
function isUnmeasured({ study, runs }: Side, metric: string): boolean {
  const hasNone = runs.every(({ responses }) => !Number.isFinite(responses[metric]))
  return study.real === true && hasNone && /\.(meanWait|queueLength)$/.test(metric)
}

/** Replaces each antithetic pair by its average, because the runs of a pair depend on one another. */
function independent(side: Side): Side {
  return side.study.pairs === undefined ? side : { ...side, runs: pairsOf(side.runs) }
}

/** What a reader must know of the estimates of quantiles and ratios. Identical ones need no words. */
function methodNotes(metrics: readonly MetricDescription[], comparisons: readonly Comparison[]): string[] {
  const judged = comparisons.filter(({ verdict }) => verdict !== 'IDENTICAL')
  const named = (method: SummaryMethod, kind: 'quantile' | 'ratio'): string =>
    metrics
      .filter((metric) => metric[kind] !== undefined)
      .filter(({ name }) => judged.some((one) => one.metric === name && one.method === method))
      .map(({ name }) => name)
      .join(', ')
  const sentence = (names: string, words: string): string[] => (names === '' ? [] : [`${names}: ${words}`])
  return [
    ...sentence(named('pooled+jackknife-t', 'quantile'), 'pooled over all replications, with jackknife intervals.'),
    ...sentence(
      named('replication-t', 'quantile'),
      'means of per-run quantiles, because the observations are discrete or unavailable (they are in ' +
        'journal.ndjson); summary.csv pools them, so its estimates differ.',
    ),
    ...sentence(named('ratio-of-totals', 'ratio'), 'totals over all replications.'),
  ]
}

/** All verdicts, the worst first. */
const order = ['WORSE', 'CHANGED', 'INCONCLUSIVE', 'NO-WORSE', 'EQUIVALENT', 'IDENTICAL'] as const

function worst(comparisons: readonly Comparison[], incomplete: boolean): Comparison['verdict'] {
  const found = new Set(comparisons.map(({ verdict }) => verdict))
  if (incomplete || comparisons.length === 0) found.add('INCONCLUSIVE')
  return order.find((verdict) => found.has(verdict))!
}

function fingerprints(points: readonly MatchedPoint[]): { pairs: number; equalFingerprints: number } {
  const equal = points.flatMap(({ a, b }) => {
    const ofB = new Map(b.map((run) => [`${run.replication} ${run.seed}`, run.fingerprint]))
    return a.flatMap(({ replication, seed, fingerprint }) => {
      const other = ofB.get(`${replication} ${seed}`)
      return other === undefined ? [] : other === fingerprint
    })
  })
  return { pairs: equal.length, equalFingerprints: equal.filter(Boolean).length }
}

const columns: Columns<Comparison> = {
  metric: (one) => one.metric,
  unit: (one) => one.unit,
  verdict: (one) => one.verdict,
  a: (one) => one.meanA,
  b: (one) => one.meanB,
  difference: (one) => one.difference,
  ci_low: (one) => one.low,
  ci_high: (one) => one.high,
  change: (one) => one.relative,
  change_low: (one) => one.relativeLow,
  change_high: (one) => one.relativeHigh,
  confidence: (one) => (Number.isNaN(one.p) ? null : 1 - falseAlarms),
  p: (one) => one.p,
  p_holm: (one) => one.adjustedP,
  paired: (one) => one.paired,
  replications_a: (one) => one.countA,
  replications_b: (one) => one.countB,
  needed: (one) => one.needed ?? null,
  reason: (one) => one.reason,
  method: (one) => one.method,
}

/** The comparisons as CSV, a row for each metric at each design point; empty cells where nothing was tested. */
export function comparisonCsv({ comparisons }: ComparisonReport): string {
  const factors = Object.keys(comparisons[0]?.factors ?? {}).map((name) => ({ name }))
  return factorText(factors, {}, columns, comparisons)
}
