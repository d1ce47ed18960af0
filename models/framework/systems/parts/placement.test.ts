import { describe, expect, it } from 'vitest'
import { Simulation } from '../../../../engine/index.ts'
import { ParameterError, resolveParameters } from '../../model/definition.ts'
import { system } from '../../../parts/index.ts'
import { simulate } from '../../model/simulate.ts'
import { solveSystem } from '../../solver/solve.ts'
import { flowsOf } from '../capacity/flow.ts'
import { overloadedLinks } from '../capacity/link-loads.ts'
import { lookAtCriticalPath } from './critical-path.ts'

/** One-way latencies in seconds; the way back from Tokyo is longer. */
const matrix = `m ${JSON.stringify({
  names: ['Paris', 'Vienna', 'Tokyo'],
  latencies: [
    [0.001, 0.01, 0.1],
    [0.01, 0.001, 0.11],
    [0.12, 0.13, 0.001],
  ],
})}`

const modelOf = (parts: any, more: any = {}) =>
  system({
    name: 'test/network',
    title: 'A test',
    parts,
    ...(more.network !== null && { network: {} }),
    ...Object.fromEntries(Object.entries(more).filter(([, value]) => value !== null)),
  })

const runOf = (parameters: any, horizon = 50) => ({ parameters, seed: '1', replication: 0, warmUp: 0, horizon })

const run = (parts: any, parameters: any = {}, more: any = {}, horizon = 50) =>
  simulate(modelOf(parts, more), runOf(parameters, horizon)).responses as Record<string, number>

const on = (places: Record<string, string>) => ({
  'network.matrix': matrix,
  ...Object.fromEntries(Object.entries(places).map(([part, sites]) => [`network.${part}.place`, sites])),
})

/** One request at a time, each second. */
const serial = (calls: any, more = {}) => ({ part: 'closed-clients', number: 1, think: '1s', calls, ...more })
const server = (more = {}) => ({ part: 'station', servers: 'unlimited', work: '5ms', ...more })

describe('on a constant latency, a system agrees with the same one written with remote', () => {
  const same = (a: Record<string, number>, b: Record<string, number>) => {
    const shared = Object.keys(a).filter((name) => name in b)
    expect(shared.length).toBeGreaterThan(10)
    for (const name of shared) expect([name, a[name]]).toEqual([name, b[name]])
  }
  const clients = { part: 'open-clients', rate: 90, calls: 'retry' }
  const remote = (calls: string) => ({ part: 'remote', latency: '7ms', calls })

  it.each(['nothing', 'queued', 'all'])('bit for bit, with time-outs that cancel %s, and a crash', (cancels) => {
    const retry = { part: 'retry', attempts: 3, timeout: '80ms', cancels }
    const web = { part: 'station', servers: 4, work: 'exponential(5ms)' }
    const db = { part: 'station', work: 'exponential(7ms)' }
    const faults = [
      { kind: 'crash', part: 'db', at: 10, for: 1 },
      { kind: 'fail', part: 'web', share: 0.2, at: 20, for: 5 },
    ]
    const placed = { clients, retry: { ...retry, calls: 'web' }, web: { ...web, calls: 'db' }, db }
    const written = {
      ...placed,
      retry: { ...retry, calls: 'a' },
      a: remote('web'),
      web: { ...web, calls: 'b' },
      b: remote('db'),
    }
    const result = run(placed, { 'network.latency': '7ms' }, { faults })
    expect(result['retry.timedOut']).toBeGreaterThan(0.01)
    same(result, run(written, {}, { faults, network: null }))
  })

  it('where a balancer compares loads, which include the calls on their way', () => {
    const a = server({ servers: 1, work: 'exponential(15ms)' })
    const b = server({ servers: 1, work: 'exponential(15ms)' })
    const retry = (calls: string[]) => ({ part: 'balancer', policy: 'least-loaded', calls })
    same(
      run({ clients, retry: retry(['a', 'b']), a, b }, { 'network.latency': '7ms' }),
      run({ clients, retry: retry(['toA', 'toB']), toA: remote('a'), toB: remote('b'), a, b }, {}, { network: null }),
    )
  })

  it('by formula: the M/M/1 response time and the round trip', () => {
    const model = modelOf({
      clients: { ...clients, rate: 50, calls: 'db' },
      db: { part: 'station', work: 'exponential(10ms)' },
    })
    const solve = (given: any) => solveSystem(model, resolveParameters(model, given).resolved)!
    expect(solve({ 'network.latency': '7ms' }).values['clients.meanLatency']!.value).toBeCloseTo(0.02 + 0.014, 9)
    expect(solve(on({ clients: 'Paris', db: 'Tokyo' })).values['clients.meanLatency']!.value).toBeCloseTo(0.24, 9)
    for (const more of [
      { 'network.loss': 0.01 },
      { 'network.jitter': 'exponential(1ms)' },
      { 'network.upload': '1Mbps' },
    ]) {
      const { values, withoutFormula } = solve({ 'network.latency': '7ms', ...more })
      expect(values['clients.meanLatency']).toBeUndefined()
      expect(withoutFormula[0]!.text).toMatch(/one fixed latency/)
    }
  })
})

