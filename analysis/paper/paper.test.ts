import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { requireConsent } from '../pack/consent.ts'
import { checksumsFile, packFile, paperFile } from '../pack/layout.ts'
import { scratchFolder } from '../scratch-folder.ts'
import { galleryStudy, writeGallery } from '../testing/sample-gallery.ts'
import { drawPaper, readPaper } from './paper.ts'

/** Writes the pack of a paper with one study, and returns its results folder. */
function writePack(top: string, folder: string): string {
  const results = join(top, 'results')
  for (const path of [results, join(results, folder)]) mkdirSync(path, { recursive: true })
  writeGallery(join(results, folder))
  for (const name of [packFile, checksumsFile]) writeFileSync(join(top, name), '')
  const paper = { name: 'p', title: 'P', version: '0', studies: [{ name: 'a', folder }], figures: [] }
  writeFileSync(join(results, paperFile), JSON.stringify({ schema: 'meanwhile/paper@1', ...paper }))
  return results
}

it.each(['studies/a', '../a', 'other/a'])('needs consent for a study in %s of the pack of a paper', async (folder) => {
  using top = scratchFolder('paper')
  const [study] = readPaper(writePack(top.path, folder)).studies
  await expect(requireConsent([join(study!.folder, 'inputs/policy.ts')])).rejects.toThrow('None of it has run')
})

it('does not open the caption of a figure with the title of the paper', async () => {
  using top = scratchFolder('paper')
  const paper = readPaper(writePack(top.path, 'studies/a'))
  const charts = galleryStudy.charts.slice(0, 2).map(({ id }) => `a/${id}`)
  await drawPaper({ ...paper, figures: [{ id: 'f', charts }] }, { formats: ['tex'] })
  expect(readFileSync(join(paper.folder, 'charts', 'f.txt'), 'utf8')).toMatch(/^\(a\) /)
})

it('refuses a pack with a study outside it, which would need no consent', () => {
  using top = scratchFolder('paper')
  expect(() => readPaper(writePack(join(top.path, 'pack'), '../../a'))).toThrow('does not have the format')
})
