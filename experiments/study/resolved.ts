/**
 * A resolved study: the checked value that commands, programs and the explorer work on. It has one or more variants,
 * each an ordinary `Study`. A plain study is one variant, without a name and without a subfolder of the results.
 */
import type { Variant } from '../../analysis/record.ts'
import { joinedDescription } from '../../analysis/variants.ts'
import type { Study, StudyTable } from './study.ts'

/** A variant that is ready to run. */
export interface StudyVariant<S extends Study = Study> extends Omit<Variant, 'study'> {
  readonly study: S
}

/** The description, with its charts, and the design points cover all variants. Only a variant has a model to run. */
export interface ResolvedStudy<S extends Study = Study> extends StudyTable, Pick<Study, 'name' | 'file' | 'source'> {
  readonly variants: readonly StudyVariant<S>[]
}

/** A plain study as the only variant of a resolved study. */
export function asResolved<S extends Study>(study: S): ResolvedStudy<S> {
  const { name, file, source, description, model, points } = study
  return { name, file, source, description, model, points, variants: [{ name: '', folder: '', study }] }
}

/** The inverse of `asResolved`, for what belongs to one system, such as measurements. Undefined for named variants. */
export function plainStudyOf<S extends Study>({ variants }: ResolvedStudy<S>): S | undefined {
  return variants.find(({ name }) => name === '')?.study
}

/** A resolved study with the study of each variant replaced. */
export function mapVariants<S extends Study>(
  resolved: ResolvedStudy,
  change: (variant: StudyVariant) => S,
): ResolvedStudy<S> {
  const variants = resolved.variants.map((variant) => ({ ...variant, study: change(variant) }))
  if (plainStudyOf(resolved) !== undefined) return asResolved(variants[0]!.study)
  return { ...resolved, variants, description: joinedDescription(resolved.description, variants.map(described)) }
}

/** A variant as a manifest describes it. */
export const described = (variant: StudyVariant): Variant => ({ ...variant, study: variant.study.description })

/** A study with an equal share of a budget of wall-clock seconds, if there is a budget. */
export function withBudget(study: Study, total: number | undefined, shares: number): Study {
  if (total === undefined) return study
  const budget = total / shares
  return { ...study, description: { ...study.description, budget }, rules: { ...study.rules, budget } }
}
