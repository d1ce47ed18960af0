import { largest } from '../../models/framework/values/extremes.ts'
import type { StudyDescription } from '../record.ts'
import type { SummaryRow } from '../summary.ts'
import { cellsOf } from './cell-values.ts'
import { csvText } from './csv-text.ts'
import { flagSeparator } from './summary-text.ts'

/**
 * The content of `estimates.csv`: the summary without its closed forms, in one row for each design point. The columns
 * are `study,point,<factors...>`, then `<metric>,<metric>_low,<metric>_high,<metric>_flags` for each metric, and
 * `replications`, the largest number of runs behind an estimate of the row.
 */
export function estimatesText({ factors, metrics }: StudyDescription, summary: readonly SummaryRow[]): string {
  const cells = factors.map(({ levels }) => cellsOf(levels))
  const estimates = summary.filter(({ method }) => method !== 'theory')
  const rows = [...Map.groupBy(estimates, ({ point }) => point)].map(([point, ofPoint]) => {
    const ofMetric = Map.groupBy(ofPoint, ({ metric }) => metric)
    return [
      ofPoint[0]!.study,
      point,
      ...factors.map(({ name }, i) => cells[i]!(ofPoint[0]!.factors[name])),
      ...metrics.flatMap(({ name }) => {
        const { estimate = NaN, low = NaN, high = NaN, flags = [] } = ofMetric.get(name)?.[0] ?? {}
        return [estimate, low, high, flags.join(flagSeparator)]
      }),
      largest(ofPoint.map(({ replications }) => replications)),
    ]
  })
  const ofMetrics = metrics.flatMap(({ name }) => [name, `${name}_low`, `${name}_high`, `${name}_flags`])
  return csvText(['study', 'point', ...factors.map(({ name }) => name), ...ofMetrics, 'replications'], rows)
}
