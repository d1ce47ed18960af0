import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { importProgram } from '../../../models/framework/user-code/import-program.ts'
import { sweep } from '../../api/index.ts'
import { compileModule } from './compile.ts'

const scratch = scratchFolder('file-reading')
afterAll(() => scratch[Symbol.dispose]())

let count = 0

/** Writes a module into a new folder, beside `k.txt`. It has the path of that file as `data`, and of the folder as `folder`. */
function moduleWith(source: string): { file: string; folder: string } {
  const folder = join(scratch.path, String(count++))
  const file = join(folder, 'own.ts')
  const data = join(folder, 'k.txt')
  mkdirSync(join(folder, 'node_modules', 'reader'), { recursive: true })
  writeFileSync(join(folder, 'node_modules', 'reader', 'index.js'), "export { readFileSync as load } from 'fs'")
  writeFileSync(data, '1')
  writeFileSync(file, `const data = ${JSON.stringify(data)}, folder = ${JSON.stringify(folder)}\n${source}`)
  return { file, folder }
}

const model = (top: string, value: string): string => `${top}
  import { defineModel } from 'meanwhile/models'
  export default defineModel({
    name: 'my/reader', title: 'Reader', source: 'This test', run: { warmUp: 0, horizon: 10, replications: 2 },
    parameters: {}, metrics: { value: { unit: '1', doc: 'A number.' } },
    build(sim) {
      sim.schedule(1, () => {})
      const value = Number(${value})
      return () => ({ value })
    },
  })`

it.each([
  "import { readFileSync } from 'node:fs'; readFileSync(data)",
  "import fs from 'fs'; fs.readSync(fs.openSync(data), Buffer.alloc(1))",
  "import * as fs from 'node:fs'; fs.createReadStream(data)",
  "import { readdirSync } from 'node:fs'; readdirSync(folder)",
  "import { promises } from 'node:fs'; await promises.readFile(data)",
  "import { open } from 'node:fs/promises'; await open(data)",
  "import fs from 'fs/promises'; await fs.open(data, 'a+')",
  "const fs = await import('node:fs'); fs.readFileSync(data)",
  "import { createRequire } from 'node:module'; createRequire(data)('node:fs').readFileSync(data)",
  "import { createRequire } from 'node:module'; createRequire(data)('./k.txt')",
  "import { load } from 'reader'; load(data)",
])('refuses a model that reads a file, and says to import it: %s', async (top) => {
  await expect(sweep({ model: moduleWith(model(top, '1')).file })).rejects.toThrow('Import the file instead')
})

it('fails the runs of a model that reads a file in them, at its line', async () => {
  const { file } = moduleWith(model("import { readFileSync } from 'node:fs'", 'readFileSync(data)'))
  const { runs } = await sweep({ model: file })
  expect(runs[0]!.error).toMatch(/Import the file instead.*own\.ts:9:/)
})

it('flags the numbers of a model that catches the refusal as a mistake', async () => {
  const top = "import { readFileSync } from 'node:fs'; let k = 0; try { k = readFileSync(data) } catch {}"
  const { summary } = await sweep({ model: moduleWith(model(top, 'k')).file })
  expect(summary[0]!.flags).toContain('MISTAKE=2')
})

it('gives new numbers after an edit of a file that is imported', async () => {
  const { file, folder } = moduleWith(model("import text from './k.txt'", 'text'))
  const value = async (): Promise<unknown> => (await sweep({ model: file })).runs[0]!.responses['value']
  expect(await value()).toBe(1)
  writeFileSync(join(folder, 'k.txt'), '5')
  expect(await value()).toBe(5)
})

it('lets a model write logs, and import a function that it does not call', async () => {
  const top = `import fs, { existsSync, mkdirSync, readFileSync } from 'node:fs'
    export const unused = () => readFileSync(data)
    function log() {
      if (!existsSync(folder + '/logs')) mkdirSync(folder + '/logs')
      fs.appendFileSync(folder + '/logs/log', 'x')
      return 1
    }`
  const { file, folder } = moduleWith(model(top, 'log()'))
  await sweep({ model: file })
  expect(readFileSync(join(folder, 'logs', 'log'), 'utf8')).toBe('xx')
})

it('lets a model require a module of Node', async () => {
  const top = "import { createRequire } from 'node:module'; const { format } = createRequire(data)('node:util')"
  const { runs } = await sweep({ model: moduleWith(model(top, "format('%d', 7)")).file })
  expect(runs[0]!.responses['value']).toBe(7)
})

it('lets a program write through a file handle', async () => {
  const source =
    "import { open } from 'node:fs/promises'; await using log = await open(data, 'a'); await log.write('2')"
  const { file, folder } = moduleWith(source)
  await import(/* @vite-ignore */ `data:text/javascript;base64,${btoa(await compileModule(file))}`)
  expect(readFileSync(join(folder, 'k.txt'), 'utf8')).toBe('12')
})

it('lets a study read files, since its values identify its runs', async () => {
  const { file } = moduleWith("import { readFileSync } from 'node:fs'; export default readFileSync(data, 'utf8')")
  expect((await importProgram(await compileModule(file, { inPlace: true })))['default']).toBe('1')
})
