/** The levels of a key that are known before any run: those of `size`, where stations state their `sizeBins`. */
import { type Binning, binsOf } from '../../../engine/index.ts'
import type { PlannedStudy } from '../planned.ts'
import { keyOf } from '../../../models/parts/setting-of.ts'

/**
 * The levels that some metrics by a key will have, in ascending order.
 * @param studies a study, or its variants
 * @returns none if only runs show those of one of the metrics, as in a model that returns its own levels
 */
export function knownLevels(studies: readonly PlannedStudy[], metrics: readonly string[]): number[] {
  const each = studies.flatMap((study) =>
    study.description.metrics
      .filter(({ name, by }) => by !== undefined && metrics.includes(name))
      .map(({ name, derived }) => sizesOf(study, derived?.expression ?? name)),
  )
  return each.some(({ length }) => length === 0) ? [] : [...new Set(each.flat())].sort((a, b) => a - b)
}

/** The levels of a metric at all design points, if it is one of a station. */
function sizesOf({ model, points }: PlannedStudy, metric: string): number[] {
  const [part = ''] = metric.split('.')
  if (model.system?.parts[part]?.part !== 'station') return []
  const name = keyOf(part, 'station.sizeBins')
  return [...new Set(points.map((point) => point[name]!))]
    .flatMap((bins) => binsOf(model.parameters[name]!.resolve(bins) as Binning))
    .map(({ level }) => level)
}
