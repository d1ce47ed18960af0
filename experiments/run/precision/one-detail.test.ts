import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { readRecords } from '../../../analysis/csv/files/read-tables.ts'
import { readManifest } from '../../../analysis/manifest.ts'
import { loadWholeStudy, parseStudy } from '../../study/files/load-study.ts'
import type { Study } from '../../study/study.ts'
import { runSpec } from '../executor/run-spec.ts'
import { serialExecutor } from '../executor/serial.ts'
import { runsOfRows } from '../store/recorded-runs.ts'
import { sweepVariants } from '../sweep/sweep-variants.ts'
import { mergeParts, sweep, type SweepOptions, type SweepResult } from '../sweep/sweep.ts'
import { extendedStudy } from './files/extend.ts'

/** Only at the higher rate do small requests meet the large ones. */
const text = (level: string): string => `
system:
  clients: { part: open-clients, rate: 1/s, size: 'trace(200B, 200B, 200kB)', calls: server }
  server: { part: station, servers: 8, work: 1ms }
network: { latency: 0.1ms, upload: 10Mbps, level: ${level} }
vary: { clients.rate: [0.02/s, 10/s] }
run: { warmUp: 0s, horizon: 20s, replications: 3 }
measure: [clients.throughput, network.bytesSent, network.maxAccessUtilisation]
`

const root = mkdtempSync(join(tmpdir(), 'meanwhile-detail-'))
const read = (level: string): Promise<Study> => parseStudy({ name: 'mixed', file: 'mixed.yaml' }, text(level))
const go = (study: Study, folder: string, more: Partial<SweepOptions> = {}): Promise<SweepResult> =>
  sweep(study, { out: join(root, folder), executor: serialExecutor(), command: 'test', ...more })
const runsIn = (folder: string): string => readFileSync(join(root, folder, 'runs.csv'), 'utf8')

let study: Study
let whole: SweepResult
let executed = 0
const notices: string[] = []

beforeAll(async () => {
  study = await read('auto')
  whole = await go(study, 'whole', {
    notice: (line) => notices.push(line),
    onProgress: ({ done }) => void (executed = done),
  })
})

afterAll(() => rmSync(root, { recursive: true, force: true }))

it('gives all design points the level that one of them needs', async () => {
  const estimates = ({ summary }: SweepResult) => summary.map(({ estimate }) => estimate)
  expect(estimates(whole)).toEqual(estimates(await go(await read('packets'), 'stated')))
  expect(whole.summary.flatMap(({ flags }) => flags)).not.toContain('COARSE')
})

it('repeats only the runs that were too coarse, and counts only those that it keeps', () => {
  expect([executed, whole.total]).toEqual([6 + 3, 6])
})

it('has the level and its reason in the manifest, and in one line', () => {
  const { value, reason } = readManifest(join(root, 'whole')).study.detail!['network.level']!
  expect(value).toBe('packets')
  expect(notices).toEqual([`Using network.level=packets. ${reason}`])
})

it('gives the same runs after an interruption', async () => {
  const stop = new AbortController()
  const onProgress: SweepOptions['onProgress'] = ({ done }) => void (done === 7 && stop.abort())
  expect((await go(study, 'stopped', { signal: stop.signal, onProgress })).complete).toBe(false)
  // Three runs have chosen the level by themselves, and one was repeated before the stop.
  expect((await go(study, 'stopped')).reused).toBe(3 + 1)
  expect(runsIn('stopped')).toBe(runsIn('whole'))
})

it('gives the same runs in shards', async () => {
  for (const index of [1, 2, 1]) await go(study, 'shards', { shard: { index, count: 2 } })
  expect((await mergeParts(study, { out: join(root, 'shards'), command: 'test' })).complete).toBe(true)
  expect(runsIn('shards')).toBe(runsIn('whole'))
})

it('repeats each run from its row', () => {
  const manifest = readManifest(join(root, 'whole'))
  const file = join(root, 'whole', 'runs.csv')
  const rows = readRecords(file, manifest.study)
  const repeated = runsOfRows(study.model, manifest, rows, file).map((spec) => runSpec(study.model, spec))
  const identity = ({ id, fingerprint }: { id: string; fingerprint: string }) => [id, fingerprint]
  expect(repeated.map(identity)).toEqual(rows.map(identity))
})

it('keeps its runs when it is extended', async () => {
  await go(study, 'extended')
  expect((await go(extendedStudy(study, join(root, 'extended'), 1), 'extended')).reused).toBe(6)
})

it('has no closed form for the calls that only the finer level loses', async () => {
  const burst = text('auto')
    .replace(
      /rate: 1\/s, size: '.*'/,
      "rate: 'steps(5/s, 3000/s at 2s, 5/s at 2.2s)', size: 'empirical(1400B 99%, 200kB 1%)'",
    )
    .replace(/vary: .*/, '')
    .replace(/measure: .*/, 'measure: [network.lostCalls]')
  const { summary } = await go(await parseStudy({ name: 'burst', file: 'burst.yaml' }, burst), 'burst')
  const lost = summary.filter(({ metric }) => metric === 'network.lostCalls')
  expect(lost.map(({ estimate }) => estimate > 0)).toEqual([true])
})

describe('variants', () => {
  const variants = 'variants: { rare: { fix: { clients.rate: 0.02/s } }, busy: { fix: { clients.rate: 10/s } } }'

  async function goEach(folder: string, more: Partial<SweepOptions> = {}): Promise<SweepResult> {
    const file = join(root, 'variants.yaml')
    writeFileSync(file, text('auto').replace(/vary: .*/, variants))
    const common = { out: join(root, folder), executor: serialExecutor(), command: 'test', ...more }
    return sweepVariants(await loadWholeStudy(file), {
      ...common,
      sweepVariant: (variant, where) => sweep(variant.study, { ...common, ...where }),
    })
  }

  it('have one level too, and a second sweep repeats no run', async () => {
    const { description, summary } = await goEach('variants')
    expect(description.variants!.map((one) => one.study.detail?.['network.level']?.value)).toEqual([
      'packets',
      'packets',
    ])
    expect(summary.map(({ estimate }) => estimate)).toEqual(whole.summary.map(({ estimate }) => estimate))
    const again = await goEach('variants')
    expect([again.reused, again.keptPrevious]).toEqual([again.total, false])
  })

  it('give the same runs in shards', async () => {
    for (const index of [1, 2, 1]) await goEach('variant-shards', { shard: { index, count: 2 } })
    expect((await goEach('variant-shards', { merging: true })).complete).toBe(true)
    await goEach('variants')
    expect(runsIn('variant-shards')).toBe(runsIn('variants'))
  })
})
