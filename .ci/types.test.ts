// `meanwhile/strict` changes the types of a whole compilation, so each mode has a compilation of its own.
import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { packageRoot } from '../models/framework/package-root.ts'

function errorsIn(...files: string[]): string {
  const options = '--ignoreConfig --noEmit --strict --exactOptionalPropertyTypes --skipLibCheck --module nodenext'
  const command = ['node_modules/typescript/bin/tsc', ...options.split(' '), ...files]
  const { stdout, stderr } = spawnSync(process.execPath, command, { cwd: packageRoot, encoding: 'utf8' })
  return stdout + stderr
}

it('compiles valid programs without meanwhile/strict', () => {
  expect(errorsIn('.ci/types/both.ts')).toBe('')
})

it('compiles valid programs with meanwhile/strict, and finds more mistakes', () => {
  expect(errorsIn('.ci/types/both.ts', '.ci/types/strict.ts', 'dist/strict.d.ts')).toBe('')
})
