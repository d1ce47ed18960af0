import { planOf, replicationOf, type RunSpec } from '../../../../experiments/study/design/plan.ts'
import { type Disturbance, disturbancesOf } from '../../../capacity/explain/disturbances.ts'
import { type Recovery, recoveryOf } from '../../../capacity/explain/recovery.ts'
import { type Observed, saturatedCopies, type Symptom, symptomsOf } from '../../../capacity/explain/timeline.ts'
import type { Overflow } from '../../workers/run-task.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import type { Recording } from '../../workers/recording/recording.ts'
import type { Study } from '../../../../experiments/study/study.ts'
import type { Content } from '../catalogue.ts'
import { partLabel } from '../words.ts'
import { inFull } from '../words/amounts.ts'

/** One metric in equal intervals from time 0; null where nothing was observed. */
export type IntervalValues = readonly (number | null)[]

/** All metrics of one run. */
export type Series = Readonly<Record<string, IntervalValues>>

/** The first replication of a setting, made when the page is built. */
export interface HomeRun {
  readonly content: Content
  readonly series: Series
  readonly recording: Recording
}

/** Replications that the stage shows at most. */
export const mostRuns = 5

/** Lengths of time that read well, s. */
const roundTimes: readonly number[] = [
  ...[1e-6, 1e-5, 1e-4, 1e-3, 0.01, 0.1, 1].flatMap((power) => [power, 2 * power, 5 * power]),
  ...[1, 60].flatMap((unit) => [10, 15, 30, 60, 120, 300].map((count) => count * unit)).filter((time) => time < 10_000),
  ...[6, 12, 24].map((hours) => hours * 3600),
  ...[2, 5, 10, 20, 50, 100, 200].map((days) => days * 86_400),
  ...[1, 2, 5, 10, 20, 50, 100, 200, 500, 1000].map((years) => years * 365 * 86_400),
]

/** The shortest round time of which at most so many fill a run, s. */
export const roundStep = (horizon: number, most: number): number =>
  roundTimes.find((time) => horizon / time <= most + 1e-9) ?? Math.ceil(horizon / most / 86_400) * 86_400

/**
 * The runs of a setting as time series from time 0: the same trajectories as those behind its estimates.
 * @param shown the replication that comes first
 */
export function seriesSpecs(study: Study, shown = 0): RunSpec[] {
  return [replicationOf(study, shown), ...planOf(study).specs.filter(({ replication }) => replication !== shown)]
    .slice(0, mostRuns)
    .map((spec) => ({ ...spec, warmUp: 0, intervals: Math.round(spec.horizon / roundStep(spec.horizon, 180)) }))
}

/** The value of the interval that a time lies in. */
export function valueAt(values: IntervalValues, horizon: number, time: number): number | null {
  // 0.6 / 0.2 is just below 3.
  const index = Math.floor((time / horizon) * values.length + 1e-9)
  return time > horizon ? null : (values[Math.min(index, values.length - 1)] ?? null)
}

/** The values that were observed. */
export const observed = (values: IntervalValues): number[] => values.filter((value) => value !== null)

/**
 * One replication as time series, with what `meanwhile explain` finds in it. Disturbances are faults and rises in load;
 * symptoms are periods in which a metric is abnormal by the thresholds of the model (`model.signs`).
 */
export interface Run {
  readonly model: Model
  /** s */
  readonly horizon: number
  /** The length of an interval, s. */
  readonly step: number
  readonly series: Series
  readonly disturbances: readonly Disturbance[]
  readonly symptoms: readonly Symptom[]
}

/**
 * Finds the disturbances and symptoms of a replication.
 * @param spec one of `seriesSpecs`, which gave `series`
 */
export function runOf(model: Model, spec: RunSpec, series: Series, rollouts?: Observed['rollouts']): Run {
  const { horizon } = spec
  const disturbances = disturbancesOf(model, spec, rollouts)
  const disturbed = disturbances[0]?.windows[0]!.from
  const symptoms = [symptomsOf, saturatedCopies].flatMap((find) =>
    find(model.signs ?? {}, { series, horizon, disturbed }),
  )
  return { model, horizon, step: horizon / spec.intervals!, series, disturbances, symptoms }
}

/** `web` for `web.utilisation`. */
export const partOf = (metric: string): string => metric.split('.')[0]!

export const isSuccess = (model: Model, metric: string): boolean => model.metrics[metric]?.kind === 'success'

/** The parts that send requests. */
export const clientsOf = (model: Model): string[] => [
  ...new Set(Object.keys(model.signs ?? {}).flatMap((metric) => (isSuccess(model, metric) ? partOf(metric) : []))),
]

/**
 * Whether and when clients recover from the disturbances of a run.
 * @param clients default: all
 */
export function recoveryIn(run: Run, clients = clientsOf(run.model)): Recovery | undefined {
  const symptoms = run.symptoms
    .filter(({ metric }) => clients.includes(partOf(metric)))
    .map((one) => ({ ...one, isFailure: isSuccess(run.model, one.metric) }))
  const windows = run.disturbances.flatMap((one) => one.windows).toSorted((a, b) => a.from - b.from)
  return recoveryOf(symptoms, windows, run.horizon)
}

/**
 * Why a run has no result, and what to do about it.
 * @param message that of the run or of its worker
 */
export function problemInWords(message: string, overflow?: Overflow): string {
  if (overflow === undefined)
    return `The run failed: ${message.replace(/\.?$/, '.')} Change the setting, or reload the page to try again.`
  const time = overflow.time.replace(/(?<=\d)(?=[a-zµ]+$)/, ' ')
  const [part] = /^\w+/.exec(overflow.queue) ?? []
  const waiting = `more than ${inFull(overflow.limit)} requests are waiting`
  const where = part === undefined ? '' : ` for ${partLabel(part)}`
  return `The run stopped at ${time}: ${waiting}${where}. Lower the load, or limit the queue.`
}
