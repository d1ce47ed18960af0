/**
 * What went wrong in one run, and when: for `meanwhile explain` and the explorer. A model declares a `Sign` for some
 * metrics, such as a utilisation above a threshold. This file finds the symptoms, the spans of the run's time series in
 * which a sign holds, and words them as a timeline. `disturbances.ts` lists the faults and rises of load in the run,
 * and `recovery.ts` decides from these and the symptoms whether the clients recovered.
 *
 * All of it describes a single run: there are no confidence intervals, and an order in time proves no cause.
 * @module
 */
import { largest, smallest } from '../../../models/framework/values/extremes.ts'
import { displayUnit, formatValue } from '../../../analysis/format.ts'
import type { RunRecord, RunRemark } from '../../../analysis/record.ts'
import { average } from '../../../analysis/statistics/moments.ts'
import type { Metrics, Sign, Signs } from '../../../models/framework/metrics/metric.ts'

/** One line of the timeline of a run. */
export interface TimelineEntry {
  /** When it begins to hold, s. */
  readonly time: number
  readonly text: string
}

/** What was observed: each metric in equal intervals from 0 to the horizon. */
export interface Observed {
  readonly series: Readonly<Record<string, readonly (number | null)[]>>
  readonly horizon: number
  /** Start of the first disturbance, s. Usual values are taken from before it. */
  readonly disturbed?: number | undefined
  readonly remarks?: readonly RunRemark[] | undefined
  readonly rollouts?: RunRecord['rollouts']
}

/** Consecutive intervals needed to begin or end a symptom: a single one may be chance. */
const minIntervals = 2

/** A stretch of a run in which the sign of a metric holds. */
export interface Symptom {
  readonly metric: string
  /** See `Sign.says`. */
  readonly says: string
  /** s */
  readonly from: number
  /** s; Infinity where it lasts to the end of the run. */
  readonly until: number
  /** Mean of the metric in that time. */
  readonly mean: number
  /** Its median before the first disturbance; NaN where nothing was observed. */
  readonly usual: number
}

/** The symptoms of one run, in order of time. */
export function symptomsOf(signs: Signs, observed: Observed): Symptom[] {
  // Among symptoms that begin together, those of a called part come before those of its caller.
  return Object.entries(signs)
    .toReversed()
    .flatMap(([metric, sign]) => symptomsOfMetric(metric, sign!, observed))
    .toSorted((a, b) => a.from - b.from)
}

/** `a, b, c and 5 more`. */
export const firstOf = (names: readonly string[]): string =>
  names.length <= 4 ? names.join(', ') : `${names.slice(0, 3).join(', ')} and ${names.length - 3} more`

/**
 * The timeline of one run, each sentence from measured figures.
 * @param phases times that divide the run, s. With them, like symptoms that begin in one phase share the entry of the longest.
 */
export function timelineOf(
  metrics: Metrics,
  signs: Signs,
  observed: Observed,
  phases?: readonly number[],
): TimelineEntry[] {
  const symptoms = [...saturatedCopies(signs, observed), ...symptomsOf(signs, observed)]
  const { horizon, series } = observed
  // The interval in which a phase begins belongs to it.
  const phaseOf = ({ from, metric }: Symptom) =>
    phases?.findLast((time) => time < from + horizon / series[metric]!.length - 1e-9) ?? 0
  const groups = phases
    ? [...Map.groupBy(symptoms, (one) => `${phaseOf(one)} ${one.says}`).values()]
    : symptoms.map((one) => [one])
  const lengthOf = ({ from, until }: Symptom): number => Math.min(until, horizon) - from
  const entries = groups.map((group) => {
    const [longest, ...others] = group.toSorted((a, b) => lengthOf(b) - lengthOf(a))
    const { metric, says, from, until, mean, usual } = longest!
    const unit = displayUnit(metrics[metric])
    const name = metric.slice(metric.lastIndexOf('.') + 1)
    const figures = `${name} ${formatValue(mean, unit, 3)}${Number.isNaN(usual) ? '' : `, usually ${formatValue(usual, unit, 3)}`}`
    const text = `${subjectOf(metric)}${says} (${figures}), ${endText(until)}${likewise(metric, others)}`
    return { time: Math.max(from, phaseOf(longest!)), text }
  })
  const unrecovered = (observed.remarks ?? []).filter(({ kind, onRequest }) => kind === 'unrecovered' && !onRequest)
  const rest = phases ? unrecovered.splice(1).map(({ subject }) => partOf(subject)) : []
  const more = rest.length === 0 ? '' : `\nalso: ${firstOf(rest)}`
  return [
    ...entries.toSorted((a, b) => a.time - b.time),
    ...unrecovered.map(({ text }) => ({ time: horizon, text: text + more })),
  ]
}

