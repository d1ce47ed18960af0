import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { serialExecutor } from '../executor/serial.ts'
import { extendedStudy } from '../precision/files/extend.ts'
import { reproduce } from '../../checks/reproduce/reproduce.ts'
import { parseStudy } from '../../study/files/load-study.ts'
import type { Study } from '../../study/study.ts'
import { mergeParts, sweep, type SweepOptions } from '../sweep/sweep.ts'
import { findRun } from './find-run.ts'
import { idRuleOf } from './id-rule.ts'
import { withStoredIds } from './stored-ids.ts'
import { wantedRuns } from '../precision/files/wanted-runs.ts'
import { explainPlan } from './why.ts'

let folder: string
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'meanwhile-ids-'))))
afterEach(() => rmSync(folder, { recursive: true }))
const at = (name: string): string => join(folder, name)

let versions = 0
/** The study of a ferry, whose model has these parameters more, or metrics, than at first. */
async function ferry(more: { parameters?: string; added?: string; metrics?: string } = {}): Promise<Study> {
  const file = `ferry-${versions++}.mjs`
  const { parameters = '', added = '{}', metrics = '' } = more
  writeFileSync(
    at(file),
    `import { count, defineModel, rate } from 'meanwhile/models'
export default defineModel({
  name: 'river/ferry', title: 'A ferry', source: 'The ferryman',
  parameters: { cars: rate(2, 'Cars that come.'), decks: count(1, 'decks', 'Decks.'), ${parameters} },
  added: ${added},
  metrics: { carried: { unit: 'cars', doc: 'Cars on board.' }, ${metrics} },
  run: { warmUp: 0, horizon: 20, replications: 4 },
  build(sim, p) {
    const gap = sim.stream('gap')
    let carried = 0
    function* cars() {
      for (;;) {
        yield* sim.delay(gap.exponential(1 / p.cars))
        carried += p.decks + (p.toll ?? 0)
      }
    }
    sim.spawn(cars())
    return () => ({ carried${metrics && ', turned: 0'} })
  },
})`,
  )
  return await parseStudy(
    { name: 'ferry', file: at('ferry.yaml') },
    `model: ./${file}\ntitle: Ferry\nvary: { decks: [1, 2] }\nmeasure: [carried]\n`,
  )
}

const toll = (value: number): string => `toll: count(${value}, 'coins', 'Toll.', { min: 0 })`

const run = (study: Study, out: string, options: Partial<SweepOptions> = {}) =>
  sweep(study, { out: at(out), executor: serialExecutor(), command: 'test', sameCode: true, ...options })

const ids = (out: string): string[] =>
  readFileSync(join(at(out), 'runs.csv'), 'utf8')
    .split('\n')
    .map((row) => `${row.split(',')[0]} ${row.split(',')[3]}`)

/** Leaves what a killed sweep leaves after five runs. */
function kill(out: string): void {
  const journal = join(at(out), 'journal.ndjson')
  const lines = readFileSync(journal, 'utf8').split('\n')
  for (const name of ['runs.csv', 'summary.csv', 'manifest.json']) rmSync(join(at(out), name))
  writeFileSync(journal, lines.slice(0, 7).join('\n') + '\n')
}

