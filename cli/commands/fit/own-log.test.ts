import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { loadStudy } from '../../../experiments/study/files/load-study.ts'
import { overlayOfStudy } from '../../../experiments/study/measured/load-overlay.ts'
import { runHere } from '../../testing/run-here.ts'

const folder = mkdtempSync(join(tmpdir(), 'own-log-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** Ten requests a second, of 10 to 70 ms. */
function saved(name: string, line: (date: string, ms: number) => string): string {
  const dates = Array.from({ length: 100 }, (_, i) => new Date(1_767_603_600_000 + 100 * i).toISOString())
  writeFileSync(join(folder, name), dates.map((date, i) => line(date, 10 + ((37 * i) % 61))).join('\n'))
  return join(folder, name)
}

const morgan = saved('morgan.log', (date, ms) => `::1 - - [${date}] "GET / HTTP/1.1" 200 5 "-" "curl/8" ${ms}.000`)
// An unknown format: its status is gRPC's.
const own = saved('own.log', (date, ms) => `::1 [${date}] "/shop.Cart/Add" OK ${ms}`)

describe.each([
  ['a unit', morgan],
  ['a pattern', own],
])('the option for %s that a message proposes', (_, file) => {
  async function proposed(...command: string[]): Promise<string[]> {
    const { code, err } = await runHere(...command)
    expect(code).toBe(1)
    const [, option, quoted, word] = /as in (--\w+) (?:'([^']*)'|(\w+))/.exec(err)!
    return [...command, option!, (quoted ?? word)!]
  }

  it('lets fit read the log', async () => {
    expect((await runHere(...(await proposed('fit', file, 'latency')))).out).toContain('100 values from 10ms to 70ms')
  })

  it('lets calibrate read the log, and goes into a study that reads it too', async () => {
    const out = file.replace(/log$/, 'yaml')
    const quick = ['--servers', '4', '--requests', '2000', '--jobs', '1', '--no-chart', '--results', `${file}.results`]
    await runHere(...(await proposed('calibrate', '--measured', file, '--out', out, ...quick)))
    const { points } = overlayOfStudy(await loadStudy(out))
    expect(points[0]!.metrics['clients.meanLatency']!.value).toBeCloseTo(0.04, 2)
    await runHere(
      'sweep',
      out,
      '--executor',
      'serial',
      '--horizon',
      '20s',
      '--warm-up',
      '1s',
      '--replications',
      '2',
      '--out',
      `${file}.sweep`,
    )
    const chart = ['chart', `${file}.sweep`, '--format', 'svg', '--measured', file]
    const option = (await proposed('fit', file, 'latency')).slice(-2)
    expect(await runHere(...chart, ...option)).toMatchObject({ code: 0, out: expect.stringContaining('measured') })
    writeFileSync(out, readFileSync(out, 'utf8').replace(/"lognormal\(.*?\)"/, `"empirical(${file})"`))
    expect(JSON.stringify((await loadStudy(out)).model.system!.parts)).toContain('.log')
  })
})
