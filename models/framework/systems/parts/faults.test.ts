import { describe, expect, it } from 'vitest'
import { resolveParameters } from '../../model/definition.ts'
import { system } from '../../../parts/index.ts'
import { simulate } from '../../model/simulate.ts'

const modelOf = (parts: any, faults: any, more = {}) =>
  system({ name: 'test/faults', title: 'A test', parts, faults, ...more })

function run(parts: any, faults: any, { network, horizon = 10, warmUp = 0, ...more }: any = {}) {
  const parameters = Object.fromEntries(Object.entries(network ?? {}).map(([key, value]) => [`network.${key}`, value]))
  const model = modelOf(parts, faults, { ...more, ...(network && { network: {} }) })
  const { responses, remarks = [] } = simulate(model, { parameters, seed: '1', replication: 0, warmUp, horizon } as any)
  return { ...responses, remarks: remarks.map(({ text }) => text).join('\n') } as any
}

/** Its first request leaves at 5 s, and the next after the end of the run. */
const client = (calls: any, more = {}) => ({ part: 'closed-clients', number: 1, think: '5s', calls, ...more })

/** Calls that take no time, to each of the copies in turn. */
const pool = (copies: number) => ({
  clients: { part: 'open-clients', rate: 100, calls: 'pick' },
  pick: { part: 'balancer', policy: 'round-robin', calls: 'web' },
  web: { part: 'station', copies, work: 0 },
})

describe.each(['latency', 'flows', 'packets'])('the crash of a part is that of its host, at the level %s', (level) => {
  // The reply would take 10 s.
  const network = { level, latency: '100ms', 'web.upload': '0.8Mbps', 'web.replySize': '1MB' }
  const parts = { clients: client('web'), web: { part: 'station', work: '10ms' } }
  /** When the call of the one request failed, s. */
  const endOf = (fault: object) => {
    const fallback = { part: 'fallback', calls: ['web', 'spare'] }
    const all = { ...parts, clients: client('fallback'), fallback, spare: { part: 'station', work: 0 } }
    const result = run(all, [{ kind: 'crash', part: 'web', ...fault }], { network })
    // The spare answers after a round trip.
    return 5 + result['clients.meanLatency'] - 0.2
  }

  it('the reply that it is transmitting is lost', () => {
    expect(run(parts, [{ kind: 'crash', part: 'web', at: 7 }], { network, horizon: 20 })['clients.throughput']).toBe(0)
  })

  it.each([
    ['before the request', { at: 1 }, 5.2],
    ['during the work', { at: 5.105 }, 5.205],
    ['during the reply', { at: 7 }, 7.1],
    ['in silence, before the request', { at: 1, for: 7, silent: true }, 8.1],
    ['in silence, during the reply', { at: 7, for: 1, silent: true }, 8.1],
  ])('a caller learns of a crash %s by a message', (_, fault, time) => {
    // At the level of packets, one of 1500 bytes may be on the uplink for 15 ms.
    expect(Math.abs(endOf(fault) - time)).toBeLessThan(level === 'packets' ? 0.016 : 1e-9)
  })
})

