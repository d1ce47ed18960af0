import { chartedMetrics } from '../../../analysis/chart/by-key.ts'
import { chartSource } from '../../../analysis/chart/check-chart.ts'
import { type DistributionRow, distributionRows } from '../../../analysis/csv/distributions.ts'
import type { Findings } from './findings.ts'

/** The rows of `distributions.csv`: the observations that some charts draw. Default: the charts of the study. */
export function distributionsOf(
  { description, runs, distributions }: Pick<Findings, 'description' | 'runs' | 'distributions'>,
  charts = description.charts,
): readonly DistributionRow[] {
  const distributionCharts = charts.filter((chart) => chartSource(chart) === 'distributions.csv')
  const drawn = chartedMetrics(description, distributionCharts)
  return distributions ?? distributionRows(description, runs, [...new Set(drawn)])
}
