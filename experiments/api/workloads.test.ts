// The workload of the main models: traces, patterns, classes and the common names.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import seedrandom from 'seedrandom'
import { describe, expect, it, vi } from 'vitest'
import { admission, definePolicy, neighbours, nextHop, timeout } from '../../models/framework/policies/index.ts'
import { fingerChoice } from '../../models/framework/policies/index.ts'
import { scratchFolder } from '../../analysis/scratch-folder.ts'
import { type StudyObject, sweep } from './index.ts'

const swept = (study: object) => sweep(study as StudyObject)
const once = (horizon: number) => ({ warmUp: 0, horizon, replications: 1 })

async function rowsOf(study: object) {
  const rows = []
  for await (const row of (await swept(study)).requests()) rows.push(row)
  return rows.filter(({ outcome }) => outcome === 'ok')
}

const remarksOf = async (study: object) => (await swept(study)).runs.flatMap(({ remarks = [] }) => remarks)
const responsesOf = async (study: object) => (await swept(study)).runs.map(({ responses }) => responses)

describe('a trace', () => {
  const iterative = { organisation: 'iterative', blocking: 0 }

  async function replayed(lines: string[], work = 'work') {
    using folder = scratchFolder('trace')
    const file = join(folder.path, 'log.csv')
    writeFileSync(file, `start (s),work (s)\n${lines.join('\n')}\n`)
    const fix = { ...iterative, arrivalRate: `trace(${file} start)`, cpu: `trace(${file} ${work})` }
    return await rowsOf({ model: 'servers/organisation', fix, run: once(20) })
  }

  it('of the rows of a run gives an iterative server the same latencies', async () => {
    const fix = { ...iterative, arrivalRate: 'bursts(40/s, 150/s, 1s, 300ms)', cpu: 'lognormal(8ms, 2)' }
    const rows = await rowsOf({ model: 'servers/organisation', fix, run: once(10) })
    const again = await replayed(rows.map(({ start, work }) => `${start},${work}`))
    expect(rows.length).toBeGreaterThan(400)
    expect(again.map(({ latency }) => latency)).toEqual(rows.map(({ latency }) => expect.closeTo(latency!, 9)))
  })

  it('keeps its rows together if they are out of order, or a cell is empty', async () => {
    using _ = vi.spyOn(console, 'warn').mockImplementation(() => {})
    const lines = ['0,0.1', '2,0.3', '1,', '3,0.2']
    await expect(replayed(lines)).rejects.toThrow('1 of 4 replayed requests have no value')
    const rows = await replayed(lines, 'work or 0')
    expect(rows.map(({ latency }) => latency)).toEqual([0.1, 0, 0.3, 0.2].map((time) => expect.closeTo(time, 9)))
  })
})

