import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { packageRoot } from '../models/framework/package-root.ts'

function errorsIn(...files: string[]): string {
  const options = '--ignoreConfig --noEmit --strict --exactOptionalPropertyTypes --skipLibCheck --module nodenext'
  const command = ['node_modules/typescript/bin/tsc', ...options.split(' '), ...files]
  const { stdout, stderr } = spawnSync(process.execPath, command, { cwd: packageRoot, encoding: 'utf8' })
  return stdout + stderr
}

it('compiles valid programs, and finds mistakes', () => {
  expect(errorsIn('.ci/types/valid.ts', '.ci/types/mistakes.ts')).toBe('')
})
