// Requests by every route: an answer is right or flagged, and no false claim passes. The right values are worked out beside each case.
import { describe, expect, it } from 'vitest'
import { flagsInEffect, mayBeBiased } from '../../analysis/flags.ts'
import { checkClaims } from '../../analysis/claims/check-claims.ts'
import { lengthAdvice } from '../../analysis/longer-runs.ts'
import { Resource } from '../../engine/index.ts'
import { count, defineModel, rate, times } from '../../models/framework/model/definition.ts'
import { Node, nodes } from '../../models/framework/protocols/index.ts'
import { readClaim } from '../study/metrics/read-claim.ts'
import { type StudyObject, sweep } from './index.ts'

async function ask(study: object) {
  const { description, runs, summary } = await sweep(study as StudyObject)
  const row = (name: string) => summary.find(({ metric }) => metric === name)!
  return {
    row,
    doubts: (name: string) => flagsInEffect(row(name).flags).filter((flag) => mayBeBiased([flag])),
    check: (claim: string) =>
      checkClaims(description, runs, [{ claim, expect: claim }], '', readClaim, summary)[0]!.verdict,
    advice: lengthAdvice(description, summary, runs),
  }
}

const desk = defineModel({
  name: 'test/desk',
  title: 'A node with servers',
  source: 'our own',
  parameters: { askRate: rate(10, 'Calls.'), servers: count(1, 'servers', 'Servers.'), work: times('0s', 'Work.') },
  network: { roles: { client: 1, server: 1 } },
  operations: { ask: 'A call.' },
  run: { warmUp: 20, horizon: 220, replications: 10 },
  build(sim, p, network) {
    const servers = new Resource(sim, { name: 'desk', capacity: p.servers })
    const stream = sim.stream('work')
    class Server extends Node {
      *serve() {
        yield* servers.serve(p.work.sample(stream))
      }
    }
    const [server] = nodes(network, 'server', Server)
    class Client extends Node {
      override start() {
        this.arrivals(p.askRate, () => this.operation('ask', this.call(server!, 'serve')))
      }
    }
    nodes(network, 'client', Client)
  },
})

const of =
  (model: unknown, common = {}) =>
  (fix: object, run = {}, network?: object) => ({ model, fix: { ...common, ...fix }, run, ...(network && { network }) })
const server = of('servers/organisation', { blocking: 0 })
const pool = of('threads/thread-pool', { load: 'open', blocking: 0 })
const rpc = of('rpc/retries', { semantics: 'maybe', servers: 1, requestLoss: 0, replyLoss: 0, timeout: 1000 })
const swarm = of('p2p/bittorrent', { fileSize: '10MB', pieces: 40 })
const staticRing = of('p2p/chord', { nodes: 256, keys: 0, failedFraction: 0.3, timeout: 2 })
const protocol = of(desk)
const behind = (between: object, servers: number, work: string, run: object) => ({
  system: {
    clients: { part: 'open-clients', rate: 10, calls: 'between' },
    between: { ...between, calls: 'server' },
    server: { part: 'station', servers, work },
  },
  run,
})

it.each([
  [
    'an iterative server at 120 %',
    server({ organisation: 'iterative', arrivalRate: 120, blocking: '8ms' }, { horizon: 60, replications: 3 }),
    'meanLatency',
    'UNSTABLE',
  ],
  [
    'an event loop at 102 %',
    server({ organisation: 'event-driven', arrivalRate: 10.2, cpu: '100ms' }),
    'p99Latency',
    'UNSTABLE',
  ],
  [
    'a pool with switches at 102 %',
    pool({ arrivalRate: 10.2, cpu: '100ms', contextSwitch: '1us' }),
    'meanLatency',
    'UNSTABLE',
  ],
  ['calls at 101 %', rpc({ arrivalRate: 20.2, executionTime: 'exponential(50ms)' }), 'meanLatency', 'UNSTABLE'],
  [
    'a seed at 133 %',
    swarm({ arrivals: 'poisson', distribution: 'client-server' }, { horizon: 1000 }),
    'meanDownload',
    'UNSTABLE',
  ],
  [
    'a remote station at 102 %',
    behind({ part: 'remote', latency: 1.224 }, 6, '612ms', { warmUp: 100, horizon: 1100 }),
    'clients.meanLatency',
    'OVERLOADED',
  ],
])('%s: there is no steady state', async (_, study, metric, flag) => {
  const { doubts, check } = await ask(study)
  expect(doubts(metric)).toContain(flag)
  expect(check(`${metric} < 1h`)).not.toBe('PASS')
})

