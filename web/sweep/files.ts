import { Results } from '../../experiments/api/results.ts'
import type { Shown } from './shown.ts'

type Saved = Pick<Shown, 'swept' | 'chart'>

/** The chart for papers, as the command line draws it from the same tables. */
export async function chartSvg({ swept, chart }: Saved): Promise<string> {
  return (await new Results(swept.findings).chart(chart)).svg
}

/** The study of a sweep, with the scales of the chart as it is shown. */
export async function studyYaml({ swept: { content }, chart: { id, xScale, yScale } }: Saved): Promise<string> {
  const { stringify } = await import('yaml')
  const charts = content.charts?.map((chart) => (chart['id'] === id ? { ...chart, xScale, yScale } : chart))
  return stringify({ ...content, charts })
}

export const tableCsv = ({ swept }: Saved, table: 'summary' | 'runs' | 'series'): string =>
  new Results(swept.findings).csv(table)
