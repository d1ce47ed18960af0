import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { packageRoot } from '../experiments/package-root.ts'
import { bundleStdlib } from './bundle-stdlib.ts'

type Functions = (x: number, y: number) => number | ArrayLike<number>

const out = mkdtempSync(join(tmpdir(), 'meanwhile-stdlib-'))
const original = createRequire(join(packageRoot, 'package.json'))

beforeAll(() => bundleStdlib(out))
afterAll(() => rmSync(out, { recursive: true, force: true }))

/** Numbers of all magnitudes and both signs, and those that are special. */
const numbers = [
  0,
  -0,
  1,
  -1,
  2,
  0.5,
  Infinity,
  -Infinity,
  NaN,
  5e-324,
  Number.MAX_VALUE,
  ...Array.from(
    { length: 2000 },
    (_, i) => (i % 2 === 0 ? 1 : -1) * (1 + ((i * 0.6180339887498949) % 1)) * 2 ** ((i % 61) - 50),
  ),
]

describe('the functions of @stdlib that are installed with the package', () => {
  const sources = ['engine', 'analysis', 'experiments', 'models', 'runtime', 'cli', 'tools'].flatMap((folder) =>
    readdirSync(join(packageRoot, folder), { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts') && !file.endsWith('.test.ts'))
      .map((file) => readFileSync(join(packageRoot, folder, file), 'utf8')),
  )
  const imported = new Set(
    sources.flatMap((text) => [...text.matchAll(/ from '(@stdlib\/[^']+)'/g)].map(([, name]) => name!)),
  )

  it('are looked for', () => {
    expect(imported.size).toBeGreaterThan(5)
  })

  it.each([...imported])('have the bits and the version of the original: %s', async (name) => {
    const { default: ours } = (await import(pathToFileURL(join(out, name, 'index.js')).href)) as { default: Functions }
    const theirs = original(name) as Functions
    const values = (f: Functions): unknown[] => numbers.map((x, i) => f(x, numbers[(i * 7) % numbers.length]!))
    expect(values(ours)).toEqual(values(theirs))
    const version = (file: string): unknown => (JSON.parse(readFileSync(file, 'utf8')) as { version: string }).version
    expect(version(join(out, name, 'package.json'))).toBe(version(original.resolve(`${name}/package.json`)))
  })

  it('come with the licences of what they are made of', () => {
    const text = readFileSync(join(out, '@stdlib', 'LICENSE'), 'utf8')
    expect(text).toContain('Apache License')
    expect(text).toContain('The Stdlib Authors')
  })
})
