import { describe, expect, it } from 'vitest'
import { meanWait } from '../../../models/queueing/mmc/theory.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { system } from '../../../models/parts/index.ts'
import { simulate } from '../../../models/framework/model/simulate.ts'
import type { Executor } from '../../../experiments/run/executor/executor.ts'
import { runOf } from '../../../experiments/run/executor/run-spec.ts'
import { serialExecutor } from '../../../experiments/run/executor/serial.ts'
import { singleRun } from '../../../experiments/study/files/named-model.ts'
import { type SingleRunStudy, studyOfRun } from '../../../experiments/study/run-settings/single-run.ts'
import { findLimit, type Limit } from './find-limit.ts'

async function limitOf(vary: string, until: string, smallest: boolean, set: Record<string, string>): Promise<Limit> {
  const study = await singleRun('queueing/mmc', { parameters: set, replications: 6, warmUp: '100', horizon: '2100' })
  return findLimit(study, { vary, until, smallest, precision: 0.01 }, { executor: serialExecutor({}) })
}

/** A database behind some servers, of which no number helps it. */
function shopWith(rate: string, servers: number, database: number): SingleRunStudy {
  const model = system({
    name: 'test/shop',
    title: 'Shop',
    parts: {
      clients: { part: 'open-clients', rate, calls: 'app' },
      app: { part: 'station', servers, work: '10ms', calls: 'db' },
      db: { part: 'station', servers: database, work: 'exponential(50ms)' },
    },
  })
  return studyOfRun({ model }, { parameters: {}, replications: 2, warmUp: '1s', horizon: '11s' })
}

const executorOf = (model: Model): Executor => ({
  async *execute(specs) {
    for (const spec of specs) yield { ...spec, ...simulate(model, runOf(spec)) }
  },
})

async function serversOf(study: SingleRunStudy): Promise<Limit> {
  const until = 'clients.p99Latency <= 600ms'
  return findLimit(
    study,
    { vary: 'app.servers', until, smallest: true, precision: 0.01 },
    { executor: executorOf(study.model) },
  )
}

describe('the limit of an objective', () => {
  let found: Promise<Limit> | undefined
  const ofTwoServers = (): Promise<Limit> =>
    (found ??= limitOf('arrivalRate', 'meanWait <= 500ms', false, { servers: '2' }))

  it('is where theory has it', async () => {
    const { mean, halfWidth } = await ofTwoServers()
    let low = 0
    let high = 2
    while (high - low > 1e-6) {
      const rate = (low + high) / 2
      if (meanWait({ arrivalRate: rate, serviceRate: 1, servers: 2 })! <= 0.5) low = rate
      else high = rate
    }
    expect(halfWidth).toBeLessThan(0.1)
    expect(Math.abs(mean - low)).toBeLessThan(halfWidth)
  })

  it('is a factor where arrivals follow a pattern', async () => {
    // Equal rates in turn are a Poisson process: twice 0.4/s has the limit in half of the factor.
    const plain = await ofTwoServers()
    const { mean } = await limitOf('arrivalRate', 'meanWait <= 500ms', false, {
      servers: '2',
      arrivalRate: '2 * hourly(0.4/s, 0.4/s)',
    })
    expect(Math.abs(0.8 * mean - plain.mean)).toBeLessThan(plain.halfWidth)
  })

  it('is a whole number where servers are counted', async () => {
    const { mean } = await limitOf('servers', 'meanWait < 10ms', true, { arrivalRate: '2/s', servers: '3' })
    const enough = [3, 4, 5, 6].find((servers) => meanWait({ arrivalRate: 2, serviceRate: 1, servers })! < 0.01)!
    expect(mean).toBe(enough)
  })

  it('is nowhere when the objective always holds, or never', async () => {
    expect((await limitOf('servers', 'throughput >= 0', false, { arrivalRate: '0.1/s' })).each).toContain(undefined)
    expect((await limitOf('servers', 'throughput < 0', true, { arrivalRate: '0.1/s', servers: '1' })).mean).toBeNaN()
  })

  it('is looked for no further where another part is the limit, which is named', async () => {
    const { each, runs, limitedBy } = await serversOf(shopWith('60/s', 4, 2))
    expect(each).toEqual([undefined, undefined])
    expect(runs).toBeLessThan(12)
    expect(limitedBy).toEqual([
      expect.stringMatching(/^db is overloaded: 60\/s arrive, .* db\.servers=4 would be enough/),
    ])
  })

  it('is found behind many doublings that hardly change the objective', async () => {
    const { each, limitedBy } = await serversOf(shopWith('1000/s', 1, 80))
    expect(limitedBy).toBeUndefined()
    // A job keeps a server for 60 ms at the least.
    for (const servers of each) expect(servers).toBeGreaterThan(50)
  })
})
