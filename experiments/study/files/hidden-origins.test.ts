import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { originsFile, recallHidden } from './hidden-origins.ts'

it('reads the study that some results name for their hidden values, but never in a pack', async () => {
  using folder = scratchFolder('origins')
  const results = join(folder.path, 'results')
  mkdirSync(join(results, 'inputs'), { recursive: true })
  writeFileSync(join(results, originsFile), '{"$KEY@0123456789abcdef":"../study.mjs"}')
  const loaded: string[] = []
  await recallHidden(results, async (file) => loaded.push(file))
  for (const name of ['pack.json', 'SHA256SUMS']) writeFileSync(join(folder.path, name), '')
  await recallHidden(results, async (file) => loaded.push(file))
  expect(loaded).toEqual([join(folder.path, 'study.mjs')])
})
