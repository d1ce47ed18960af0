// The life cycle of connections, as the main models, systems and protocols see it.
import { describe, expect, it } from 'vitest'
import { type Model, simulate } from '../../models/framework/index.ts'
import { system } from '../../models/parts/index.ts'
import raft from '../../models/protocols/raft/model.ts'
import rpc from '../../models/rpc/retries/model.ts'
import servers from '../../models/servers/organisation/model.ts'
import { sweep } from './index.ts'

function run(model: unknown, own: object, network: object, warmUp: number, horizon: number) {
  const keys = Object.entries(network).map(([key, value]) => [`network.${key}`, value])
  const parameters = { ...own, ...Object.fromEntries(keys) }
  const { responses, remarks = [], detail } = simulate(model as Model, { parameters, seed: '1', warmUp, horizon })
  return { ...responses, remarks, level: detail?.['network.level']?.value } as Record<string, any>
}

const isTooCoarse = ({ subject }: { subject: string }): boolean => subject === 'network.level'

describe.each(['auto', 'packets'])('the servers at the level %s', (level) => {
  const far = { latency: '50ms', transport: 'tcp', level }
  const fetching = { cpu: 0, blocking: '1ms', replySize: '100kB' }

  it('pay for a handshake and three rounds of slow start, unless the connection is kept alive', () => {
    const latency = (requestsPerConnection: number): number =>
      run(servers, { ...fetching, clients: 2, think: '100ms', requestsPerConnection }, far, 2, 6).meanLatency
    expect([latency(1), latency(1000)]).toEqual([expect.closeTo(0.401, 6), expect.closeTo(0.101, 6)])
  })

  it('free a thread at once if the socket buffer takes its reply', () => {
    // Three round trips and 10 ms of work, for 80 requests a second on 8 threads.
    expect(run(servers, { replySize: '20kB' }, far, 2, 12).meanLatency).toBeCloseTo(0.31, 2)
  })

  it('repeat a SYN that meets a partition', () => {
    const faults = '[{kind: partition, groups: [clients, server], at: 1s, for: 1.5s}]'
    const { rejection, p99Latency } = run(servers, { arrivalRate: 20 }, { ...far, latency: '1ms', faults }, 0, 10)
    expect([rejection, p99Latency]).toEqual([0, expect.closeTo(2, 0)])
  })
})

it.each(['latency', 'flows', 'packets'])(
  'two repeated SYNs leave a window of one segment, at the level %s',
  (level) => {
    const own = {
      clients: 1,
      think: 'deterministic(10.5)',
      cpu: 0,
      blocking: 'deterministic(1ms)',
      requestSize: '100kB',
      replySize: 100,
    }
    const latency = (lostSyns: number): number => {
      const faults = `[{kind: partition, groups: [clients, server], at: 10s, for: ${lostSyns}s}]`
      return run(servers, own, { latency: '100ms', transport: 'tcp', level, faults }, 0, 20).meanLatency
    }
    // The waits, the handshake, and 69 segments in 3 or 7 round trips. Linux took 1.83 and 3.66 s.
    expect([latency(1), latency(2)]).toEqual([expect.closeTo(1.801, 6), expect.closeTo(3.601, 6)])
  },
)

describe('the servers like Linux, over datagrams', () => {
  it('fill the backlog during a pause, and drop further SYNs', () => {
    const own = { like: 'linux', backlog: 128, arrivalRate: 500, cpu: 0, blocking: '2ms' }
    const faults = '[{kind: pause, role: server, at: 10s, for: 2s}]'
    const { meanLatency, p99Latency, rejection } = run(servers, own, { latency: '1ms', faults }, 5, 35)
    // Linux gave means of 0.099 to 0.106 s, and a p99 of 2.05 s.
    expect([meanLatency, p99Latency, rejection]).toEqual([expect.closeTo(0.103, 1.7), expect.closeTo(2.05, 1), 0])
  })

  it('lose no request in a partition of 2 s', () => {
    const faults = '[{kind: partition, groups: [clients, server], at: 2s, for: 2s}]'
    expect(run(servers, { like: 'linux', arrivalRate: 200 }, { latency: '1ms', faults }, 0, 25).rejection).toBe(0)
  })
})