describe.each([0, 1, 2, 3, 4, 5, 6, 7])('random workload %i', (number) => {
  const random = seedrandom(`workload ${number}`)
  const pick = <T>(...all: T[]): T => all[Math.floor(random() * all.length)]!
  const servers = pick(1, 2, 4)
  const room = pick<number | string>('unlimited', 3)
  const long = pick(5, 20, 50)
  const rate = Math.round((servers * 0.7) / (0.004 + 0.00016 * long))
  const load = [
    `steps(${rate}/s, ${2 * rate}/s at 4s, ${rate / 2}/s at 6s)`,
    `ramp(0/s, ${1.5 * rate}/s, 12s)`,
    `bursts(${rate / 2}/s, ${2 * rate}/s, 1s, 300ms)`,
    `steps(${servers}, ${8 * servers}, ${3 * servers}, each 4s)`,
  ][number % 4]!
  const isClosed = number % 4 === 3
  const mix = `short ${100 - long}%, long ${long}%`
  const think = 'exponential(40ms)'
  const ofShort = pick('4ms', 'exponential(4ms)')
  const ofLong = pick('20ms', 'lognormal(20ms, 1)')
  const run = { warmUp: 0, horizon: 12, replications: 30 }

  const clients = isClosed ? { part: 'closed-clients', number: load, think } : { part: 'open-clients', rate: load }
  const system = {
    clients: { ...clients, class: mix, calls: 'server' },
    server: { part: 'station', servers, queueLimit: room, work: ofShort, byClass: { long: { work: ofLong } } },
  }
  const shared = {
    ...(isClosed ? { load: 'closed', clients: load, think } : { load: 'open', arrivalRate: load }),
    class: mix,
    cores: servers,
    cpu: ofShort,
    'long.cpu': ofLong,
    blocking: 0,
  }
  const names = [
    ['throughput', 'clients.throughput'],
    ['success', 'clients.success'],
    ['meanLatencyByClass[short]', 'clients.short.meanLatency'],
    ['meanLatencyByClass[long]', 'clients.long.meanLatency'],
  ] as const

  function meanOf(runs: Record<string, unknown>[], name: string) {
    const values = runs.map((responses) => responses[name] as number)
    const mean = values.reduce((sum, value) => sum + value) / values.length
    const variance = values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / (values.length - 1)
    return { mean, variance: variance / values.length }
  }

  it.each([
    ['threads/thread-pool', { threads: servers, queueLimit: room }],
    ['servers/organisation', { poolSize: servers, backlog: room }],
  ])('gives %s the results of the equivalent system of parts', async (model, size) => {
    const measure = ['throughput', 'success', 'meanLatencyByClass']
    const own = await responsesOf({ model, fix: { ...shared, ...size }, run, measure })
    const ofParts = await responsesOf({ title: 'Parts', system, run })
    for (const [name, inSystem] of names) {
      const a = meanOf(own, name)
      const b = meanOf(ofParts, inSystem)
      expect(Math.abs(a.mean - b.mean)).toBeLessThanOrEqual(4 * Math.sqrt(a.variance + b.variance))
    }
  })
})

describe('a load pattern or a class', () => {
  it.each([
    [{}, true],
    [{ arrivalRate: 'steps(100/s, 200/s at 1s)' }, false],
    [{ class: 'a 50%, b 50%' }, true],
    [{ class: 'a 50%, b 50%', 'b.cpu': '1ms' }, false],
  ])('%j has a theory: %s', async (given, hasTheory) => {
    const fix = { load: 'open', arrivalRate: 100, threads: 1, blocking: 0, ...given }
    const { summary } = await swept({ model: 'threads/thread-pool', fix, run: { ...once(2), replications: 2 } })
    // Events that cannot happen are 0 under any load.
    const forms = summary.filter(
      ({ method, metric }) => method === 'theory' && !['rejection', 'success', 'switchOverhead'].includes(metric),
    )
    expect(forms.length > 0).toBe(hasTheory)
  })

  it.each([{}, { 'network.latency': '10ms' }])('ends a Chord ring under churn when it is over, with %j', async (on) => {
    const fix = { nodes: 20, keys: 0, churnRate: 0.1, arrivalRate: 'steps(10/s, 0/s at 10s)', ...on }
    const rows = await rowsOf({ model: 'p2p/chord', fix, run: { warmUp: 0, replications: 1 } })
    expect(rows.length).toBeGreaterThan(70)
    expect(rows.length).toBeLessThan(130)
  })

  it('times the arrivals of a swarm', async () => {
    const fix = { arrivals: 'poisson', arrivalRate: 'steps(0/s, 1/s at 50s, 0/s at 70s)', fileSize: '1MB', pieces: 8 }
    const starts = (await rowsOf({ model: 'p2p/bittorrent', fix, run: once(300) })).map(({ start }) => start)
    expect(starts.length).toBeGreaterThan(8)
    expect(starts.filter((start) => start < 50 || start > 70)).toEqual([])
  })
})

