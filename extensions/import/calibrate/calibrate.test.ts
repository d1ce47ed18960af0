import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { RunRecord } from '../../../analysis/record.ts'
import { parseLaw } from '../../../engine/index.ts'
import type { RunSpec } from '../../../experiments/study/design/plan.ts'
import type { Executor } from '../../../experiments/run/executor/executor.ts'
import { failedRun } from '../../../experiments/run/executor/run-spec.ts'
import type { MeasuredLoad } from '../../../experiments/inputs/measurements/measured-load.ts'
import { calibrationDoubts } from '../../../experiments/study/calibrated.ts'
import { parseStudy } from '../../../experiments/study/files/load-study.ts'
import { calibrate, type Calibration, type CalibrationOptions } from './calibrate.ts'
import { calibratedText } from './calibrated-study.ts'
import { starterOf } from './starter.ts'

const text = `title: A shop # stays
system:
  clients:  { part: open-clients, rate: 100/s, calls: web }
  web:      { part: station, servers: 64, work: "erlang(4, 100ms)", calls: database } # a guess
  database: { part: station, servers: 20, work: exponential(3ms) }
`
const study = await parseStudy({ name: 'shop', file: 'shop.yaml' }, text)
const all = ['web.work', 'database.work', 'database.servers']

/** The mean time in an M/M/c queue, by Erlang's formulas; NaN above its capacity. */
function timeInQueue(rate: number, work: number, servers: number): number {
  const offered = rate * work
  let blocked = 1
  for (let n = 1; n <= servers; n++) blocked = (offered * blocked) / (n + offered * blocked)
  const waits = (servers * blocked) / (servers - offered * (1 - blocked))
  return offered < servers ? work + (waits * work) / (servers - offered) : NaN
}

function recordOf(spec: RunSpec): RunRecord {
  const { 'clients.rate': rate, 'database.servers': servers, 'web.work': web, 'database.work': work } = spec.parameters
  const mean = (law: unknown): number => parseLaw(String(law), Number).mean
  const latency = mean(web) + timeInQueue(Number(rate), mean(work), Number(servers))
  if (Number.isNaN(latency)) return failedRun(spec, 'Overloaded.')
  const responses = {
    'clients.meanLatency': latency,
    'database.utilisation': (Number(rate) * mean(work)) / Number(servers),
  }
  return { ...spec, responses, events: 1, stop: 'horizon', fingerprint: '' }
}

/** Answers by formula, so that the truth is exact; overloaded runs fail. */
const answering = (answer: (spec: RunSpec) => RunRecord): Pick<Executor, 'execute'> => ({
  async *execute(specs) {
    for (const spec of specs) yield answer(spec)
  },
})

const at = (rate: number, latency = 0.012 + timeInQueue(rate, 0.02, 3)): MeasuredLoad => ({
  rate,
  metrics: { meanLatency: { value: latency } },
  place: `${rate}/s`,
})
const fit = (loads: readonly MeasuredLoad[], unknowns = all, set = {}): Promise<Calibration> =>
  calibrate(study, loads, { unknowns, set, requests: 2000, executor: answering(recordOf) })
const known = { 'database.servers': '3', 'database.work': 'exponential(20ms)' }