describe('on a matrix, a latency is the sum of its ways', () => {
  const chain = {
    clients: serial('retry'),
    retry: { part: 'retry', calls: 'web' },
    web: server({ calls: 'db' }),
    db: server(),
  }
  const places = on({ clients: 'Paris', web: 'Vienna', db: 'Tokyo' })

  it.each(['latency', 'flows', 'packets'])('at the level %s, with a library on the host of its caller', (level) => {
    const result = run(chain, { ...places, 'network.level': level })
    expect(result['clients.meanLatency']).toBeCloseTo(0.02 + 0.24 + 0.01, 6)
  })

  it('through a library that is placed', () => {
    const result = run(chain, { ...places, 'network.retry.place': 'Tokyo' }, { network: { placed: ['retry'] } })
    expect(result['clients.meanLatency']).toBeCloseTo(0.22 + 0.24 + 0.24 + 0.01, 9)
  })

  it('for each of two parallel calls, which share a job', () => {
    const parts = {
      clients: serial(['far', 'pause'], { together: true }),
      far: server({ work: '100ms', calls: 'leaf' }),
      leaf: server(),
      // Its second attempt leaves Paris while the other call is in Vienna.
      pause: { part: 'retry', attempts: 2, timeout: '50ms', backoffBase: 0, calls: 'slow' },
      slow: server({ work: '1ms' }),
    }
    const model = modelOf(parts, { faults: [{ kind: 'delay', part: 'slow', by: '1s', at: 0.99, for: 0.03 }] })
    const parameters = on({ clients: 'Paris', far: 'Vienna', leaf: 'Vienna', slow: 'Paris' })
    const { responses } = simulate(model, runOf(parameters, 2))
    expect(responses['pause.tries']).toBe(2)
    expect(responses['clients.meanLatency']).toBeCloseTo(0.02 + 0.1 + 0.002 + 0.005, 9)
  })

  it('for clients at several sites, through a library that they share', () => {
    const parts = { clients: serial('retry', { copies: 2, think: '0s' }), retry: chain.retry, web: server() }
    const result = run(parts, on({ clients: '[Paris, Tokyo]', web: 'Paris' }), {}, 100)
    expect(result['clients.throughput']).toBeCloseTo(1 / 0.007 + 1 / 0.225, 1)
  })

  it('and the breakdown shows the network', () => {
    const model = modelOf(chain)
    let path: any
    simulate(model, runOf(places), {
      begins: (sim: Simulation) => void (path = lookAtCriticalPath(sim, 0, model.system!)),
    })
    expect(path.table()[0]).toMatchObject({ part: '(network)', wait: expect.closeTo(0.26, 9) })
  })

  it('and the breakdown counts a call with a lost reply as failed, and the back-off as a wait', () => {
    const retry = { part: 'retry', timeout: '500ms', backoff: 'fixed', backoffBase: '100ms', calls: 'web' }
    const model = modelOf({ clients: serial('retry'), retry, web: server() })
    // The request arrives at 1.1 s, and the reply leaves at 1.105 s.
    const cut = { 'network.faults': '[{kind: partition, groups: [Tokyo, rest], at: 1.102, for: 0.3}]' }
    let path: any
    simulate(model, runOf({ ...on({ clients: 'Paris', web: 'Tokyo' }), ...cut }, 2), {
      begins: (sim: Simulation) => void (path = lookAtCriticalPath(sim, 0, model.system!)),
    })
    const inMs = path
      .table()
      .map((row: any) => [row.part, ...[row.work, row.wait, row.failed].map((s) => Math.round(1000 * s))])
    expect(inMs).toEqual([
      ['(network)', 0, 220, 495],
      ['retry', 0, 100, 0],
      ['web', 5, 0, 5],
    ])
  })
})

