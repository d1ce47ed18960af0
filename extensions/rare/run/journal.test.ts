import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { writeWholeFile } from '../../../analysis/atomic-file.ts'
import { claimFolder } from '../../../analysis/write-guard.ts'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import mmc from '../../../models/queueing/mmc/model.ts'
import { openJournal } from './journal.ts'

it('states its format in the first line, and opens files from before it did', () => {
  using folder = scratchFolder('rare')
  const file = join(folder.path, 'journal.jsonl')
  const first = openJournal(folder.path, mmc, false)
  first.close()
  expect(readFileSync(file, 'utf8')).toBe('{"format":1}\n')
  writeFileSync(file, `{"code":"${first.code}","key":"a","result":[2,{"number":"Infinity"}]}\n`)
  writeWholeFile(join(folder.path, 'rare.json'), '{\n  "version": "0.1.0"\n}\n')
  const second = openJournal(folder.path, mmc, false)
  second.close()
  expect(second.get('a')).toEqual([2, Infinity])
})

it.each(['journal.jsonl', 'rare.json'])('refuses a %s of a newer format, unless it starts afresh', (name) => {
  using folder = scratchFolder('rare')
  claimFolder(folder.path)
  writeWholeFile(join(folder.path, name), '{ "format": 2 }\n')
  expect(() => openJournal(folder.path, mmc, false)).toThrow(
    `${name} has format 2, and this version of Meanwhile reads up to 1`,
  )
  openJournal(folder.path, mmc, true).close()
})
