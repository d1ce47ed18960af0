import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { scratchFolder } from '../analysis/scratch-folder.ts'

/** What count.js prints for steps that each report these states of the tests of one file, which all have one name. */
function counted(...steps: string[][]): string {
  using folder = scratchFolder('count')
  const words = steps.flatMap((states, i) => {
    const assertionResults = states.map((status) => ({ status, fullName: 'adds', failureMessages: [] }))
    const testResults = [{ name: 'a.test.ts', assertionResults, startTime: 0, endTime: 7000 }]
    writeFileSync(join(folder.path, `${i}.json`), JSON.stringify({ testResults }))
    return ['tests', `${i}.json`, '0']
  })
  const count = join(import.meta.dirname, 'count.js')
  return spawnSync(process.execPath, [count, ...words], { cwd: folder.path, encoding: 'utf8' }).stdout
}

it('counts a test that one step skips and another runs, and fails one that none runs', () => {
  expect(counted(['passed', 'skipped'], ['skipped', 'passed'])).toMatch(/7 s {2}a\.test\.ts\n2 passed, 0 failed\n$/)
  expect(counted(['passed', 'skipped'], ['skipped', 'skipped'])).toMatch(
    /adds \(2\)\ndid not run\n1 passed, 1 failed\n$/,
  )
})
