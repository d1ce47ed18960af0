import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { installedCopy, type InstalledCopy } from '../../testing/installed-copy.ts'

const model = `
import { defineModel, file } from '../../framework/model/definition.js'
export default defineModel({
  name: 'own/log',
  title: 'Work of a log',
  source: 'tests of the command',
  parameters: { log: file({ default: { name: 'none.csv', text: '0' }, doc: 'Service times.' }) },
  metrics: { work: { unit: 's', doc: 'Their sum.' } },
  run: { horizon: 1, replications: 2 },
  build: (sim, p) => () => ({ work: p.log.text.split(',').map(Number).reduce((a, b) => a + b) }),
})
`

let copy: InstalledCopy
beforeAll(() => {
  copy = installedCopy()
  const folder = join(copy.folder, '..', 'dist', 'models', 'own', 'log')
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'model.js'), model)
  mkdirSync(join(copy.folder, 'data'))
  copy.write('data/monday.csv', '1,2,3')
  copy.write('data/friday.csv', '10,20,30')
  copy.write('logs.yaml', 'model: own/log\ntitle: Logs\nvary: { log: [data/monday.csv, data/friday.csv] }\n')
})
afterAll(() => copy.remove())

const work = (): string[] =>
  readFileSync(join(copy.folder, 'results', 'logs', 'runs.csv'), 'utf8')
    .trim()
    .split('\n')
    .slice(1)
    .map((row) => row.split(',')[7]!)

it('sweeps over files, whose content counts: a changed one is another input', () => {
  expect(copy.run('sweep', 'logs.yaml', '--jobs', '2')).toMatchObject({ code: 0 })
  expect(work()).toEqual(['6', '6', '60', '60'])
  copy.write('data/monday.csv', '1,2,4')
  expect(copy.run('sweep', 'logs.yaml', '--jobs', '1').out).toContain('(2 were there already)')
  expect(work()).toEqual(['7', '7', '60', '60'])
})

it('makes a row again when the files are gone', () => {
  rmSync(join(copy.folder, 'data'), { recursive: true })
  const row = readFileSync(join(copy.folder, 'results', 'logs', 'runs.csv'), 'utf8').split('\n')[1]!
  const { code, out, err } = copy.run('rerun', row.slice(0, 16))
  expect({ code, row: out.split('\n')[1], err }).toEqual({
    code: 0,
    row,
    err: 'Identical to the row in results/logs/runs.csv.\n',
  })
  expect(copy.run('reproduce', 'results/logs', '--sample', '100%').code).toBe(0)
  expect(copy.run('sweep', 'logs.yaml').err).toMatch(
    /^error: logs\.yaml:3:\d+: .*"data\/monday\.csv"; expected the path of a text file that exists/,
  )
})
