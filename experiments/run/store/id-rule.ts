import type { RunRecord, StudyDescription } from '../../../analysis/record.ts'
import { declaredAdded } from '../../../models/contract/model/added.ts'
import { runId } from '../../study/design/run-id.ts'
import type { Study } from '../../study/study.ts'

/** What the ids of a study are made of, beside what a record tells. */
export interface IdRule {
  readonly data?: StudyDescription['data']
  readonly added?: StudyDescription['added']
  /** What the model itself says that it has gained: ids in a folder of its own are made by this. */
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