it('an overloaded server keeps its throughput', async () => {
  const { row, doubts } = await ask(server({ organisation: 'staged', arrivalRate: 20, cpu: '100ms' }))
  expect(row('throughput')).toMatchObject({ estimate: expect.closeTo(10, 1), flags: [] })
  expect(doubts('rejection')).not.toContain('SHORT')
})

describe('a run that is short for its queue', () => {
  // M/M/1 at 90 % has a relaxation time of 19 s, so it needs 760 s. Its throughput is the arrival rate.
  const run = { warmUp: 50, horizon: 350 }
  const work = 'exponential(45ms)'
  const calls = (timeout: string) => rpc({ arrivalRate: 20, executionTime: work, timeout }, run)

  it.each([
    [pool({ arrivalRate: 20, threads: 1, cpu: work }, run), 'meanLatency', 'throughput'],
    [calls('unlimited'), 'meanLatency', 'throughput'],
    [behind({ part: 'balancer' }, 1, 'exponential(90ms)', run), 'clients.meanLatency', 'clients.throughput'],
  ])('doubts the latency, but not the throughput (%#)', async (study, latency, throughput) => {
    const { doubts } = await ask(study)
    expect([doubts(latency), doubts(throughput)]).toEqual([['SHORT'], []])
  })

  it('doubts the throughput if callers give up before the queue settles', async () => {
    expect((await ask(calls('10s'))).doubts('throughput')).toContain('SHORT')
  })

  const sessions = {
    users: { part: 'sessions', rate: 0.2, requests: 100, think: 'exponential(10ms)', calls: 'web' },
    web: { part: 'station', work: 'exponential(49ms)' },
  }
  const crowded = { arrivalRate: 18, threads: 2000, cpu: 'exponential(50ms)', crowding: '0.1ms' }
  const often = { warmUp: 50, horizon: 2050, replications: 50 }

  it.each([
    ['a request holds up its session', { system: sessions, run: { warmUp: 20, horizon: 220 } }, 'users.throughput'],
    ['a backlog lowers the capacity', pool(crowded, { warmUp: 10, horizon: 110 }), 'throughput'],
    // 0.98/s, where 0.999/s arrive.
    [
      'its interval is narrow',
      of('queueing/mmc')({ arrivalRate: 0.999, serviceRate: 1, servers: 1 }, often),
      'throughput',
    ],
  ])('doubts the throughput if %s', async (_, study, throughput) => {
    expect((await ask(study)).doubts(throughput)).toContain('SHORT')
  })

  it('doubts the throughput while the queue holds back a notable share of it', async () => {
    const study = pool({ arrivalRate: 20, threads: 1, cpu: 'exponential(49.9ms)' }, { warmUp: 0.1, horizon: 5 })
    expect((await ask(study)).doubts('throughput')).toContain('SHORT')
  })
})

it('clients with a constant think time are flagged until their first wave has spread', async () => {
  // The finite-source queue gives 194 ms and 4.95/s, whatever the distribution of the think time.
  const clients = { clients: 100, think: 20, poolSize: 1, cpu: 'exponential(100ms)' }
  expect((await ask(server(clients, { warmUp: 41, horizon: 122 }))).doubts('meanLatency')).toContain('SHORT')
  expect((await ask(server(clients, { warmUp: 10, horizon: 40 }))).doubts('throughput')).toContain('SHORT')
})

it('an overloaded pool that has not yet filled does not show its capacity', async () => {
  // 40 threads serve 9.52/s.
  const fix = { arrivalRate: 10, threads: 40, cores: 40, cpu: '1ms', blocking: 'exponential(4.2s)' }
  expect((await ask(pool(fix, { warmUp: 2, horizon: 22 }))).check('throughput < 9/s')).not.toBe('PASS')
})