describe('the common names', () => {
  it('let one study compare three models', async () => {
    const rpc = { executionTime: '10ms', servers: 1, latency: 0, bandwidth: 'unlimited', requestLoss: 0, replyLoss: 0 }
    const results = await swept({
      title: 'M/D/1',
      variants: {
        pool: { model: 'threads/thread-pool', fix: { threads: 1, cpu: '10ms', blocking: 0 } },
        servers: { model: 'servers/organisation', fix: { organisation: 'iterative', cpu: '10ms', blocking: 0 } },
        rpc: { model: 'rpc/retries', fix: { ...rpc, timeout: '10s' } },
      },
      fix: { load: 'open' },
      vary: { arrivalRate: [50] },
      measure: ['meanLatency', 'success'],
      run: { warmUp: 5, horizon: 105, replications: 5 },
    })
    // Pollaczek-Khinchine: 10 ms + 0.5 x 10 ms / (2 x 0.5).
    for (const variant of ['pool', 'servers', 'rpc'])
      expect(results.estimate('meanLatency', { variant, arrivalRate: 50 }).estimate).toBeCloseTo(0.015, 3)
  })

  it('add no column to a study that names no metrics', async () => {
    const [header] = (await swept({ model: 'threads/thread-pool', run: once(1) })).csv('runs').split('\n')
    expect(header).toMatch(/,throughput,meanLatency,p99Latency,meanThreadWait,.*,knee,events,/)
  })
})

it('refuses a limit of 0 that cannot be zero, and names the word for no limit', async () => {
  await expect(swept({ model: 'rpc/retries', fix: { attempts: 0 }, run: once(1) })).rejects.toThrow('or unlimited')
})

it('compares unlimited as greater than any number, and writes the word', async () => {
  const study = { model: 'rpc/retries', vary: { attempts: [1, 2, 'unlimited'] }, where: 'attempts > 1', run: once(1) }
  const results = await swept(study)
  expect(results.runs.map((run) => run.parameters['attempts'])).toEqual([2, 'unlimited'])
  expect(results.csv('runs')).toContain(',unlimited,')
})

it('keeps no record of a call with a retention of 0', async () => {
  const fix = { semantics: 'at-most-once', retention: '0s', replyLoss: 0.3 }
  const { estimate } = (await swept({ model: 'rpc/retries', fix, run: once(100) })).estimate('executions')
  // Every request that arrives is executed: 0.95 (1 - f^4) / (1 - f), where f = 1 - 0.95 x 0.7.
  expect(estimate).toBeCloseTo(1.411, 1)
})

it('gives goodput one meaning in all variants', async () => {
  const variants = { pool: { model: 'threads/thread-pool' }, rpc: { model: 'rpc/retries' } }
  const study = { title: 'SLO', variants, fix: { slo: '1us' }, measure: ['goodput'], run: once(1) }
  expect((await swept(study)).runs.map(({ responses }) => responses['goodput'])).toEqual([0, 0])
  await expect(swept({ model: 'rpc/retries', measure: ['goodput'] })).rejects.toThrow('Set slo to measure "goodput"')
})

it('flags a pattern that ends in overload, and not classes whose misses are short', async () => {
  const flagsOf = async (model: string, fix: object) =>
    (await swept({ model, fix, run: { warmUp: 2, horizon: 12, replications: 2 } })).estimate('meanLatency').flags
  expect(await flagsOf('threads/thread-pool', { load: 'open', arrivalRate: 'steps(300/s, 550/s at 1s)' })).toContain(
    'UNSTABLE',
  )
  const classes = { class: 'hit 50%, miss 50%', 'hit.missRatio': 0, blocking: '100ms', 'miss.blocking': '5ms' }
  const fix = { organisation: 'iterative', cpu: '1ms', arrivalRate: 50, ...classes }
  expect(await flagsOf('servers/organisation', fix)).not.toContain('LAW')
})

it('checks the size of a class as it does that of the model', async () => {
  const fix = { class: 'a 50%, b 50%', 'a.replySize': '1MB' }
  await expect(swept({ model: 'servers/organisation', fix, run: once(1) })).rejects.toThrow('replySize needs a network')
})

it('asks an admission policy after the wait for an I/O thread', async () => {
  const impatient = definePolicy(admission, {
    start: (site) => ({ choose: () => true, drops: (job) => site.now() - job.arrived > 0.05 }),
  })
  const rejected = async (organisation: string) => {
    const work = { arrivalRate: 90, cpu: 0, blocking: 'exponential(10ms)', admission: impatient }
    const fix = { organisation, ...work, ...(organisation !== 'iterative' && { poolSize: 1 }) }
    return (await responsesOf({ model: 'servers/organisation', fix, run: once(50) }))[0]!['rejection']!
  }
  expect(await rejected('iterative')).toBeGreaterThan(0.05)
  expect(await rejected('event-driven-helpers')).toBeCloseTo(await rejected('iterative'), 3)
})

