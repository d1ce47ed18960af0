import type { RunRecord, StudyDescription } from '../../../analysis/record.ts'
import { declaredAdded, missingParameters } from '../../../models/framework/model/added.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import type { ParameterValues } from '../../../models/framework/parameters/parameter.ts'
import { hiddenAsIn, isHidden } from '../../inputs/hidden-values.ts'
import { pointId, runId } from '../../study/design/run-id.ts'
import type { Study } from '../../study/study.ts'

/** A run id is a hash of the inputs of the run. These are the inputs that its record does not hold. */
export interface IdRule {
  readonly data?: StudyDescription['data']
  /** Parameters that the model gained later, each with the value at which it is left out of an id. */
  readonly added?: StudyDescription['added']
  /** The added parameters that the model itself declares; a new results folder makes its ids with these. */
  readonly declared?: StudyDescription['added']
  /** Whether the study has free factors, or hidden values. */
  readonly mayAllMove?: boolean
  /** See `moving`. */
  readonly moved?: (run: RunRecord) => RunRecord
}

/**
 * The parameters that the model of some results has gained since, each with the value that those results count as
 * having. At that value a parameter is left out of run ids, so the saved ids stay valid.
 */
export function addedSince(
  model: Model,
  { parameters, metrics, added }: StudyDescription,
): ParameterValues | undefined {
  const known = [...parameters, ...metrics].map(({ name }) => name)
  return orNothing({ ...missingParameters(model, known), ...added })
}

export const orNothing = (values: ParameterValues): ParameterValues | undefined =>
  Object.keys(values).length === 0 ? undefined : values

type Planned = Pick<Study, 'description' | 'model' | 'points'>

export function idRuleOf(study: Planned): IdRule {
  const { data, added, free } = study.description
  const mayAllMove = free !== undefined || Object.values(study.points[0] ?? {}).some(isHidden)
  return { data, added, declared: declaredAdded(study.model), mayAllMove, moved: moving(study) }
}

/**
 * The simulation ignores free factors. So a saved run counts for a design point of the study that differs only in these.
 * @returns a function that gives the run as one of that design point, and any other run as it is
 */
function moving({ description: { data, added, free }, points }: Planned): (run: RunRecord) => RunRecord {
  const simulated = (values: RunRecord['parameters'], ignored: RunRecord['free'] = []): string =>
    pointId(
      Object.fromEntries(Object.entries(values).filter(([key]) => ignored.every(({ name }) => name !== key))),
      added,
    )
  const idOf = (run: RunRecord): string => runId({ ...run, ...(data && { data }), added })
  let own: Set<string> | undefined
  let bySimulated: Map<string, RunRecord['parameters']> | undefined
  return (run) => {
    own ??= new Set(points.map((point) => pointId(point, added)))
    if (run.real || own.has(run.point) || own.has(pointId(run.parameters, added))) return run
    bySimulated ??= new Map(points.map((point) => [simulated(point, free), point]))
    const parameters = bySimulated.get(simulated(hiddenAsIn(points[0] ?? {}, run.parameters), run.free))
    // Only its id tells whether it was made with the same data files.
    if (parameters === undefined || idOf(run) !== run.id) return run
    const { free: _, ...rest } = run
    const moved = { ...rest, point: pointId(parameters, added), parameters, ...(free && { free }) }
    return { ...moved, id: idOf(moved) }
  }
}

/**
 * Names saved runs by a rule that may be younger than their ids.
 * @param sample one of them
 * @returns undefined when their ids are by the rule already, or are of other inputs, such as another data file
 */
export function renaming(
  sample: RunRecord,
  { data, added, declared }: IdRule,
): ((run: RunRecord) => string) | undefined {
  const idBy = (run: RunRecord, of: IdRule['added']): string => runId({ ...run, ...(data && { data }), added: of })
  if (idBy(sample, added) === sample.id) return undefined
  const isKnown = [undefined, declared].some((earlier) => idBy(sample, earlier) === sample.id)
  return isKnown ? (run) => idBy(run, added) : undefined
}
