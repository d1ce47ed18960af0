import { execFileSync } from 'node:child_process'
import { mkdirSync, readdirSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { distRoot } from '../../../models/framework/package-root.ts'

let folder: ReturnType<typeof scratchFolder>
beforeEach(() => void (folder = scratchFolder('program-cache')))
afterEach(() => folder[Symbol.dispose]())

const path = (name: string): string => join(folder.path, name)
const writeValue = (name: string, value: number): void => writeFileSync(path(name), `export const value = ${value}`)

function writeModel(imported: string): void {
  writeFileSync(
    path('model.ts'),
    `import { defineModel } from 'meanwhile/models'
    import { value } from '${imported}'
    export default defineModel({
      name: 'my/model', title: 'A model', source: 'our own', parameters: {},
      metrics: { value: { unit: '1', doc: 'A value.' } },
      run: { warmUp: 0, horizon: 1, replications: 1 },
      build: () => () => ({ value }),
    })`,
  )
}

/** The value of the model, as a new command finds it. Only the bundle has the cache. */
function run(): number {
  const env = { ...process.env, XDG_CACHE_HOME: path('cache') }
  const words = [join(distRoot, 'cli', 'main.js'), 'run', './model.ts', '--csv']
  const [header, row] = execFileSync(process.execPath, words, { cwd: folder.path, env, encoding: 'utf8' }).split('\n')
  return Number(row!.split(',')[header!.split(',').indexOf('value')])
}

const records = (): string[] =>
  readdirSync(path('cache/meanwhile/programs')).map((name) => path(`cache/meanwhile/programs/${name}`))

it('compiles and analyses a model again only after a change, or if its records are broken', () => {
  writeModel('./value.ts')
  writeValue('value.ts', 1)
  expect(run()).toBe(1)
  const written = (): number[] => records().map((file) => statSync(file).mtimeMs)
  const first = written()
  expect(first).toHaveLength(2)
  expect(run()).toBe(1)
  expect(written()).toEqual(first)
  writeValue('value.ts', 2)
  expect(run()).toBe(2)
  for (const file of records()) writeFileSync(file, '{')
  expect(run()).toBe(2)
})

it('notices a new file that takes the place of an imported one', () => {
  writeModel('./value')
  writeValue('value.js', 1)
  expect(run()).toBe(1)
  writeValue('value.ts', 2)
  expect(run()).toBe(2)
})

it('notices a link that leads elsewhere', () => {
  writeModel('./linked/value.ts')
  for (const value of [1, 2]) {
    mkdirSync(path(`${value}`))
    writeValue(`${value}/value.ts`, value)
    rmSync(path('linked'), { force: true })
    symlinkSync(path(`${value}`), path('linked'), 'junction')
    expect(run()).toBe(value)
  }
})
