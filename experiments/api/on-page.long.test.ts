import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { askChromium, chromium, oneScript } from '../../.ci/other-engines.ts'
import mmc from '../../models/queueing/mmc/model.ts'
import { serialExecutor } from '../run/executor/serial.ts'
import { parseStudy } from '../study/files/load-study.ts'
import { sweep as sweepToDisk } from '../run/sweep/sweep.ts'
import type { StudyObject } from './experiment.ts'
import * as onPage from './on-page.ts'

const study = {
  title: 'Wait in a browser',
  vary: { servers: [1, 2], arrivalRate: { log: '0.2..0.8', factor: 2 } },
  run: { warmUp: 20, horizon: 200, replications: { min: 10, max: 15, until: { meanWait: '10%' } } },
  charts: [{ id: 'wait', kind: 'line', x: 'arrivalRate', xScale: 'log', y: 'meanWait', yScale: 'log', by: 'servers' }],
} satisfies Partial<StudyObject>

const folder = mkdtempSync(join(tmpdir(), 'meanwhile-page-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** What a sweep on this machine has written: runs, summary, theory, chart. */
let written: string[]

beforeAll(async () => {
  const text = stringify({ model: mmc.name, ...study })
  await sweepToDisk(await parseStudy({ name: 'study', file: 'study.yaml' }, text), {
    out: folder,
    executor: serialExecutor(),
    command: 'test',
  })
  const names = ['runs.csv', 'summary.csv', 'theory.csv', 'charts/wait.svg']
  written = names.map((name) => readFileSync(join(folder, name), 'utf8'))
}, 120_000)

describe('a sweep on a page', () => {
  it('gives the files of a sweep on disk, byte for byte', async () => {
    const results = await onPage.sweep({ model: mmc, ...study })
    const { svg } = await results.chart('wait')
    expect([results.csv('runs'), results.csv(), results.csv('theory'), svg]).toEqual(written)
  })

  it('gives them in headless Chromium too', async (test) => {
    if (chromium === undefined) return test.skip('no Chromium on the PATH')
    const entry = join(folder, 'entry.ts')
    const from = (path: string): string => JSON.stringify(join(import.meta.dirname, path))
    writeFileSync(
      entry,
      `export * from ${from('on-page.ts')}\nexport { default as mmc } from ${from('../../models/queueing/mmc/model.ts')}`,
    )
    const expression = `page.sweep({ model: page.mmc, ...${JSON.stringify(study)} }).then(async (results) =>
      [results.csv('runs'), results.csv(), results.csv('theory'), (await results.chart('wait')).svg])`
    expect(await askChromium(chromium, await oneScript(entry, 'page'), expression)).toEqual(written)
  })

  it('replicates one setting, and keeps the message of a run that fails', async () => {
    const one = await onPage.replicate(mmc, { parameters: { servers: 1, arrivalRate: 0.5 }, replications: 3 })
    expect(one.estimate('meanWait').replications).toBe(3)
    const broken = { ...mmc, build: () => expect.fail('no such till') }
    const { runs } = await onPage.replicate(broken, { replications: 1 })
    expect(runs[0]!.error).toContain('no such till')
  })

  it('says what to do about a name, and about threads', async () => {
    const named = 'which a browser cannot look up: pass the model object'
    await expect(onPage.sweep('queueing/mmc')).rejects.toThrow(`"queueing/mmc" is a name, ${named}`)
    await expect(onPage.sweep({ model: 'shop/till' })).rejects.toThrow(`"shop/till" is a name, ${named}`)
    await expect(onPage.sweep({ model: mmc }, { jobs: 2 })).rejects.toThrow('a model object runs in this thread')
  })
})
