import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, it } from 'vitest'
import { sampled } from '../../../.ci/sample.ts'
import { readSummary } from '../../csv/files/read-tables.ts'
import { readManifest } from '../../manifest.ts'
import { chartFaults } from '../../testing/chart-faults.ts'
import { randomChart } from '../../testing/random-charts.ts'
import { chartSources } from './draw-charts.ts'

/** Twelve seeds go through all kinds once. */
const seeds = Number(process.env['MEANWHILE_RANDOM_CHARTS'] ?? 24)

it.each(Array.from({ length: seeds }, (_, seed) => seed))('the random chart %i has no fault', async (seed) => {
  expect(await chartFaults(randomChart(seed))).toEqual([])
})

const published = join(import.meta.dirname, '../../../results/published')
const files = readdirSync(published, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.svg'))

// `published-charts.long.test.ts` holds these files to what is drawn today.
it.each(sampled(files, 0.1))('the published chart %s has no fault', async (file) => {
  const folder = join(published, file, '../..')
  const { study } = readManifest(folder)
  const declared = [...study.charts, ...(study.figures ?? [])].find(({ id }) => id === basename(file, '.svg'))!
  const summary = readSummary(join(folder, 'summary.csv'), { study })
  const shown = { study, declared, summary, sources: chartSources(folder, study) }
  expect(await chartFaults(shown, readFileSync(join(published, file), 'utf8'))).toEqual([])
})
