import { describe, expect, it } from 'vitest'
import { loadModel } from '../catalogue/registry.ts'
import { type PlainValue, resolveParameters } from '../model/definition.ts'
import { system } from '../../parts/index.ts'
import { simulate } from '../index.ts'
import { measured } from './measured.ts'
import { realPrograms } from './settings.ts'

type Given = Record<string, PlainValue>

const runOf =
  (name: string, common: Given) =>
  async (given: Given, horizon: number): Promise<any> =>
    simulate(await loadModel(name), { parameters: { ...common, ...given }, warmUp: 0, horizon }).responses

it.each(Object.entries(realPrograms))('every setting of %s has been measured', (name, { settings }) => {
  expect(Object.keys(measured[name as keyof typeof measured].values)).toEqual(settings.map((one) => one.name))
})

describe('a server like Linux', () => {
  const run = runOf('servers/organisation', { like: 'linux', organisation: 'iterative', cpu: 0, think: 0 })
  const once = { requestsPerConnection: 1, think: 'deterministic(1ms)', blocking: 'deterministic(1000s)' }
  const crowded = { ...once, clients: 3, backlog: 0 }

  it('queues one connection more than its backlog', async () => {
    const { synDrops } = await run({ ...once, clients: 4, backlog: 1 }, 0.5)
    expect(synDrops).toBe(1 / 4)
  })

  it('repeats a SYN after 1, 2, 3, 4, 5, 7, 11, 19, 35 and 67 s', async () => {
    for (const [i, time] of [1, 2, 3, 4, 5, 7, 11, 19, 35, 67].entries()) {
      const drops = async (horizon: number) => 3 * (await run({ ...crowded, timerTick: 0 }, horizon)).synDrops
      expect([await drops(time), await drops(time + 0.0015)]).toEqual([i + 1, i + 2])
    }
  })

  it.each<[Given, number]>([
    [{ timerTick: 0 }, 131.001],
    // The timer wheel ends the time-outs at 1.024 to 5.12, 7.136, 11.264, 19.456, 35.584, 69.632 and 135.168 s.
    [{}, 135.168],
    [{ synRetries: 0 }, 1.024],
    [{ connectTimeout: 0.7 }, 0.701],
    [{ connectTimeout: 2.5 }, 2.501],
  ])('with %j lets a client give up after %f s', async (given, time) => {
    const hasGivenUp = async (horizon: number) => (await run({ ...crowded, ...given }, horizon)).rejection > 0
    expect([await hasGivenUp(time - 1e-4), await hasGivenUp(time + 1e-4)]).toEqual([false, true])
  })

  it('has no connect time-out once a connection is in the backlog', async () => {
    expect((await run({ ...crowded, clients: 2, connectTimeout: 1 }, 10)).rejection).toBe(0)
  })

  it('warns of a run that ends before its clients give up', async () => {
    const parameters = { like: 'linux', poolSize: 1, ...crowded }
    const { remarks } = simulate(await loadModel('servers/organisation'), { parameters, warmUp: 0, horizon: 100 })
    expect(remarks?.map(({ subject }) => subject)).toContain('run length')
  })
})

describe('a pool like Java', () => {
  const run = runOf('threads/thread-pool', { like: 'java', cpu: 0, blocking: 'deterministic(100s)', clients: 10 })
  const together = { think: 'deterministic(1s)', coreThreads: 2, threads: 5 }

  it.each([
    ['unlimited', 2],
    [7, 3],
    [0, 5],
  ])('with a queue of %s grows to %i threads for 10 requests', async (queueLimit, threads) => {
    expect((await run({ ...together, queueLimit }, 1.5)).liveThreads).toBeCloseTo(threads / 3)
  })

  it('lets the callers work when it is full', async () => {
    const { throughput, rejection } = await run({ ...together, queueLimit: 1, whenFull: 'caller-runs' }, 101.5)
    expect([101.5 * throughput, rejection]).toEqual([9, 0])
  })

  it('has the formulas of its core size if its queue has no limit', async () => {
    const model = await loadModel('threads/thread-pool')
    const response = (given: Given) =>
      model.theory!['meanLatency']!(resolveParameters(model, { load: 'open', cpu: 0, ...given }).resolved)
    expect(response({ like: 'java', coreThreads: 3, threads: 50 })).toBe(response({ threads: 3 }))
    expect(response({ like: 'java', coreThreads: 3, queueLimit: 5 })).toBeUndefined()
  })
})