describe('calibration', async () => {
  const found = await fit([20, 60, 90, 120, 135].map((rate) => at(rate)))

  it('finds two means and an integer from values that are seven times off, although overloaded runs fail', () => {
    const [web, work, servers] = found.estimates
    expect(web!.value).toBeCloseTo(0.012, 3)
    expect(work!.value).toBeCloseTo(0.02, 4)
    expect(servers).toMatchObject({ value: 3, low: 3, high: 3 })
    expect(found.leftOut!.meanError).toBeLessThan(0.02)
    expect([found.undetermined, found.warnings]).toEqual([[], []])
  })

  it('writes the values into the study, and keeps its shapes, comments and layout', () => {
    const values = { 'web.work': 'erlang(4, 0.012)', 'database.servers': 3, 'database.room': 50 }
    const written = calibratedText(
      text,
      study,
      { ...found, values: { 'web.work': values['web.work'] } },
      { set: {}, measured: ['a b.csv'] },
    )
    expect(written).toContain(text.replace('100ms', '12ms'))
    expect(written).toContain('\nmeasured: a b.csv\n')
    const added = calibratedText(text, study, { ...found, values }, { set: {}, measured: [] })
    expect(added).toContain('servers: 3, work: exponential(3ms), room: 50 }')
  })

  it('predicts a load without its measurement, and warns of a value that the model cannot reach', async () => {
    const { comparisons, warnings } = await fit([at(20), at(40), at(60), at(80, 0.2)], ['web.work'], known)
    expect(comparisons[3]!.predicted).toBeCloseTo(0.012 + timeInQueue(80, 0.02, 3), 3)
    expect(warnings).toEqual([expect.stringMatching(/does not fit.*At 80\/s, clients.meanLatency/)])
  })

  it('says that two times in a row cannot be told apart without queueing, and what would help', async () => {
    const { undetermined } = await fit([at(1), at(2), at(3)], all.slice(0, 2))
    expect(undetermined).toEqual([{ unknowns: all.slice(0, 2), text: expect.stringContaining('database.utilisation') }])
  })

  it('gives no upper limit for servers that are never all busy, and no headline for one load', async () => {
    const { estimates, leftOut } = await fit([at(5)], ['database.servers'], { ...known, 'web.work': '12ms' })
    expect([estimates[0]!.high, leftOut]).toEqual([null, undefined])
  })

  it('reports the error of the runs if all fail', async () => {
    const executor = answering((spec) => failedRun(spec, 'No such table.'))
    await expect(calibrate(study, [at(20)], { unknowns: all, executor })).rejects.toThrow(
      /every setting.*No such table/,
    )
  })

  it.each([
    ['web.wrok', 'Did you mean "web.work"?'],
    ['web.room', 'it is unlimited. Give a value above 0'],
    ['web.servers.cv', 'only a distribution'],
    ['clients.rate', 'this is the load'],
  ])('refuses the unknown %s', async (name, message) => {
    await expect(fit([at(20)], [name])).rejects.toThrow(message)
  })

  it.each([
    ['{ load: closed }', 'cpu', '"arrivalRate" has no effect while load is closed'],
    ['{ load: open }', 'think', '"think" has no effect while load is open'],
    ['{ preemptionCost: 1ms }', 'cpu', '"preemptionCost" has no effect'],
  ])('refuses the load, an unknown or a value without effect under %s', async (fix, unknown, message) => {
    const pool = await parseStudy({ name: 'pool', file: 'pool.yaml' }, `model: threads/thread-pool\nfix: ${fix}`)
    const options = { unknowns: [unknown], executor: answering(recordOf) }
    await expect(calibrate(pool, [at(20)], options)).rejects.toThrow(message)
  })

  it('refuses loads of both kinds, and milliseconds that were read as seconds', async () => {
    await expect(fit([at(20), { ...at(30), clients: 4 }])).rejects.toThrow('one kind of load at a time')
    await expect(fit([at(1000, 200)])).rejects.toThrow('Is the unit of the latency right?')
  })
})

const shop = `system:
  clients: { part: open-clients, rate: 100/s, calls: web }
  web: { part: station, servers: 64, work: exponential(30ms), calls: database }
  database: { part: station, servers: 3, work: exponential(20ms) }
`
const read = (written: string): ReturnType<typeof parseStudy> =>
  parseStudy({ name: 'shop', file: 'shop.yaml' }, written)

/**
 * Finds `web.work` by formula.
 * @returns with the runs that it made, and the study that it would write
 */
async function calibrated(
  written: string,
  loads = [at(20), at(135)],
  { answer = recordOf, ...options }: Partial<CalibrationOptions> & { answer?: typeof recordOf } = {},
): Promise<Calibration & { specs: RunSpec[]; text: string }> {
  const specs: RunSpec[] = []
  const executor = answering((spec) => (specs.push(spec), answer(spec)))
  const given = await read(written)
  const found = await calibrate(given, loads, { unknowns: ['web.work'], requests: 2000, executor, ...options })
  return { ...found, specs, text: calibratedText(written, given, found, { set: {}, measured: ['test.csv'] }) }
}

