import { join } from 'node:path'
import { readSummary } from '../../../analysis/csv/files/read-tables.ts'
import type { Manifest } from '../../../analysis/manifest.ts'
import type { PlainValue, RunRecord } from '../../../analysis/record.ts'
import { resolveParameters } from '../../../models/framework/model/resolve.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import {
  atDetail,
  type DesignPoint,
  makePlan,
  percentilesOf,
  planSettings,
  type RunSpec,
  specOf,
} from '../../study/design/plan.ts'
import { pointId } from '../../study/design/run-id.ts'
import { modelData } from '../../study/files/model-data.ts'
import { addedSince } from './id-rule.ts'

/** A design point of finished results. */
export interface RecordedPoint {
  readonly id: string
  /** Every parameter of the model. */
  readonly parameters: Readonly<Record<string, PlainValue>>
  readonly replications: number
}

/**
 * The design points of a results folder without rows of single runs, by its summary and manifest.
 * @throws when they do not tell all parameters
 */
export function recordedPoints(folder: string, { study, design }: Manifest): RecordedPoint[] {
  const { fixed, derived = {} } = design
  if (fixed === undefined)
    throw new Error(`${folder} has no runs.csv, and its manifest is too old to record all parameters.`)
  const points = new Map<string, RecordedPoint>()
  for (const { point: id, factors, replications } of readSummary(join(folder, 'summary.csv'), { study })) {
    // A metric counts the runs that had a value; where precision did not decide, there are as many as the study says or more.
    const counted = Math.max(replications || 0, points.get(id)?.replications ?? 0)
    const count =
      study.replicationRule === undefined && study.budget === undefined
        ? Math.max(study.replications, counted)
        : counted
    const values = { ...fixed, ...factors, ...derived[id] }
    const parameters = Object.fromEntries(study.parameters.map(({ name }) => [name, values[name]!]))
    points.set(id, { id, parameters, replications: count })
  }
  return [...points.values()]
}

/**
 * The runs of some recorded design points.
 * @throws when the model cannot take their parameters, or they are those of another point
 */
export function recordedRuns(model: Model, { study }: Manifest, points: readonly RecordedPoint[]): RunSpec[] {
  const added = addedSince(model, study)
  const settings = { ...planSettings({ description: study, model }), ...(added && { added }) }
  return points.flatMap(({ id, parameters, replications }) => {
    const { values } = resolveParameters(model, { ...added, ...parameters })
    const { specs } = makePlan({ ...settings, replications }, [values])
    if (specs.every(({ point }) => point === id)) return specs.map((spec) => atDetail(settings, spec, study.detail))
    throw new Error(
      `Study "${study.name}", point ${id}: its parameters belong to point ${specs[0]?.point ?? 'none'}. The files were changed.`,
    )
  })
}

/**
 * Makes the specs of the runs in a results folder, by position of the run in `runs.csv`.
 * @throws when a row has been changed
 */
export function runsOfRows(
  model: Model,
  { study }: Manifest,
  records: readonly RunRecord[],
  file: string,
): readonly RunSpec[] {
  const data = modelData(model)
  const added = addedSince(model, study)
  const further = percentilesOf(study)
  // Every row is checked, but the replications of a design point are resolved only once.
  const points = new Map<string, DesignPoint>()
  const pointOf = (given: RunRecord['parameters']): DesignPoint =>
    getOrInsert(points, JSON.stringify(given), () => {
      const { values: parameters } = resolveParameters(model, { ...added, ...given })
      return { id: pointId(parameters, added), parameters }
    })
  return records.map((record, index): RunSpec => {
    const { replication, seed, warmUp, horizon } = record
    const { id: point, parameters } = pointOf(record.parameters)
    if (point !== record.point) {
      throw new Error(
        `${file}, row ${index + 1}: the parameters belong to point ${point}, but the row says point ${record.point}. The row was changed.`,
      )
    }
    const named = { study: study.name, model: study.model, program: model.program, ...data, ...(added && { added }) }
    const paired = study.pairs && { pairs: study.pairs }
    const free = study.free && { free: study.free }
    const window = { warmUp, horizon, ...(study.terminating && { terminating: study.terminating }) }
    const settings = { ...named, ...paired, ...free, ...further, seed, replications: 1, ...window }
    return atDetail(settings, specOf(settings, { id: point, parameters }, replication), study.detail, record.id)
  })
}