describe('gRPC', () => {
  const run = runOf('rpc/retries', { like: 'grpc' })

  it('makes at most 5 attempts, after back-offs of 0.1 to 0.8 s', async () => {
    const { transmissions, executions, retryWait } = await run({ errorShare: 1, attempts: 8 }, 20)
    expect([transmissions, executions]).toEqual([5, 0])
    expect(retryWait).toBeCloseTo(1.5, 1)
  })

  // Attempts at 0 and 1 s; the next back-off, of 2 s, would outlast the deadline.
  const late = { backoffBase: '1s', backoffCap: '10s', jitter: 'none', deadline: '2.2s' }

  it.each<[Given, number]>([
    [{}, 2.2],
    [{ waitsForDeadline: false }, 1],
  ])('with %j holds a closed-loop client whose back-off outlasts the deadline for %f s', async (given, time) => {
    const client = {
      load: 'closed',
      clients: 1,
      think: 'deterministic(1s)',
      latency: 0,
      bandwidth: 'unlimited',
      errorShare: 1,
    }
    const { requestRate, retryWait } = await run({ ...late, ...client, ...given }, 10 * (1 + time) + 0.5)
    expect(requestRate * (10 * (1 + time) + 0.5)).toBeCloseTo(20, 9)
    expect(retryWait).toBeCloseTo(time, 9)
  })

  it('waits for the deadline in the part retry too', () => {
    const model = system({
      name: 'test/deadline',
      title: 'Deadline',
      parts: {
        clients: { part: 'closed-clients', number: 1, think: 'deterministic(1s)', calls: 'retry' },
        retry: { part: 'retry', like: 'grpc', ...late, calls: 'web' },
        web: { part: 'station', work: 0 },
      },
      faults: '[{kind: fail, part: web, share: 100%, with: 503, at: 0}]',
      run: { warmUp: 0, horizon: 32.5, replications: 3 },
    })
    expect(32.5 * simulate(model, { warmUp: 0, horizon: 32.5 }).responses['web.calls']!).toBeCloseTo(20, 9)
  })

  it('runs on a network, and needs a deadline only if that loses datagrams', async () => {
    expect((await run({ 'network.latency': '5ms' }, 2)).success).toBe(1)
    const lossy = { 'network.latency': '5ms', 'network.loss': 0.1 }
    await expect(run(lossy, 2)).resolves.toBeDefined()
    await expect(run({ ...lossy, 'network.transport': 'datagrams' }, 2)).rejects.toThrow(/would never end/)
  })

  it.each([1, 2, 4])('hedges with four attempts among %i servers, of which half fail', (copies) => {
    const model = system({
      name: 'test/hedging',
      title: 'Hedging',
      parts: {
        clients: { part: 'open-clients', rate: '100/s', calls: 'hedge' },
        hedge: { part: 'hedge', like: 'grpc', calls: 'web' },
        web: { part: 'station', copies, servers: 'unlimited', work: 'exponential(1s)' },
      },
      faults: '[{kind: fail, part: web, share: 50%, with: 503, at: 0}]',
      run: { warmUp: 10, horizon: 60, replications: 3 },
    })
    const { responses } = simulate(model, { warmUp: 10, horizon: 60 })
    expect(Math.abs(responses['clients.success']! - 15 / 16)).toBeLessThan(0.015)
  })
})

describe('a swarm like libtorrent', () => {
  const small = {
    like: 'libtorrent',
    leechers: 12,
    pieces: 24,
    fileSize: '1.5MiB',
    blocksPerPiece: 4,
    upload: '200kbps',
  }
  const run = runOf('p2p/bittorrent', small)

  it.each<Given>([
    {},
    { afterDownload: 'stay' },
    { afterDownload: 'linger', meanLinger: 20, joinWindow: 200 },
    { departure: 'uploads-end' },
    { bandwidth: 'max-min' },
    { pieceSelection: 'in-order', endGame: false },
    { distribution: 'client-server' },
    { maxNeighbours: 4, minNeighbours: 3, roundTrip: '50ms' },
    { regularSlots: 0, freeRiderShare: 0.25 },
    { 'network.topology': 'star(3)', 'network.linkLatency': '10ms', 'network.linkBandwidth': '1Mbps' },
  ])('delivers the file to all, no sooner than the links allow: %j', async (given) => {
    const { completed, makespan, lowerBound } = await run(given, 5000)
    expect(completed).toBe(12)
    expect(makespan).toBeGreaterThan(lowerBound)
  })

  it('lets a peer have 200 neighbours, as num_want and connections_limit do', async () => {
    const { resolved } = resolveParameters(await loadModel('p2p/bittorrent'), { like: 'libtorrent' })
    expect(resolved).toMatchObject({ trackerList: 200, maxNeighbours: 200 })
  })

  it('goes on under arrivals and aborts', async () => {
    const given = { arrivals: 'poisson', arrivalRate: 0.2, abortRate: 0.005 }
    const { completed, meanLeechers } = await runOf('p2p/bittorrent', { ...small, leechers: 100 })(given, 1000)
    expect(completed).toBeGreaterThan(100)
    expect(meanLeechers).toBeLessThan(30)
  })
})
