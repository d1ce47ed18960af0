import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { readManifest } from '../../../analysis/manifest.ts'
import { runHere } from '../../testing/run-here.ts'

const folder = mkdtempSync(join(tmpdir(), 'meanwhile-set-'))
const at = (...path: string[]): string => join(folder, ...path)
const runs = (out: string): string => readFileSync(at(out, 'runs.csv'), 'utf8')
const sweep = (study: string, out: string, ...words: string[]) =>
  runHere('sweep', at(study), '--out', at(out), '--executor', 'serial', ...words)

function write(path: string, fix: string): void {
  mkdirSync(at(path, '..'), { recursive: true })
  writeFileSync(
    at(path),
    `model: queueing/mmc
title: Tellers
fix: { ${fix} }
vary: { arrivalRate: [1/s, 2/s] }
derive: { serviceRate: 1.2 * arrivalRate }
run: { warmUp: 1s, horizon: 20s, replications: 5 }
`,
  )
}

beforeAll(async () => {
  write('bank.yaml', 'servers: 1')
  write('fixed/bank.yaml', 'servers: 3')
  await sweep('bank.yaml', 'set', '--set', 'servers=3')
})
afterAll(() => rmSync(folder, { recursive: true }))

describe('a sweep with --set', () => {
  it('does the runs of a study that fixes these values, and keeps them in the manifest', async () => {
    await sweep('fixed/bank.yaml', 'fixed')
    expect(runs('set')).toBe(runs('fixed'))
    expect(readManifest(at('set'))).toMatchObject({
      study: { set: { servers: '3' } },
      design: { fixed: { servers: 3 } },
    })
    expect(readManifest(at('fixed')).study).not.toHaveProperty('set')
  })

  it('shows them in its plan', async () => {
    const { out } = await sweep('bank.yaml', 'plan', '--set', 'servers=4', '--plan', '--no-pilot')
    expect(out).toMatch(/^Fixed: servers=4$/m)
  })

  it.each([
    [[], 'this is study "bank" (model "queueing/mmc"). Choose another folder'],
    [['--set', 'servers=4'], 'this is study "bank" (model "queueing/mmc") with --set servers=4. Choose another folder'],
  ])('leaves no room in its folder for the study with %j', async (words, message) => {
    const before = runs('set')
    const { code, err } = await sweep('bank.yaml', 'set', ...words)
    expect(err).toContain(`holds study "bank" (model "queueing/mmc") with --set servers=3; ${message}`)
    expect(code).toBe(1)
    expect(runs('set')).toBe(before)
    const { out } = await sweep('bank.yaml', 'set', ...words, '--plan', '--no-pilot')
    expect(out).toContain(`This sweep would be rejected. ${err.slice('error: '.length).trim()}`)
  })

  it.each([
    ['sever=3', '--set sever=3: model "queueing/mmc" has no parameter "sever". Did you mean "servers"?'],
    ['servers=2.5', '--set servers=2.5: servers is "2.5"; expected an integer >= 1'],
    ['arrivalRate=3/s', 'bank.yaml:4:9: "arrivalRate" is under "vary" here, so --set arrivalRate=3/s cannot'],
    ['serviceRate=3/s', 'bank.yaml:5:11: "serviceRate" is under "derive" here, so --set serviceRate=3/s can'],
  ])('refuses %s', async (setting, message) => {
    const { code, err } = await sweep('bank.yaml', 'refused', '--set', setting)
    expect(err).toContain(message)
    expect(code).toBe(1)
  })

  it('refuses a column of the design file', async () => {
    writeFileSync(at('rows.csv'), 'servers,arrivalRate\n1,0.5\n2,1\n')
    writeFileSync(at('rows.yaml'), 'model: queueing/mmc\ntitle: Rows\ndesign: rows.csv\n')
    const { code, err } = await sweep('rows.yaml', 'refused', '--set', 'servers=3')
    expect(err).toContain('rows.csv:1:1: "servers" is set in the study file or by --set too; keep one of the two')
    expect(code).toBe(1)
  })
})

describe('a sweep with options for its runs', () => {
  const options = ['--seed', '7', '--replications', '6', '--warm-up', '2s', '--horizon', '30s']

  it('does the runs of a study that has them under "run", and is extended with them', async () => {
    mkdirSync(at('stated'))
    const run = 'run: { seed: 7, replications: 6, warmUp: 2s, horizon: 30s }'
    writeFileSync(at('stated/bank.yaml'), readFileSync(at('bank.yaml'), 'utf8').replace(/^run: .*/m, run))
    await sweep('stated/bank.yaml', 'written')
    await sweep('bank.yaml', 'given', ...options)
    expect(runs('given')).toBe(runs('written'))
    expect((await sweep('bank.yaml', 'given')).err).toContain(`with ${options.join(' ')}; this is`)
    const { out } = await runHere('extend', at('bank.yaml'), '--out', at('given'), '--by', '1')
    expect(out).toContain('14 runs (12 were there already)')
  })

  it('names the option that is wrong', async () =>
    expect((await sweep('bank.yaml', 'refused', '--horizon', 'long')).err).toMatch(/^error: --horizon long: /))
})

describe('results of a sweep with --set', () => {
  const of = (command: string, ...words: string[]) => runHere(command, at('bank.yaml'), ...words)

  it('are current, and extended with the same settings', async () => {
    expect((await of('why', '--results', at('set'))).out).toContain('10 of 10 runs are saved and up to date')
    await sweep('bank.yaml', 'longer', '--set', 'servers=3')
    expect((await of('extend', '--out', at('longer'), '--by', '1')).out).toContain('12 runs (10 were there already)')
    expect(readManifest(at('longer'))).toMatchObject({
      study: { set: { servers: '3' } },
      design: { fixed: { servers: 3 } },
    })
  })

  it('are merged from parts that have them', async () => {
    await sweep('bank.yaml', 'one', '--set', 'servers=3', '--shard', '1/2')
    const early = await of('merge', at('one'), '--out', at('all'))
    expect(early.err).toMatch(/^\d of 10 runs are missing\. .* meanwhile sweep \S+ --set servers=3 --out /)
    await sweep('bank.yaml', 'two', '--set', 'servers=3', '--shard', '2/2')
    expect((await of('merge', at('one'), at('two'), '--out', at('all'))).code).toBe(0)
    expect(runs('all')).toBe(runs('set'))
  })

  it('tell lint nothing about the study as it is written', async () => {
    await sweep('bank.yaml', 'plain')
    expect((await of('lint', '--results', at('plain'))).out).toContain('[short-run]')
    expect(readFileSync(at('set', 'summary.csv'), 'utf8')).toContain('SHORT')
    expect((await of('lint', '--results', at('set'))).out).not.toContain('[short-run]')
  })
})
