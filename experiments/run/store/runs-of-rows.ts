import type { Manifest } from '../../../analysis/manifest.ts'
import type { RunRecord } from '../../../analysis/record.ts'
import { resolveParameters } from '../../../models/contract/model/resolve.ts'
import type { Model } from '../../../models/definition.ts'
import { modelData } from '../../study/files/model-data.ts'
import { percentilesOf, type RunSpec, specOf } from '../../study/design/plan.ts'
import { pointId } from '../../study/design/run-id.ts'
import { addedSince } from './stored-ids.ts'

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
  return records.map((record, index): RunSpec => {
    const { replication, seed, warmUp, horizon } = record
    const { values: parameters } = resolveParameters(model, { ...added, ...record.parameters })
    const point = pointId(parameters, added)
    if (point !== record.point) {
      throw new Error(
        `${file}, row ${index + 1}: the parameters are those of point ${point}, but the row says point ${record.point}. The row was changed.`,
      )
    }
    const named = { study: study.name, model: study.model, program: model.program, ...data, ...(added && { added }) }
    const paired = study.pairs && { pairs: study.pairs }
    const settings = { ...named, ...paired, ...further, seed, replications: 1, warmUp, horizon }
    return specOf(settings, { id: point, parameters }, replication)
  })
}