describe('the keys of a study in a calibration', () => {
  const wrong = shop.replace('exponential(20ms)', 'exponential(1ms)')

  it.each([
    'fix: { database.work: exponential(20ms) }',
    'derive: { database.work: exponential(20ms) }',
    'vary: { database.work: [exponential(20ms)] }',
    'vary: { demand: [20ms, 1s], load: [1, 2] }\nderive: { database.work: exponential(demand), clients.rate: 50 * load }',
  ])('include %s', async (key) => {
    const { estimates, calibrated: recorded } = await calibrated(wrong + key)
    expect([estimates[0]!.value, recorded.fit]).toEqual([expect.closeTo(0.012, 3), 'fits'])
  })

  it('derive again for each candidate and each load, and pass over candidates that cannot be derived', async () => {
    const derive = 'derive: { web.servers: 100 - 10 * database.servers, web.room: 1000 + clients.rate }'
    const set = { 'web.work': '12ms' }
    const { specs, estimates } = await calibrated(shop + derive, undefined, { unknowns: ['database.servers'], set })
    expect(estimates[0]!.value).toBe(3)
    expect(new Set(specs.map(({ parameters }) => parameters['web.servers'])).size).toBeGreaterThan(2)
    for (const { parameters: p } of specs)
      expect([p['web.servers'], p['web.room']]).toEqual([
        100 - 10 * Number(p['database.servers']),
        1000 + Number(p['clients.rate']),
      ])
  })

  it('get the value of a derived unknown in place of its expression', async () => {
    const { text: written } = await calibrated(`${shop}derive: { web.work: exponential(50ms) }`)
    expect(parseLaw(String((await read(written)).points[0]!['web.work']), Number).mean).toBeCloseTo(0.012, 3)
  })

  it('give every run the faults, the classes, the seed and, with faults, the run length', async () => {
    const classes = shop.replace('rate: 100/s', 'rate: 100/s, class: { read: 90%, write: 10% }')
    const written = `${classes}faults: [{ kind: slow, part: web, by: 2, at: 1min, for: 5s }]
run: { warmUp: 5s, horizon: 90s, seed: mine }`
    const { faults, 'clients.class': mix } = (await read(written)).points[0]!
    for (const spec of (await calibrated(written)).specs)
      expect(spec).toMatchObject({ warmUp: 5, horizon: 90, seed: 'mine', parameters: { faults, 'clients.class': mix } })
  })

  it('judge the fit with the run length and the replications of the study, and name what only sweeps use', async () => {
    const run = 'run: { warmUp: 7s, horizon: 700s, replications: 6, pairs: antithetic }'
    const { specs, notes } = await calibrated(shop + run)
    expect(specs.filter(({ warmUp, horizon }) => warmUp === 7 && horizon === 700)).toHaveLength(2 * 6)
    expect(notes).toEqual([expect.stringContaining('run.pairs')])
  })

  it('do not multiply the measured rate by the pace of the clients', async () => {
    const { specs } = await calibrated(shop.replace('rate: 100/s', 'rate: 10/s, pace: 2'))
    expect(new Set(specs.map(({ parameters }) => parameters['clients.pace']))).toEqual(new Set([1]))
  })
})

describe('the verdict of a calibration', () => {
  const flagged =
    (kind: 'short' | 'unstable' | 'censored', until = Infinity) =>
    (spec: RunSpec): RunRecord => {
      const record = recordOf(spec)
      // What is equal in all runs is never flagged as short.
      const latency = record.responses['clients.meanLatency']! * (1 + 1e-4 * spec.replication)
      const remarks = spec.horizon < until ? [{ kind, subject: 'database', text: '' }] : []
      return { ...record, responses: { 'clients.meanLatency': latency }, remarks }
    }

  it.each(['short', 'unstable', 'censored'] as const)('is undecided if the runs are %s', async (kind) => {
    const { calibrated: recorded, warnings } = await calibrated(shop, undefined, { answer: flagged(kind) })
    expect([recorded.fit, warnings]).toEqual(['undecided', [expect.stringContaining('It is undecided whether')]])
  })

  it('is decided by longer runs than those of the study, if these are too short', async () => {
    const found = await calibrated(`${shop}run: { warmUp: 1s, horizon: 5s }`, undefined, {
      answer: flagged('short', 20),
    })
    expect(found.calibrated.fit).toBe('fits')
  })

  it('is that a model without failures does not fit a system in which a tenth of the requests fail', async () => {
    const loads = [at(20), { ...at(135), metrics: { ...at(135).metrics, success: { value: 0.9 } } }]
    const answer = (spec: RunSpec): RunRecord => {
      const record = recordOf(spec)
      return { ...record, looks: 10_000, responses: { ...record.responses, 'clients.success': 1 } }
    }
    expect((await calibrated(shop, loads, { answer })).calibrated.fit).toBe('does not fit')
  })
})

