import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { meanWait } from '../../../models/queueing/mmc/theory.ts'
import { buildRoot } from '../../../models/framework/package-root.ts'
import type * as serial from '../../../experiments/run/executor/serial.ts'
import { studyText } from '../../../experiments/study/text/study-text.ts'
import { studyOfPlan } from './comparison.ts'
import type * as planning from './plan.ts'
import type * as scenarios from './scenario.ts'

// A system is a program itself, which gets the compiled engine: so has to be who runs it.
const compiled = async <T>(path: string): Promise<T> =>
  (await import(/* @vite-ignore */ pathToFileURL(join(buildRoot, path)).href)) as T

let folder: string
beforeAll(() => void (folder = mkdtempSync(join(tmpdir(), 'plan-'))))
afterAll(() => rmSync(folder, { recursive: true }))

async function planOf(
  system: string,
  options: Omit<planning.PlanOptions, 'executor'> & scenarios.ScenarioOptions,
): Promise<planning.Plan> {
  const file = join(folder, 'study.yaml')
  writeFileSync(file, `title: A test\nrun: { warmUp: 10s, horizon: 310s }\nsystem:\n${system}`)
  const [{ plan }, { scenarioOf }, { serialExecutor }] = await Promise.all([
    compiled<typeof planning>('extensions/capacity/plan/plan.js'),
    compiled<typeof scenarios>('extensions/capacity/plan/scenario.js'),
    compiled<typeof serial>('experiments/run/executor/serial.js'),
  ])
  return plan(await scenarioOf(file, options), { ...options, executor: serialExecutor() })
}

const counter = (servers: number): string => `
  clients: { part: open-clients, rate: 10/s, calls: desk }
  desk: { part: station, servers: ${servers}, work: exponential(100ms) }
`

