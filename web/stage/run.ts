import type { RunSpec } from '../../experiments/study/design/plan.ts'
import { type Disturbance, disturbancesOf } from '../../experiments/questions/explain/disturbances.ts'
import { type Recovery, recoveryOf } from '../../experiments/questions/explain/recovery.ts'
import { type Symptom, symptomsOf } from '../../experiments/questions/explain/timeline.ts'
import type { Model } from '../../models/definition.ts'
import type { Series } from './series.ts'

/** One replication over time, and what `explain` finds in it. */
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

export function runOf(model: Model, spec: RunSpec, series: Series): Run {
  const { horizon } = spec
  const disturbances = disturbancesOf(model, spec)
  const disturbed = disturbances[0]?.windows[0]!.from
  const symptoms = symptomsOf(model.signs ?? {}, { series, horizon, disturbed })
  return { model, horizon, step: horizon / spec.intervals!, series, disturbances, symptoms }
}

/** `web` for `web.utilisation`. */
export const partOf = (metric: string): string => metric.split('.')[0]!

/** The parts that send requests. */
export const clientsOf = (model: Model): string[] =>
  Object.keys(model.signs ?? {}).flatMap((metric) => (metric === `${partOf(metric)}.success` ? partOf(metric) : []))

/** @param clients whose recovery it is; default all */
export function recoveryIn(run: Run, clients = clientsOf(run.model)): Recovery | undefined {
  const symptoms = run.symptoms.filter(({ metric }) => clients.includes(partOf(metric)))
  const windows = run.disturbances.flatMap((one) => one.windows).toSorted((a, b) => a.from - b.from)
  return recoveryOf(symptoms, windows, run.horizon)
}
