import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Ended } from '../../testing/installed-copy.ts'
import { runHere } from '../../testing/run-here.ts'

let folder: string
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'meanwhile-best-'))
  const study = (vary: string, run = 'warmUp: 20, horizon: 220, replications: 4'): string =>
    `model: queueing/mmc\ntitle: Servers\nvary: { servers: ${vary} }\nrun: { ${run} }\nmeasure: [meanWait, throughput, utilisation]\n`
  writeFileSync(join(folder, 'servers.yaml'), study('[7, 9, 11, 12]'))
  writeFileSync(join(folder, 'one.yaml'), study('[9]'))
})
afterAll(() => rmSync(folder, { recursive: true }))

const best = (study: string, ...words: string[]): Promise<Ended> =>
  runHere('best', join(folder, study), '--out', join(folder, 'out'), '--executor', 'serial', ...words)

describe('best', () => {
  it('finds the best design point, counts runs that a sweep has saved, and says the same when it is asked again', async () => {
    await runHere('sweep', join(folder, 'servers.yaml'), '--out', join(folder, 'out'), '--executor', 'serial')
    const { out: text } = await best('servers.yaml', '--metric', 'meanWait', '--within', '50ms')
    expect(text).toMatch(/^ +12 +\d+ +[\d.]+ms +0 +best$/m)
    expect(text).toMatch(/^ +9 +10 +\d+.* +worse$/m)
    // More arrives than seven can serve.
    expect(text).toMatch(/^ +7 +10 +- +- +UNSTABLE$/m)
    expect(text).toMatch(/^Best: servers=12, .*at 95 % confidence\.$/m)
    expect(text).toMatch(/^\d+ runs, 16 of them reused\. Results: /m)
    const table = readFileSync(join(folder, 'out', 'best.csv'), 'utf8')
    expect(table).toMatch(/^point,servers,metric,unit,replications,mean,behind,standing\n\w+,7,meanWait,s,10,/)
    const { out: again } = await best('servers.yaml', '--metric', 'meanWait', '--within', '50ms')
    expect(again.slice(0, again.indexOf(' runs, '))).toBe(text.slice(0, text.indexOf(' runs, ')))
    expect(readFileSync(join(folder, 'out', 'best.csv'), 'utf8')).toBe(table)
  })

  it('gives up where it is told to, with those that are left and exit code 2', async () => {
    const { out, err, code } = await best(
      'servers.yaml',
      '--metric',
      'throughput',
      '--within',
      '0.00001',
      '--largest',
      '--at-most',
      '11',
    )
    expect(out).toMatch(/^One of these is the best, at 95 % confidence: servers=/m)
    expect(err).toContain('Not found after 11 replications')
    expect(code).toBe(2)
  })

  it.each([
    [['one.yaml', '--metric', 'meanWait', '--within', '5%'], 'has only one design point: add levels'],
    [['servers.yaml', '--metric', 'meanWeight', '--within', '5%'], 'there is no such metric. Did you mean "meanWait"?'],
    [['servers.yaml', '--metric', 'p99Wait', '--within', '5%'], 'it is not in the study\'s "measure" list.'],
    [['servers.yaml', '--metric', 'meanWait', '--within', '0'], '--within 0: expected a tolerance above 0'],
    [
      ['servers.yaml', '--metric', 'meanWait', '--within', '5 apples'],
      '--within 5 apples: expected a tolerance above 0',
    ],
    [['servers.yaml', '--metric', 'throughput', '--within', '5%'], 'add --smallest or --largest'],
    [['servers.yaml', '--metric', 'meanWait', '--within', '5%', '--at-most', '5'], '--at-most 5: expected at least 10'],
    [
      ['servers.yaml', '--metric', 'meanWait', '--within', '5%', '--shard', '1/2'],
      '--shard: each round depends on all earlier runs',
    ],
  ])('explains what it cannot do: %j', async ([study, ...words], message) => {
    expect((await best(study!, ...words)).err).toContain(message)
  })
})
