/** The description of a study in a manifest of release 1. */
import { exactValue, plainValue } from '../csv/csv-lines.ts'
import type { MetricDescription, PlainValue, StudyDescription } from '../record.ts'
import { type Changes, changesOf, distinct, upgraded, upgradedValues, type Values } from './changes.ts'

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
    names: [...study.parameters, ...study.metrics].map(({ name }) => name),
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
    ...(stored.variants && {
      variants: stored.variants.map((variant) => ({ ...variant, study: upgradedDescription(variant.study) })),
    }),
  }
}

/** The second name of a percentile was pooled with the first. */
function withoutOwnPool(metric: MetricDescription): MetricDescription {
  const { pooledWith, ...rest } = metric
  return pooledWith === metric.name ? rest : metric
}
