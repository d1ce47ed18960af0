// Verdicts whose right value is known by construction, or by a formula.
import { describe, expect, it } from 'vitest'
import { checkClaims } from '../../analysis/claims/check-claims.ts'
import { compareRuns } from '../../analysis/compare/compare.ts'
import { unansweredOf } from '../../analysis/flags.ts'
import { arrivals, Resource } from '../../engine/index.ts'
import { amount, count, defineModel } from '../../models/framework/model/definition.ts'
import { runSteps } from '../../extensions/capacity/search/find-cheapest.ts'
import { criterionOf } from '../../extensions/capacity/search/question.ts'
import { SequentialTest } from '../../extensions/capacity/search/sequential-test.ts'
import { recordOf } from '../run/executor/execute-run.ts'
import { pointsByDoubt } from '../study/doubts.ts'
import { parseStudy } from '../study/files/load-study.ts'
import { readClaim } from '../study/metrics/read-claim.ts'
import { inThisThread } from './experiment.ts'
import { type Results, type StudyObject, sweep } from './index.ts'

const run = { warmUp: 5, horizon: 45, replications: 5 }
const system = (rate: number, parts: object, more: object = {}) =>
  ({
    title: 'Test',
    system: { users: { part: 'open-clients', rate, calls: 'api' }, ...parts },
    run,
    ...more,
  }) as StudyObject
const read = (content: object) => parseStudy({ name: 'test', file: 'test.yaml' }, JSON.stringify(content))

function check({ description, runs, summary }: Results, claim: string, more: object = {}) {
  return checkClaims({ ...description, ...more }, runs, [{ claim, expect: claim }], '', readClaim, summary)[0]!
    .places[0]!
}

async function search(content: object, until: string) {
  const study = await read(content)
  const criterion = criterionOf(study, { until, atMost: 60 })
  const test = new SequentialTest(criterion, study.points[0]!)
  await runSteps(criterion, [test.decide()], {
    executor: inThisThread((spec) => recordOf(async () => study.model, spec)),
  })
  return test
}

function gate(...sides: Results[]) {
  const [a, b] = sides.map(({ description: study, runs, summary }) => ({
    name: '',
    study,
    runs,
    summary: Map.groupBy(summary, ({ point }) => point),
  }))
  return compareRuns(a!, b!, { margins: ['5%'], oneSided: {} })
}

/** Nobody waits, so the latency is exponential with a mean of 10 ms. */
const failing = (share: number, more = {}) =>
  system(
    50,
    { api: { part: 'station', servers: 'unlimited', work: 'exponential(10ms)' } },
    { faults: [{ kind: 'fail', part: 'api', share }], ...more },
  )

describe('failed requests', () => {
  it.each([
    [0.05, 'users.meanLatency <= 1s', 'misses'],
    [0.003, 'users.meanLatency <= 1s', 'meets'],
    [0.05, 'users.p99Latency <= 1s', 'misses'],
    [0.05, 'users.p99Latency <= 1s and users.success >= 90%', 'meets'],
    // exp(-2.6) = 7.4 % of the answers are late, and exp(-4) = 1.8 %.
    [0.05, 'users.p90Latency <= 26ms', 'misses'],
    [0.05, 'users.p90Latency <= 40ms', 'meets'],
  ])('with a share of %d, a search for %s %s', async (share, until, verdict) => {
    expect((await search(failing(share), until)).verdict).toBe(verdict)
  })

  it('stand beside a latency, although the study does not measure them', async () => {
    const api = { part: 'station', room: 3, work: 'exponential(20ms)' }
    const results = await sweep(system(150, { api }, { measure: ['users.p99Latency'] }))
    // M/M/1/3 at a load of 3.
    expect(unansweredOf(results.estimate('users.p99Latency'))).toBeCloseTo(27 / 40, 1)
    expect(check(results, 'users.p99Latency < 1s').reason).toMatch(/leaves out the 6\d.* % of the requests/)
  })
})