describe('on a network', () => {
  const network = { latency: '100ms' }

  it('the caller goes round a look-aside cache that is down, after the reset', () => {
    const cache = { part: 'cache', like: 'redis', calls: 'db' }
    const parts = { clients: client('cache'), cache, db: { part: 'station', work: '10ms' } }
    const result = run(parts, [{ kind: 'crash', part: 'cache' }], { network })
    expect(result['clients.meanLatency']).toBeCloseTo(0.2 + 0.2 + 0.01, 9)
  })

  it('a queue delivers again as soon as its host is up', () => {
    const parts = {
      clients: { part: 'open-clients', rate: 10, calls: 'queue' },
      queue: { part: 'queue', consumers: 10, calls: 'worker' },
      worker: { part: 'station', servers: 10, work: '100ms' },
    }
    const faults = [{ kind: 'crash', part: 'queue', at: 2, for: 2 }]
    // A round trip and the work; a delivery that waited for a broken connection would hold its consumer for a minute.
    const result = run(parts, faults, { network, warmUp: 20, horizon: 40 })
    expect(result['queue.meanTime']).toBeCloseTo(0.3, 2)
  })

  it('a copy that replaces a dead one brings its host back', () => {
    const faults = [
      { kind: 'crash', part: 'web.1', at: 1 },
      { kind: 'rollout', part: 'web', at: 2, startUp: 1, propagation: 0.1, preStop: 1, drain: 1 },
    ]
    expect(run(pool(2), faults, { network, warmUp: 10, horizon: 20 })['clients.success']).toBe(1)
  })

  it('the crash of an old copy spares the new one on its host', () => {
    const faults = [
      { kind: 'rollout', part: 'web', at: 1, startUp: 1, minReady: 60, maxUnavailable: 0 },
      { kind: 'crash', part: 'web.1', at: 3 },
    ]
    expect(run(pool(1), faults, { network, warmUp: 4 })['clients.success']).toBeCloseTo(0.5, 2)
  })
})

describe.each([
  ['without a network', undefined],
  ['on a network', { latency: '0s' }],
])('%s', (_, network) => {
  const success = (fault: object, copies = 5, more = {}) =>
    run(pool(copies), [{ kind: 'crash', role: 'web', ...fault }], { network, ...more })['clients.success']

  it.each([
    [{ hosts: [0, 3] }, 0.6],
    [{ pick: '20%' }, 0.8],
    [{ hosts: '1..4', pick: '50%' }, 0.6],
    [{ pick: 0 }, 1],
    [{ for: '0s' }, 1],
    [{ every: '1s', for: '0s' }, 1],
    [{ kind: 'churn', pick: 2, up: '1ms', down: '1h' }, 0.6],
  ])('a fault of five copies with %j leaves a success of %s', (fault, expected) => {
    expect(success(fault)).toBeCloseTo(expected, 2)
  })

  it('churn can start in its steady state', () => {
    const churn = { kind: 'churn', up: 'exponential(3d)', down: '1d', start: 'steady' }
    // Four standard deviations of 400 copies.
    expect(Math.abs(success(churn, 400) - 0.75)).toBeLessThan(0.09)
  })

  it.each([
    {},
    { queueLimit: 5 },
    { discipline: 'processor-sharing' },
    { discipline: 'round-robin', quantum: '300ms' },
    { discipline: 'srpt' },
    { cores: 1 },
    { part: 'service', cpu: 2, cores: 4 },
    { part: 'service', work: 0, delay: '1s' },
  ])('a pause stops the work in progress of %j, and loses nothing', (keys) => {
    const parts = { clients: client('web'), web: { part: 'station', work: '1s', ...keys } }
    const latency = (...windows: [number, number][]) => {
      const faults = windows.map(([at, length]) => ({ kind: 'pause', part: 'web', at, for: length }))
      return run(parts, faults, { network })['clients.meanLatency']
    }
    expect(latency([5.5, 2])).toBeCloseTo(3, 9)
    expect(latency([4, 2])).toBeCloseTo(2, 9)
    expect(latency([5.1, 1], [5.5, 1], [7, 0.5])).toBeCloseTo(2.9, 9)
  })

  it('a job that gets its server during a pause waits too', () => {
    const parts = {
      hasty: client('retry', { think: '4.9s' }),
      retry: { part: 'retry', attempts: 1, timeout: '600ms', cancels: 'all', calls: 'web' },
      clients: client('web'),
      web: { part: 'station', work: '1s' },
    }
    const faults = [{ kind: 'pause', part: 'web', at: 5.2, for: 1.8 }]
    expect(run(parts, faults, { network })['clients.meanLatency']).toBeCloseTo(3, 9)
  })

  it('a part that is down refuses calls, paused or not, and a crash loses what a pause holds', () => {
    const parts = {
      clients: client('fallback'),
      fallback: { part: 'fallback', calls: ['web', 'spare'] },
      web: { part: 'station', work: '1s' },
      spare: { part: 'station', work: 0 },
    }
    const latency = (at: number) => {
      const faults = [
        { kind: 'pause', part: 'web', at: 4, for: 4 },
        { kind: 'crash', part: 'web', at, for: 3 },
      ]
      return run(parts, faults, { network })['clients.meanLatency']
    }
    expect([latency(3), latency(4.5), latency(6)]).toEqual([0, 0, 1])
  })

  it('a paused part makes no further call', () => {
    const [a, b] = [0, 1].map(() => ({ part: 'station', work: '1s' }))
    const parts = { clients: client('web'), web: { part: 'station', work: 0, calls: ['a', 'b'] }, a, b }
    const result = run(parts, [{ kind: 'pause', part: 'web', at: 5.5, for: 2.5 }], { network })
    expect(result['clients.meanLatency']).toBeCloseTo(4, 9)
  })
})

