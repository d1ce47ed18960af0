import { join } from 'node:path'
import { expect, it } from 'vitest'
import { sampled } from '../../../.ci/sample.ts'
import { readSummary } from '../../../analysis/csv/files/read-tables.ts'
import { readManifest } from '../../../analysis/manifest.ts'
import type { MetricDescription } from '../../../analysis/record.ts'
import type { SummaryRow } from '../../../analysis/summary.ts'
import { bundledStudies } from '../../study/files/bundled.ts'
import { loadWholeStudy } from '../../study/files/load-study.ts'
import { lintStudy, lintSummary, openFindings } from './lint.ts'

const published = join(import.meta.dirname, '../../../results/published')

/** A summary is published again only when an estimate changes, so it may lack the flag that its shares of failures imply. */
function withFailures(metrics: readonly MetricDescription[], rows: readonly SummaryRow[]): SummaryRow[] {
  return rows.map((row) => {
    const { success, failure } = metrics.find(({ name }) => name === row.metric) ?? {}
    const share =
      (success ?? failure) && rows.find((one) => one.point === row.point && one.metric === (success ?? failure))
    if (!share) return row
    return { ...row, flags: [...row.flags, `UNANSWERED=${success ? 1 - share.estimate : share.estimate}`] }
  })
}

const names = bundledStudies().map(({ name }) => name)

it.each(sampled(names, 0.25))('%s raises no warning, before or after its sweep', async (name) => {
  const whole = await loadWholeStudy(name)
  const after = whole.variants.flatMap(({ study, folder }) => {
    const path = join(published, name, folder)
    const { study: stored } = readManifest(path)
    // Results with other replications are those of an earlier version of the study.
    if (stored.replications !== study.description.replications) return []
    const rows = readSummary(join(path, 'summary.csv'), { study: stored })
    return lintSummary(study, path, withFailures(study.description.metrics, rows))
  })
  const findings = [...openFindings(lintStudy(whole, 'no/results/here')), ...after]
  expect(findings.map(({ code, text }) => `${code}: ${text}`)).toEqual([])
})
