import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { buildManifest, writeManifest } from '../../../analysis/manifest.ts'
import { sampleStudy } from '../../../analysis/testing/sample-study.ts'
import { ownFolder } from '../../../experiments/study/files/own-folder.ts'

const folder = mkdtempSync(join(tmpdir(), 'meanwhile-own-'))
const before = process.cwd()

beforeAll(() => {
  process.chdir(folder)
  for (const file of ['wait.yaml', "old one's/wait.yaml"]) {
    mkdirSync(join(file, '..'), { recursive: true })
    writeFileSync(file, 'model: queueing/mmc\n')
  }
})
afterAll(() => {
  process.chdir(before)
  rmSync(folder, { recursive: true })
})

function sweptBy(command: string): void {
  const code = { commit: null, dirty: null }
  mkdirSync('results/wait', { recursive: true })
  writeManifest('results/wait', buildManifest({ command, version: '0', study: sampleStudy, records: [], code }))
}

it('keeps the results of a study file apart from those of another one of its name', () => {
  const wait = { name: 'wait', file: 'wait.yaml' }
  expect(ownFolder(wait)).toBe('results/wait')
  sweptBy('meanwhile sweep ./wait.yaml --jobs 1')
  expect(ownFolder(wait)).toBe('results/wait')
  sweptBy("meanwhile sweep --jobs 1 'old one'\\''s/wait.yaml'")
  expect(() => ownFolder(wait)).toThrow(
    "results/wait holds the results of old one's/wait.yaml, another study with the same name",
  )
  rmSync("old one's", { recursive: true })
  expect(ownFolder(wait)).toBe('results/wait')
})
