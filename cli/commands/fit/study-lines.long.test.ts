import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parse } from 'yaml'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type Law, laws, Simulation } from '../../../engine/index.ts'
import { sweep } from '../../../experiments/api/index.ts'
import { runHere as run } from '../../testing/run-here.ts'

let folder = ''
beforeAll(() => (folder = mkdtempSync(join(tmpdir(), 'meanwhile-fit-lines-'))))
afterAll(() => rmSync(folder, { recursive: true }))

const count = 300
const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length

function drawn(law: Law): number[] {
  const stream = new Simulation({ seed: 'lines' }).stream(`${law}`)
  return Array.from({ length: count }, () => Number(law.sample(stream).toFixed(3)))
}

/** What the line that `fit` prints for a table sets. */
async function fixedBy(name: string, rows: readonly unknown[], ...words: string[]): Promise<Record<string, unknown>> {
  const file = join(folder, name)
  writeFileSync(file, rows.join('\n'))
  const { out, err } = await run('fit', file, ...words)
  const [, line] = /^ {2}(fix: .*)$/m.exec(out) ?? [undefined, err]
  return (parse(line!) as { fix: Record<string, unknown> }).fix
}

/** Two kinds of values, of which no law is. */
const twoKinds = [...drawn(laws.uniform(5, 10)), ...drawn(laws.uniform(300, 400))]

describe('a study with the line that fit prints', () => {
  it.each<[string, string, readonly number[], (value: number) => unknown, number, ...string[]]>([
    ['a law in ms', 'latency (ms)', drawn(laws.lognormal(12, 0.6)), String, 1e-3],
    ['a law of bare numbers', 'latency', drawn(laws.exponential(12)), String, 1],
    ['a law in a unit that is given', 'latency', drawn(laws.erlang(4, 12)), String, 1e-6, '--unit', 'us'],
    ['a law in minutes', 'latency (minutes)', drawn(laws.uniform(2, 5)), String, 60],
    ['a normal law', 'latencyMs', drawn(laws.normal(80, 4)), String, 1e-3],
    ['cells with units', 'latency', drawn(laws.weibull(2, 30)), (value) => `${value}ms`, 1e-3],
    ['equal values', 'latency_us', drawn(laws.deterministic(7)), String, 1e-6],
    ['no law', 'latency_ms', twoKinds, String, 1e-3],
    ['no law, in a unit that is given', 'latency', twoKinds, String, 1e-3, '--unit', 'ms'],
    ['no law, of whole numbers', 'latency', twoKinds.map(Math.round), String, 1],
  ])('has the mean of the data: %s', async (title, head, values, cell, unit, ...words) => {
    const file = `${title.replaceAll(/\W+/g, '-')}.jtl`
    const rows = [`n,${head}`, ...values.map((value, i) => `${i},${cell(value)}`), `${count},N/A`]
    const fix = await fixedBy(file, rows, head, ...words)
    const expected = mean(values) * unit
    const window = 40_000 * expected
    const results = await sweep({
      model: 'queueing/mg1',
      fix: { ...fix, arrivalRate: 0.25 / expected },
      run: { warmUp: 0, horizon: window, replications: 3 },
      measure: ['meanWait', 'meanTimeInSystem'],
    })
    const served = results.estimate('meanTimeInSystem').estimate - results.estimate('meanWait').estimate
    // 30 000 customers, whose times vary by at most 1.2 times their mean: five standard errors, and the parameters of the law.
    expect(served / expected).toBeGreaterThan(0.95)
    expect(served / expected).toBeLessThan(1.05)
  })

  const gaps = drawn(laws.exponential(200))
  const bursts = gaps.map((gap, i) => (i % 60 < 40 ? gap / 50 : 3 * gap))
  it.each<[string, readonly number[], (milliseconds: number) => unknown, ...string[]]>([
    ['dates', gaps, (time) => new Date(time).toISOString()],
    ['bursts at dates', bursts, (time) => new Date(time).toISOString()],
    ['bursts in ms since 1970', bursts, Math.round],
    ['bursts in a unit that is given', bursts, (time) => time - 1.7e12, '--unit', 'ms'],
    ['equal gaps', gaps.map(() => 250), (time) => new Date(time).toISOString()],
  ])('has as many arrivals as the data: %s', async (title, between, cell, ...words) => {
    let now = 1.7e12
    const times = between.map((gap) => (now += gap))
    // As a log has them that is written when requests end.
    const rows = ['time', ...times.with(7, times[8]!).with(8, times[7]!).map(cell)]
    const fix = await fixedBy(`${title.replaceAll(/\W+/g, '-')}.log`, rows, '--interarrival', ...words)
    const span = (times.at(-1)! - times[0]!) / 1000
    const results = await sweep({
      model: 'queueing/mmc',
      fix: { ...fix, serviceRate: 1e4, servers: 1 },
      run: { warmUp: 0, horizon: span, replications: 20 },
      measure: ['throughput'],
    })
    // Poisson counts of 20 runs: four standard errors.
    const error = (results.estimate('throughput').estimate * span) / count - 1
    expect(Math.abs(error)).toBeLessThan(4 / Math.sqrt(20 * count))
  })
})
