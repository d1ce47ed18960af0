import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readManifest } from '../../../analysis/manifest.ts'
import { bundledStudies } from '../../study/files/bundled.ts'
import { redraw } from './reproduce.ts'

// CI repeats the runs of a sample of the studies. A change to the charts can outdate a single one, so all are redrawn.
it.each(bundledStudies().map(({ name }) => name))('the published charts of %s are up to date', async (name) => {
  const results = join(import.meta.dirname, '../../../results/published', name)
  const charts = await redraw(results, readManifest(results))
  expect(charts).not.toEqual([])
  expect(
    charts.flatMap(({ different }) => different),
    `run: npm run results:publish -- ${name}`,
  ).toEqual([])
})