it('sites are zones', () => {
  const result = run(pool(4), [{ kind: 'crash', sites: 'a' }], { zones: { names: ['a', 'b'] } })
  expect(result['clients.success']).toBeCloseTo(0.5, 2)
})

it('a share that comes to no copy is reported', () => {
  expect(run(pool(2), [{ kind: 'crash', part: 'web', pick: '10%' }]).remarks).toContain('its pick comes to no copy')
})

it('the host 0 of a part without copies is the part', () => {
  expect(run(pool(2), [{ kind: 'crash', role: 'pick', hosts: [0] }])['clients.success']).toBe(0)
})

it.each([
  [{ kind: 'crash', role: 'web', where: 'leads' }, /where.*reads a field of a node/],
  [{ kind: 'crash', role: 'wbe' }, /role.*did you mean "web"/],
  [{ kind: 'crash', role: 'web', part: 'web' }, /either "parts" or "role"/],
  [{ kind: 'crash', role: 'web', hosts: [2] }, /the host 2 of web, counted from 0, but web.copies = 2/],
  [{ kind: 'crash', role: 'pick', hosts: [1] }, /0, since pick has no copies/],
  [{ kind: 'crash', part: 'web.1', hosts: [0] }, /copies of one whole part/],
  [{ kind: 'pause', role: 'pick' }, /a part that supports "pause": web/],
])('refuses %j', (fault, message) => {
  expect(() => resolveParameters(modelOf(pool(2), []), { faults: JSON.stringify([fault]) })).toThrow(message)
})

// The call leaves web at 5.01 s, and the pause lasts from 5.02 to 6 s.
it.each([
  ['10ms', 1],
  ['500ms', 0],
])(
  'a time-out of 100 ms waits for the pause of its host, behind a reply that is earlier: work of %s',
  (work, success) => {
    const parts = {
      clients: client('web'),
      web: { part: 'station', work: 0, calls: 'retry' },
      retry: { part: 'retry', timeout: '100ms', attempts: 1, calls: 'db' },
      db: { part: 'station', work },
    }
    const result = run(parts, [{ kind: 'pause', part: 'web', at: 5.02, for: 0.98 }], { network: { latency: '10ms' } })
    expect(result['clients.success']).toBe(success)
  },
)

