import type { RunRecord, StudyDescription } from '../../../analysis/record.ts'
import { declaredAdded } from '../../../models/contract/model/added.ts'
import { runId } from '../../study/design/run-id.ts'
import type { Study } from '../../study/study.ts'

/** A run id is a hash of the inputs of the run. These are the inputs that its record does not hold. */
export interface IdRule {
  readonly data?: StudyDescription['data']
  /** Parameters that the model gained later, each with the value at which it is left out of an id. */
  readonly added?: StudyDescription['added']
  /** The added parameters that the model itself declares; a new results folder makes its ids with these. */
  readonly declared?: StudyDescription['added']
}

export function idRuleOf({ description: { data, added }, model }: Pick<Study, 'description' | 'model'>): IdRule {
  const declared = declaredAdded(model)
  return { ...(data && { data }), ...(added && { added }), ...(declared && { declared }) }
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
