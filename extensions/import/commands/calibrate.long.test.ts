import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { runHere } from '../../../cli/testing/run-here.ts'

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
    const out = join(folder, 'shop.yaml')
    const chart = join(folder, 'chart')
    const options = ['--servers', '1', '--requests', '16000', '--json', '--jobs', '1', '--out', out, '--results', chart]
    const ended = await runHere('calibrate', '--measured', table, ...options)
    expect(ended.err).toContain(`meanwhile plan ${out} --load 2x --until 'clients.p99Latency <= 180ms'`)
    const [work] = (JSON.parse(ended.out) as { estimates: { value: number }[] }).estimates
    // The study's service times are lognormal, and resemble exponential ones only so far.
    expect(Math.abs(work!.value / 0.01 - 1)).toBeLessThan(0.1)
    expect(readFileSync(out, 'utf8')).toMatch(/rate: 70\/s.*\nmeasured: test.csv\n/s)
    expect(readFileSync(join(chart, 'charts', 'calibration.svg'), 'utf8')).toContain('measured')
  })

  it('proposes no plan from latencies that never rose, and a sweep beyond them says so first', async () => {
    // Sixteen workers share a lock that allows 250/s, which these loads do not reveal.
    const flat = file(
      'flat.csv',
      'rate,mean (ms),p50 (ms),p99 (ms)\n35,44.5,41.7,95.9\n70,44.8,42.1,95.1\n105,45.9,43.1,98.6\n140,47.2,44.4,100\n',
    )
    const out = join(folder, 'flat.yaml')
    const options = [
      '--servers',
      '16',
      '--requests',
      '8000',
      '--jobs',
      '1',
      '--out',
      out,
      '--results',
      join(folder, 'flat'),
    ]
    const ended = await runHere('calibrate', '--measured', flat, ...options)
    expect(ended).toMatchObject({ code: 0, out: expect.stringMatching(/^The model fits.*\n.*show no capacity/) })
    expect(ended.err).not.toContain('meanwhile plan')

    const doubled = file(
      'doubled.yaml',
      readFileSync(out, 'utf8').replace(/^vary: .*/m, 'vary: { clients.rate: [140, 280] }'),
    )
    const results = join(folder, 'doubled')
    const beyond = /The load is above the range.*from 35\/s to 140\/s.*show no capacity/s
    const first = expect.stringMatching(new RegExp(`^warning: ${beyond.source}`, 's'))
    expect((await runHere('sweep', doubled, '--jobs', '1', '--out', results)).err).toEqual(first)
    expect((await runHere('describe', out, '--set', 'clients.rate=280/s')).err).toEqual(first)
    expect((await runHere('lint', doubled)).out).toMatch(beyond)
    for (const name of ['manifest.json', 'charts/calibration.txt'])
      expect(readFileSync(join(results, name), 'utf8')).toMatch(beyond)
  })

  it('fits Erlang C with the work that the study derives', async () => {
    const study = file(
      'derived.yaml',
      `system:
  clients: { part: open-clients, rate: 20/s, calls: web }
  web: { part: station, servers: 8, work: exponential(10ms) }
derive: { web.work: exponential(100ms) }
run: { warmUp: 20s, horizon: 200s }`,
    )
    // M/M/4 with 100 ms of work. At 36/s the runs of the study are too short, so longer ones have to decide.
    const measured = file('derived.csv', 'rate,mean (ms)\n10,100.7\n20,108.7\n30,150.9\n36,296.9\n')
    const options = [
      '--unknown',
      'web.servers',
      '--requests',
      '8000',
      '--json',
      '--jobs',
      '1',
      '--results',
      join(folder, 'derived'),
    ]
    const { code, out } = await runHere('calibrate', study, '--measured', measured, ...options)
    expect([code, JSON.parse(out)]).toMatchObject([0, { calibrated: { fit: 'fits' }, values: { 'web.servers': '4' } }])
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
    expect(ended).toMatchObject({ code: 1, err: expect.stringContaining('which Meanwhile has not written') })
  })
})
