import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { checkCase, pairs } from './check.ts'

const folder = mkdtempSync(join(tmpdir(), 'runs-'))
afterAll(() => rmSync(folder, { recursive: true }))

it.each([
  ['phase', 'pool'],
  ['bystander', 'system'],
  ['length', 'rpc'],
  ['delay', 'messages'],
  ['straggler', 'servers'],
  ['reading', 'bittorrent'],
  ['capacity', 'pool'],
  ['account', 'chord'],
  ['account', 'system'],
])('the relation "%s" holds in a case of %s', async (relation, subjectName) => {
  const number = pairs.findIndex(({ name, subject }) => name === relation && subject.name === subjectName)
  expect(await checkCase('quick', number, folder)).toEqual([])
})
