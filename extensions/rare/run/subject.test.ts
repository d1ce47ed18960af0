import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { loadSubject } from './subject.ts'

it('takes a module that is no model for a study', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'meanwhile-rare-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'desks.mjs')
  writeFileSync(file, "export default { model: 'queueing/mmc', title: 'Desks', vary: { servers: [10, 11] } }")
  expect((await loadSubject(file, {})).points).toMatchObject([{ servers: 10 }, { servers: 11 }])
})