describe('RPC over TCP', () => {
  const near = { latency: '1ms', transport: 'tcp' }

  it.each(['open', 'closed'])('retries the calls that a restart has reset, in an %s loop', (load) => {
    const own = { like: 'grpc', load, deadline: '30s', ...(load === 'open' && { arrivalRate: 10 }) }
    const faults = '[{kind: crash, role: server, at: 5s, for: 5s}]'
    const { success, transmissions } = run(rpc, own, { ...near, faults }, 0, 25)
    expect(success).toBe(1)
    expect(transmissions).toBeGreaterThan(1)
  })

  it('fails a call whose connection has broken', () => {
    const own = { load: 'closed', clients: 1, think: 1, calls: 1, attempts: 1, timeout: 'unlimited', deadline: '1h' }
    const faults = '[{kind: partition, role: server, at: 0.5s, for: 1000s}]'
    expect(run(rpc, own, { ...near, faults }, 0, 950).success).toBe(0)
  })

  it('does not count the calls that a partition holds up as lost', () => {
    const faults = '[{kind: partition, role: server, at: 110s, for: 7s}]'
    const { success, remarks } = run(rpc, { arrivalRate: 20, attempts: 1, timeout: 60 }, { ...near, faults }, 20, 116)
    expect(success).toBe(1)
    expect(remarks).toMatchObject([{ kind: 'censored' }])
  })

  it('lets simultaneous replies share the uplink of the server', () => {
    const own = { arrivalRate: 100, replySize: '100kB', executionTime: '1ms', timeout: 5 }
    // Processor sharing gives 8 ms / (1 - 0.8) + 3 ms, and slow start adds about a round trip. In turn it would be 27
    // ms.
    expect(run(rpc, own, { ...near, 'server.upload': '100Mbps' }, 10, 200).meanLatency).toBeCloseTo(0.045, 2)
  })

  it('withdraws the reply of the slower server of a hedged call', () => {
    const own = { arrivalRate: 1, executionTime: '10ms', hedgeAfter: '50ms', replySize: '100kB', timeout: 5 }
    const busy = (hedgeCancel: boolean): number =>
      run(rpc, { ...own, hedgeCancel }, { ...near, 'server.upload': '8Mbps' }, 0, 100)['network.bytesSent']
    // The second reply begins 50 ms after the first, and both take 100 ms.
    expect(busy(true) / busy(false)).toBeCloseTo(0.76, 1)
  })
})

it('a pause of an RPC client may stretch its back-off beyond the deadline', () => {
  const own = { load: 'closed', clients: 1, think: 1, calls: 1, timeout: 0.1, deadline: 1, backoffBase: 0.2 }
  const faults = '[{kind: crash, role: server, at: 0.5s}, {kind: pause, role: clients, at: 1.101s, for: 2s}]'
  expect(run(rpc, own, { latency: '1ms', faults }, 0, 10).success).toBe(0)
})

it('a long reply over datagrams takes three windows at the cheap levels', () => {
  const network = { latency: '30ms', upload: '100Mbps' }
  const { meanLatency, level } = run(servers, { arrivalRate: 10, replySize: '100kB' }, network, 0, 100)
  // The request, the work, two waits for the window, the last window and its latency.
  expect(Math.abs(meanLatency / (0.03 + 0.01 + 2 * 0.06 + 0.005 + 0.03) - 1)).toBeLessThan(0.02)
  expect(level).toBeUndefined()
})

it('small requests do not wait behind large ones that have been cancelled', () => {
  const parts = {
    users: { part: 'open-clients', rate: 2, size: 'trace(200B, 200B, 200B, 200B, 2MB)', calls: 'retry' },
    retry: { part: 'retry', attempts: 1, timeout: '200ms', cancels: 'all', calls: 'server' },
    server: { part: 'station', servers: 8, work: '1ms' },
  }
  const model = system({ name: 'test/cancelled', title: 'Cancelled', parts, network: {} })
  const result = run(model, {}, { latency: '0.1ms', upload: '10Mbps' }, 0, 200)
  expect(Math.abs(result['users.success'] - 0.8)).toBeLessThan(0.005)
  expect(result.remarks.some(isTooCoarse)).toBe(false)
})

it('auto chooses a finer level if transfers overlap at a link', () => {
  const levelAt = (arrivalRate: number): string | undefined => {
    const own = { executionTime: 0, timeout: 5, replySize: '100kB', arrivalRate }
    return run(rpc, own, { latency: '0.1ms', 'server.upload': '100Mbps' }, 0, 20).level
  }
  expect([levelAt(100) !== undefined, levelAt(1)]).toEqual([true, undefined])
})

it('auto chooses packets for incast, and for headers that would fill a link', () => {
  const coarse = (width: number, replySize: string): boolean => {
    const parts = {
      users: { part: 'open-clients', rate: 2, calls: 'all' },
      all: { part: 'fan-out', calls: 'shard' },
      shard: { part: 'station', copies: width, work: '1ms' },
    }
    const model = system({ name: 'test/incast', title: 'Incast', parts, network: {} })
    const network = { latency: '0.25ms', download: '1Gbps', transport: 'tcp', replySize }
    return run(model, {}, network, 0, 5).level === 'packets'
  }
  expect([coarse(40, '8kB'), coarse(300, '1kB'), coarse(2, '8kB'), coarse(50, '1kB')]).toEqual([
    true,
    true,
    false,
    false,
  ])
  const ofHeaders = (arrivalRate: number): boolean =>
    run(rpc, { arrivalRate, replySize: 100 }, { latency: '1ms', 'server.upload': '2Mbps' }, 0, 2).level === 'packets'
  expect([ofHeaders(2000), ofHeaders(500)]).toEqual([true, false])
})

