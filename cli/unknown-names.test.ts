import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { scratchFolder } from '../analysis/scratch-folder.ts'
import { loadModel, replicate, sweep, validate } from '../experiments/api/index.ts'
import { plan } from '../extensions/api.ts'
import { runHere } from './testing/run-here.ts'

const typo = 'queueing/mcm'
/** Exactly three names, then the number of the others and the command that lists them. */
const threeNearest = /: queueing\/[\w-]+(, [\w-]+\/[\w-]+){2} and \d+ more\b.*"meanwhile list"/

describe('an unknown model or study gets the three nearest names and the command that lists all', () => {
  it.each([
    ...['describe', 'run', 'explain', 'warm-up', 'long-run', 'validate', 'explore'].map((command) => [command]),
    ...['sweep', 'lint', 'merge', 'why', 'check'].map((command) => [command]),
    ['limit', '--vary', 'servers', '--until', 'meanWait < 1'],
    ['plan', '--until', 'meanWait < 1'],
    ['best', '--metric', 'meanWait', '--within', '5%'],
    ['extend', '--by', '1'],
  ])('from meanwhile %s', async (command, ...options) => {
    const { code, err } = await runHere(command, typo, ...options)
    expect(err).toMatch(threeNearest)
    expect(code).toBe(1)
  })

  it('from the key "model" of a study file', async () => {
    using scratch = scratchFolder('unknown')
    const file = join(scratch.path, 'wait.yaml')
    writeFileSync(file, `model: ${typo}\ntitle: Wait\n`)
    expect((await runHere('sweep', file)).err).toMatch(threeNearest)
  })

  it.each<[string, () => Promise<unknown>]>([
    ['loadModel', () => loadModel(typo)],
    ['sweep of a name', () => sweep(typo)],
    ['sweep of an object', () => sweep({ model: typo })],
    ['replicate', () => replicate(typo)],
    ['validate', () => validate(typo)],
    ['plan', () => plan(typo, { until: 'meanWait < 1' })],
  ])('from %s in a program', async (_, call) => {
    await expect(call()).rejects.toThrow(threeNearest)
  })
})
