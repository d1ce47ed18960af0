import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { sweep as sweepInProgram } from '../../../experiments/api/index.ts'
import type { Ended } from '../../testing/installed-copy.ts'
import { runHere } from '../../testing/run-here.ts'

const folder = mkdtempSync(join(tmpdir(), 'measured-'))
const at = (path: string): string => join(folder, path)
const text = (path: string): string => readFileSync(at(path), 'utf8')
afterAll(() => rmSync(folder, { recursive: true }))

const table = 'rate,latency (s)\n0.3,1.5\n0.5,2.1\n'
const study = `model: queueing/mmc
title: Bank
fix: { servers: 1, serviceRate: 1/s }
vary: { arrivalRate: [0.2, 0.5] }
run: { warmUp: 0s, horizon: 200s, replications: 5 }
charts: [{ id: time, kind: line, x: arrivalRate, y: meanTimeInSystem }]
`

async function sweep(measured: string, out = 'out'): Promise<Ended> {
  writeFileSync(at('bank.yaml'), `${study}${measured && `measured: ${measured}\n`}`)
  return await runHere('sweep', at('bank.yaml'), '--out', at(out), '--jobs', '1')
}

describe('a study with measurements', () => {
  let plain = ''
  let svg = ''
  let second: Ended
  beforeAll(async () => {
    writeFileSync(at('test.csv'), table)
    await sweep('')
    plain = text('out/charts/time.svg')
    second = await sweep('test.csv')
    svg = text('out/charts/time.svg')
  })

  it('shows them without repeating a run', () => {
    expect(second.out).toContain('10 runs (10 were there already)')
    expect(svg).toContain('Crosses are measurements from test.csv')
    expect(svg).toContain('>measured</text>')
  })

  it('gives the same chart in a program', async () => {
    const results = await sweepInProgram(at('bank.yaml'))
    expect((await results.chart()).svg).toBe(svg)
    expect((await results.chart('time', { measured: at('out') })).caption).toMatch(/from out, .* less than 0.1 %/)
  })

  it('is redrawn, reproduced and swept again without the original', async () => {
    rmSync(at('test.csv'))
    await runHere('chart', at('out'), '--format', 'svg', '--out', at('again'))
    expect(text('again/charts/time.svg')).toBe(svg)
    expect((await runHere('reproduce', at('out'))).code).toBe(0)
    expect((await sweep('test.csv')).err).toContain('test.csv is missing; using its points as saved')
    expect(text('out/charts/time.svg')).toBe(svg)
  })

  it('has its plain charts again once they are removed, and takes them from the command line', async () => {
    await sweep('')
    expect(existsSync(at('out/measured.csv'))).toBe(false)
    writeFileSync(at('test.csv'), table)
    await runHere('chart', at('out'), '--format', 'svg', '--measured', at('test.csv'))
    expect([text('out/charts/time.svg'), text('out/charts/measured/time.svg')]).toEqual([plain, svg])
  })

  it('is refused before any run if they fit no chart', async () => {
    writeFileSync(at('other.csv'), 'users,latency (s)\n3,1\n')
    expect(await sweep('other.csv', 'none')).toMatchObject({ code: 1, err: expect.stringContaining('fits no chart') })
    expect(existsSync(at('none'))).toBe(false)
  })

  it("neither overwrites nor removes a user's own measured.csv", async () => {
    mkdirSync(at('own'))
    writeFileSync(at('own/measured.csv'), table)
    expect((await sweep('own/measured.csv', 'own')).err).toContain('own/measured.csv, which Meanwhile has not written')
    expect((await sweep('', 'own')).code).toBe(0)
    expect(text('own/measured.csv')).toBe(table)
  })
})
