/**
 * Draws the charts that a study declares, from its result tables.
 *
 * 1. `chart-spec.ts` is the declaration, and `check-chart.ts` checks it against the study before any run.
 * 2. `read-chart.ts` turns rows into `ChartData` (`chart-data.ts`), in the units that are shown.
 * 3. `panel-spec.ts` makes a Vega-Lite specification from `axes.ts` and `layers.ts`. The legend is separate.
 * 4. `render.ts` has Vega draw both, and fits them to the paper width. `caption.ts` says how the numbers were made.
 *
 * The same results give the same bytes in Node and in a browser: text widths come from a table (`font.ts`), and
 * coordinates are rounded. Vega is loaded on first use. Files, PDF and PNG are left to `files/`.
 * @module
 */
import type { StudyDescription } from '../record.ts'
import type { SummaryRow } from '../summary.ts'
import { chartCaption } from './caption.ts'
import type { ChartData } from './chart-data.ts'
import type { ChartSpec } from './chart-spec.ts'
import { mostSeries } from './theme.ts'
import { type ChartSources, readChart } from './read-chart.ts'
import { renderSvg } from './render.ts'

/** A chart of a study, drawn. */
export interface Drawing {
  readonly data: ChartData
  readonly title: string
  readonly caption: string
  readonly svg: string
  /** What a reader should know, and what would make the chart hard to read or easy to misread. */
  readonly warnings: readonly string[]
}

/** Fewest replications behind an interval that is drawn without a warning. */
const fewestBehindInterval = 5

/**
 * Draws a chart from the results of its study. The same results give the same bytes, in Node and in a browser.
 * @throws AnalysisError when the chart cannot be drawn
 */
export async function drawChart(
  study: StudyDescription,
  chart: ChartSpec,
  summary: readonly SummaryRow[],
  sources: ChartSources = {},
): Promise<Drawing> {
  const data = readChart(study, chart, summary, sources)
  const caption = chartCaption(study, chart, data)
  const title = chart.title ?? study.title
  const svg = await renderSvg(chart, data, title, caption)
  return { data, title, caption, svg, warnings: [...data.warnings, ...readabilityWarnings(chart, data)] }
}

/** Warnings of what would make the chart hard to read, or easy to misread. */
function readabilityWarnings(chart: ChartSpec, data: ChartData): string[] {
  const warnings: string[] = []
  if (data.series.length > mostSeries) {
    warnings.push(
      `${data.series.length} series are hard to tell apart; use facet, or keep at most ${mostSeries} with where.`,
    )
  }
  if (chart.kind === 'bar' && chart.yScale === 'log') {
    warnings.push(
      'the y axis is linear, because bars on a log axis have no baseline; use kind: scatter for a log axis.',
    )
  }
  const thin = data.rows.filter((row) => Number.isFinite(row.low) && row.replications < fewestBehindInterval)
  if (data.runs === undefined && chart.kind !== 'heatmap' && chart.band !== 'none' && thin.length > 0) {
    warnings.push(`${thin.length} intervals are based on fewer than ${fewestBehindInterval} replications.`)
  }
  const few = data.runs?.filter((runs) => runs < fewestBehindInterval).length ?? 0
  if (few > 0 && chart.kind !== 'timeseries') {
    warnings.push(`${few} of its distributions are based on fewer than ${fewestBehindInterval} runs.`)
  }
  return warnings.map((warning) => `Chart "${chart.id}": ${warning}`)
}