const partOf = (metric: string): string => metric.split('.')[0]!

const timeText = (time: number): string => formatValue(time, 's', 3)

const endText = (until: number): string => (until === Infinity ? 'to the end' : `until ${timeText(until)}`)

function likewise(shown: string, others: readonly Symptom[]): string {
  if (others.length === 0) return ''
  const from = smallest(others.map((one) => one.from))
  const until = largest(others.map((one) => one.until))
  const parts = firstOf([...new Set(others.map(({ metric }) => partOf(metric)))])
  const isSame = others.every((one) => one.from === from && one.until === until)
  return `\nalso${isSame ? '' : ' at times'} from ${timeText(from)} ${endText(until)}${parts === partOf(shown) ? '' : `: ${parts}`}`
}

/** Throttling is reported from this fraction of the periods on, at which it reaches the 99th percentile of latency. */
const minThrottled = 0.01

/** The parts that their CPU limit throttles over the whole run, the one whose calls lose the most time first. */
export function throttling({ series }: Observed): string[] {
  const parts = Object.keys(series).flatMap((metric) => /.*(?=\.throttledWait$)/.exec(metric) ?? [])
  const all = parts.map((part) => {
    const mean = (key: string): number => average(series[`${part}.${key}`]!.filter((value) => value !== null))
    const lost = average(
      series[`${part}.calls`]!.flatMap((rate, i) =>
        rate === null ? [] : rate * (series[`${part}.throttledWait`]![i] ?? 0),
      ),
    )
    const busiest =
      mean('busiest') > 1.3 * mean('utilisation') && mean('busiest') > 0.9 ? ' with one copy saturated' : ''
    const text = `${part}: throttled in ${formatValue(mean('throttled'), '%', 2)} of its CPU periods, at ${formatValue(mean('cpuUsage'), '%', 2)} of its limit${busiest}; the mean call loses ${formatValue(lost / mean('calls'), 's', 2)}`
    return mean('throttled') >= minThrottled && lost > 0 ? { part, lost, text } : []
  })
  const found = all.flat().toSorted((a, b) => b.lost - a.lost)
  const rest = found.splice(3).map(({ part }) => part)
  return [...found.map(({ text }) => text), ...(rest.length > 0 ? [`Also throttled: ${firstOf(rest)}`] : [])]
}

/** Share of a run for which a single copy has to be saturated: for a shorter time that happens to any by chance. */
const minSaturatedShare = 0.1

/** Saturated copies that the utilisation of their part hides, because other copies are down or have little to do. */
export function saturatedCopies(signs: Signs, observed: Observed): Symptom[] {
  const { series, horizon } = observed
  return Object.entries(signs).flatMap(([metric, sign]) => {
    const busiest = metric.replace(/\.utilisation$/, '.busiest')
    if (busiest === metric || !(busiest in series)) return []
    const told = symptomsOfMetric(metric, sign!, observed)
    const isTold = (time: number): boolean => told.some(({ from, until }) => from <= time && time < until)
    const rest = series[busiest]!.map((value, i, { length }) => (isTold(((i + 0.5) * horizon) / length) ? 0 : value))
    const found = symptomsOfMetric(busiest, { ...sign, says: 'the busiest copy is saturated' }, observed, rest)
    return found.filter(({ from, until }) => Math.min(until, horizon) - from >= minSaturatedShare * horizon)
  })
}

