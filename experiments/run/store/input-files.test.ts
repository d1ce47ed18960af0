import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { claimFolder } from '../../../analysis/write-guard.ts'
import { loadModel } from '../../../models/framework/catalogue/registry.ts'
import { fileValue } from '../../../models/framework/parameters/data/input-texts.ts'
import { saveInputs } from './input-files.ts'

const folder = mkdtempSync(join(tmpdir(), 'meanwhile-inputs-'))
afterAll(() => rmSync(folder, { recursive: true }))

it('stores a file once for all variants, and replaces one that was changed', async () => {
  const model = await loadModel('p2p/chord')
  const value = fileValue({ name: 'sites.csv', text: 'content' })
  const save = (variant: string): string => {
    claimFolder(join(folder, 'variants', variant))
    saveInputs(join(folder, 'variants', variant), model, [{ parameters: { 'network.matrix': value } }])
    return join(folder, 'variants', variant, 'inputs', value)
  }
  expect(statSync(save('a')).ino).toBe(statSync(save('b')).ino)
  writeFileSync(save('a'), 'changed')
  expect(['c', 'a', 'b'].map((variant) => readFileSync(save(variant), 'utf8'))).toEqual([
    'content',
    'content',
    'content',
  ])
})
