import { describe, expect, it } from 'vitest'
import { Resource } from '../../../engine/index.ts'
import { defineModel, RequestAccount, requestMetrics } from '../../../models/framework/index.ts'
import { replicate, sweep } from '../../api/index.ts'

async function all<T>(rows: AsyncIterable<T>) {
  const found = []
  for await (const row of rows) found.push(row)
  return found
}

const mean = (values: number[]) => values.reduce((sum, value) => sum + value, 0) / values.length

const onNetwork = (faults: string) => ({ 'network.latency': '2ms', 'network.faults': faults })
const crashOf = (role: string) => onNetwork(`[{kind: crash, role: ${role}, at: 8s, for: 3s}]`)

const system = {
  clients: { part: 'open-clients', rate: '80/s', class: 'read 70%, write 30%', calls: 'retry' },
  retry: { part: 'retry', attempts: 2, timeout: '200ms', calls: 'web' },
  web: { part: 'station', work: 'exponential(10ms)' },
}
const ofAccount = (name: string) => ({
  latency: `${name}.meanLatency`,
  rate: `${name}.throughput`,
  success: `${name}.success`,
})
const pool = { model: 'threads/thread-pool', metrics: { latency: 'meanLatency', rate: 'throughput' } }
const servers = { model: 'servers/organisation', metrics: { ...pool.metrics, success: 'success' } }
const rpc = { model: 'rpc/retries', metrics: { latency: 'meanLatency', rate: 'throughput', roughSuccess: 'success' } }
const chord = { model: 'p2p/chord', metrics: { latency: 'meanLatency', failure: 'failedShare' } }
const swarm = {
  model: 'p2p/bittorrent',
  run: { warmUp: 0, horizon: 1e5 },
  metrics: { latency: 'meanDownload', count: 'completed', failures: 'aborted' },
}
const smallSwarm = { leechers: 12, fileSize: '2MB', pieces: 16 }
const raft = { model: 'protocols/raft', source: 'write', metrics: ofAccount('write') }

/** `fails` says that some requests of the setting must fail. */
const settings: Record<string, any> = {
  'a thread pool': pool,
  'a thread pool that rejects': {
    ...pool,
    fix: { load: 'open', arrivalRate: 500, queueLimit: 2 },
    metrics: { ...pool.metrics, rejection: 'rejection' },
    fails: true,
  },
  servers,
  'servers that crash': { ...servers, fix: crashOf('server'), fails: true },
  RPC: rpc,
  'RPC with a crash': { ...rpc, fix: crashOf('server'), fails: true },
  Chord: { ...chord, fix: { nodes: 64, lookups: 500 }, run: { warmUp: 0, horizon: 1000 } },
  'Chord with crashes': {
    ...chord,
    fix: {
      nodes: 64,
      protocol: 'running',
      lookupInterval: 2,
      successors: 1,
      ...onNetwork('[{kind: crash, pick: 20, at: 8s}]'),
    },
    fails: true,
  },
  BitTorrent: { ...swarm, fix: smallSwarm },
  'BitTorrent with crashes': {
    ...swarm,
    fix: { ...smallSwarm, abortRate: 0.01, ...onNetwork('[{kind: crash, role: leechers, pick: 3, at: 12s, for: 5s}]') },
    fails: true,
  },
  'a system': { system, metrics: ofAccount('clients') },
  'a system with a crash': {
    system,
    faults: [{ kind: 'crash', part: 'web', at: '8s', for: '3s' }],
    metrics: ofAccount('clients'),
    fails: true,
  },
  'a system that loses requests for good': {
    system: { clients: { part: 'open-clients', rate: '80/s', calls: 'web' }, web: system.web },
    network: { latency: '1ms', loss: '5%' },
    metrics: ofAccount('clients'),
    fails: true,
  },
  Raft: raft,
  'Raft with a crash': { ...raft, fix: { 'network.faults': '[{kind: crash, pick: 3, at: 8s, for: 5s}]' }, fails: true },
}