it('only clients that stay in step need a run of several think times', async () => {
  const doubtsWith = async (think: string) =>
    (await ask(server({ clients: 200, think, cpu: '50ms' }, { warmUp: 50, horizon: 550 }))).doubts('meanLatency')
  expect(await doubtsWith('exponential(100s)')).toEqual([])
  expect(await doubtsWith('100s')).toContain('SHORT')
})

it.each([
  // M/M/1 gives 4.95 s, and M/M/1/501 4.90 s.
  ['calls at 99 %', rpc({ arrivalRate: 20, executionTime: 'exponential(49.5ms)' }), ['meanLatency < 4s']],
  [
    'a long queue at 98 %',
    pool({ arrivalRate: 10, threads: 1, cpu: 'exponential(98ms)', queueLimit: 500 }, { warmUp: 200, horizon: 5200 }),
    ['meanLatency < 4s'],
  ],
  // At a load of 1.02, at least 1 - 1 / 1.02 = 1.96 % are rejected.
  [
    'a backlog that has not filled',
    server(
      { arrivalRate: 2, poolSize: 3, cores: 3, cpu: 'exponential(1.53s)', backlog: 500 },
      { warmUp: 500, horizon: 5500 },
    ),
    ['rejection < 1%'],
  ],
  // Time-outs cancel no work, so that under overload nothing succeeds in the end.
  [
    'calls at 110 % before their first time-out',
    rpc({ arrivalRate: 10, executionTime: 'exponential(110ms)', timeout: 100 }),
    ['throughput > 8/s', 'success > 50%'],
  ],
  [
    'a node at 101 %',
    protocol({ askRate: 20, servers: 2, work: 'exponential(101ms)' }, {}, { latency: '5ms', timeout: 2 }),
    ['ask.meanLatency < 1.5s', 'ask.success > 5%', 'ask.throughput > 1/s'],
  ],
  [
    'a node at 130 %',
    protocol({ servers: 6, work: '780ms' }, { warmUp: 2, horizon: 22 }, { latency: '1ms', timeout: 3 }),
    ['ask.throughput > 1/s'],
  ],
  [
    'a station at 102 %',
    behind({ part: 'retry', attempts: 1, timeout: 1.5 }, 4, 'lognormal(408ms, 4)', { warmUp: 10, horizon: 110 }),
    ['clients.success > 5%', 'clients.throughput > 1/s'],
  ],
  // 10/s x (1 - 0.3^3) = 9.73/s.
  [
    'retries after 30 s',
    rpc(
      { semantics: 'at-least-once', arrivalRate: 10, requestLoss: 0.3, attempts: 3, timeout: 30 },
      { warmUp: 5, horizon: 100 },
    ),
    ['throughput < 9.4/s'],
  ],
  // Half need 53 s and half 800 s.
  [
    'a crowd after a warm-up',
    swarm(
      {
        distribution: 'client-server',
        leechers: 20,
        exactShares: true,
        seedUpload: '1Gbps',
        slowShare: 0.5,
        slowDownload: '100kbps',
      },
      { warmUp: 100 },
    ),
    ['meanDownload > 600s'],
  ],
  ['300 calls after a warm-up', rpc({ calls: 300, timeout: 5, requestLoss: 0.2 }, { warmUp: 2 }), ['success < 70%']],
  // A long simulation of M/G/8 by its recursion gives 1.55 s and 13.7 s.
  [
    'heavy-tailed work',
    protocol(
      { servers: 8, work: 'lognormal(640ms, 4)' },
      { warmUp: 20, horizon: 220 },
      { latency: 0, timeout: 'unlimited' },
    ),
    ['ask.meanLatency < 1.4s', 'ask.p99Latency < 12s'],
  ],
])('%s: the runs are too short, and no false claim passes', async (_, study, claims) => {
  const { doubts, check } = await ask(study)
  for (const claim of claims) {
    expect(doubts(claim.split(' ')[0]!)).toContain('SHORT')
    expect(check(claim)).not.toBe('PASS')
  }
})

it('a long queue at 98 % gets the length that it needs', async () => {
  const { row, doubts } = await ask(pool({ arrivalRate: 10, threads: 1, cpu: 'exponential(98ms)', queueLimit: 500 }))
  const { low, high } = row('meanLatency')
  // M/M/1: 0.098 / (1 - 0.98) = 4.9 s. The limit is too high to matter.
  expect([doubts('meanLatency'), low < 4.9 && high > 4.9]).toEqual([[], true])
})

