import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { compiledRoot } from '../experiments/package-root.ts'
import { importClosure } from '../models/catalogue/import-closure.ts'
import { isJoined, moduleText } from '../models/catalogue/joined-modules.ts'
import { pageEntries } from './group-members.ts'

const engine = join(compiledRoot, 'engine', 'index.js')
const groups = readdirSync(join(compiledRoot, 'joined'))
  .filter((name) => name.endsWith('.js'))
  .map((name) => join(compiledRoot, 'joined', name))

describe('modules in one file', () => {
  it.each(groups)('keep the names of classes that messages tell: %s', (file) => {
    // Where two modules have one name, one of them gets a number: a waitable tells its own.
    expect(readFileSync(file, 'utf8')).not.toMatch(/^(var [A-Z]\w*\d = class|class [A-Z]\w*\d) extends/m)
  })

  it('count as modules, for who asks which code a run depends on', () => {
    expect(moduleText(engine)).toMatch(/^export \{ Simulation \} from '.\/simulation.js'/m)
    expect(importClosure(engine).files).toContain(join(compiledRoot, 'engine', 'simulation.js'))
  })

  it('that runs depend on are in the folders whose originals package.json packs', () => {
    const entries = ['models/run-model.js', 'models/parts/index.js', 'runtime/box/code-part.js']
    const { files } = importClosure(entries.map((entry) => join(compiledRoot, entry)))
    const folders = ['engine', 'models', 'runtime'].map((folder) => join(compiledRoot, folder, '/'))
    expect(files.filter((file) => isJoined(file) && !folders.some((folder) => file.startsWith(folder)))).toEqual([])
  })

  it('are the same for who imports them apart', async () => {
    const parts = join(compiledRoot, 'models', 'parts', 'index.js')
    const station = join(compiledRoot, 'models', 'parts', 'station', 'part.js')
    expect([isJoined(parts), isJoined(station)]).toEqual([true, true])
    expect((await import(parts)).station).toBe((await import(station)).station)
  })

  it('that pages need ask for nothing that only Node has', () => {
    const onPage = pageEntries.flatMap((entry) => importClosure(join(compiledRoot, entry)).files)
    const imported = (file: string): string[] =>
      [...readFileSync(file, 'utf8').matchAll(/ from "#(joined\/.*)"/g)].map(([, path]) =>
        join(compiledRoot, `${path!}.js`),
      )
    const files = new Set(onPage.flatMap(imported))
    expect(files.size).toBeGreaterThan(1)
    for (const file of files) expect(readFileSync(file, 'utf8')).not.toMatch(/from "node:/)
  })
})
