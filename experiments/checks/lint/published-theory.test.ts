import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readSummary } from '../../../analysis/csv/files/read-tables.ts'
import { bundledStudies } from '../../study/files/bundled.ts'
import { loadWholeStudy } from '../../study/files/load-study.ts'
import { missedTheory, theoryVerdict } from './missed-theory.ts'

const summaries = bundledStudies()
  .map(({ name }) => ({ name, file: join(import.meta.dirname, '../../../results/published', name, 'summary.csv') }))
  .filter(({ file }) => existsSync(file))

it('published estimates meet their closed form, or their study says why not', async () => {
  expect(summaries.length).toBeGreaterThan(100)
  const missed = summaries.filter(({ file }) => missedTheory(readSummary(file)).length > 0)
  const studies = await Promise.all(missed.map(({ name }) => loadWholeStudy(name)))
  const without = studies
    .flatMap(({ variants }) => variants)
    .map(({ study }) => study)
    .filter(({ content }) => content.accept?.['missed-theory'] === undefined)
  expect(without.map(({ file }) => file)).toEqual([])
})

const published = (study: string) => readSummary(summaries.find(({ name }) => name === study)!.file)

it.each([
  ['queueing/mmc', /^Theory agrees .* within chance\.$/],
  ['messaging/mail', /^Theory agrees with the 32 estimates/],
  ['naming/mobile-objects', /^Theory agrees .* within chance or 0\.5 %.* an approximate formula/],
  ['p2p/pastry-churn', /^Theory differs from \d+ of \d+ estimates: it is a bound\.$/],
])('the verdict on the theory of %s says what to conclude', (study, verdict) => {
  expect(theoryVerdict(published(study), 'it is a bound')).toMatch(verdict)
})

it('the verdict notices a wrong closed form where the runs do not vary', () => {
  const summary = published('p2p/bittorrent')
  const off = (value: number): number => (value === 0 ? 0.1 : 1.1 * value)
  const wrong = summary.map((row) => (row.method === 'theory' ? { ...row, estimate: off(row.estimate) } : row))
  expect(theoryVerdict(summary)).toMatch(/^Theory agrees/)
  expect(theoryVerdict(wrong)).toMatch(/^Theory differs from (\d+) of \1 estimates/)
  expect(theoryVerdict(summary.filter(({ method }) => method !== 'theory'))).toBe('')
})
