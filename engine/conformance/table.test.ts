import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'

// cases.txt lists the cases, the tests are named after them, and docs/engine/conformance.md tells where the engine has a rule of its own.

const root = new URL('../../', import.meta.url)
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8')

const cases = read('engine/conformance/cases.txt').trim().split('\n')

const files = [
  ...readdirSync(new URL('.', import.meta.url)).flatMap((name) =>
    name.endsWith('.test.ts') ? [`engine/conformance/${name}`] : [],
  ),
  'engine/simulation.test.ts',
  'analysis/statistics/conformance.test.ts',
]

/** Ids in parentheses in the names of the tests of a file. */
function casesIn(test: string): string[] {
  const names = [...read(test).matchAll(/\b(?:it|describe)(?:\.each\(\w+\))?\(\s*(['"])(.+)\1,/g)]
  return names.flatMap(([, , name]) => [...name!.matchAll(/\(([A-Z]\d+)\)/g)].map(([, id]) => id!))
}

describe('the cases of conformance', () => {
  it('each have a test that is named after them, and no test is named after another', () => {
    const tested = new Set(files.flatMap(casesIn))
    expect([...tested].toSorted()).toEqual(cases.map((line) => line.split(' ')[0]!).toSorted())
  })

  it('stand on the page under their own names', () => {
    const rows = [...read('docs/engine/conformance.md').matchAll(/^\| ([A-Z]\d+) +\| (.+?) +\|/gm)]
    expect(rows.length).toBeGreaterThan(20)
    expect(rows.map(([, id, about]) => `${id} ${about}`).filter((row) => !cases.includes(row))).toEqual([])
  })
})
