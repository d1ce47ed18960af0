import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type Law, laws, Simulation } from '../../../engine/index.ts'
import { runHere as run } from '../../testing/run-here.ts'

let folder = ''
const at = (name: string): string => join(folder, name)

/** Writes lines of a table. */
function write(name: string, head: string, rows: readonly (string | number)[]): void {
  writeFileSync(at(name), [head, ...rows].join('\n'))
}
function drawn(law: Law, count: number): number[] {
  const stream = new Simulation({ seed: 'log' }).stream(`${law}`)
  return Array.from({ length: count }, () => law.sample(stream))
}

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'meanwhile-fit-'))
  const waits = drawn(laws.lognormal(12, 0.8), 400)
  const gaps = drawn(laws.exponential(0.2), 400)
  let now = Date.parse('2026-01-05T09:00:00Z') / 1000
  const times = gaps.map((gap) => new Date(1000 * (now += gap)).toISOString())
  write(
    'log.csv',
    'time,latency (ms),code',
    waits.map((wait, i) => `${times[i]},${wait.toFixed(2)},200`),
  )
  write(
    'bare.csv',
    'latency',
    waits.map((wait) => wait.toFixed(2)),
  )
  write(
    'two.csv',
    'latency_ms',
    [...waits, ...drawn(laws.lognormal(900, 0.2), 300)].toSorted((a, b) => (a % 1) - (b % 1)),
  )
  write('gaps.csv', 'latency (ms)', [...waits, '', 'NaN', 'n/a'])
  write('word.csv', 'latency (ms)', [...waits, 'timeout'])
  write(
    'same.csv',
    'latency (ms)',
    waits.map(() => 5),
  )
  write('few.csv', 'latency (ms)', waits.slice(0, 5))
})
afterAll(() => rmSync(folder, { recursive: true }))

describe('fit', () => {
  it('prints the line for a study, with the law in its own unit', async () => {
    const { code, out, err } = await run('fit', at('log.csv'), 'latency')
    expect([code, err]).toEqual([0, ''])
    expect(out).toMatch(
      /^latency: 400 values from [\d.]+ms to [\d.]+ms\n\n {2}fix: \{ service: "lognormal\(1\d\.\d+ms, 0\.\d+\)" \}\n\nGood fit: /,
    )
    expect(out).toMatch(/\nlognormal\(.*\) +[\d.]+ +0\.\d{3} +lowest\n/)
  })

  it('makes a rate of arrivals out of their times', async () => {
    const { out } = await run('fit', at('log.csv'), 'time', '--interarrival')
    expect(out).toMatch(/^gaps of time: 399 values from .*\n\n {2}fix: \{ arrivalRate: [45]\.\d+\/s \}\n/)
  })

  it('takes counts beside the times of their intervals for a load', async () => {
    write('counts.csv', 'minute,requests', ['0,600', '1,1200', '2,900'])
    const { out } = await run('fit', at('counts.csv'), 'requests')
    expect(out).toContain('requests: 3 intervals of 1min, mean 15/s, peak 20/s at 1min')
    expect(out).toContain(`fix: { arrivalRate: "profile(${at('counts.csv')} requests)" }`)
  })

  it('has the study draw from the file where no law fits, and says why', async () => {
    const { out, err } = await run('fit', at('two.csv'))
    expect(out).toContain(`fix: { service: "empirical(${at('two.csv')})" }`)
    expect(err).toMatch(/warning: The values are bimodal: 57 % around 9\.\d+ms, the rest around 8\d\dms\./)
  })

  it('leaves out what is beyond a limit', async () => {
    const { out, err } = await run('fit', at('two.csv'), '--below', '0.2s')
    expect([out, err]).toEqual([expect.stringMatching(/^.*: 400 values .*\n\n.*lognormal/), ''])
    expect((await run('fit', at('two.csv'), '--above', '2')).err).toContain('The study reads all of')
    expect((await run('fit', at('two.csv'), '--above', 'all')).err).toContain('--above "all": expected a duration')
  })

  it('asks for the unit that a file does not say', async () => {
    expect((await run('fit', at('bare.csv'))).err).toContain(
      'The values have no unit, and a study reads bare times as seconds',
    )
    const { out, err } = await run('fit', at('bare.csv'), '--unit', 'ms')
    expect([out, err]).toEqual([expect.stringContaining('"lognormal(1'), ''])
    expect(out).toMatch(/lognormal\([\d.]+ms/)
  })

  it('leaves out cells without a value, and refuses words', async () => {
    const { out, err } = await run('fit', at('gaps.csv'))
    expect([out, err]).toEqual([expect.stringContaining('400 values'), 'warning: 2 empty cells are ignored.\n'])
    expect(await run('fit', at('word.csv'))).toMatchObject({
      code: 1,
      err: `error: ${at('word.csv')}:402: "timeout": expected a duration in s, such as 10ms. Clear these cells or remove their rows.\n`,
    })
  })

  it('says what a study does with times below 0', async () => {
    const drift = drawn(laws.normal(2, 3), 400)
    write('drift.csv', 'drift (ms)', drift)
    const below = drift.filter((value) => value < 0).length
    const { err } = await run('fit', at('drift.csv'))
    expect(err).toContain(
      `${below} of 400 values are negative, which is invalid for a time: exclude them with --above 0`,
    )
  })

  it('takes equal values for a constant', async () => {
    expect((await run('fit', at('same.csv'))).out).toContain('fix: { service: 5ms }')
  })

  it.each([
    [['few.csv'], 'has 5 values; a fit needs at least 10.'],
    [['log.csv'], 'has several columns: name one of time, latency, code'],
    [['log.csv', 'latency', '--unit', 'parsecs'], '--unit parsecs: there is no such unit'],
    [['log.csv', 'latency', '--ends', '0,5'], '--ends 0,5: the values range from'],
    [['log.csv', 'latency', '--ends', '5'], 'Expected two numbers in the unit of the column'],
    [['log.csv', 'latency', '--chart', 'qq'], 'Expected a file that ends in .svg, .png or .pdf.'],
    [['gone.csv'], 'There is no file'],
  ])('%j is refused: %s', async ([file = '', ...others], problem) => {
    const { code, err } = await run('fit', at(file), ...others)
    expect([code, err]).toEqual([1, expect.stringContaining(problem)])
  })

  it('prints JSON, and draws a chart of the kind that its file names', async () => {
    const { out } = await run('fit', at('log.csv'), 'latency', '--json', '--chart', at('qq.svg'))
    const json = JSON.parse(out) as { laws: { name: string }[] }
    expect(json.laws[0]!.name).toBe('lognormal')
    expect(json).toMatchObject({
      verdict: 'fits',
      unit: 's',
      values: 400,
    })
    const svg = readFileSync(at('qq.svg'), 'utf8')
    expect(svg).toContain('latency (ms)')
    expect(svg).toMatch(/lognormal\([\d.]+ms, [\d.]+\) \(ms\)/)
    await run('fit', at('log.csv'), 'latency', '--chart', at('qq.png'))
    expect(readFileSync(at('qq.png')).subarray(1, 4).toString()).toBe('PNG')
  })
})
