import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { serialExecutor } from '../../../experiments/run/executor/serial.ts'
import { sweep } from '../../../experiments/run/sweep/sweep.ts'
import { parseStudy } from '../../../experiments/study/files/load-study.ts'
import mmc from '../../../models/queueing/mmc/model.ts'
import { runHere } from '../../testing/run-here.ts'

let folder: string
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'meanwhile-precision-cli-'))
  const text = `model: queueing/mmc\ntitle: Wait\nvary: { servers: [9, 10] }\nrun: { warmUp: 20, horizon: 120, replications: 4 }\nmeasure: [meanWait]\n`
  const study = await parseStudy({ name: 'wait', file: 'wait.yaml' }, text)
  await sweep(study, { out: folder, executor: serialExecutor(), command: 'test' })
})
afterAll(() => rmSync(folder, { recursive: true }))

describe('contrast', () => {
  it('prints paired differences with what the shared random numbers saved', async () => {
    const { out: text } = await runHere('contrast', folder, '--baseline', '10')
    expect(text).toMatch(/^servers +Metric +At 10 +Difference +Unit +Correlation +Variance reduction +Adjusted p$/m)
    expect(text).toMatch(/^ +9 +meanWait +[\d.]+ +[\d.]+ +± [\d.]+ +s +[\d.-]+ +[\d.]+ +[\d.e-]+$/m)
    expect(text).toContain('95 % paired-t interval')
  })

  it('writes each number with its unit on a terminal', async ({ onTestFinished }) => {
    const { isTTY } = process.stdout
    onTestFinished(() => void (process.stdout.isTTY = isTTY))
    process.stdout.isTTY = true
    expect((await runHere('contrast', folder)).out).toMatch(/^ +10 +meanWait +[\d.]+ m?s +-[\d.]+ ± [\d.]+ m?s /m)
  })

  it.each([
    [['--factor', 'load'], 'The study does not vary "load"; it varies servers.'],
    [['--baseline', '11'], '"servers" has no level 11; it has 9, 10.'],
    [['--metric', 'wait'], '--metric wait: the study has no such metric. It has: meanWait.'],
  ])('explains what it cannot compare: %j', async (words, message) => {
    expect((await runHere('contrast', folder, ...words)).err).toContain(message)
  })
})

describe('warm-up', () => {
  it('tells where the warm-up of each metric ends, and writes the data of a Welch plot', async () => {
    const file = join(folder, 'welch.csv')
    const words = [
      'warm-up',
      'queueing/mmc',
      '--horizon',
      '300',
      '--replications',
      '3',
      '--jobs',
      '1',
      '--csv-file',
      file,
    ]
    const { out: text } = await runHere(...words)
    expect(text).toMatch(/^meanWait +[\d.]+ s +[\d.]+ %/m)
    expect(text).toContain('MSER-5 on the average of 3 replications over 500 intervals to 300 s.')
    const lines = readFileSync(file, 'utf8').split('\n')
    expect(lines[0]).toBe('metric,unit,time,mean,average_5,average_20,average_100')
    expect(lines).toHaveLength(1 + Object.keys(mmc.metrics).length * 500 + 1)
  })

  it('gives no warm-up to a queue that grows', async () => {
    const words = ['--set', 'servers=6', '--horizon', '1000', '--replications', '5', '--jobs', '1']
    const { out, code } = await runHere('warm-up', 'queueing/mmc', ...words)
    expect(out).toMatch(/^meanWait +- +UNSTABLE: still growing/m)
    expect(code).toBe(2)
  })

  it('refuses a share that cannot be deleted', async () => {
    const { err } = await runHere('warm-up', 'queueing/mmc', '--longest', '80%')
    expect(err).toContain('at most 0.5')
  })
})

describe('long-run', () => {
  it('prints means with intervals from batches, and none for a quantile', async () => {
    const words = ['--set', 'servers=12', '--horizon', '2500', '--precision', '20%', '--doublings', '4']
    const { out: text } = await runHere('long-run', 'queueing/mmc', ...words)
    expect(text).toMatch(/^utilisation +6\d\.\d ± \d\.\d % +[\d.]+ s/m)
    expect(text).toMatch(/^p99Wait +- .*use replications/m)
    expect(text).toContain('interval over 32 batches')
  })

  it('estimates each level of a metric by a key, in its unit', async () => {
    const file = join(folder, 'sizes.yaml')
    const server = '{ part: station, work: "uniform(10ms, 40ms)", sizeBins: "log(10ms, 40ms, 2)" }'
    writeFileSync(file, `system:\n  clients: { part: open-clients, rate: 10/s, calls: server }\n  server: ${server}`)
    const { out } = await runHere('long-run', file, '--warm-up', '10', '--horizon', '330', '--doublings', '1')
    expect(out).toMatch(/^server\.meanTimeBySize\[0\.0283\] +3\d[\d.]* ± [\d.]+ ms/m)
  })
})

describe('extend', () => {
  it('wants results that are there', async () => {
    const { err } = await runHere('extend', 'queueing/mmc', '--by', '2', '--out', join(folder, 'none'))
    expect(err).toMatch(/Cannot read .*manifest/)
  })
})
