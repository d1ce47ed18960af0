import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { fromJson, toJson } from './json.ts'
import { buildManifest, codeState, readManifest, writeManifest } from './manifest.ts'
import { sampleRun, sampleStudy } from './testing/sample-study.ts'

let folder = ''
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'meanwhile-manifest-'))
})
afterEach(() => {
  rmSync(folder, { recursive: true })
})

const failed = sampleRun(1, 0.5, 1, { stop: 'error', responses: {}, error: 'Cannot schedule -1 s ahead.' })
const manifest = buildManifest({
  command: 'meanwhile run queueing/mmc',
  version: '0.1.0',
  study: { ...sampleStudy, charts: [{ id: 'wait', kind: 'line', x: 'load', y: 'meanWait' }] },
  records: [failed, sampleRun(1, 0.5, 0), sampleRun(2, 0.5, 0)],
  code: { commit: 'abc', dirty: false },
  created: new Date(0),
})

describe('a manifest', () => {
  it('counts points and runs and lists each failure with its parameters and message', () => {
    const fixed = { service: 'exponential(1s)' }
    expect(manifest.design).toEqual({ points: 2, replications: 3, runs: 3, finished: 2, failed: 1, fixed })
    expect(manifest.failures).toEqual([
      {
        id: 's1l0.5r1',
        point: 's1l0.5',
        replication: 1,
        seed: 'root',
        parameters: { servers: 1, load: 0.5, service: 'exponential(1s)' },
        message: 'Cannot schedule -1 s ahead.',
      },
    ])
    expect(manifest.created).toBe('1970-01-01T00:00:00.000Z')
    expect(manifest.charts[0]?.svg).toBe('charts/wait.svg')
  })

  it('reads back as it was written, infinite horizon included, and leaves no temporary file', () => {
    writeManifest(folder, manifest)
    expect(readManifest(folder)).toEqual(manifest)
    expect(readManifest(folder).study.horizon).toBe(Infinity)
    expect(readdirSync(folder)).toEqual(['manifest.json'])
  })

  it('that is absent, broken, foreign or incomplete is refused with the reason', () => {
    const path = join(folder, 'manifest.json')
    expect(() => readManifest(folder)).toThrow(`Cannot read ${path} (is ${folder} a folder of results?)`)
    writeFileSync(path, '{"schema": ')
    expect(() => readManifest(folder)).toThrow(`${path} is not valid JSON`)
    writeFileSync(path, '{"schema":"meanwhile/manifest@9"}')
    expect(() => readManifest(folder)).toThrow('has schema "meanwhile/manifest@9"; expected "meanwhile/manifest@2"')
    writeFileSync(path, '[1]')
    expect(() => readManifest(folder)).toThrow('has no "schema"')
    writeFileSync(path, toJson({ ...manifest, study: { ...manifest.study, metrics: undefined } }))
    expect(() => readManifest(folder)).toThrow('has no "study.metrics"; expected a list')
  })

  it.each([
    ['confidence', 'n/a', 'expected a number between 0 and 1'],
    ['confidence', 95, 'expected a number between 0 and 1'],
    ['replications', '3', 'expected an integer >= 0'],
    ['horizon', null, 'expected a number of seconds >= 0'],
    ['factors', [{ name: 'load', unit: '1' }], 'has no "study.factors[0].levels"'],
  ])('that says of %s that it is %j is refused', (key, value, message) => {
    writeFileSync(join(folder, 'manifest.json'), toJson({ ...manifest, study: { ...manifest.study, [key]: value } }))
    expect(() => readManifest(folder)).toThrow(message)
  })
})

describe('codeState', () => {
  it('is unknown outside a repository', () => {
    expect(codeState(folder)).toEqual({ commit: null, dirty: null })
  })

  it('is that of its own repository, not of one into which it is only installed, and takes no lock', () => {
    const git = (...words: string[]): string =>
      execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@b', ...words], { cwd: folder, encoding: 'utf8' })
    git('init', '--quiet')
    writeFileSync(join(folder, 'a.txt'), 'a')
    git('add', '.')
    git('commit', '--quiet', '--message', 'a')
    const commit = git('rev-parse', 'HEAD').trim()
    expect(codeState(folder)).toEqual({ commit, dirty: false })
    // A file that was only touched makes git write its index, unless it is told to leave it.
    const index = join(folder, '.git', 'index')
    utimesSync(join(folder, 'a.txt'), 1, 1)
    const before = readFileSync(index)
    expect(codeState(folder).dirty).toBe(false)
    expect(readFileSync(index).equals(before)).toBe(true)
    const installed = join(folder, 'node_modules', 'it')
    mkdirSync(installed, { recursive: true })
    expect(codeState(installed)).toEqual({ commit: null, dirty: null })
  })
})

describe('toJson', () => {
  it('keeps what JSON has no word for', () => {
    const data = { a: Infinity, b: [-Infinity, 1.5], c: { d: null, e: 'text', f: true } }
    expect(fromJson(toJson(data))).toEqual(data)
    expect(fromJson(toJson({ a: NaN }))).toEqual({ a: NaN })
  })
})
