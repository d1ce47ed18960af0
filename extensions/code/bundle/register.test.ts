import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, it } from 'vitest'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { distRoot } from '../../../models/framework/package-root.ts'

function runProgram(files: Record<string, string>) {
  using folder = scratchFolder('register')
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder.path, name), text)
  const register = pathToFileURL(join(distRoot, 'extensions/code/bundle/register.js')).href
  return spawnSync(process.execPath, ['--import', register, 'main.ts'], { cwd: folder.path, encoding: 'utf8' })
}

it('throws an error of a block with using only once', () => {
  const { stdout } = runProgram({
    'lease.ts': 'export const lease = (log: string[]) => ({ [Symbol.dispose]: () => log.push("released") })',
    'main.ts': `import { lease } from './lease.js'
const log: string[] = []
for (const pass of [0, 1])
  try {
    using _ = lease(log)
    if (pass === 0) throw new Error('once')
  } catch (error) {
    log.push((error as Error).message)
  }
console.log(log.join())`,
  })
  expect(stdout).toBe('released,once,released\n')
})

it('imports JSON', () => {
  const main = "import data from './data.json' with { type: 'json' }\nconsole.log(data.n)"
  expect(runProgram({ 'main.ts': main, 'data.json': '{ "n": 2 }' }).stdout).toBe('2\n')
})

it('names the line of an error', () => {
  expect(runProgram({ 'main.ts': 'type A = 1\n\ntype B = 2\nthrow new Error("here")' }).stderr).toContain('main.ts:4')
  expect(runProgram({ 'main.ts': '\nconst = 1' }).stderr).toContain('main.ts:2')
})
