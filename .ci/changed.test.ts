import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
// @ts-expect-error It is plain JavaScript, which .ci/run calls before anything is installed.
import { reachedBy } from './changed.js'

const script = join(import.meta.dirname, 'run')
const reach = (...paths: string[]) => reachedBy(paths, () => ['cli/samples.test.ts'])

it('runs every usual step after a change of the engine, or of a file that it does not know', () => {
  const usual = /^usual_steps="(.*)"/m.exec(readFileSync(script, 'utf8'))![1]!.split(' ')
  for (const path of ['engine/simulation.ts', 'package.json'])
    expect(new Set(reach(path).steps)).toEqual(new Set(usual))
})

it('leaves out what a change cannot reach', () => {
  const { steps, tests } = reach('cli/program.ts')
  expect(steps).not.toContain('gate')
  expect(tests).toContain('bench')
  expect(tests).not.toContain('experiments')
  expect(reach('analysis/format.ts').tests).toContain('models/framework/metrics/sketch.test.ts')
  expect(reach('docs/glossary.md').tests).toEqual(['cli/samples.test.ts'])
  expect(reach('analysis/format.test.ts')).toEqual({
    steps: ['quick', 'types', 'lint', 'tests'],
    tests: ['analysis/format.test.ts'],
  })
})

it('skips the extensions that a change of another cannot reach', () => {
  const ofExtensions = (path: string): string[] =>
    reach(path).tests.filter((one: string) => one.startsWith('extensions'))
  expect(ofExtensions('extensions/rare/api.ts')).toEqual(['extensions/rare', 'extensions/explorer'])
  expect(ofExtensions('extensions/capacity/api.ts')).toContain('extensions/import')
  expect(ofExtensions('extensions/explorer/web/page.tsx')).toEqual(['extensions/explorer'])
  expect(ofExtensions('experiments/study/study.ts')).toEqual(['extensions'])
})

it.each([['typs'], ['--changed'], ['--changed', 'no-such-revision']])('refuses .ci/run %s', (...words) => {
  const { status, stdout } = spawnSync(script, words, { encoding: 'utf8' })
  expect([status, stdout]).toEqual([1, '0 passed, 1 failed\n'])
})
