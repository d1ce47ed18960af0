import { confidenceOfEach, type Reduction, reductionAt } from '../../../analysis/reduction.ts'
import { type DesignPoint, planSettings, pointsOf } from '../../study/design/plan.ts'
import type { PlannedStudy, Study } from '../../study/study.ts'
import { theoryValues } from '../../study/design/theory.ts'
import type { Sampling } from './sampling.ts'
import { StudySampler } from './sampler.ts'

/** Known replication counts by design point id, or a function that decides them. */
type Allocated = Pick<Sampling, 'allocation' | 'allocate'>

export type AllocatedStudy = Study & Allocated

/**
 * The sampler of a study: by its allocation or allocator if it has one, else by its time budget (from now), else by its
 * replication rule.
 * @param clock milliseconds of wall-clock time
 */
export function samplerOf(
  study: PlannedStudy & Allocated,
  clock: () => number = () => performance.now(),
): StudySampler {
  const { description, rules, points, allocation, allocate } = study
  const { metrics, pairs, control } = description
  const hasTargets = Object.keys(rules.replications.until).length > 0
  const planned = pointsOf(study)
  const closedForms = pairs || control || hasTargets ? closedFormsOf(study, planned) : undefined
  const sampling: Sampling = {
    settings: planSettings(study),
    points: planned,
    metrics,
    confidence: confidenceOfEach(description, points.length),
    ...(closedForms && { closedForms, reductions: reductionsOf(study, planned, closedForms) }),
    replications: rules.replications,
    warmUp: rules.warmUp,
  }
  if (allocation !== undefined) return new StudySampler({ ...sampling, allocation })
  if (allocate !== undefined) return new StudySampler({ ...sampling, allocate })
  if (rules.budget === undefined) return new StudySampler(sampling)
  const end = clock() + 1000 * rules.budget
  return new StudySampler({ ...sampling, timeIsOver: () => clock() >= end })
}

function closedFormsOf({ model, description }: PlannedStudy, points: readonly DesignPoint[]): Map<string, number> {
  const finite = theoryValues(model, points, description.control).filter(({ value }) => Number.isFinite(value))
  return new Map(finite.map(({ point, metric, value }) => [`${point} ${metric}`, value]))
}

function reductionsOf(
  { description }: PlannedStudy,
  points: readonly DesignPoint[],
  forms: ReadonlyMap<string, number>,
): Map<string, Reduction> {
  return new Map(points.map(({ id }) => [id, reductionAt(description, (metric) => forms.get(`${id} ${metric}`))]))
}
