import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readSummary } from '../../../analysis/csv/files/read-tables.ts'
import { bundledStudies } from '../../study/files/bundled.ts'
import { loadStudy } from '../../study/files/load-study.ts'
import { missedTheory } from './missed-theory.ts'

const summaries = bundledStudies()
  .map(({ name }) => ({ name, file: join(import.meta.dirname, '../../../results/published', name, 'summary.csv') }))
  .filter(({ file }) => existsSync(file))

it('published estimates meet their closed form, or their study says why not', async () => {
  expect(summaries.length).toBeGreaterThan(100)
  const missed = summaries.filter(({ file }) => missedTheory(readSummary(file)).length > 0)
  const studies = await Promise.all(missed.map(({ name }) => loadStudy(name)))
  const without = studies.filter(({ content }) => content.accept?.['missed-theory'] === undefined)
  expect(without.map(({ file }) => file)).toEqual([])
})