it('a default run covers the cycle of closed-loop clients', async () => {
  const { row } = await ask(
    server({ clients: 200, think: 'exponential(100s)', poolSize: 2, cores: 2, cpu: 'lognormal(1.3s, 2)' }),
  )
  // The bottleneck bound: 200 x 0.65 s - 100 s.
  expect(row('meanLatency').high).toBeGreaterThan(30)
})

it.each([
  [
    'a retention without effect',
    of('rpc/retries')({ executionTime: 'lognormal(20ms, 1)', servers: 16 }, { warmUp: 5, horizon: 45 }),
    'p99Latency',
  ],
  [
    'a server without a queue',
    server({ arrivalRate: 10, poolSize: 1, cpu: 'exponential(90ms)', backlog: 0 }, { warmUp: 100, horizon: 1100 }),
    'meanLatency',
  ],
])('%s raises no flag', async (_, study, metric) => {
  const { doubts, advice } = await ask(study)
  expect([doubts(metric), advice]).toEqual([[], undefined])
})

it('a saturated part keeps its throughput if its callers wait', async () => {
  const { doubts } = await ask(behind({ part: 'cache', hitRatio: 0.1 }, 1, '200ms', { warmUp: 10, horizon: 110 }))
  expect(doubts('clients.throughput')).toEqual([])
})

it('clients of a stack are not flagged for the requests that they have given up', async () => {
  const study = behind({ part: 'retry', attempts: 1, timeout: 5 }, 1, '200ms', { warmUp: 100, horizon: 1100 })
  // The server does half of the requests, and the newest first.
  const { check } = await ask({ ...study, fix: { 'server.discipline': 'lifo' } })
  expect(check('clients.success > 45%')).toBe('PASS')
})

it('a high priority is not flagged for the backlog that it overtakes', async () => {
  const system = {
    high: { part: 'open-clients', rate: 10, calls: 'db' },
    low: { part: 'open-clients', rate: 12, priority: 5, calls: 'db' },
    db: { part: 'station', work: 'exponential(50ms)', discipline: 'priority', preempts: true },
  }
  // M/M/1 at half load gives 100 ms.
  expect(
    (await ask({ system, run: { warmUp: 30, horizon: 600, replications: 5 } })).check('high.meanLatency < 200ms'),
  ).toBe('PASS')
})

it('closed-loop clients with a long time-out are measured at every phase', async () => {
  const { row } = await ask(rpc({ load: 'closed', clients: 4, requestLoss: 0.1, timeout: 60 }, { replications: 100 }))
  // A call and its think time take 0.111 s, and every tenth 60 s.
  const throughput = (4 * 0.9) / 6.11
  expect([row('throughput').low < throughput, row('throughput').high > throughput]).toEqual([true, true])
})

describe('advice', () => {
  it('names the cause of a measured flag, and a longer run', async () => {
    const { advice } = await ask(
      protocol({ work: 'exponential(97ms)' }, { horizon: 220 }, { latency: 0, timeout: 'unlimited' }),
    )
    expect(advice).toMatch(/the backlog of requests .* a warm-up of \d+ s and a horizon of \d+ s/)
  })

  it('keeps a warm-up that is longer than needed', async () => {
    const { advice } = await ask(pool({ arrivalRate: 8, cpu: 'exponential(100ms)' }, { warmUp: 500, horizon: 600 }))
    expect(advice).toContain('a warm-up of 500 s')
  })
})

it.each([
  ['ask.success', protocol({ askRate: 200 }, { warmUp: 2, horizon: 12 }, { latency: '20ms', loss: 0.01, timeout: 10 })],
  ['success', rpc({ arrivalRate: 200, requestLoss: 0.01, replyLoss: 0.01, timeout: 10 }, { warmUp: 2, horizon: 12 })],
])('%s counts the calls that wait for a long time-out', async (metric, study) => {
  const { row, check } = await ask(study)
  // Three standard errors of 20,000 calls.
  expect(Math.abs(row(metric).estimate - 0.99 * 0.99)).toBeLessThan(0.003)
  expect(check(`${metric} > 99%`)).toBe('FAIL')
})

