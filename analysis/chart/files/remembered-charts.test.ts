import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { readManifest, writeManifest } from '../../manifest.ts'
import type { ChartSpec } from '../../record.ts'
import { galleryStudy, writeGallery } from '../../testing/sample-gallery.ts'
import { drawCharts, type DrawOptions } from './draw-charts.ts'

const wait: ChartSpec = { id: 'wait', kind: 'bar', x: 'load', y: 'meanWait', by: 'servers', yScale: 'log' }
const busy: ChartSpec = { id: 'busy', kind: 'line', x: 'load', y: 'utilisation', by: 'servers' }
const figures = [{ id: 'both', charts: ['wait', 'busy'] }]

let root = ''
let folder = ''
const draw = (options?: DrawOptions): ReturnType<typeof drawCharts> =>
  drawCharts(folder, { build: 'one', formats: ['svg', 'data'], ...options })
const redrawn = async (options?: DrawOptions): Promise<string[]> =>
  (await draw(options)).filter(({ isUnchanged }) => !isUnchanged).map(({ id }) => id)

beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'meanwhile-remembered-'))
  folder = join(root, 'results')
  vi.stubEnv('XDG_CACHE_HOME', join(root, 'cache'))
  writeGallery(folder, { ...galleryStudy, charts: [wait, busy], figures })
  await draw()
})
afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(root, { recursive: true })
})

it('leaves the files of an unchanged chart alone, adds none, and still gives its warnings', async () => {
  const files = (): unknown[] =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => [name, statSync(join(folder, name)).ino])
  const before = files()
  const kept = await draw()
  expect(files()).toEqual(before)
  expect(kept[0]!.warnings.join()).toContain('the y axis is linear')
  expect(kept).toEqual((await draw({ build: undefined })).map((one) => ({ ...one, isUnchanged: true })))
})

it('draws a chart whose keys have changed, and its figure', async () => {
  const manifest = readManifest(folder)
  writeManifest(folder, { ...manifest, study: { ...manifest.study, charts: [wait, { ...busy, theme: 'print' }] } })
  expect(await redrawn()).toEqual(['busy', 'both'])
})

it('draws the charts whose rows have changed', async () => {
  const file = join(folder, 'summary.csv')
  const lines = readFileSync(file, 'utf8').split('\n')
  const row = lines.findIndex((line) => line.includes(',utilisation,'))
  writeFileSync(file, lines.toSpliced(row, 1).join('\n'))
  expect(await redrawn()).toEqual(['busy', 'both'])
})

it('draws a chart of which a file was deleted or emptied', async () => {
  rmSync(join(folder, 'charts', 'wait.csv'))
  writeFileSync(join(folder, 'charts', 'both.svg'), '')
  expect(await redrawn()).toEqual(['wait', 'both'])
})

it.each<DrawOptions>([{ build: 'two' }, { build: undefined }, { theme: 'print' }, { formats: ['svg', 'spec'] }])(
  'draws all with %o',
  async (options) => expect(await redrawn(options)).toEqual(['wait', 'busy', 'both']),
)

it('draws all where there can be no cache', async () => {
  vi.stubEnv('XDG_CACHE_HOME', join(folder, 'summary.csv'))
  expect([await redrawn({ ids: ['wait'] }), await redrawn({ ids: ['wait'] })]).toEqual([['wait'], ['wait']])
})
