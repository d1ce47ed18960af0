import type { MetricDescription, RunRecord } from './record.ts'
import { parseSketch, quantileOfRun } from './statistics/sketch.ts'
import { suffixesIn } from './levels.ts'

/**
 * Adds to a run the percentiles that a study asks for but the model does not declare. Each is read from the sketch
 * (histogram of observations) of the declared percentile that its `of` names. They are never saved, so a run gives the
 * same numbers whether it was made before or after they were asked for.
 */
export function withPercentiles<R extends Pick<RunRecord, 'responses' | 'sketches'>>(
  run: R,
  metrics: readonly Pick<MetricDescription, 'name' | 'of' | 'quantile'>[] = [],
): R {
  const further = metrics.flatMap(({ name, of, quantile }) => {
    if (of === undefined) return []
    return ['', ...suffixesIn(run.responses, of)].map((level) => {
      const [sketch, declared = null] = [run.sketches?.[of + level], run.responses[of + level]]
      const isSeen = sketch !== undefined && declared !== null
      return [name + level, isSeen ? quantileOfRun(parseSketch(sketch), quantile!, declared) : null] as const
    })
  })
  return further.length === 0 ? run : { ...run, responses: { ...run.responses, ...Object.fromEntries(further) } }
}
