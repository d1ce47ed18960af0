import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { planOf, type RunSpec } from '../../../experiments/study/design/plan.ts'
import { singleRun } from '../../../experiments/study/files/named-model.ts'
import { loadModel } from '../../../models/framework/catalogue/registry.ts'
import { simulate } from '../../../models/framework/model/simulate.ts'
import { openTraceFile } from './trace-file.ts'
import { watchRun } from './watched-run.ts'

const folder = mkdtempSync(join(tmpdir(), 'meanwhile-trace-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

async function shortRun(): Promise<RunSpec> {
  const run = { parameters: {}, replications: 1, warmUp: '5s', horizon: '20s', seed: 'x' }
  return planOf(await singleRun('queueing/mmc', run)).specs[0]!
}

describe('a run under observation', () => {
  it('gives the very results of a run that nobody watches, and a line of its log for each event', async () => {
    const spec = await shortRun()
    const trace = join(folder, 'mmc.log')
    const { record, events } = await watchRun(spec, { trace })
    const run = { ...spec, notesCourses: true }
    expect(record).toEqual({ ...spec, ...simulate(await loadModel(spec.model), run) })
    const lines = readFileSync(trace, 'utf8').trimEnd().split('\n')
    expect([lines.length, events]).toEqual([record!.events, record!.events])
    expect(lines[0]).toMatch(/^0\.\d+ #1 arrival$/)
    expect(lines[1]).toMatch(/^0\.\d+ #2 process-1 -> resource "servers"$/)
  })

  it('writes JSON where the name of the file says so', async () => {
    const trace = join(folder, 'mmc.json')
    await watchRun(await shortRun(), { trace })
    const records = JSON.parse(readFileSync(trace, 'utf8')) as { name: string; args: object }[]
    expect(records[0]).toMatchObject({ name: 'process_name', args: { name: 'queueing/mmc' } })
    expect(records.some(({ name }) => name === 'resource "servers"')).toBe(true)
  })

  it('stops after the event asked for, in the warm-up too, and tells where it stands', async () => {
    const trace = join(folder, 'stopped.log')
    const { record, whereItStands, events } = await watchRun(await shortRun(), { trace, untilEvent: 10 })
    expect([record, events]).toEqual([undefined, 10])
    expect(whereItStands).toMatch(
      /^Stopped after event 10 at t=[\d.]+ s; \d+ pending, the next at t=[\d.]+ s\.\nLast event: [\d.]+ #10 (arrival|process-\d+.*)\nProcesses: \d+\n {2}process-\d+ +delay until t=[\d.]+ s\n/,
    )
    expect(readFileSync(trace, 'utf8').trimEnd().split('\n')).toHaveLength(10)
  })

  it('ends by itself when it has fewer events', async () => {
    const { record, whereItStands } = await watchRun(await shortRun(), { untilEvent: 1e9 })
    expect([record!.stop, whereItStands]).toEqual(['horizon', undefined])
  })
})

describe('a trace file', () => {
  it('must say its form by its extension, and must be writable', () => {
    expect(() => openTraceFile('run.txt', '')).toThrow(/run\.txt: expected a name that ends in \.json .* or \.log/)
    expect(() => openTraceFile(join(import.meta.filename, 'run.log'), '')).toThrow(/Cannot write .*run\.log/)
  })
})
