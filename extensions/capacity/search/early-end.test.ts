import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { RunRecord } from '../../../analysis/record.ts'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import type { Executor } from '../../../experiments/run/executor/executor.ts'
import { runSpec } from '../../../experiments/run/executor/run-spec.ts'
import { idRuleOf } from '../../../experiments/run/store/id-rule.ts'
import { Journal } from '../../../experiments/run/store/journal.ts'
import { savedRuns } from '../../../experiments/run/store/saved-runs.ts'
import { memoryStore, type RunStore, runStudy } from '../../../experiments/run/sweep/run-study.ts'
import { loadStudy } from '../../../experiments/study/files/load-study.ts'
import { settingOfStudy } from '../../../experiments/study/setting.ts'
import { runSteps } from './find-cheapest.ts'
import { queueBoundsOf } from './forecast.ts'
import { criterionOf } from './question.ts'
import { SequentialTest, type Steps } from './sequential-test.ts'

/** By default 100/s arrive at a station that handles 200/s, and 600/s in all of the measured time. */
const surge = {
  clients: 'rate: 100/s, calls: web',
  web: 'servers: 2, work: exponential(10ms)',
  others: [] as string[],
  faults: '{ kind: load, part: clients, by: 6, at: 5s, for: 100s }',
  until: 'clients.meanLatency <= 100ms',
}

/** Runs that cannot be cut short are made once for all tests. */
const wholeRuns = new Map<string, RunRecord>()

async function setUp(changes: Partial<typeof surge> = {}) {
  const { clients, web, others, faults, until } = { ...surge, ...changes }
  const parts = [`clients: { part: open-clients, ${clients} }`, `web: { part: station, ${web} }`, ...others]
  using folder = scratchFolder('early-end')
  const file = join(folder.path, 'surge.yaml')
  writeFileSync(
    file,
    `system: { ${parts.join(', ')} }\nfaults: [${faults}]\nrun: { warmUp: 5s, horizon: 105s, replications: 1 }`,
  )
  const study = await loadStudy(file)
  const setting = settingOfStudy(study, { parameters: {} })
  const criterion = criterionOf(setting, { until })
  const made: RunRecord[] = []
  const executor: Executor = {
    async *execute(specs) {
      for (const spec of specs) {
        const key = JSON.stringify([parts, faults, spec])
        const record = wholeRuns.get(key) ?? runSpec(study.model, spec)
        if (spec.queueBounds === undefined) wholeRuns.set(key, record)
        made.push(record)
        yield record
      }
    },
  }
  async function tested(
    steps: (test: SequentialTest) => Steps,
    store: RunStore = memoryStore(),
  ): Promise<SequentialTest> {
    const test = new SequentialTest(criterion, setting.values)
    await runSteps(criterion, [steps(test)], { executor, store })
    return test
  }
  const bounds = queueBoundsOf(study.model, setting.values, criterion.objective, setting.description)
  const { overload } = new SequentialTest(criterion, setting.values)
  return { study, executor, made, tested, bounds, overload }
}

const load = (by: number, lasts: string): string => `{ kind: load, part: clients, by: ${by}, at: 5s, for: ${lasts} }`

describe('an overload that ends', () => {
  it('is predicted if it covers the measured time, and one run confirms it', async () => {
    const { overload, tested, made } = await setUp()
    expect(overload).toEqual({ loads: { web: 3 }, isCertain: false })
    expect([(await tested((test) => test.decide())).verdict, made.length]).toEqual(['overloaded', 1])
  })

  it.each([
    ['ends sooner', load(6, '99s')],
    ['begins later', '{ kind: load, part: clients, by: 6, at: 104s }'],
    ['is so slight that only some runs end with a backlog', load(2.1, '100s')],
  ])('is not predicted if it %s', async (_, faults) => {
    expect((await setUp({ faults })).overload).toBeUndefined()
  })
})

