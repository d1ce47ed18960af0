import { join } from 'node:path'
import { rareCharts, rareFormat } from './journal.ts'
import { writeOrDelete, writeWholeFile } from '../../../analysis/atomic-file.ts'
import { type Columns, factorText } from '../../../analysis/csv/factor-table.ts'
import { packageVersion } from '../../../models/framework/package-root.ts'
import type { PlannedStudy } from '../../../experiments/study/planned.ts'
import type { RareAnswer } from './answer.ts'
import type { RareRequest } from './ask.ts'

/** Names with an underscore cannot be those of a factor; the others are reserved by summary.csv. */
const columns: Columns<RareAnswer> = {
  level_expression: ({ framing }) => framing?.level ?? null,
  level_from: ({ framing }) => framing?.excursion?.from ?? null,
  level_to: ({ framing }) => framing?.target ?? null,
  estimate: ({ probability }) => probability?.estimate ?? null,
  ci_low: ({ probability }) => probability?.low ?? null,
  ci_high: ({ probability }) => probability?.high ?? null,
  per_excursion: ({ perExcursion }) => perExcursion?.estimate ?? null,
  excursions_per_s: ({ excursionRate }) => excursionRate ?? null,
  mean_time_s: ({ meanTimeBetween }) => meanTimeBetween?.estimate ?? null,
  mean_time_low: ({ meanTimeBetween }) => meanTimeBetween?.low ?? null,
  mean_time_high: ({ meanTimeBetween }) => meanTimeBetween?.high ?? null,
  replications: ({ replications }) => replications,
  simulated_events: ({ events }) => events,
  plain_events: ({ plainEvents }) => plainEvents ?? null,
  flags: ({ problem, warnings }) => (problem !== undefined ? 'NO-ESTIMATE' : warnings.length > 0 ? 'WARNING' : ''),
}

const levelColumns: Columns<RareAnswer['levels'][number]> = {
  level_value: ({ level }) => level,
  from_previous: ({ conditional }) => conditional,
  estimate: ({ probability }) => probability,
  importance_sampling: ({ isBiased }) => isBiased,
}

/** How answers were made, beside the request. */
export interface Provenance {
  readonly command: string
  /** Hash of the code of the model and of the method. */
  readonly code: string
}

/**
 * Writes rare.csv, levels.csv, rare.json and the charts of a study with factors. None of them depends on the clock.
 * @returns the names of the charts
 */
export async function writeAnswers(
  folder: string,
  { description, points }: PlannedStudy,
  request: RareRequest & Provenance,
  answers: readonly RareAnswer[],
): Promise<string[]> {
  const { name, model, data, factors, confidence } = description
  const levels = answers.flatMap((answer) => answer.levels.map((level) => ({ ...level, factors: answer.factors })))
  writeWholeFile(join(folder, 'rare.csv'), factorText(factors, {}, columns, answers))
  writeWholeFile(join(folder, 'levels.csv'), factorText<(typeof levels)[number]>(factors, {}, levelColumns, levels))
  const record = {
    format: rareFormat,
    version: packageVersion(),
    study: name,
    model,
    data,
    ...request,
    confidence,
    answers: answers.map((answer, i) => ({ ...answer, parameters: points[i] })),
  }
  writeWholeFile(join(folder, 'rare.json'), `${JSON.stringify(record, undefined, 2)}\n`)
  // The charts of an earlier question would be mistaken for charts of this question.
  for (const name of rareCharts) writeOrDelete(join(folder, name), undefined)
  if (answers.length === 1) return []
  const [{ drawAnswers }, { renderPng }, { renderPdf }] = await Promise.all([
    import('./chart.ts'),
    import('../../../analysis/chart/files/png.ts'),
    import('../../../analysis/chart/files/pdf.ts'),
  ])
  const charts = await drawAnswers(description, answers)
  for (const { id, title, caption, svg } of charts) {
    const files = { svg, png: await renderPng(svg), pdf: await renderPdf(svg, title, caption), txt: `${caption}\n` }
    for (const [format, content] of Object.entries(files)) writeWholeFile(join(folder, `${id}.${format}`), content)
  }
  return charts.map(({ id }) => id)
}