describe('a plan', () => {
  it.each([
    ['pools: { db: 1 }', 'api.pools.db'],
    ['threads: 1', 'api.threads'],
  ])('adds no cores to a service that is bound by %s', { tags: 'long' }, async (keys, limit) => {
    // M/D/c at 1.2 erlangs: the mean wait is 0.29 s with two slots, and 0.04 s with three.
    const shop = `
  clients: { part: open-clients, rate: 1.2/s, calls: api }
  api: { part: service, cores: 2, work: 1ms, ${keys}, calls: db }
  db: { part: service, work: 1s }`
    const { enough, limits } = await planOf(shop, { until: 'clients.meanLatency <= 1.15s' })
    expect([enough[0]!.sizes, enough[0]!.cost, limits[0]!.limit]).toEqual([{ [limit]: 3 }, 0, limit])
  })

  it.each([
    [4, 6],
    [3, 5],
  ])('adds no copy that a lost zone takes: %i are left of %i', { tags: 'long' }, async (left, copies) => {
    const shop = `
  clients: { part: open-clients, rate: ${(left - 0.9) / 2}/s, calls: api }
  api: { part: service, copies: 4, threads: 1, work: 2s, notReadyAfter: 0s }
zones: [a, b, c]
faults: [{ kind: crash, zone: a, at: 0s }]`
    const { enough } = await planOf(shop, { until: 'clients.meanLatency <= 4s' })
    expect(enough.map(({ sizes }) => sizes)).toEqual([{ 'api.copies': copies }])
  })

  it('finds headroom where it takes many runs to show a success rate', { tags: 'long' }, async () => {
    // The desk is full at 3 times the planned load, and no request can fail.
    const options = { until: 'clients.meanLatency <= 400ms and clients.success >= 99.9%', load: { by: 1.1 }, lasts: 20 }
    const { margin } = await planOf(counter(1).replace('10/s', '3/s'), options)
    expect(margin!.holdsAt).toBeGreaterThan(2)
  })

  it('writes a study that keeps its doubt about a later peak', { tags: 'long' }, async () => {
    const shop = counter(1).replace('10/s', '"steps(1/s, 6/s at 200s, 1/s at 250s)"')
    const plan = await planOf(shop, { until: 'clients.meanLatency <= 1s', load: { by: 3 }, lasts: 30 })
    const file = join(folder, 'written.yaml')
    writeFileSync(file, studyText(studyOfPlan(plan)))
    const { scenarioOf } = await compiled<typeof scenarios>('extensions/capacity/plan/scenario.js')
    expect((await scenarioOf(file, {})).missedPeaks).toEqual([expect.stringContaining('--set clients.rate=6')])
  })

  it('does not rule out all sizes by an imported delay', { tags: 'long' }, async () => {
    const shop = `
  clients: { part: open-clients, rate: 1/s, calls: web }
  web: { part: service, work: 1ms, delay: 50ms, cpu: 200m }
imported: { fit: fits, rates: { clients: 1/s } }`
    const { verdict, doubts } = await planOf(shop, { until: 'clients.meanLatency <= 35ms' })
    expect([verdict, doubts[0]]).toEqual(['undecided', expect.stringContaining('Imported delays')])
  })

  it(
    'raises a CPU limit that throttles a single request, which more copies would not help',
    { tags: 'long' },
    async () => {
      const shop = `
  clients: { part: open-clients, rate: 0.2/s, calls: web }
  web: { part: service, work: 28ms, cpu: 200m }`
      const { enough } = await planOf(shop, { until: 'clients.meanLatency <= 35ms' })
      expect(enough[0]!.sizes).toEqual({ 'web.cpu': 0.3 })
    },
  )

  it('keeps the planned load where the study derives the rate from a size', { tags: 'long' }, async () => {
    const byLoad = `${counter(2)}vary: { load: [0.5, 0.8] }\nderive: { clients.rate: load * desk.servers * 10 }`
    const { enough } = await planOf(byLoad, { load: { by: 3 }, until: 'clients.meanLatency <= 0.2' })
    expect(enough[0]!.test.point!.parameters).toMatchObject({
      'desk.servers': 4,
      'clients.rate': 10,
      'clients.pace': 3,
    })
  })

  it('has as many servers as the formula of Erlang asks for', { tags: 'long' }, async () => {
    const objective = 0.115
    const { enough, limits } = await planOf(counter(2), {
      load: { by: 3 },
      until: `clients.meanLatency <= ${objective}`,
    })
    const latency = (servers: number): number =>
      0.1 + (meanWait({ arrivalRate: 30, serviceRate: 10, servers }) ?? Infinity)
    const needed = [4, 5, 6, 7].find((servers) => latency(servers) <= objective)
    expect(enough[0]!.sizes).toEqual({ 'desk.servers': needed })
    // Two servers do 20/s, twice the usual load.
    expect(limits).toMatchObject([{ part: 'desk', fullAt: expect.closeTo(2, 6), does: 20 }])
  })

  it('gives its answer before it looks for headroom', { tags: 'long' }, async () => {
    const events: unknown[] = []
    const { enough } = await planOf(counter(1), {
      until: 'clients.meanLatency <= 0.2',
      onStep: (step) => events.push(step),
      onAnswer: (answer) => events.push(answer.enough[0]!.sizes),
    })
    expect(events.slice(-2)).toEqual([enough[0]!.sizes, 'Finding the highest sustainable load'])
  })

  it('says that no size is enough where the work alone takes too long', async () => {
    const { ample, enough } = await planOf(counter(2), { until: 'clients.meanLatency <= 50ms' })
    expect(enough).toEqual([])
    expect(ample!.test.figures()[0]!.estimate).toBeCloseTo(0.1, 2)
  })

  it.each(['partitions: 2, consumers: 2', 'partitions: 2, consumers: 3'])(
    'raises the partitions of a queue together with its consumers, from %s',
    { tags: 'long' },
    async (sizes) => {
      const { enough } = await planOf(
        `
  clients: { part: open-clients, rate: 3.5/s, calls: topic }
  topic: { part: queue, ${sizes}, calls: worker }
  worker: { part: station, servers: unlimited, work: 1s }
`,
        { until: 'topic.meanWait <= 2s' },
      )
      // M/D/1 in each partition: a wait of 3.5 s with four, and 1.17 s with five.
      expect(enough[0]!.sizes).toEqual({ 'topic.consumers': 5, 'topic.partitions': 5 })
    },
  )

  it('leaves no queue to grow that the objective does not notice', { tags: 'long' }, async () => {
    // Three consumers do as much as comes, and their queue grows like that of a random walk.
    const { enough } = await planOf(
      `
  clients: { part: open-clients, rate: 20/s, calls: mails }
  mails: { part: queue, consumers: 2, calls: smtp }
  smtp: { part: station, servers: 10, work: exponential(150ms) }
`,
      { until: 'clients.success >= 99%', replications: 2 },
    )
    expect(enough[0]!.sizes).toEqual({ 'mails.consumers': 4 })
  })

  it('says that an objective fails because of faults, not of sizes', { tags: 'long' }, async () => {
    const { enough, failsByFaults } = await planOf(
      `${counter(4)}faults: [{ kind: crash, part: desk, at: 100s, for: 30s }]\n`,
      {
        until: 'clients.success >= 99%',
        replications: 2,
      },
    )
    expect([enough, failsByFaults]).toEqual([[], true])
  })

  it('draws success over time where several parts have to be larger', { tags: 'long' }, async () => {
    const { enough, chart } = await planOf(
      `
  clients: { part: open-clients, rate: 10/s, calls: desk }
  desk: { part: station, work: exponential(150ms), calls: till }
  till: { part: station, work: exponential(150ms) }
`,
      { until: 'clients.meanLatency <= 1s', replications: 2, draws: true },
    )
    expect(Object.keys(enough[0]!.sizes)).toEqual(['desk.servers', 'till.servers'])
    expect(chart).toContain('<svg')
  })
})
