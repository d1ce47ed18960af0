import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { copyInputs } from './copy-inputs.ts'

let folder: string
beforeAll(() => void (folder = mkdtempSync(join(tmpdir(), 'copy-inputs-'))))
afterAll(() => rmSync(folder, { recursive: true }))

it('copies what a study reads to the same place beside another study, and replaces no other file', () => {
  const from = join(folder, 'from')
  const to = join(folder, 'to')
  const study = join(from, 'study.yaml')
  const data = join(from, 'data', 'load.csv')
  const outside = join(folder, 'all.csv')
  mkdirSync(join(from, 'data'), { recursive: true })
  for (const file of [study, data, outside]) writeFileSync(file, 'requests\n60\n')
  const along = (target: string): string[] => copyInputs(study, [study, data, outside], target)

  expect(along(from)).toEqual([])
  expect(along(to)).toEqual([join('..', 'all.csv')])
  const copy = join(to, 'data', 'load.csv')
  expect(readFileSync(copy, 'utf8')).toBe('requests\n60\n')
  writeFileSync(copy, 'another')
  expect(along(to)).toEqual([join('data', 'load.csv'), join('..', 'all.csv')])
  expect(readFileSync(copy, 'utf8')).toBe('another')
})
