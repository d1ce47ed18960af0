import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { sampled } from '../../../.ci/sample.ts'
import { readSummary } from '../../../analysis/csv/files/read-tables.ts'
import { readManifest } from '../../../analysis/manifest.ts'
import { sweep } from '../../api/index.ts'
import { bundledStudies } from '../../study/files/bundled.ts'
import { loadStudy } from '../../study/files/load-study.ts'
import { lintSummary } from './lint.ts'
import { missedFormulas, missedTheory } from './missed-theory.ts'
import type { SummaryRow } from '../../../analysis/summary.ts'

/** A queue at a load of 0.95, which takes hours to settle. */
const study = {
  model: 'queueing/mmc',
  fix: { servers: 1, serviceRate: '1/s' },
  vary: { arrivalRate: ['0.3/s', '0.95/s'] },
  measure: ['meanWait'],
} as const

async function summaryAfter(horizon: number): Promise<readonly SummaryRow[]> {
  return (await sweep({ ...study, run: { warmUp: horizon / 10, horizon, replications: 8 } })).summary
}

describe('an estimate beside a closed form', () => {
  it('misses it where the runs are too short, at that point alone', async () => {
    const summary = await summaryAfter(200)
    expect(missedTheory(summary).map(({ factors }) => factors['arrivalRate'])).toEqual([0.95])
    const mmc = await loadStudy('queueing/mmc')
    // Flagged runs get advice on their length, and no second warning.
    expect(lintSummary(mmc, 'nowhere', summary)).toEqual([])
    const findings = lintSummary(
      mmc,
      'nowhere',
      summary.map((row) => ({ ...row, flags: [] })),
    )
    const texts = findings.map(({ text }) => text).join('\n')
    expect(texts).toContain(
      'The closed form of meanWait lies outside the interval at 1 point. The runs are too short: use a longer horizon',
    )
    expect(texts).not.toContain('replications')
  })

  it('meets it after long runs', async () => {
    expect(missedTheory(await summaryAfter(100_000))).toEqual([])
  })
})

it('published estimates of systems meet their formulas, or their study says why not', async () => {
  const missed: string[] = []
  const systems = bundledStudies().flatMap(({ name }) => (/^(parts|systems)\//.test(name) ? [name] : []))
  for (const name of sampled(systems, 0.25)) {
    const study = await loadStudy(name)
    const folder = join(import.meta.dirname, '../../../results/published', name)
    const { study: made } = readManifest(folder)
    const text = missedFormulas(study, readSummary(join(folder, 'summary.csv'), { study: made }), made)
    if (text !== undefined && study.content.accept?.['missed-theory'] === undefined) missed.push(`${name}: ${text}`)
  }
  expect(missed).toEqual([])
})