it.each([
  ['a network', { latency: '10ms', download: '8Mbps', transport: 'tcp' }],
  ['a remote', undefined],
])('a cancelled download frees its link, on %s', (_, network) => {
  const replySize = 'empirical(10kB 90%, 3MB 10%)'
  const link = { part: 'remote', latency: '10ms', bandwidth: '8Mbps', replySize, calls: 'server' }
  const parts = {
    client: { part: 'closed-clients', number: 1, think: '100ms', calls: 'http' },
    http: { part: 'retry', attempts: 1, timeout: '1s', cancels: 'all', calls: network ? 'server' : 'link' },
    ...(!network && { link }),
    server: { part: 'station', work: '5ms' },
  }
  const model = system({ name: 'test/cancel', title: 'Downloads', parts, ...(network && { network: {} }) })
  const result = run(model, {}, network ? { ...network, replySize } : {}, 0, 1000)
  // Only the large replies fail, and each small one takes 20 + 5 + 10 ms.
  expect(result['client.success']).toBeCloseTo(0.9, 1.5)
  expect(result['client.meanLatency']).toBeCloseTo(0.035, 6)
  expect(result.remarks.filter(({ kind }: { kind: string }) => kind === 'censored' || kind === 'overloaded')).toEqual(
    [],
  )
})

describe('Raft', () => {
  const sites = { topology: 'mesh(3)', linkLatency: '0.1ms', place: 'in-turn' }

  it('serves again about a second after a partition, since it dials again as etcd does', () => {
    const faults = '[{kind: partition, groups: [site1, site2, site3], at: 5s, for: 30s}]'
    const outage = (keys: object): number => run(raft, {}, { ...sites, faults, ...keys }, 2, 70)['write.meanOutage']
    // etcd 3.4.16 took 30.8 and 31.0 s.
    expect(outage({})).toBeCloseTo(31, -0.3)
    expect(outage({ brokenAfter: 'unlimited' })).toBeGreaterThan(50)
  })

  it('keeps a leader that only one follower cannot reach', () => {
    const faults = '[{kind: partition, groups: [site1, site3], at: 5s, for: 35s}]'
    const result = run(raft, { preVote: false }, { ...sites, faults }, 5, 35)
    expect([1, 2, 3].map((site) => result[`write.successBySite[site${site}]`])).toEqual([1, 1, 0])
  })

  it('refuses a size that it could not simulate', () => {
    for (const keys of [{ level: 'packets' }, { packetLoss: 0.01 }])
      expect(() => run(raft, {}, { messageSize: 1e12, ...keys }, 0, 1)).toThrow(/messageSize is 1000 GB.*is 50 GB/)
  })
})

describe('a preset brings its transport', () => {
  const run = { warmUp: 5, horizon: 25, replications: 3 }
  const lossy = { latency: '10ms', packetLoss: '2%' }

  it.each([
    [{}, 0.21],
    [{ transport: 'datagrams' }, 0.11],
  ])('so that a new connection to Linux costs a round trip, with %o', async (stated, latency) => {
    const fix = { like: 'linux', arrivalRate: 1, cpu: '2ms', blocking: '8ms', replySize: '1kB' }
    const results = await sweep({ model: 'servers/organisation', network: { latency: '50ms', ...stated }, fix, run })
    expect(results.estimate('meanLatency').estimate).toBeCloseTo(latency, 3)
  })

  it('so that gRPC loses no call with a packet', async () => {
    const fix = { like: 'grpc', deadline: '2s', arrivalRate: 20 }
    const results = await sweep({ model: 'rpc/retries', network: lossy, fix, run })
    expect(results.estimate('success').estimate).toBe(1)
  })

  it.each([
    ['nginx', 'tcp'],
    ['resilience4j', 'datagrams'],
  ])('in a system too: %s has %s', async (like, transport) => {
    const system = {
      clients: { part: 'open-clients', rate: 1, calls: 'retry' },
      retry: { part: 'retry', like, calls: 'web' },
      web: { part: 'station' },
    }
    const { runs } = await sweep({ system, network: { latency: '1ms' }, run })
    expect(runs[0]!.parameters['network.transport']).toBe(transport)
  })
})
