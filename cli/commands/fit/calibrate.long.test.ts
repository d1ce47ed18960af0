import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { runHere } from '../../testing/run-here.ts'

const folder = mkdtempSync(join(tmpdir(), 'calibrate-'))
afterAll(() => rmSync(folder, { recursive: true }))

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

// M/M/1 with a service time of 10 ms: the mean is 1 / (100 - rate), and the 99th percentile ln(100) times that.
const table = file('test.csv', 'rate,mean (ms),p99 (ms)\n20,12.5,57.6\n50,20,92.1\n70,33.3,153.5\n')

describe('meanwhile calibrate', () => {
  it('makes a study from measurements alone, charts them, and says how to plan with it', async () => {
    const [out, chart] = [join(folder, 'shop.yaml'), join(folder, 'chart')]
    const options = ['--servers', '1', '--requests', '16000', '--json', '--jobs', '1', '--out', out, '--chart', chart]
    const ended = await runHere('calibrate', '--measured', table, ...options)
    expect(ended.err).toContain(`meanwhile plan ${out} --load 2x --until 'clients.p99Latency <= 180ms'`)
    const [work] = (JSON.parse(ended.out) as { estimates: { value: number }[] }).estimates
    // The study's service times are lognormal, and resemble exponential ones only so far.
    expect(Math.abs(work!.value / 0.01 - 1)).toBeLessThan(0.1)
    expect(readFileSync(out, 'utf8')).toMatch(/rate: 70\/s.*\nmeasured: test.csv\n/s)
    expect(readFileSync(join(chart, 'charts', 'calibration.svg'), 'utf8')).toContain('measured')
  })

  it('gives the configuration for a log without request times', async () => {
    const line = (second: number): string =>
      `10.0.0.1 - - [12/Mar/2026:10:00:${second} +0000] "GET / HTTP/1.1" 200 612 "-" "curl"\n`
    const log = file('access.log', Array.from({ length: 40 }, (_, i) => line(10 + i)).join(''))
    expect(await runHere('calibrate', '--measured', log)).toMatchObject({
      code: 1,
      err: expect.stringMatching(/log_format.*\$request_time/),
    })
  })

  it('never replaces a study with the one that it makes', async () => {
    const ended = await runHere('calibrate', '--measured', table, '--out', file('mine.yaml', 'title: Mine\n'))
    expect(ended).toMatchObject({ code: 1, err: expect.stringContaining('already exists') })
  })
})