/** One line for each part with failures that are too few or too brief for the timeline. */
export function scatteredFailures(signs: Signs, metrics: Metrics, observed: Observed): string[] {
  return Object.entries(signs).flatMap(([metric, sign]) => {
    if (metrics[metric]?.kind !== 'success' || symptomsOfMetric(metric, sign!, observed).length > 0) return []
    const values = observed.series[metric]!
    const failing = values.filter((value) => value !== null && value < 1).length
    return failing === 0 ? [] : `${subjectOf(metric)}some ${sign!.says}, in ${failing} of ${values.length} intervals`
  })
}

const subjectOf = (metric: string): string =>
  metric.includes('.') ? `${metric.slice(0, metric.lastIndexOf('.'))}: ` : ''

function symptomsOfMetric(
  metric: string,
  sign: Sign,
  { series, horizon, disturbed }: Observed,
  judged = series[metric]!,
): Symptom[] {
  const values = series[metric]!
  const length = horizon / values.length
  const before = values.slice(0, Math.floor((disturbed ?? Infinity) / length))
  const usual = median(before.length >= minIntervals ? before : values)
  const holds = (value: number): boolean =>
    (sign.above !== undefined && value > sign.above) ||
    (sign.below !== undefined && value < sign.below) ||
    (sign.timesUsual !== undefined && value > sign.timesUsual * usual)
  return spansOf(judged, holds).map(([from, to]) => {
    const mean = average(values.slice(from, to).filter((value) => value !== null))
    const begins = from * length
    // A symptom begins with its disturbance, not at the start of the interval that contains it.
    const isWithin = disturbed !== undefined && begins < disturbed && disturbed < begins + length
    const until = to === values.length ? Infinity : to * length
    // A symptom that fills most of the run leaves nothing to compare it with.
    const normal = holds(usual) ? NaN : usual
    return { metric, says: sign.says, from: isWithin ? disturbed : begins, until, mean, usual: normal }
  })
}

/** The spans of intervals in which a condition holds. An interval without a value changes nothing. */
function spansOf(values: readonly (number | null)[], holds: (value: number) => boolean): [from: number, to: number][] {
  const spans: [number, number][] = []
  let since: number | undefined
  let other = 0
  for (const [i, value] of values.entries()) {
    if (value === null) continue
    if (holds(value) === (since !== undefined)) other = 0
    else if (++other === minIntervals) {
      const start = i + 1 - minIntervals
      if (since === undefined) since = start
      else {
        spans.push([since, start])
        since = undefined
      }
      other = 0
    }
  }
  if (since !== undefined) spans.push([since, values.length])
  return spans
}

/** The median of the intervals that have a value; NaN where none has. */
export function median(values: readonly (number | null)[]): number {
  const there = values.filter((value) => value !== null).toSorted((a, b) => a - b)
  return there[Math.floor(there.length / 2)] ?? NaN
}

/** A run that fills this fraction of its intervals is not repeated with shorter ones. */
const minFilledShare = 0.9

/**
 * The time series of a run. One that ends by itself is repeated with a shorter horizon, until its intervals cover little more than it lasts.
 * @param runUntil makes the run with this horizon, s, as a series
 * @throws when the run fails
 */
export async function seriesOfWholeRun(
  horizon: number,
  runUntil: (horizon: number) => Promise<Pick<RunRecord, 'series' | 'stop' | 'error' | 'remarks' | 'rollouts'>>,
): Promise<Pick<Observed, 'series' | 'horizon' | 'remarks' | 'rollouts'>> {
  const { series, stop, error, remarks, rollouts } = await runUntil(horizon)
  if (series === undefined) throw new Error(error)
  const all = Object.values(series)
  const intervals = all[0]!.length
  // The interval in which the run ends has no values.
  const used = 2 + all[0]!.findLastIndex((_, i) => all.some((values) => values[i] !== null))
  if (stop === 'horizon' || used >= minFilledShare * intervals || horizon < 0.001)
    return { series, horizon, remarks, rollouts }
  return seriesOfWholeRun((horizon * used) / intervals, runUntil)
}
