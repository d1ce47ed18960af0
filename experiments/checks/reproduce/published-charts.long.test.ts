import { join } from 'node:path'
import { expect, it } from 'vitest'
import { sampled } from '../../../.ci/sample.ts'
import { readManifest } from '../../../analysis/manifest.ts'
import { modelOfResults } from '../../run/store/input-files.ts'
import { bundledStudies } from '../../study/files/bundled.ts'
import { redraw } from './reproduce.ts'

const names = bundledStudies().map(({ name }) => name)

it.each(sampled(names, 0.15))('the published charts of %s are up to date', async (name) => {
  const results = join(import.meta.dirname, '../../../results/published', name)
  const charts = await redraw(results, readManifest(results))
  expect(charts).not.toEqual([])
  expect(
    charts.flatMap(({ different, restyled = [] }) => [...different, ...restyled]),
    `run: npm run results:publish -- ${name}`,
  ).toEqual([])
})

it.each(names)('the published results of %s have their model', async (name) => {
  const results = join(import.meta.dirname, '../../../results/published', name)
  const { variants = [{ folder: '.' }] } = readManifest(results).study
  for (const folder of variants.map((one) => join(results, one.folder))) {
    const manifest = readManifest(folder)
    expect((await modelOfResults(folder, manifest)).name).toBe(manifest.study.model)
  }
})