it.each(['iterative', 'pool', 'event-driven', 'staged'])(
  'an admission policy sees the queue of the %s server',
  async (kind) => {
    const shortQueue = definePolicy(admission, (_job, { waiting }) => waiting < 10)
    const fix = { organisation: kind, arrivalRate: 90, cpu: 'exponential(10ms)', blocking: 0, admission: shortQueue }
    const results = await swept({
      model: 'servers/organisation',
      fix,
      run: { warmUp: 10, horizon: 410, replications: 5 },
    })
    // M/M/1/11 at a load of 0.9.
    expect(results.estimate('rejection').estimate).toBeCloseTo((0.1 * 0.9 ** 11) / (1 - 0.9 ** 12), 2)
  },
)

describe('a policy', () => {
  it('for the time-out sees each round trip', async () => {
    const seen: number[] = []
    const policy = definePolicy(timeout, {
      start: () => ({ choose: (attempt) => attempt * 0.008, replied: ({ sinceFirst }) => void seen.push(sinceFirst) }),
    })
    const line = { latency: '5ms', bandwidth: 'unlimited', requestLoss: 0, replyLoss: 0, executionTime: 0 }
    const fix = { ...line, backoff: 'none', timeoutPolicy: policy }
    const [responses] = await responsesOf({ model: 'rpc/retries', fix, run: once(1) })
    // The first time-out of 8 ms is shorter than the round trip, and the second is not.
    expect(responses!['transmissions']).toBe(2)
    expect(seen.length).toBeGreaterThan(50)
    expect(seen).toEqual(seen.map(() => expect.closeTo(0.01, 9)))
  })

  it('for the next hop can walk along the successors', async () => {
    const policy = definePolicy(nextHop, (candidates) => candidates.at(-1)!)
    const fix = { nodes: 32, placement: 'even', keys: 0, lookups: 4000, nextHop: policy }
    const { runs, summary } = await swept({ model: 'p2p/chord', fix, run: { replications: 2 } })
    // The predecessor of a key is equally likely to be 0 to 31 nodes ahead.
    expect(runs[0]!.responses['meanHops']).toBeCloseTo(15.5, 0)
    expect(summary.filter(({ metric, method }) => metric === 'meanHops' && method === 'theory')).toEqual([])
  })

  it('for the fingers sees when a candidate joined, and a warning says how many count', async () => {
    const joined = new Set<number>()
    const policy = definePolicy(fingerChoice, (candidates) => (joined.add(candidates[0]!.joined), candidates[0]!))
    const fix = { nodes: 40, keys: 0, churnRate: 0.2, arrivalRate: 1, successors: 4, fingerChoice: policy }
    const remarks = await remarksOf({ model: 'p2p/chord', fix, run: once(300) })
    expect(joined).toContain(0)
    expect([...joined].filter((time) => time > 0 && time < 300).length).toBeGreaterThan(10)
    expect(remarks.map(({ text }) => text)).toContainEqual(expect.stringContaining('successors + 1 = 5'))
  })

  it('for the neighbours gives each peer its own limits', async () => {
    const most = { riders: 0, others: 0 }
    const policy = definePolicy(neighbours, {
      start: () => ({
        choose(candidates) {
          for (const { upload, neighbours: count } of candidates) {
            const kind = upload === 0 ? 'riders' : 'others'
            most[kind] = Math.max(most[kind], count)
          }
          return candidates
        },
        limits: ({ upload }) => (upload === 0 ? { minNeighbours: 30, maxNeighbours: 30 } : {}),
      }),
    })
    const swarm = { leechers: 30, fileSize: '4MB', pieces: 16, freeRiderShare: 0.1, exactShares: true }
    await swept({ model: 'p2p/bittorrent', fix: { ...swarm, maxNeighbours: 6, neighbours: policy }, run: once(1000) })
    expect(most.others).toBe(6)
    expect(most.riders).toBeGreaterThan(6)
  })
})
