// Runs that have not settled, and known overloads. The right values are those of queueing formulas, or hold by construction.
import { describe, expect, it } from 'vitest'
import { checkClaims } from '../../analysis/claims/check-claims.ts'
import { arrivals, Resource } from '../../engine/index.ts'
import { amount, defineModel } from '../../models/definition.ts'
import { readClaim } from '../study/read-claim.ts'
import { type Results, type StudyObject, sweep } from './index.ts'

const check = ({ description, runs, summary }: Results, claim: string) =>
  checkClaims(description, runs, [{ claim, expect: claim }], '', readClaim, summary)[0]!.verdict
const flagsOf = ({ summary }: Results, name = summary[0]!.metric) =>
  summary.find(({ metric }) => metric === name)!.flags

/** A time with 10 % of noise, whose mean follows the clock. */
function following(mean: (now: number) => number, more: object = {}) {
  const model = defineModel({
    name: 'test/course',
    title: 'A course',
    source: 'None',
    parameters: {},
    metrics: { meanTime: { unit: 's', doc: 'Mean.' }, p90Time: { unit: 's', doc: 'Tail.', quantile: 0.9 } },
    run: { warmUp: 10, horizon: 110, replications: 5 },
    ...more,
    build(sim) {
      const [stream, meanTime, p90Time] = [sim.stream('noise'), sim.tally('mean'), sim.quantiles('tail')]
      arrivals(sim, { rate: 4, stream }, () => {
        for (const one of [meanTime, p90Time]) one.record(mean(sim.now) * stream.uniform(0.9, 1.1))
      })
      return () => ({ meanTime, p90Time })
    },
  })
  return sweep({ model, title: 'Test' })
}

describe('a model without laws', () => {
  const early = (now: number) => (now < 30 ? 5 : 1)

  it('gets longer default runs while a time rises to its limit', async () => {
    const results = await following((now) => Math.min(now, 100))
    expect(results.runs[0]).toMatchObject({ warmUp: 110, horizon: 440 })
    expect([flagsOf(results), check(results, 'meanTime < 90s')]).toEqual([[], 'FAIL'])
  })

  it('keeps its default runs, with flags, if no length settles', async () => {
    const results = await following((now) => now)
    expect(results.runs[0]!.horizon).toBe(110)
    expect(flagsOf(results, 'p90Time')).toEqual(expect.arrayContaining(['SHORT', 'RISING']))
    expect([check(results, 'meanTime < 1h'), check(results, 'meanTime > 1s')]).toEqual(['UNDECIDED', 'PASS'])
  })

  it('keeps an early peak in its runs, unless it says that it has no script', async () => {
    const results = await following(early)
    expect([flagsOf(results), check(results, 'meanTime < 1.2s')]).toEqual([['SHORT', 'FALLING'], 'UNDECIDED'])
    expect(check(await following(early, { laws: { scripted: () => false } }), 'meanTime < 1.2s')).toBe('PASS')
    expect(check(await following(early, { laws: { scripted: () => true } }), 'meanTime < 1.2s')).toBe('FAIL')
  })

  it.each([
    ['a late step', (now: number) => (now > 60 ? 5 : 1)],
    ['a peak in the middle', (now: number) => (now > 40 && now < 80 ? 5 : 1)],
    ['noise', () => 1],
  ])('is neither flagged nor lengthened for %s', async (_, mean) => {
    const results = await following(mean)
    expect([flagsOf(results), results.runs[0]!.horizon]).toEqual([[], 110])
  })

  it('passes no claim near saturation, even if it sums its waits itself', async () => {
    const model = defineModel({
      name: 'test/queue',
      title: 'M/D/1',
      source: 'None',
      parameters: { load: amount(0.5, '1', 'Offered load.') },
      metrics: { meanWait: { unit: 's', doc: 'Mean wait.' } },
      run: { horizon: 1, replications: 10 },
      build(sim, p) {
        const server = new Resource(sim, { name: 'server', capacity: 1 })
        let [sum, count] = [0, 0]
        arrivals(sim, { rate: p.load, stream: sim.stream('jobs') }, () => {
          const since = sim.now
          server.request((lease) => {
            sum += sim.now - since
            count++
            sim.schedule(1, () => lease.release())
          })
        })
        return () => ({ meanWait: sum / count })
      },
    })
    const results = await sweep({
      model,
      title: 'Test',
      vary: { load: [0.8, 0.997, 1.02] },
      run: { warmUp: 100, horizon: 3000 },
    })
    // Pollaczek-Khinchine gives 2 s and 166 s.
    const verdicts = [0.8, 0.997, 1.02].map((load) => check(results, `meanWait[load == ${load}] < 100s`))
    expect(verdicts).toEqual(['PASS', 'UNDECIDED', 'UNDECIDED'])
  })
})

describe('a system', () => {
  const swept = (users: object, parts: object, more: object = {}) =>
    sweep({
      title: 'Test',
      system: { users: { part: 'open-clients', calls: 'api', ...users }, ...parts },
      run: { warmUp: 5, horizon: 45, replications: 6 },
      ...more,
    } as StudyObject)
  const api = { part: 'station', servers: 1, work: 'exponential(50ms)' }

  it('is measured after its autoscaler has worked off the first backlog', async () => {
    const parts = {
      api: { part: 'service', copies: 1, cpu: 1, cores: 1, work: '1s' },
      hpa: {
        part: 'autoscaler',
        like: 'kubernetes',
        scales: 'api',
        follows: 'cpu',
        target: '30%',
        min: 1,
        max: 6,
        startUp: '60s',
      },
    }
    const results = await swept({ rate: 3 }, parts, { run: { replications: 10 } })
    // Six copies in turn at half load hardly queue.
    expect(check(results, 'users.meanLatency < 1.2s')).toBe('PASS')
    expect(results.runs[0]!.warmUp).toBeGreaterThan(660)
  })

  it('is flagged while its cache fills', async () => {
    const cache = { part: 'cache', size: 2000, calls: 'db' }
    const results = await swept({ rate: 30, keys: 'uniform(1, 2000)' }, { api: cache, db: { ...api, servers: 10 } })
    expect(flagsOf(results, 'api.hits')).toContain('RISING')
    // In the end it holds every key.
    expect(check(results, 'api.hits > 90%')).toBe('UNDECIDED')
  })

  it('fails every limit on a latency that waits for an overload', async () => {
    const results = await swept({ rate: 20.2 }, { api })
    const claims = [
      'users.meanLatency < 1h',
      '1h > users.p99Latency',
      'users.meanLatency > 1ms',
      'users.throughput < 30/s',
    ]
    expect(claims.map((claim) => check(results, claim))).toEqual(['FAIL', 'FAIL', 'PASS', 'PASS'])
  })

  it('does not blame an overload that a percentile, or a client, does not wait for', async () => {
    const measure = ['users.meanLatency', 'users.p50Latency']
    const isBlamed = async (call: object) => {
      const parts = {
        api: { part: 'station', servers: 'unlimited', work: '1ms', calls: [{ to: 'db', ...call }] },
        db: { ...api, work: '1s' },
      }
      const results = await swept({ rate: 20 }, parts, { measure })
      return measure.map((name) => flagsOf(results, name).includes('OVERLOADED'))
    }
    expect(await isBlamed({ share: 0.1 })).toEqual([true, false])
    expect(await isBlamed({ async: true })).toEqual([false, false])
  })
})
