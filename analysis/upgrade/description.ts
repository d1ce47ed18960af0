/** The description of a study in a manifest of release 1. */
import { exactValue, plainValue } from '../csv/cell-values.ts'
import type { MetricDescription, PlainValue, StudyDescription } from '../record.ts'
import { joinedDescription, variantAt } from '../variants.ts'
import {
  type Changes,
  changesOf,
  distinct,
  upgraded,
  upgradedValues,
  type Values,
  withPresentNames,
} from './changes.ts'

/** The changes that apply to the tables of a study. */
export function changesOfStudy({ model, free = [], factors, metrics, parts, variants }: StudyDescription): Changes {
  if (variants !== undefined) return joinedChanges(variants)
  // `meanLatency: meanResponse` was only another name, and is now the metric itself.
  const own = metrics.filter(({ name, derived }) => derived && changesOf(model).name(derived.expression) !== name)
  const limits = factors.filter((factor) => 'zeroIsUnlimited' in factor).map(({ name }) => name)
  return changesOf(model, { own: [...free, ...own].map(({ name }) => name), limits, parts })
}

/** Variants share columns, so a name changes only if all variants that have it agree. */
function joinedChanges(variants: NonNullable<StudyDescription['variants']>): Changes {
  const all = variants.map(({ study }) => ({
    ...changesOfStudy(study),
    names: namesIn(study),
  }))
  const names = variants.map(({ name }) => name)
  // Release 1.0.0 stored the name 2.10 as the number 2.1.
  const levelOf = (stored: PlainValue): PlainValue =>
    exactValue(names.find((name) => name === String(stored)) ?? names.find((name) => plainValue(name) === stored) ?? '')
  return {
    name(stored) {
      const [present = stored, ...others] = all.flatMap((one) => (one.names.includes(stored) ? one.name(stored) : []))
      return others.every((other) => other === present) ? present : stored
    },
    value(name, stored, others) {
      if (name === 'variant') return levelOf(stored) === '' ? stored : levelOf(stored)
      const ofRow = all.filter((_, i) => String(others['variant'] ?? names[i]) === names[i])
      return ofRow.map((one) => one.value(name, stored, others)).find((value) => value !== stored) ?? stored
    },
    implied: [],
  }
}

/** The changes that apply to the rows of one variant in the joined tables, or to those of a study without variants. */
export function changesOfVariant(study: StudyDescription, stored: string | undefined): Changes {
  const changes = changesOfStudy(study)
  const variant = variantAt(study, { variant: changes.value('variant', exactValue(stored ?? ''), {}) })
  return variant === undefined ? changes : { ...changes, name: changesOfStudy(variant.study).name }
}

/** The present names of a column. Variants that have shared it may each have their own now. */
export const columnsOf =
  (study: StudyDescription) =>
  (stored: string): string[] => {
    const owners = (study.variants ?? []).filter((one) => namesIn(one.study).includes(stored))
    return (owners.length > 0 ? owners : [{ study }]).map((one) => withPresentNames(stored, changesOfStudy(one.study)))
  }

const namesIn = ({ parameters, metrics }: StudyDescription): string[] =>
  [...parameters, ...metrics].map(({ name }) => name)

/** The variants, and the columns that they share now, as far as the stored tables have their values. */
function joinedAgain(stored: StudyDescription, study: StudyDescription): Partial<StudyDescription> {
  if (stored.variants === undefined) return {}
  const variants = stored.variants.map((variant) => ({ ...variant, study: upgradedDescription(variant.study) }))
  const { parameters, factors, metrics, gated = [] } = joinedDescription(study, variants)
  const columns = namesIn(stored).flatMap(columnsOf(stored))
  return {
    variants,
    factors,
    parameters: parameters.filter(({ name }) => columns.includes(name)),
    metrics: metrics.filter(({ name }) => columns.includes(name)),
    ...(stored.gated && { gated: gated.filter((name) => columns.includes(name)) }),
  }
}

/** @param fixed the stored values that all design points share */
export function upgradedDescription(stored: StudyDescription, fixed: Values = {}): StudyDescription {
  const changes = changesOfStudy(stored)
  const study = upgraded(stored, changes, fixed)
  const implied = changes.implied.map((name) => ({ name, unit: '' }))
  const byName = ({ name }: { readonly name: string }): string => name
  const factors = study.factors.map((factor, i) => ({
    ...factor,
    levels: stored.factors[i]!.levels.map((level) => changes.value(factor.name, level, fixed)),
  }))
  // An implied value differs between design points, so it is part of their ids.
  const added = Object.entries(upgradedValues(stored.added ?? {}, changes)).filter(
    ([name]) => !changes.implied.includes(name),
  )
  return {
    ...study,
    name: stored.name,
    parameters: distinct([...study.parameters, ...implied], byName),
    factors: distinct(factors, byName),
    metrics: distinct(study.metrics, byName).map(withoutOwnPool),
    ...(stored.added && { added: Object.fromEntries(added) }),
    ...(study.gated && { gated: [...new Set(study.gated)] }),
    ...joinedAgain(stored, study),
  }
}

/** The second name of a percentile was pooled with the first. */
function withoutOwnPool(metric: MetricDescription): MetricDescription {
  const { pooledWith, ...rest } = metric
  return pooledWith === metric.name ? rest : metric
}