describe('a request that is open at the end', () => {
  it('is no success if it hangs', async () => {
    const faults = [{ kind: 'crash', part: 'api', at: 41, silent: true }]
    const results = await sweep(system(50, { api: { part: 'station', work: '1ms' } }, { faults }))
    const { low, high } = results.estimate('users.success')
    // 4 s of 40.
    expect(low < 0.9 && high > 0.9 && high < 0.92).toBe(true)
    expect(results.runs[0]!.remarks).toMatchObject([{ kind: 'hanging', subject: 'users' }])
  })

  it('leaves a claim open if it may hang, and others have been as slow', async () => {
    const faults = [
      { kind: 'delay', part: 'api', by: 10, at: 10, for: 0.1 },
      { kind: 'crash', part: 'api', at: 43.5, silent: true },
    ]
    const results = await sweep(system(50, { api: { part: 'station', work: '1ms' } }, { faults }))
    expect(check(results, 'users.success >= 98%')).toMatchObject({
      verdict: 'UNDECIDED',
      reason: expect.stringContaining('unfinished'),
    })
  })

  it.each([
    ['in an overloaded queue', { work: 'exponential(40ms)' }],
    ['in a long service', { work: 'exponential(3s)', servers: 'unlimited' }],
  ])('does not hang %s', async (_, keys) => {
    expect((await sweep(system(50, { api: { part: 'station', ...keys } }))).estimate('users.success').estimate).toBe(1)
  })
})

describe('a backlog', () => {
  const calling = (call: object) =>
    system(20, {
      api: { part: 'service', cores: 4, work: '5ms', calls: [{ to: 'ads', ...call }] },
      ads: { part: 'service', cores: 1, work: 'exponential(100ms)' },
    })

  it.each([{ timeout: '50ms', optional: true }, { async: true }])(
    'spoils no verdict behind a call with %j',
    async (call) => {
      const { verdict, caveats } = await search(calling(call), 'users.p99Latency <= 100ms')
      expect([verdict, caveats]).toEqual([
        'meets',
        expect.arrayContaining([expect.stringMatching(/^ads does not keep up/)]),
      ])
      expect(check(await sweep(calling(call)), 'users.p99Latency <= 100ms').verdict).toBe('PASS')
    },
  )

  it('does in a message queue that will be full', async () => {
    const api = { part: 'queue', consumers: 1, room: 3000, calls: 'worker' }
    const filling = system(20, { api, worker: { part: 'station', work: '100ms' } })
    expect((await search(filling, 'users.success >= 90%')).verdict).toBe('overloaded')
  })

  it('does where the clients wait for it', async () => {
    const slow = calling({ timeout: '100s', optional: true })
    expect((await search(slow, 'users.meanLatency <= 90s')).verdict).toBe('overloaded')
    expect(check(await sweep(slow), 'users.meanLatency <= 90s').verdict).toBe('UNDECIDED')
  })
})

describe('queues without laws', () => {
  const model = defineModel({
    name: 'test/queues',
    title: 'Independent M/M/1 queues',
    source: 'Kleinrock, Queueing Systems vol. 1',
    parameters: { queues: count(1, 'queues', 'Their number.'), load: amount(0.5, '1', 'Load of each.') },
    metrics: { meanTime: { unit: 's', doc: 'Mean time in system.' } },
    theory: { meanTime: ({ load }) => (load < 1 ? 1 / (1 - load) : undefined) },
    run: { warmUp: 20, horizon: 220, replications: 3 },
    build(sim, p) {
      const all = Array.from({ length: p.queues }, (_, i) => new Resource(sim, { name: `queue${i}`, capacity: 1 }))
      const stream = sim.stream('jobs')
      const meanTime = sim.tally('time')
      function* job() {
        const start = sim.now
        yield* stream.pick(all).serve(stream.exponential(1))
        meanTime.record(sim.now - start)
      }
      arrivals(sim, { rate: p.load * p.queues, stream }, () => sim.spawn(job()))
      return () => ({ meanTime })
    },
  })

  it.each([
    [{ queues: 500 }, 'PASS'],
    [{ queues: 100, load: 1.05 }, 'UNDECIDED'],
  ])('with %j, a loose claim is %s', async (fix, verdict) => {
    expect(check(await sweep({ model, fix }), 'meanTime < 100s').verdict).toBe(verdict)
  })

  it('pass no claim that their closed form refutes', async () => {
    const results = await sweep({ model, fix: { load: 0.999 }, run: { horizon: 10_000, replications: 5 } })
    expect(check(results, 'meanTime < 500s')).toMatchObject({
      verdict: 'UNDECIDED',
      reason: expect.stringContaining('closed form'),
    })
  })
})

it('a doubt touches only the claims that use its design point', async () => {
  const vary = { 'users.rate': [10, 60] }
  const calibrated = {
    load: 'users.rate',
    range: ['5/s', '20/s'],
    latency: ['10ms', '12ms'],
    fit: 'fits',
    showsCapacity: true,
  }
  const content = system(10, { api: { part: 'station', work: '10ms' } }, { vary, calibrated, run: { replications: 3 } })
  const found = pointsByDoubt(await read(content))
  const doubts = { doubts: [...found.keys()], doubtedPoints: Object.fromEntries(found) }
  const results = await sweep(content)
  const verdicts = ['==', '!='].map(
    (sign) => check(results, `users.meanLatency[users.rate ${sign} 10] < 1s`, doubts).verdict,
  )
  expect(verdicts).toEqual(['PASS', 'UNDECIDED'])
})