it('a request and its reply take the time of their sizes', () => {
  const links = { 'network.latency': '1ms', 'network.clients.upload': '1Mbps', 'network.web.upload': '2Mbps' }
  const result = run(
    { clients: serial('web', { size: '1000B' }), web: server() },
    { ...links, 'network.replySize': '500B' },
  )
  expect(result['clients.meanLatency']).toBeCloseTo(0.002 + 0.005 + 0.008 + 0.002, 9)
})

describe('faults', () => {
  const parts = { clients: serial('web'), web: server() }
  const places = on({ clients: 'Paris', web: 'Tokyo' })
  const cut = { 'network.faults': '[{kind: partition, groups: [Tokyo, rest], at: 0, for: 5}]' }

  it('a call that is cut off fails after brokenAfter, and its clients recover then', () => {
    const result = run(parts, { ...places, ...cut, 'network.brokenAfter': '9s' }, { faults: [] }, 11.5)
    expect(result['clients.success']).toBe(0.5)
    expect(result['clients.recovery']).toBeCloseTo(5, 9)
  })

  it('each of the two messages of a call may be lost', () => {
    const open = { ...parts, clients: { part: 'open-clients', rate: 1000, calls: 'web' } }
    const result = run(open, { 'network.latency': '1ms', 'network.loss': 0.1, 'network.brokenAfter': '10ms' })
    // Five standard deviations of 50 000 calls.
    expect(Math.abs(result['clients.success']! - 0.81)).toBeLessThan(0.009)
    expect(Math.abs(result['network.lostCalls']! - 0.19)).toBeLessThan(0.009)
    expect(result['network.meanRoundTrip']).toBeCloseTo(0.002, 9)
  })

  const balanced = (pick: any, more = {}) => ({
    clients: { part: 'open-clients', rate: 100, calls: 'pick' },
    pick: { part: 'balancer', policy: 'round-robin', calls: 'web', ...pick },
    web: server({ copies: 2 }),
    ...more,
  })
  const two = on({ clients: 'Paris', web: '[Vienna, Tokyo]' })
  const forGood = { 'network.faults': '[{kind: partition, groups: [Tokyo, rest]}]' }

  it('a health check and a connect time-out notice a partition', () => {
    const check = { part: 'health-check', watches: 'web', tells: 'pick', every: '1s', timeout: '0.5s', misses: 1 }
    expect(run(balanced({}, { check }), { ...two, ...forGood })['check.avoided']).toBeGreaterThan(0.96)
    expect(run(balanced({ attempts: 2, connectTimeout: '0.1s' }), { ...two, ...forGood })['clients.success']).toBe(1)
  })

  it('the failure of a zone strikes the copies at that site', () => {
    const result = run(balanced({}), two, { faults: [{ kind: 'crash', zone: 'Tokyo' }] })
    expect(result['clients.success']).toBeCloseTo(0.5, 2)
    expect(result['clients.meanLatency']).toBeCloseTo(0.025, 9)
  })

  it('a rollout leaves as many copies at each site as there were', () => {
    const faults = [{ kind: 'rollout', part: 'web', at: 1, startUp: 1, propagation: 0.1, preStop: 1 }]
    const { responses } = simulate(modelOf(balanced({}), { faults }), { ...runOf(two), warmUp: 10 })
    expect(responses['clients.success']).toBe(1)
    expect(responses['clients.meanLatency']).toBeCloseTo((0.025 + 0.225) / 2, 3)
  })
})

