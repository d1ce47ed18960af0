import { percent } from '../../../analysis/methods/words.ts'
import type { RunRemark } from '../../../analysis/record.ts'
import { average } from '../../../analysis/statistics/moments.ts'
import type { Metrics, Sign, Signs } from '../../../models/contract/metrics/metric.ts'
import { formatQuantity, roundedQuantity } from '../../../models/contract/values/quantity.ts'

/** One sentence of the story of a run. */
export interface Sentence {
  /** When it begins to hold, s. */
  readonly time: number
  readonly text: string
}

/** What was observed: each metric in equal intervals from 0 to the horizon. */
export interface Observed {
  readonly series: Readonly<Record<string, readonly (number | null)[]>>
  readonly horizon: number
  /** When the first disturbance comes, s: what is usual is what was before. */
  readonly disturbed?: number | undefined
  readonly remarks?: readonly RunRemark[] | undefined
}

/** Intervals in a row that it takes to begin or to end something: one alone is chance. */
const steady = 2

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
  // Of what begins at one time, what was called tells before who called.
  return Object.entries(signs)
    .toReversed()
    .flatMap(([metric, sign]) => symptomsOfMetric(metric, sign!, observed))
    .toSorted((a, b) => a.from - b.from)
}

/** The timeline of one run, each sentence from measured figures. */
export function storyOf(metrics: Metrics, signs: Signs, observed: Observed): Sentence[] {
  const symptoms = [...saturatedCopies(signs, observed), ...symptomsOf(signs, observed)]
  const story = symptoms.map(({ metric, says, from, until, mean, usual }) => {
    const { unit } = metrics[metric]!
    const name = metric.slice(metric.lastIndexOf('.') + 1)
    const figures = `${name} ${written(mean, unit)}${Number.isNaN(usual) ? '' : `, usually ${written(usual, unit)}`}`
    const end = until === Infinity ? 'to the end' : `until ${formatQuantity(Number(until.toPrecision(3)), 's')}`
    return { time: from, text: `${subjectOf(metric)}${says} (${figures}), ${end}` }
  })
  const unrecovered = (observed.remarks ?? []).filter(({ kind }) => kind === 'unrecovered')
  return [
    ...story.toSorted((a, b) => a.time - b.time),
    ...unrecovered.map(({ text }) => ({ time: observed.horizon, text })),
  ]
}

/** Share of a run for which a single copy has to be saturated: for a shorter time that happens to any by chance. */
const lasting = 0.1

/** Saturated copies that the utilisation of their part hides, because other copies are down or have little to do. */
function saturatedCopies(signs: Signs, observed: Observed): Symptom[] {
  const { series, horizon } = observed
  return Object.entries(signs).flatMap(([metric, sign]) => {
    const busiest = metric.replace(/\.utilisation$/, '.busiest')
    if (busiest === metric || !(busiest in series) || symptomsOfMetric(metric, sign!, observed).length > 0) return []
    const found = symptomsOfMetric(busiest, { ...sign, says: 'the busiest copy is saturated' }, observed)
    return found.filter(({ from, until }) => Math.min(until, horizon) - from >= lasting * horizon)
  })
}

/** One line for each part with failures that are too few or too brief for the timeline. */
export function scatteredFailures(signs: Signs, observed: Observed): string[] {
  return Object.entries(signs).flatMap(([metric, sign]) => {
    if (!/(^|\.)(success|taskSuccess)$/.test(metric) || symptomsOfMetric(metric, sign!, observed).length > 0) return []
    const values = observed.series[metric]!
    const failing = values.filter((value) => value !== null && value < 1).length
    return failing === 0 ? [] : `${subjectOf(metric)}some ${sign!.says}, in ${failing} of ${values.length} intervals`
  })
}

const subjectOf = (metric: string): string =>
  metric.includes('.') ? `${metric.slice(0, metric.lastIndexOf('.'))}: ` : ''

function symptomsOfMetric(metric: string, sign: Sign, { series, horizon, disturbed }: Observed): Symptom[] {
  const values = series[metric]!
  const length = horizon / values.length
  const before = values.slice(0, Math.floor((disturbed ?? Infinity) / length))
  const usual = median(before.length >= steady ? before : values)
  const holds = (value: number): boolean =>
    (sign.above !== undefined && value > sign.above) ||
    (sign.below !== undefined && value < sign.below) ||
    (sign.timesUsual !== undefined && value > sign.timesUsual * usual)
  return spansOf(values, holds).map(([from, to]) => {
    const mean = average(values.slice(from, to).filter((value) => value !== null))
    const begins = from * length
    // What a disturbance does begins with it, not with the interval in which it comes.
    const isWithin = disturbed !== undefined && begins < disturbed && disturbed < begins + length
    const until = to === values.length ? Infinity : to * length
    return { metric, says: sign.says, from: isWithin ? disturbed : begins, until, mean, usual }
  })
}

/** Stretches of intervals in which something holds; where nothing was observed it goes on. */
function spansOf(values: readonly (number | null)[], holds: (value: number) => boolean): [from: number, to: number][] {
  const spans: [number, number][] = []
  let since: number | undefined
  let other = 0
  for (const [i, value] of values.entries()) {
    if (value === null) continue
    if (holds(value) === (since !== undefined)) other = 0
    else if (++other === steady) {
      const start = i + 1 - steady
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

const written = (value: number, unit: string): string =>
  unit === '1' ? percent(value, 3) : roundedQuantity(value, unit)

/** The median of the intervals that have a value; NaN where none has. */
export function median(values: readonly (number | null)[]): number {
  const there = values.filter((value) => value !== null).toSorted((a, b) => a - b)
  return there[Math.floor(there.length / 2)] ?? NaN
}