describe('a run of a search', () => {
  it('is cut short at the same event every time, and gives no figures', async () => {
    const { tested, made } = await setUp()
    await tested((test) => test.run(1))
    const cut = await tested((test) => test.run(1))
    expect(made[0]).toEqual(made[1])
    expect([made[0]!.isCutShort, made[0]!.responses, cut.figures()[0]!.estimate]).toEqual([true, {}, NaN])
  })

  it.each([surge.until, 'clients.meanLatency <= 1h', 'clients.meanLatency <= 100ms or clients.success >= 99%'])(
    'gives the verdict of the whole run on %s, from a fraction of its events',
    async (until) => {
      const { tested, made } = await setUp({ until })
      const cut = await tested((test) => test.run(1))
      const whole = await tested((test) => test.sample(1))
      expect([cut.verdict, whole.verdict]).toEqual(['overloaded', 'overloaded'])
      expect(made[0]!.events).toBeLessThan(made[1]!.events / 3)
    },
  )

  // In each case a queue grows to thousands of jobs.
  it.each<[string, Partial<typeof surge>]>([
    ['the backlog drains after the load', { faults: load(8, '13s') }],
    ['the rate falls', { clients: 'rate: "steps(900/s, 1/s at 20s)", calls: web', faults: load(1, '1s') }],
    [
      'an autoscaler catches up',
      {
        clients: 'rate: 100/s, calls: balancer',
        web: `copies: 1, ${surge.web}`,
        others: [
          'balancer: { part: balancer, policy: least-loaded, calls: web }',
          'scaler: { part: autoscaler, scales: web, min: 1, max: 16, target: 10%, startUp: 15s, coolDown: 10s }',
        ],
      },
    ],
    [
      'the objective is about other parts',
      {
        others: ['staff: { part: open-clients, rate: 1/s, calls: desk }', 'desk: { part: station }'],
        until: 'staff.meanLatency <= 1s',
      },
    ],
  ])('goes on to its horizon if %s', async (_, changes) => {
    const { tested, made } = await setUp(changes)
    expect((await tested((test) => test.run(1))).means()).toBeDefined()
    expect(made.map(({ stop }) => stop)).toEqual(['horizon'])
    expect(made[0]!.responses['clients.p99Latency']).toBeGreaterThan(15)
  })

  it('is repeated in full if another replication has no backlog', async () => {
    const { tested, made } = await setUp({
      clients: 'rate: 100/s, calls: retry',
      others: ['retry: { part: retry, attempts: 4, timeout: 200ms, backoff: none, calls: web }'],
      faults: load(1.65, '100s'),
    })
    const searched = await tested((test) => test.run(4))
    expect(made.some(({ isCutShort }) => isCutShort)).toBe(true)
    expect(searched.figures()).toEqual((await tested((test) => test.sample(4))).figures())
  })
})

describe('the bounds of a queue', () => {
  const calling = { web: `${surge.web}, calls: next` }

  it('count on no arrivals behind another queue', async () => {
    expect((await setUp({ ...calling, others: ['next: { part: station }'] })).bounds).toEqual([
      { part: 'web', arrivalRate: 600, capacity: 100 },
      { part: 'next', arrivalRate: 0, capacity: 100 },
    ])
  })

  const through = (part: string) => ({
    clients: 'rate: 100/s, calls: front',
    others: [`front: { part: ${part}, calls: web }`],
  })
  it.each<[string, Partial<typeof surge>]>([
    ['it rejects jobs', { web: `${surge.web}, room: 5000` }],
    ['its work has a heavy tail', { web: 'work: "pareto(1.1, 1ms)"' }],
    ['its callers cancel', through('retry, timeout: 1min, cancels: queued')],
    ['it can be ejected', through('balancer, timeout: 1min, maxFails: 3')],
    [
      'its calls have a deadline',
      { ...calling, others: ['next: { part: retry, deadline: 1ms, calls: disk }', 'disk: { part: station }'] },
    ],
    ['a crash empties it', { faults: `${surge.faults}, { kind: crash, part: web, at: 100s, for: 4s }` }],
  ])('are unknown if %s', async (_, changes) => {
    expect((await setUp(changes)).bounds).toEqual([])
  })
})

describe('a journal', () => {
  it.each([
    ['resumes a search from a run that was cut short, but gives it to no sweep', surge.faults, ['stopped', 'horizon']],
    ['shares a run that reached its horizon with a sweep', load(1.1, '100s'), ['horizon']],
  ])('%s', async (_, faults, stops) => {
    const { study, executor, tested, made } = await setUp({ faults })
    using folder = scratchFolder('early-end')
    const search = (store: RunStore) => tested((test) => test.run(1), store)
    for (const command of [search, search, (store: RunStore) => runStudy(study, { executor, store }), search]) {
      const journal = Journal.open(
        folder.path,
        { study: study.name, model: study.model.name },
        { ids: idRuleOf(study) },
      )
      await command(journal)
      journal.close()
    }
    expect(made.map(({ stop }) => stop)).toEqual(stops)
    expect([...savedRuns(folder.path)].map(({ record }) => record.stop)).toEqual(['horizon'])
  })
})
