import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { loadModel } from '../../../models/framework/catalogue/registry.ts'
import { runCode } from '../../run/store/code-hash.ts'
import { registerModel, projectModels, projectOf } from './register-model.ts'

const folder = mkdtempSync(join(tmpdir(), 'meanwhile-models-'))

function write(path: string, text: string | Buffer): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true })
  writeFileSync(join(folder, path), text)
}

beforeAll(() => {
  write('models/shop/web/model.js', "export default { name: 'shop/web', build() {} }")
  write('models/shop/notes/plan.md', 'later')
})
afterAll(() => rmSync(folder, { recursive: true }))

describe('a model of the user', () => {
  it('is known by name, by its file and by its folder, from anywhere in the project', async () => {
    expect([...projectModels(join(folder, 'models/shop')).keys()]).toEqual(['shop/web'])
    for (const given of ['shop/web', './models/shop/web', './models/shop/web/model.js'])
      expect((await registerModel(given, folder)).model.name).toBe('shop/web')
  })

  it('is added to the nearest package that depends on Meanwhile, or else to the folder itself', () => {
    write('notes/a/plan.md', 'later')
    expect(projectOf(join(folder, 'notes/a'))).toBe(join(folder, 'notes/a'))
    write('app/package.json', '{ "devDependencies": { "meanwhile": "*" } }')
    write('app/other/package.json', '{}')
    write('app/other/models/plan.md', 'later')
    expect(projectOf(join(folder, 'app/other'))).toBe(join(folder, 'app'))
  })

  it('is loaded as its file is now, and one that was loaded before stays what it was', async () => {
    const version = async (title: string) => {
      write('edited.js', `export default { name: 'shop/edited', title: '${title}', build() {} }`)
      return (await registerModel('./edited.js', folder)).model
    }
    const versions = [await version('first'), await version('second')]
    const inWorker = await Promise.all(versions.map(({ name, program }) => loadModel(name, program)))
    expect(inWorker.map(({ title }) => title)).toEqual(['first', 'second'])
  })

  it('goes on with a loop after an error has ended a block with "using"', async () => {
    write(
      'loops.ts',
      `const caught = []
      for (const pass of [1, 2, 3])
        try {
          using _held = { [Symbol.dispose]() {} }
          if (pass === 2) throw new Error('late')
        } catch { caught.push(pass) }
      export default { name: 'shop/loops', title: caught.join(), build() {} }`,
    )
    expect((await registerModel('./loops.ts', folder)).model.title).toBe('2')
  })

  it('that does not compile is told of with its line', async () => {
    write('broken.ts', 'export default defineModel({\n  name: oh no\n})\n')
    await expect(registerModel('./broken.ts', folder)).rejects.toThrow(
      /broken\.ts:2:12: Expected "}" but found "no"\. Look for .*\n  2 \|   name: oh no\n {17}\^$/,
    )
  })

  it('has a name of its own, and is a model', async () => {
    write('mmc.ts', "export default { name: 'queueing/mmc', build() {} }")
    await expect(registerModel('./mmc.ts', folder)).rejects.toThrow(
      'is the name of a bundled model: choose another name.',
    )
    write('nothing.ts', 'export const x = 1')
    await expect(registerModel('./nothing.ts', folder)).rejects.toThrow('expected a default export')
  })

  it('that reads files where it lies is told to import them', async () => {
    write('reads.ts', "new URL('data.txt', import.meta.url)\nexport default { name: 'a/b', build() {} }")
    await expect(registerModel('./reads.ts', folder)).rejects.toThrow('import data (.json, .csv, .txt)')
  })

  it('imports data in UTF-16, and refuses data that is not Unicode, as every reader does', async () => {
    write('towns.ts', "import title from './towns.csv'\nexport default { name: 'a/b', title, build() {} }")
    write('towns.csv', Buffer.from('\ufefftown\nMálaga', 'utf16le'))
    expect((await registerModel('./towns.ts', folder)).model.title).toBe('town\nMálaga')
    write('towns.csv', Buffer.from('town\nMálaga', 'latin1'))
    await expect(registerModel('./towns.ts', folder)).rejects.toThrow(/towns\.csv, line 2: "M.laga" is not UTF-8/)
  })

  it('can import a bundled model, whose code then counts as its own', async () => {
    const derived = (name: string) => {
      write('derived.ts', `import base from 'meanwhile/models/${name}'\nexport default { ...base, name: 'my/queue' }`)
      return registerModel('./derived.ts', folder)
    }
    const { name, program, parameters } = (await derived('queueing/mmc')).model
    expect(parameters).toHaveProperty('servers')
    expect(Object.keys(runCode({ model: name, program: program! }).parts).join()).toContain('queueing/mmc/model')
    await expect(derived('queueing/none')).rejects.toThrow('There is no "meanwhile/models/queueing/none" to import.')
  })

  it('that is not there is told of with those that are', async () => {
    await expect(registerModel('./nobody.ts', folder)).rejects.toThrow('There is no model file "./nobody.ts".')
    await expect(registerModel('./models/shop/notes', folder)).rejects.toThrow('the folder has no model.ts or model.js')
    await expect(registerModel('shop/wep', folder)).rejects.toThrow('Did you mean "shop/web"? There are: shop/web, ')
  })
})