describe('an autoscaler', () => {
  const parts = (rate: any, copies: number) => ({
    clients: { part: 'open-clients', rate, calls: 'pick' },
    pick: { part: 'balancer', policy: 'round-robin', calls: 'web' },
    web: server({ servers: 20, work: '100ms', copies }),
    scaler: { part: 'autoscaler', scales: 'web', min: 1, max: copies === 1 ? 2 : copies },
  })
  const places = on({ clients: 'Paris', web: '[Vienna, Tokyo]' })

  it('starts its copies at the next places', () => {
    const { responses } = simulate(modelOf(parts(180, 1)), { ...runOf(places, 400), warmUp: 300 })
    expect(responses['clients.meanLatency']).toBeCloseTo(0.1 + (0.02 + 0.22) / 2, 2)
  })

  it('removes no copy under the requests that are on their way to it', () => {
    const { responses } = simulate(modelOf(parts(20, 30)), runOf({ 'network.latency': '5s' }, 1000))
    expect(responses['scaler.copies']).toBeLessThan(20)
    expect(responses['clients.success']).toBe(1)
    expect(responses['web.queueLength']).toBeLessThan(0.001)
  })
})

it('local routing goes by site', () => {
  const parts = {
    clients: serial('api'),
    api: { part: 'service', copies: 1, work: '5ms', calls: 'db' },
    db: { part: 'service', copies: 2, work: '5ms' },
  }
  const places = on({ clients: 'Paris', api: 'Paris', db: '[Tokyo, Paris]' })
  expect(run(parts, places, { zones: { names: [], routing: 'local' } })['clients.meanLatency']).toBeCloseTo(0.014, 9)
})

describe('the capacity analysis', () => {
  it('knows that distance slows closed-loop clients down', () => {
    const model = modelOf({ clients: serial('web', { number: 100, think: '10ms' }), web: server({ servers: 1 }) })
    const overloads = (given: any) => model.overloads!(resolveParameters(model, given).resolved)
    expect(overloads({ 'network.latency': '1ms' })).toHaveLength(1)
    expect(overloads({ 'network.latency': '1s' })).toEqual([])
  })

  it('finds an overloaded link from the sizes of requests and replies', () => {
    const model = modelOf({ clients: { part: 'open-clients', rate: 100, size: '1000B', calls: 'web' }, web: server() })
    const { resolved } = resolveParameters(model, {
      'network.topology': 'dumbbell',
      'network.linkLatency': '1ms',
      'network.linkBandwidth': '1Mbps',
      'network.clients.place': 'left',
      'network.web.place': 'right',
      'network.clients.upload': '0.5Mbps',
      'network.replySize': '2500B',
    })
    expect(overloadedLinks(flowsOf(model, resolved), resolved).map(({ name, load }) => [name, load])).toEqual([
      ['the link from right to left', 2],
      ['the uplink of clients', 1.6],
    ])
  })
})

it.each([
  [{ zones: { names: ['a', 'b'] } }, {}, /the zones are its sites, and it has no site "a"/],
  [{ zones: { names: ['Paris', 'Tokyo'], latency: '1ms' } }, {}, /zones.latency has no use/],
  [{ zones: { names: ['Paris', 'Tokyo'] } }, { 'network.web.place': 'Vienna' }, /web is in the zones Paris, Tokyo/],
  [{ faults: [{ kind: 'crash', zone: 'Pariss' }] }, {}, /no site "Pariss". Did you mean "Paris"/],
  [{}, { 'network.faults': '[{kind: crash, role: web}]' }, /crash its parts under "faults"/],
])('refuses %j with %j', (more, given, message) => {
  const model = modelOf({ clients: serial('web'), web: { part: 'service', copies: 2 } }, more)
  const resolve = () => resolveParameters(model, { 'network.matrix': matrix, ...given })
  expect(resolve).toThrow(ParameterError)
  expect(resolve).toThrow(message)
})

