import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { scratchFolder } from '../analysis/scratch-folder.ts'
import { distRoot } from '../models/framework/package-root.ts'
import { licences } from './package-files.ts'

it('refuses to bundle a package that has no notice', () => {
  using scratch = scratchFolder('licences')
  const folder = join(scratch.path, 'node_modules', 'bare')
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ name: 'bare', version: '1.0.0', license: 'MIT' }))
  expect(() => licences([join(folder, 'index.js')])).toThrow('bare 1.0.0 is bundled, and has no licence text')
})

it.each([
  ['brotli', 'MIT AND Apache-2.0', /Permission is hereby granted[^]*Google Inc[^]*END OF TERMS AND CONDITIONS/],
  ['dfa', 'MIT', /Devon Govett[^]*Permission is hereby granted/],
  ['saxes', 'ISC', /Isaac Z\. Schlueter/],
  ['seedrandom', 'MIT', /David Bau[^]*Johannes Baagøe/],
  ['delaunator', 'ISC', /Mapbox/],
  ['robust-predicates', 'Unlicense', /public domain/],
])('ships the notice of %s', (name, licence, notice) => {
  const sections = readFileSync(join(distRoot, 'LICENSES.txt'), 'utf8').split(/^-{80}$/m)
  const heading = new RegExp(`^${name} \\S+ \\(${licence}\\)$`, 'm')
  expect(sections.find((section) => heading.test(section))).toMatch(notice)
})
