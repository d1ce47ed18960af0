import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import { serialExecutor } from '../../run/executor/serial.ts'
import { parseStudy } from '../../study/files/load-study.ts'
import { sweep } from '../../run/sweep/sweep.ts'
import { publish } from './publish.ts'

const text = `
model: queueing/mmc
title: small
vary: { servers: [10, 12] }
run: { warmUp: 10s, horizon: 60s, replications: 4 }
measure: [meanWait, utilisation]
charts: [{ id: wait, kind: line, x: servers, y: meanWait }]
`

let root = ''
const made = (name: string): string => join(root, name)
let published = ''

beforeAll(async () => {
  root = mkdtempSync(join(tmpdir(), 'meanwhile-publish-'))
  for (const [name, study] of [
    ['first', text],
    ['other-seed', text.replace('replications: 4', 'replications: 4, seed: 2')],
  ] as const) {
    const parsed = await parseStudy({ name: 'small', file: 'small.yaml' }, study)
    await sweep(parsed, { out: made(name), executor: serialExecutor(), command: 'test' })
  }
})
beforeEach(() => {
  published = mkdtempSync(join(root, 'published-'))
  publish(made('first'), published)
})
afterAll(() => rmSync(root, { recursive: true }))

it('publishes tables, manifest and SVG, and no rows of single runs', () => {
  const folder = join(root, 'new')
  const { comparison, files } = publish(made('first'), folder)
  expect(comparison).toBeUndefined()
  expect(files).toEqual(['summary.csv', 'theory.csv', 'manifest.json', 'charts/wait.svg'])
})

it('touches nothing where only the code has changed', () => {
  const copy = join(root, 'refactored')
  cpSync(made('first'), copy, { recursive: true })
  const manifest = join(copy, 'manifest.json')
  writeFileSync(manifest, readFileSync(manifest, 'utf8').replace(/"hash": "\w+"/, '"hash": "0123456789abcdef"'))
  expect(publish(copy, published)).toMatchObject({ comparison: { verdict: 'identical', differences: [] }, files: [] })
})

it('draws charts again without touching the tables', () => {
  writeFileSync(join(published, 'charts', 'wait.svg'), 'old')
  mkdirSync(join(published, 'charts'), { recursive: true })
  writeFileSync(join(published, 'charts', 'gone.svg'), 'old')
  expect(publish(made('first'), published).files).toEqual(['charts/wait.svg', 'charts/gone.svg'])
})

it('has the manifest say what the study says now, though all numbers are the same', () => {
  const copy = join(root, 'labelled')
  cpSync(made('first'), copy, { recursive: true })
  const manifest = join(copy, 'manifest.json')
  writeFileSync(manifest, readFileSync(manifest, 'utf8').replace('"title": "small"', '"title": "smaller"'))
  expect(publish(copy, published).files).toEqual(['manifest.json'])
})

it('tells what chance explains from what it does not', () => {
  const chance = publish(made('other-seed'), published).comparison!
  expect([chance.verdict, chance.differences.some(({ changed }) => changed)]).toEqual(['equivalent', false])
})

it('tells a changed system, with the interval of the surest difference, and publishes it', () => {
  const copy = join(root, 'busier')
  cpSync(made('first'), copy, { recursive: true })
  const summary = join(copy, 'summary.csv')
  const busier = readFileSync(summary, 'utf8').replaceAll(/(?<=,utilisation,1,)[\d.,]+(?=,0\.95,)/g, (numbers) =>
    numbers
      .split(',')
      .map((number) => Number(number) + 0.2)
      .join(),
  )
  writeFileSync(summary, busier)
  const { comparison, files } = publish(copy, published)
  expect(files).toContain('summary.csv')
  expect(comparison!.verdict).toBe('changed')
  const [surest] = comparison!.differences
  expect([surest!.before.metric, surest!.changed]).toEqual(['utilisation', true])
  expect(surest!.difference).toBeCloseTo(0.2, 12)
  expect([surest!.low > 0, surest!.low < 0.2, surest!.high > 0.2]).toEqual([true, true, true])
})