describe('capacity analysis', () => {
  const overloaded = (parts: any, parameters: any, more = {}) => {
    const model = modelOf(parts, more)
    return model.overloads!(resolveParameters(model, parameters).resolved, 50).map(({ part, does }) => [part, does])
  }
  const clients = (rate: number, calls: string) => ({ part: 'open-clients', rate, calls })

  it('counts the mean of a random latency while a server is held', () => {
    const parts = {
      clients: clients(300, 'web'),
      web: server({ servers: 20, work: '2ms', calls: 'db' }),
      db: server({ work: '3ms' }),
    }
    expect(overloaded(parts, { 'network.latency': 'uniform(40ms, 55ms)' })).toEqual([['web', expect.closeTo(200, 6)]])
  })

  it('knows which copies the crash of a site strikes', () => {
    const pick = { part: 'balancer', attempts: 2, calls: 'db' }
    const parts = { clients: clients(150, 'pick'), pick, db: server({ copies: 2, servers: 1, work: '10ms' }) }
    const crash = (zone: string) => ({ faults: [{ kind: 'crash', zone, at: 1 }] })
    const places = on({ clients: 'Paris', db: 'in-turn' })
    // The turn of db begins after the one host of the clients.
    expect(overloaded(parts, places, crash('Tokyo'))).toEqual([['db', expect.closeTo(100, 6)]])
    expect(overloaded(parts, places, crash('Paris'))).toEqual([])
  })
})

it('a balancer sees the jobs in a queue across the network, as without one', () => {
  const queue = (work: string) => ({ part: 'queue', calls: work })
  const parts = {
    clients: { part: 'open-clients', rate: 100, calls: 'pick' },
    pick: { part: 'balancer', policy: 'least-loaded', calls: ['q1', 'q2'] },
    q1: queue('fast'),
    q2: queue('slow'),
    fast: server({ work: '5ms' }),
    slow: server({ work: '100ms' }),
  }
  // The slow consumer manages 10 jobs per second, so with half of the jobs they would wait for many seconds.
  expect(run(parts, { 'network.latency': '1us' })['q2.meanWait']).toBeLessThan(0.5)
})

it('a station cannot block on a station across the network', () => {
  const parts = {
    clients: { part: 'open-clients', rate: 10, calls: 'web' },
    web: server({ blocks: true, calls: 'db' }),
    db: server({ room: 1 }),
  }
  expect(() => run(parts, { 'network.latency': '1ms' })).toThrow('web.blocks is true: expected false on a network')
})

describe('with callers on several hosts', () => {
  const many = (calls: string) => ({ part: 'open-clients', copies: 10, rate: 10, calls })
  const near = { 'network.latency': '1ms' }

  it.each([
    { part: 'balancer', policy: 'hash' },
    { part: 'fan-out', width: 1, picks: 'hash' },
  ])('the copies of %j for each caller agree on the owner of a key', (pick) => {
    const parts = {
      clients: many('pick'),
      pick: { ...pick, copies: 'per-caller', calls: 'web' },
      web: server({ copies: 10, servers: 1 }),
    }
    const result = run(parts, near)
    expect(result['web.busiest']).toBeCloseTo(10 * result['web.utilisation']!, 9)
  })

  it('a limiter for each caller bounds the throughput by their sum', () => {
    const limiter = { part: 'rate-limiter', copies: 'per-caller', rate: 4, calls: 'web' }
    const model = modelOf({ clients: many('limiter'), limiter, web: server() })
    expect(JSON.stringify(solveSystem(model, resolveParameters(model, near).resolved))).toContain('"value":40')
  })

  it('a shared batcher and a store for each caller are refused', () => {
    const between = (part: object) => ({
      clients: many('it'),
      it: { ...part, calls: 'web' },
      web: server({ copies: 3 }),
    })
    expect(() => run({ ...between({ part: 'batcher' }), web: server() }, near)).toThrow('a batch has no one place')
    expect(() => run(between({ part: 'replicated-store', copies: 'per-caller' }), near)).toThrow('all callers share')
  })
})

it('says that calls which wait for lost messages hold their servers, unless they have a time-out', () => {
  const warns = (calls: string) => {
    const parts = {
      clients: { part: 'open-clients', rate: '20/s', calls: 'web' },
      web: server({ servers: 4, calls }),
      ...(calls === 'retry' && { retry: { part: 'retry', timeout: '100ms', calls: 'db' } }),
      db: server(),
    }
    const { remarks = [] } = simulate(modelOf(parts), runOf({ 'network.latency': '1ms', 'network.loss': 0.05 }, 20))
    return remarks.some(({ text }) => text.startsWith('Lost messages hold up 4 calls'))
  }
  expect([warns('db'), warns('retry')]).toEqual([true, false])
})