describe('results from before a model gained a parameter', () => {
  it('keep the ids of their runs and points when a sweep that was killed goes on', async () => {
    await run(await ferry(), 'out')
    const before = ids('out')
    kill('out')
    const { reused } = await run(await ferry({ parameters: toll(0) }), 'out')
    expect([reused, ids('out')]).toEqual([5, before])
  })

  it('are merged, alone or with a part that was done since', async () => {
    const old = await ferry()
    await run(old, 'whole')
    for (const index of [1, 2]) await run(old, `old-${index}`, { shard: { index, count: 2 } })
    const now = await ferry({ parameters: toll(0) })
    await run(now, 'now')
    const merge = (out: string, ...parts: string[]) =>
      mergeParts(now, { out: at(out), reuse: parts.map(at), command: 'test' })
    expect(await merge('all', 'old-1', 'old-2')).toMatchObject({ complete: true, missing: 0 })
    expect(ids('all')).toEqual(ids('whole'))
    // The newer one calls its runs otherwise; that they are the same, and by other code, is seen all the same.
    await expect(merge('mixed', 'old-1', 'now')).rejects.toThrow('produced by 2 versions of the code')
    expect(await merge('newer', 'now', 'old-1')).toMatchObject({ complete: true, missing: 0 })
    expect(ids('newer')).toEqual(ids('whole'))
  })

  it('are extended', async () => {
    await run(await ferry(), 'out')
    const before = ids('out')
    const study = await extendedStudy(await ferry({ parameters: toll(0) }), at('out'), 1, true)
    expect(await run(study, 'out')).toMatchObject({ total: 10, reused: 8 })
    expect(ids('out')).toEqual(expect.arrayContaining(before))
  })

  it('are reproduced, found by id and explained, though the model comes from elsewhere', async () => {
    await run(await ferry(), 'out')
    const [, row] = ids('out')
    const id = row!.split(' ')[0]!
    rmSync(at('out/inputs'), { recursive: true })
    const study = await ferry({ parameters: toll(0) })
    const options = { sample: { share: 1 }, salt: '', executor: serialExecutor() }
    expect(await reproduce(at('out'), options)).toMatchObject({ reproduced: true, equal: 8 })
    expect((await findRun(id, [at('out')])).spec).toMatchObject({ id, parameters: { cars: 2, decks: 1, toll: 0 } })
    rmSync(at('out/runs.csv'))
    expect(await reproduce(at('out'), options)).toMatchObject({ reproduced: true, rows: false })
    const wanted = withStoredIds(study, at('out'))
    const { saved, reasons } = explainPlan(wantedRuns(wanted, at('out')), at('out'), idRuleOf(wanted))
    expect([saved, reasons]).toEqual([0, [{ text: expect.stringMatching(/^the code has changed/) as string, runs: 8 }]])
  })

  it('are other runs than those at another value, and than those of a default that comes later', async () => {
    await run(await ferry(), 'out')
    const before = ids('out').slice(1, -1)
    await run(await ferry({ parameters: toll(0) }), 'out')
    expect(ids('out').slice(1, -1)).toEqual(before)
    const { reused } = await run(await ferry({ parameters: toll(3) }), 'out')
    expect(reused).toBe(0)
    expect(ids('out').filter((id) => before.includes(id))).toEqual([])
    expect(await run(await ferry({ parameters: toll(0) }), 'out')).toMatchObject({ reused: 8 })
    expect(ids('out').slice(1, -1)).toEqual(before)
  })

  it('share their ids with results in other folders where the model says what it has gained', async () => {
    await run(await ferry(), 'old')
    await run(await ferry({ parameters: toll(0), added: '{ toll: 0 }' }), 'new')
    expect(ids('new')).toEqual(ids('old'))
    await run(await ferry({ parameters: toll(3), added: '{ toll: 0 }' }), 'newer')
    expect(ids('newer').filter((id) => ids('old').slice(1, -1).includes(id))).toEqual([])
  })

  it('are kept when the model has a metric more, unless the study measures it', async () => {
    await run(await ferry(), 'out')
    const study = await ferry({ metrics: "turned: { unit: 'cars', doc: 'Cars turned away.' }" })
    expect(await run(study, 'out')).toMatchObject({ reused: 8 })
    const { metrics } = study.description
    const all = { ...study.description, metrics: [...metrics, { ...metrics[0]!, name: 'turned' }] }
    const told: string[] = []
    await run({ ...study, description: all }, 'out', { notice: (text) => told.push(text) })
    expect(told.join()).toContain('produced before the model had turned')
  })
})

describe('results from before a part gained an option', () => {
  const system = async (more: string, given = ''): Promise<Study> => {
    const file = `gate-${versions++}.mjs`
    writeFileSync(
      at(file),
      `import { count } from 'meanwhile/models'
import { definePart } from 'meanwhile/parts'
export default definePart({
  name: 'gate', title: 'Lets jobs pass.', calls: 'nobody',
  parameters: { width: count(1, 'lanes', 'Lanes.'), ${more} },
  metrics: { passed: { unit: 'jobs', doc: 'Jobs that passed.' } },
  make(sim, { name }) {
    const passed = sim.counter(name)
    return { name, inside: 0, seen: { get passed() { return passed.count } },
      *call() { passed.increment(); yield* sim.delay(0.1); return { ok: true } } }
  },
})`,
    )
    const gate = `{ part: ./${file}, width: 2 ${given} }`
    return await parseStudy(
      { name: 'gates', file: at('gates.yaml') },
      `title: Gates\nsystem: { clients: { part: open-clients, rate: 5/s, calls: gate }, gate: ${gate} }
run: { warmUp: 0s, horizon: 10s, replications: 4 }\nmeasure: [gate.passed]\n`,
    )
  }
  const slope = "slope: count(1, 'degrees', 'Slope.')"

  it('keep their ids where the study does not set it', async () => {
    await run(await system(''), 'out')
    const before = ids('out')
    kill('out')
    expect(await run(await system(slope), 'out')).toMatchObject({ total: 4 })
    expect(ids('out')).toEqual(before)
    await run(await system(slope, ', slope: 7'), 'out')
    expect(ids('out').filter((id) => before.slice(1, -1).includes(id))).toEqual([])
  })
})