describe('a gate', () => {
  it('stops a fall of the success of a model', async () => {
    const at = (attempts: number) =>
      sweep({ model: 'rpc/retries', fix: { requestLoss: 0.5, attempts }, run: { ...run, horizon: 15 } })
    expect(gate(await at(8), await at(1)).comparisons.find(({ metric }) => metric === 'success')!.verdict).toBe('WORSE')
  })

  it.each([
    ['users.success', 'WORSE'],
    ['users.meanLatency', 'INCONCLUSIVE'],
  ])('on %s calls forty times the errors %s', async (metric, verdict) => {
    const at = (share: number) => sweep(failing(share, { measure: [metric] }))
    expect(gate(await at(0.001), await at(0.04)).verdict).toBe(verdict)
  })

  const tiers = (work: string, more = {}) =>
    sweep(
      system(
        30,
        { api: { part: 'station', work, calls: 'db' }, db: { part: 'station', work: work === '1ms' ? '4ms' : '2ms' } },
        more,
      ),
    )

  it('passes what is better for the clients, and shows what is worse inside', async () => {
    const { verdict, unjudged } = gate(await tiers('10ms'), await tiers('1ms'))
    expect([verdict, unjudged.find(({ metric }) => metric === 'db.meanTime')!.relative]).toEqual([
      'NO-WORSE',
      expect.closeTo(1),
    ])
  })

  it('is inconclusive on a named metric that has changed and has no direction', async () => {
    const measure = ['users.meanLatency', 'db.utilisation']
    const { comparisons } = gate(await tiers('10ms', { measure }), await tiers('1ms', { measure }))
    expect(comparisons.map(({ verdict }) => verdict)).toEqual(['NO-WORSE', 'INCONCLUSIVE'])
  })
})

it('the percentiles of Chord rise, however short its runs', async () => {
  const measure = ['p98Latency', 'p99Latency', 'p99.1Latency']
  const results = await sweep({
    model: 'p2p/chord',
    fix: { nodes: 32, keys: 0, lookups: 20 },
    run: { replications: 30 },
    measure,
  })
  const [low, middle, high] = measure.map((name) => results.estimate(name).estimate)
  expect(low! < middle! && middle! <= high!).toBe(true)
})

describe("a study's own ratio", () => {
  const api = { part: 'station', servers: 4, room: 4, work: 'exponential(100ms)' }

  it('has an interval that holds, although some runs divide by 0', async () => {
    const metrics = { each: '1 / api.failed', others: '2 * (1 / api.failed - 1)' }
    const results = await sweep(system(10, { api }, { metrics, run: { warmUp: 1, horizon: 31, replications: 100 } }))
    const { estimate, low, high } = results.estimate('each')
    // Erlang B for 4 servers and 1 erlang is 1 / 65.
    expect(low < 65 && high > 65).toBe(true)
    expect(results.runs.map(({ responses }) => responses['each'])).toContain(Infinity)
    expect(results.estimate('others').estimate).toBeCloseTo(2 * (estimate - 1))
    expect(['each > 85', 'api.failed < 1 / 85'].map((claim) => check(results, claim).verdict)).toEqual(['FAIL', 'FAIL'])
  })

  it('with several denominators is the function of the means, with a jackknife interval', async () => {
    const metrics = { each: '1 / api.failed', sum: '1 / api.failed + 1 / users.success' }
    const results = await sweep(system(10, { api }, { metrics, run: { warmUp: 1, horizon: 31, replications: 100 } }))
    const mean = (name: string): number => results.runs.reduce((sum, run) => sum + run.responses[name]!, 0) / 100
    const { estimate, low, high, method } = results.estimate('sum')
    expect([estimate, method]).toEqual([
      expect.closeTo(1 / mean('api.failed') + 1 / mean('users.success')),
      'jackknife-t',
    ])
    expect(low < 65 + 65 / 64 && high > 65 + 65 / 64).toBe(true)
    // The second term hardly varies, and for a ratio the jackknife approaches the delta method.
    expect((high! - low!) / (results.estimate('each').high! - results.estimate('each').low!)).toBeCloseTo(1, 1)
    expect(['sum > 85', 'sum < 85'].map((claim) => check(results, claim).verdict)).toEqual(['FAIL', 'PASS'])
  })
})