describe('a pause means the same without a network as on one without latency', () => {
  const db = { part: 'station', servers: 'unlimited', work: '300ms' }
  const retry = (timeout: string) => ({ part: 'retry', timeout, attempts: 3, backoff: 'fixed', backoffBase: '130ms' })

  it.each([
    ['repeated calls', [{ to: 'db', times: 5 }], {}],
    ['a reply before its time-out', 'retry', { retry: { ...retry('400ms'), calls: 'db' } }],
    ['time-outs and back-offs', 'retry', { retry: { ...retry('150ms'), calls: 'db' } }],
    ['a hedge', 'hedge', { hedge: { part: 'hedge', after: '200ms', calls: 'db' }, db: { ...db, copies: 2 } }],
    [
      'the retries of another machine, which go on',
      'app',
      { app: { part: 'station', work: 0, calls: 'retry' }, retry: { ...retry('150ms'), calls: 'db' } },
    ],
  ])('for %s', (_, calls, others) => {
    const parts = { clients: client('web'), web: { part: 'station', work: 0, calls }, db, ...others }
    const seen = (network: object | undefined, horizon: number) => {
      const result = run(parts, [{ kind: 'pause', part: 'web', at: 5.1, for: 1.9 }], { network, horizon })
      return ['db.calls', 'clients.success', 'clients.meanLatency'].map((metric) => result[metric])
    }
    for (const horizon of [6.9, 10]) expect(seen(undefined, horizon)).toEqual(seen({ latency: 0 }, horizon))
  })
})

describe('work that outlasts its request ends with its host', () => {
  const network = { latency: '1ms' }

  it('so an async call is not tried again after the restart', () => {
    const web = { part: 'service', work: 0, client: { attempts: 3 }, calls: [{ to: 'a', async: true }] }
    const parts = { clients: client('web', { think: '6s' }), web, a: { part: 'station', work: '1s' } }
    // The call is sent at 6.001 s, and the reset at 6.5 s.
    const result = run(parts, [{ kind: 'crash', part: 'web', at: 6.5, for: 1 }], { network })
    expect(10 * result['a.utilisation']).toBeCloseTo(0.499, 9)
  })

  it('so the other hosts do not wait for its fetch of a key', () => {
    const parts = {
      clients: { part: 'open-clients', rate: 100, keys: 'deterministic(1)', calls: 'pick' },
      pick: { part: 'balancer', attempts: 4, calls: 'web' },
      web: { part: 'station', copies: 4, servers: 1000, work: 0, calls: 'cache' },
      cache: { part: 'cache', sharesFetch: true, hitRatio: 0, calls: 'db' },
      db: { part: 'station', servers: 100, work: '50ms' },
    }
    const faults = [1, 2, 3].map((copy) => ({ kind: 'crash', part: `web.${copy}`, at: copy }))
    expect(run(parts, faults, { network, warmUp: 4 })['clients.throughput']).toBeGreaterThan(80)
  })
})

it('a fault of a network picks among the hosts that have a copy', () => {
  const parts = {
    ...pool(2),
    clients: { part: 'open-clients', rate: 100, calls: 'retry' },
    retry: { part: 'retry', timeout: '10ms', attempts: 1, calls: 'pick' },
    scaler: { part: 'autoscaler', scales: 'web', min: 2 },
  }
  const network = { latency: '1ms', faults: '{kind: partition, role: web, pick: 1}' }
  expect(run(parts, [], { network })['clients.success']).toBeCloseTo(0.5, 2)
})

it('a fault of a copy that a rollout has replaced gets a warning', () => {
  const faults = [
    { kind: 'rollout', part: 'web', at: 1 },
    { kind: 'crash', role: 'web', hosts: [0], at: 200 },
  ]
  const parts = { ...pool(2), clients: client('pick') }
  expect(run(parts, faults, { horizon: 210 }).remarks).toContain('has removed that copy')
})

it('a pause of a site names the parts that it leaves running', () => {
  const network = { topology: 'line(2)', linkLatency: '1ms', place: 'site1' }
  const model = modelOf(pool(2), [{ kind: 'pause', sites: ['site1'], at: 1, for: 1 }], {
    network: { placed: ['pick'] },
  })
  const parameters = Object.fromEntries(Object.entries(network).map(([key, value]) => [`network.${key}`, value]))
  const { remarks = [] } = simulate(model, { parameters, seed: '1', replication: 0, warmUp: 0, horizon: 3 })
  expect(remarks.map(({ text }) => text).join()).toContain('leaves pick running')
})