describe('the rows of requests', () => {
  it.each(Object.entries(settings))('give the metrics of %s', async (_, { metrics, source, fails, run, ...study }) => {
    const results = await sweep({ ...study, run: { warmUp: 4, horizon: 24, replications: 2, seed: 'rows', ...run } })
    const rows = await all(results.requests())
    for (const { replication, responses, warmUp, horizon } of results.runs) {
      const ofRun = rows.filter((row) => row.replication === replication)
      expect(ofRun.map(({ request }) => request).sort((a, b) => a - b)).toEqual(ofRun.map((__, i) => i))
      const counted = ofRun.filter((row) => row.measured && row.source === (source ?? row.source))
      const ok = counted.filter(({ outcome }) => outcome === 'ok')
      const answered = counted.filter(({ outcome }) => outcome === 'ok' || outcome === 'wrong')
      const recomputed: Record<string, number> = {
        latency: mean(answered.map(({ latency }) => latency!)),
        rate: ok.length / (horizon - warmUp),
        success: ok.length / counted.length,
        failure: 1 - ok.length / counted.length,
        rejection: (counted.length - ok.length) / ofRun.filter(({ start }) => start >= warmUp).length,
        count: ok.length,
        failures: counted.length - ok.length,
      }
      const { roughSuccess, ...exact } = metrics
      for (const [name, metric] of Object.entries<string>(exact))
        expect(recomputed[name], `the ${name}`).toBeCloseTo(responses[metric]!, 9)
      // RPC books a call when its last message has gone, so a few of 2000 calls fall on the other side of the window.
      if (roughSuccess) expect(recomputed.success).toBeCloseTo(responses[roughSuccess]!, 2)
      if (fails) expect(ok.length).toBeLessThan(counted.length)
    }
  })

  const model = defineModel({
    name: 'test/rows',
    title: 'Four requests',
    source: 'a test',
    parameters: {},
    metrics: requestMetrics,
    run: { warmUp: 2, horizon: 10, replications: 1 },
    build(sim) {
      const account = new RequestAccount(sim, 'jobs')
      const desk = new Resource(sim, { name: 'desk', capacity: 1 })
      for (const work of [1, 2, 20]) sim.spawn(account.measure(desk.serve(work)))
      sim.schedule(4, () => account.fail(account.begin()))
      return () => account.responses
    },
  })

  it('come in the order of their ends, with the open ones last', async () => {
    const rows = await all((await replicate(model)).requests())
    expect(rows.map((row) => [row.request, row.start, row.end, row.latency, row.outcome, row.measured])).toEqual([
      [0, 0, 1, 1, 'ok', false],
      [1, 0, 3, 3, 'ok', true],
      [3, 4, 4, 0, 'failed', true],
      [2, 0, undefined, undefined, 'open', false],
    ])
  })

  it('are refused for a model without an account', async () => {
    const results = await replicate('queueing/mmc', { replications: 1, warmUp: 0, horizon: 10 })
    await expect(all(results.requests())).rejects.toThrow('keeps no account of requests')
  })

  it('are refused if the repetition differs from the run', async () => {
    let builds = 0
    const build: typeof model.build = (sim, p) => (sim.schedule(++builds, () => {}), model.build(sim, p))
    await expect(all((await replicate({ ...model, build })).requests())).rejects.toThrow('differs from the original')
  })

  it('have the levels of their variant and design point', async () => {
    const results = await sweep({
      variants: { pool: { model: 'threads/thread-pool', vary: { threads: [2] } }, rpc: { model: 'rpc/retries' } },
      run: { warmUp: 0, horizon: 1, replications: 1 },
    })
    const levels = new Set((await all(results.requests())).map(({ factors }) => JSON.stringify(factors)))
    expect([...levels]).toEqual(['{"variant":"pool","threads":2}', '{"variant":"rpc","threads":""}'])
  })
})