it.each([
  [
    '32 of 40 clients are never served',
    server({ clients: 40, requestsPerConnection: 'unlimited' }, { warmUp: 10, horizon: 60 }),
    ['p99Latency < 50ms'],
  ],
  [
    '1 of 11 clients is never served',
    server({ clients: 11, poolSize: 10, think: 0, blocking: '300ms', requestsPerConnection: 'unlimited' }),
    ['meanLatency < 320ms'],
  ],
  [
    'a partition begins 7 s before the horizon',
    {
      ...behind({ part: 'retry', attempts: 2, timeout: 30 }, 50, 'lognormal(300ms, 3)', { warmUp: 20, horizon: 297 }),
      faults: [{ kind: 'partition', part: 'server', at: 290, for: 500 }],
    },
    ['clients.success > 99.9%'],
  ],
  [
    'an outage spans the horizon',
    rpc(
      { semantics: 'exactly-once', arrivalRate: 10, timeout: 5, outageStart: 210, outageLength: 60 },
      { warmUp: 20, horizon: 220 },
    ),
    ['success < 97%'],
  ],
  [
    'a single lookup waits for a time-out',
    of('p2p/kademlia')({ nodes: 128, failedFraction: 0.3, timeout: 3 }, { horizon: 2.9 }),
    ['meanLatency < 0.5s'],
  ],
  ['the horizon cuts off the slow lookups', staticRing({}, { horizon: 3 }), ['meanLatency < 1s', 'meanHops < 4']],
  [
    'a tenth of the downloads need 4000 s',
    swarm(
      {
        arrivals: 'poisson',
        distribution: 'client-server',
        seedUpload: '1Gbps',
        slowShare: 0.1,
        slowDownload: '20kbps',
      },
      { horizon: 3600 },
    ),
    ['p95Download < 120s'],
  ],
])('%s: the estimates are censored', async (_, study, claims) => {
  const { doubts, check } = await ask(study)
  for (const claim of claims) {
    expect(doubts(claim.split(' ')[0]!)).toContain('CENSORED')
    expect(check(claim)).toBe('UNDECIDED')
  }
})

it('a warm-up changes nothing on a static ring', async () => {
  const cold = await ask(staticRing({}))
  const warm = await ask(staticRing({}, { warmUp: 5 }))
  for (const metric of ['meanLatency', 'timeouts', 'messages']) expect(warm.row(metric)).toEqual(cold.row(metric))
})

it('a crowd in which all abort has no makespan', async () => {
  const { row, check } = await ask(swarm({ leechers: 30, abortRate: 0.2 }))
  expect([row('makespan').estimate, check('makespan < 40s')]).toEqual([NaN, 'UNDECIDED'])
})

it.each([
  ['chord', { churnRate: 0.4, keys: 0, arrivalRate: 10, lookups: 100 }, 1000],
  ['kademlia', { protocol: 'running', nodes: 128, bucketSize: 4, lookups: 20 }, 20_000],
  ['pastry', { protocol: 'running', nodes: 128, lookups: 20 }, 10_000],
])('the default run of %s under churn lets the tables age, and a short one is flagged', async (name, fix, aged) => {
  const overlay = of(`p2p/${name}`, fix)
  const usual = (await ask(overlay({}))).row('timeouts')
  const long = (await ask(overlay({ lookups: 1e9 }, { warmUp: aged, horizon: 2 * aged }))).row('timeouts')
  expect([usual.low < long.high, usual.high > long.low]).toEqual([true, true])
  expect((await ask(overlay({}, { warmUp: 0 }))).doubts('meanLatency')).toContain('SHORT')
})

it('a class of leechers that some runs lack has no lower bound', async () => {
  const { row } = await ask(swarm({ arrivals: 'poisson', arrivalRate: 0.005, freeRiderShare: 0.01 }))
  expect(row('freeRiderTime').flags.join()).toMatch(/^(?!.*MORE-THAN).*MISSING/)
})

it('bursts of abandoned calls raise no flag in an ample run', async () => {
  const clients = { load: 'closed', clients: 40, think: 'exponential(2s)', timeout: 0.15 }
  const { doubts } = await ask(rpc({ ...clients, executionTime: 'lognormal(45ms, 4)' }, { warmUp: 50, horizon: 550 }))
  expect(['success', 'throughput', 'meanLatency'].flatMap(doubts)).toEqual([])
})
