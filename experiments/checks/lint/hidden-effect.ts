import { chartMetrics } from '../../../analysis/chart/check-chart.ts'
import { isTooLow } from '../../../analysis/doubts.ts'
import { groupBy } from '../../../analysis/group-by.ts'
import { replicationsFor } from '../../../analysis/statistics/mean-interval.ts'
import type { SummaryRow } from '../../../analysis/summary.ts'
import { roundedQuantity } from '../../../models/contract/values/quantity.ts'
import type { Study } from '../../study/study.ts'
import { missedTheory } from './missed-theory.ts'
import type { LintRule } from './rule.ts'
import { largest, smallest } from '../../../analysis/extremes.ts'

/** Half-width, relative to the mean, that is narrow enough to say that there is no effect worth the name. */
const tight = 0.05

/** One metric along one factor, with all others as they are. */
interface Along {
  readonly metric: string
  readonly unit: string
  /** Mean half-width of the intervals. */
  readonly halfWidth: number
  /** From the lowest estimate to the highest. */
  readonly range: number
  /** Replications that would show the effect, or that there is none. */
  readonly needed: number
}

export const hiddenEffect: LintRule = {
  code: 'hidden-effect',
  severity: 'warning',
  why: 'If the confidence intervals are wider than the effect of a factor, the study cannot show whether there is one.',
  find({ study, results }, report) {
    if (results === undefined) return
    // What more replications would narrow there is an interval around a wrong value.
    const missed = missedTheory(results.summary).map(({ metric }) => metric)
    const metrics = new Set(askedFor(study).filter((metric) => !missed.includes(metric)))
    const rows = results.summary.filter(
      ({ metric, low, high, flags }) => metrics.has(metric) && high >= low && !isTooLow(flags),
    )
    for (const { name, follows } of study.description.factors) {
      if (follows !== undefined) continue
      const hidden = [...groupBy(along(study, name, rows), ({ metric }) => metric).values()].filter((all) =>
        all.every(({ halfWidth, range }) => halfWidth > range && range > 0),
      )
      const worst = hidden.flat().filter(({ needed }) => needed > 0)
      if (worst.length === 0) continue
      const { metric, unit, halfWidth, range, needed } = worst.reduce((a, b) => (b.needed > a.needed ? b : a))
      const written = (value: number): string => roundedQuantity(value, unit, 2)
      const others = new Set(worst.map((one) => one.metric)).size - 1
      const and = others === 0 ? '' : `, and likewise for ${others} other ${others === 1 ? 'metric' : 'metrics'}`
      const text = `The effect of "${name}" on ${metric} is hidden by noise: the intervals are ± ${written(halfWidth)}, the means ${written(range)} apart${and}. Use about ${Number(needed.toPrecision(2))} replications, or proportionally longer runs. "meanwhile contrast ${results.folder} --factor ${name}" may already show it, using common random numbers.`
      report(['vary', name], text)
    }
  },
}

/** The metrics in the charts that a study declares; those that it measures where it declares none. */
function askedFor({ description, content }: Study): readonly string[] {
  const drawn = description.charts.flatMap((chart) => chartMetrics(chart))
  return drawn.length > 0 && content.charts !== undefined ? drawn : (content.measure ?? [])
}

function along({ description }: Study, factor: string, rows: readonly SummaryRow[]): Along[] {
  const others = description.factors.filter(({ name, follows }) => name !== factor && follows !== factor)
  const lines = groupBy(rows, ({ metric, factors }) =>
    JSON.stringify([metric, others.map(({ name }) => factors[name]!)]),
  )
  return [...lines.values()].flatMap((line) => {
    if (line.length < 2) return []
    const { metric, unit, replications, confidence } = line[0]!
    const mean = (of: (row: SummaryRow) => number): number => line.reduce((sum, row) => sum + of(row), 0) / line.length
    const estimates = line.map(({ estimate }) => estimate)
    const range = largest(estimates) - smallest(estimates)
    const halfWidth = mean(({ low, high }) => (high - low) / 2)
    // Intervals of half the range no longer meet.
    const enough = Math.max(range / 2, tight * Math.abs(mean(({ estimate }) => estimate)))
    const needed = halfWidth <= enough ? 0 : replicationsFor({ count: replications, halfWidth }, enough, confidence)
    return { metric, unit, halfWidth, range, needed }
  })
}