describe('the key that a calibration writes', () => {
  it('has the range, and where latency never rose, the utilisations', async () => {
    const { text: written, calibrated: recorded } = await calibrated(shop, [at(20), at(60)])
    expect(recorded).toMatchObject({ load: 'clients.rate', range: ['20/s', '60/s'], fit: 'fits', showsCapacity: false })
    expect(recorded.utilisation).toMatchObject({ database: '40%' })
    const again = await read(written)
    expect(again.content.calibrated).toEqual(recorded)
    expect(again.points.flatMap((point) => calibrationDoubts(again, point))).toEqual([])
  })

  it('replaces that of an earlier calibration', async () => {
    const { text: written } = await calibrated((await calibrated(shop, [at(20), at(60)])).text)
    expect((await read(written)).content.calibrated).toMatchObject({ range: ['20/s', '135/s'], showsCapacity: true })
  })

  it("gives measured rates as numbers of clients, by Little's law, if the study has closed-loop clients", async () => {
    const closed = shop.replace('open-clients, rate: 100/s', 'closed-clients, think: 1s')
    // 20/s x (1 s + 32 ms) and 135/s x (1 s + 86 ms).
    expect((await calibrated(closed)).calibrated).toMatchObject({
      load: 'clients.number',
      range: [21, 147],
      think: '1s',
    })
  })
})

describe('a calibration with a folder', () => {
  it('resumes where it was stopped, gives the same values, and makes no run when it is repeated', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'calibrate-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const stopper = new AbortController()
    let made = 0
    const answer = (spec: RunSpec): RunRecord => (++made === 30 && stopper.abort(), recordOf(spec))
    await expect(calibrated(shop, undefined, { folder, answer, signal: stopper.signal })).rejects.toThrow('aborted')
    const resumed = await calibrated(shop, undefined, { folder })
    const repeated = await calibrated(shop, undefined, { folder })
    expect([resumed.reused, repeated.specs.length]).toEqual([made, 0])
    expect([resumed.estimates, repeated.estimates]).toEqual(Array(2).fill((await calibrated(shop)).estimates))
  })
})

describe('the calibration of an LLM server', () => {
  it('takes a measured time to first token for that of the only server', async () => {
    const system = 'system: { clients: { part: open-clients, calls: llm }, llm: { part: llm-server } }'
    const server = await parseStudy({ name: 'server', file: 'server.yaml' }, `title: A server\n${system}`)
    const executor = answering((spec) => {
      const responses = { 'llm.meanFirstToken': 2.5 * Number(spec.parameters['llm.stepTime']) }
      return { ...spec, responses, events: 1, stop: 'horizon', fingerprint: '' }
    })
    const loads = [{ rate: 5, metrics: { meanFirstToken: { value: 0.1 } }, place: '5/s' }]
    const { estimates } = await calibrate(server, loads, { unknowns: ['llm.stepTime'], requests: 2000, executor })
    expect(estimates[0]!.value).toBeCloseTo(0.04, 3)
  })
})

describe('the study for measurements without one', () => {
  it('has the highest measured rate, and searches for the servers only if they are not given', () => {
    const loads = [at(20), at(120)]
    expect(starterOf(loads, undefined).unknowns).toEqual(['web.work', 'web.servers'])
    expect(starterOf(loads, 8)).toMatchObject({
      unknowns: ['web.work'],
      text: expect.stringMatching(/rate: 120\/s.*servers: 8/s),
    })
  })
})
