import { savedMeasurements } from '../../../analysis/csv/files/saved-measurements.ts'
import type { MeasuredPoint } from '../../../analysis/csv/measured.ts'
import { largest, smallest } from '../../../analysis/extremes.ts'
import type { SummaryRow } from '../../../analysis/summary.ts'
import { uncachedPromptsHint } from '../../inputs/measurements/uncached-prompts.ts'
import type { LintRule } from './rule.ts'

/** The rows at the setting of a measured point, or on both sides of it; none if it lies outside the design. */
function rowsAround({ factors }: MeasuredPoint, all: readonly SummaryRow[]): readonly SummaryRow[] {
  return Object.entries(factors).reduce((rows, [name, value]) => {
    if (typeof value !== 'number') return rows.filter((row) => row.factors[name] === value)
    const levels = rows.map((row) => Number(row.factors[name]))
    const ends = [largest(levels.filter((level) => level <= value)), smallest(levels.filter((level) => level >= value))]
    return ends.every(Number.isFinite) ? rows.filter((_, i) => ends.includes(levels[i]!)) : []
  }, all)
}

export const uncachedPrompts: LintRule = {
  code: 'uncached-prompts',
  severity: 'warning',
  why: 'A real LLM server takes a repeated prompt from its prefix cache, which is much faster than processing it.',
  find({ study, results }, report) {
    if (results === undefined || study.content.measured === undefined) return
    const rows = results.summary.filter(({ metric, estimate }) => metric.endsWith('FirstToken') && estimate > 0)
    if (rows.length === 0) return
    const values = savedMeasurements(results.folder, results.description).flatMap((point) =>
      Object.entries(point.metrics).flatMap(([metric, { value: measured }]) => {
        const ofMetric = rows.filter((row) => row.metric === metric)
        const [fastest] = rowsAround(point, ofMetric).toSorted((a, b) => a.estimate - b.estimate)
        if (fastest === undefined || point.time !== undefined) return []
        return { metric, measured, simulated: fastest.estimate, setting: { ...study.points[0], ...fastest.factors } }
      }),
    )
    const hint = uncachedPromptsHint(values)
    if (hint !== undefined) report(['measured'], hint)
  },
}
