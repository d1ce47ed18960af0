// Lasting connections through crashes, and gRPC's channels. `npm run bench -- real` measures the real values.
import { describe, expect, it } from 'vitest'
import { type Model, simulate } from '../../models/framework/index.ts'
import { system } from '../../models/parts/index.ts'
import rpc from '../../models/rpc/retries/model.ts'

type Given = Record<string, string | number>

/** The means of some runs. */
function means(model: unknown, parameters: Given, [warmUp, horizon]: readonly [number, number], runs = 1) {
  const all = Array.from({ length: runs }, (_, replication) =>
    simulate(model as Model, { parameters, seed: '1', replication, warmUp, horizon }),
  )
  return (metric: string): number => all.reduce((sum, { responses }) => sum + responses[metric]!, 0) / runs
}

const tcp = (latency: number): Given => ({ 'network.transport': 'tcp', 'network.latency': latency })
const crash = (at: number, duration: number, more = ''): Given => ({
  'network.faults': `[{kind: crash, role: server, at: ${at}s, for: ${duration}s${more}}]`,
})

/** Clients, a retry like gRPC and a server, of which `parts` may replace any. */
function systemOf(parts: object, faults: string | undefined, hasNetwork = true) {
  const usual = {
    clients: { part: 'open-clients', rate: 20, calls: 'retry' },
    retry: { part: 'retry', like: 'grpc', calls: 'server' },
    server: { part: 'station', servers: 'unlimited', work: 'deterministic(0.1)' },
  }
  const more = { ...(faults !== undefined && { faults }), ...(hasNetwork && { network: {} }) }
  return system({ name: 'test/grpc', title: 'gRPC', parts: { ...usual, ...parts }, ...more })
}

describe('the calls of a channel wait together for the reset', () => {
  // grpc-js took 1.81 ± 0.12 s in one measurement, and 1.83 ± 0.24 s in another.
  it('in RPC', () => {
    const own = { like: 'grpc', servers: 'unlimited', executionTime: 0.1, deadline: 30, arrivalRate: 20 }
    const mean = means(rpc, { ...own, ...tcp(0.03), ...crash(4, 5) }, [2, 32], 6)
    expect(Math.abs(mean('meanLatency') - 1.81)).toBeLessThan(0.12)
    expect(mean('success')).toBe(1)
  })

  it('in a system', () => {
    const model = systemOf({}, '[{kind: crash, part: server, at: 4s, for: 5s, silent: true}]')
    expect(Math.abs(means(model, tcp(0.03), [2, 32], 6)('clients.meanLatency') - 1.81)).toBeLessThan(0.12)
  })
})

describe('an idle client', () => {
  const idle = { load: 'closed', clients: 1, think: 10, executionTime: '1ms', attempts: 1, timeout: 2 }

  it('loses one call in five to a silent restart, in RPC', () => {
    expect(means(rpc, { ...idle, ...tcp(0.01), ...crash(25, 1) }, [0, 55])('success')).toBe(0.8)
  })

  it.each([
    ['none', true, 0.8],
    ['grpc', true, 0.8],
    ['none', false, 1],
    ['grpc', false, 1],
  ])('of a system, like %s and with silent: %s, has a success rate of %d', (like, silent, success) => {
    const parts = {
      clients: { part: 'closed-clients', number: 1, think: 'deterministic(10)', calls: 'retry' },
      retry: { part: 'retry', like, attempts: 1, calls: 'server' },
    }
    const model = systemOf(parts, `[{kind: crash, part: server, at: 25s, for: 2s, silent: ${silent}}]`)
    expect(means(model, tcp(0.01), [0, 55])('clients.success')).toBe(success)
  })

  it('like gRPC has no connection to lose between a reset and its next call, in RPC', () => {
    const faults = [5, 15].map((at) => `{kind: crash, role: server, at: ${at}s, for: 1s}`)
    const given = { ...idle, like: 'grpc', ...tcp(0.01), 'network.faults': `[${faults.join(', ')}]` }
    // Of the calls at 10, 20, 30 and 40 s, only the first draws a reset.
    expect(means(rpc, given, [0, 45])('success')).toBe(0.75)
  })

  it('whose request was acknowledged before the crash waits for its deadline', () => {
    const own = { like: 'grpc', load: 'closed', clients: 1, think: 1, executionTime: 2, deadline: 6, calls: 2 }
    const mean = means(rpc, { ...own, ...tcp(0.03), ...crash(2, 1) }, [0, 20])
    expect([mean('success'), mean('transmissions')]).toEqual([0.5, 1])
  })
})

describe.each([true, false])('after a refused connection, with a network: %s', (hasNetwork) => {
  const network = hasNetwork ? tcp(1e-4) : {}

  it('a channel fails its calls until its next attempt', () => {
    const model = systemOf({}, '[{kind: crash, part: server, at: 2s, for: 30s}]', hasNetwork)
    // grpc-js gave 0.32 ± 0.08 and 0.31 ± 0.08. A run has a standard deviation of 0.36, so the mean of 100 has 0.036.
    const success = means(model, { ...network, 'clients.rate': 2 }, [32, 42], 100)('clients.success')
    expect(Math.abs(success - 0.32)).toBeLessThan(0.11)
  })

  it('the second attempt comes 1 s after the first', () => {
    const parts = { retry: { part: 'retry', like: 'grpc', attempts: 1, calls: 'server' } }
    const model = systemOf(parts, '[{kind: crash, part: server, at: 2s, for: 0.2s}]', hasNetwork)
    const success = (from: number, until: number): number => means(model, network, [from, until])('clients.success')
    expect([success(2.2, 3), success(3.01, 4)]).toEqual([0, 1])
  })

  describe('a channel that is idle during an outage of 3 min, and calls again 10 s after it', () => {
    const clients = { part: 'closed-clients', number: 1, think: 'deterministic(200)', calls: 'retry' }
    const outage = '[{kind: crash, part: server, at: 210s, for: 180s}]'
    const success = (parts: object): number =>
      means(systemOf({ clients, ...parts }, outage, hasNetwork), network, [0, 410], 40)('clients.success')

    it('connects for that call, as pick_first does by proposal A62', () => {
      expect(success({})).toBe(1)
    })

    it('has backed off if it has a balancer, as round_robin does', () => {
      const retry = { part: 'retry', like: 'grpc', calls: 'pick' }
      // The wait has grown to about 70 s, so the second of the two calls nearly always fails.
      expect(success({ retry, pick: { part: 'balancer', calls: 'server' } })).toBeLessThan(0.7)
    })
  })

  it('the balancer of a channel skips that server', () => {
    const parts = {
      retry: { part: 'retry', like: 'grpc', attempts: 1, calls: 'pick' },
      pick: { part: 'balancer', calls: 'server' },
      server: { part: 'station', copies: 3, work: '1ms' },
    }
    const model = systemOf(parts, '[{kind: crash, part: server.1, at: 2s, for: 10s}]', hasNetwork)
    expect(means(model, network, [3, 20])('clients.success')).toBe(1)
  })
})

it('a caller that restarts has no back-off', () => {
  const parts = {
    clients: { part: 'open-clients', rate: 20, calls: 'web' },
    web: { part: 'station', servers: 'unlimited', work: '1ms', calls: 'retry' },
  }
  const faults = '[{kind: crash, part: server, at: 2s, for: 30s}, {kind: crash, part: web, at: 31s, for: 1s}]'
  expect(means(systemOf(parts, faults), tcp(1e-4), [32.1, 34], 3)('clients.success')).toBe(1)
})

describe.each(['latency', 'flows', 'packets'])('at the level %s', (level) => {
  const narrow = { ...tcp(0.005), 'network.level': level, 'network.server.upload': '10Mbps' }

  it('a deadline withdraws the reply in RPC, and short replies overtake long ones', () => {
    const classes = { class: 'small 90%, big 10%', byClass: '{small: {replySize: 20kB}, big: {replySize: 2MB}}' }
    const mean = means(rpc, { like: 'grpc', arrivalRate: 10, deadline: 0.3, ...classes, ...narrow }, [0, 20])
    expect([mean('successByClass[small]'), mean('successByClass[big]')]).toEqual([1, 0])
  })

  it('a deadline withdraws the reply in a system, whose server finishes its work', () => {
    const parts = { retry: { part: 'retry', like: 'grpc', deadline: 0.4, calls: 'server' } }
    const given = { ...narrow, 'clients.rate': 10, 'network.replySize': 'empirical(20kB 90%, 2MB 10%)' }
    const mean = means(systemOf(parts, undefined), given, [0, 40])
    // The share of short replies among 400 has a standard deviation of 0.015.
    expect(Math.abs(mean('clients.success') - 0.9)).toBeLessThan(0.045)
    expect(mean('retry.wasted')).toBeCloseTo(10 * (1 - mean('clients.success')), 0)
  })

  it('frames delay no reply that has its connection to itself', () => {
    const own = { ...tcp(0.03), 'network.level': level, load: 'closed', clients: 1, think: 0.1, replySize: '1MB' }
    const latency = (like: string): number => means(rpc, { ...own, like, timeout: 10 }, [0, 1.5])('meanLatency')
    expect(latency('grpc')).toBeCloseTo(latency('none'), 9)
  })

  it('every call is booked once under crashes and partitions', () => {
    const own = { like: 'grpc', replicas: 2, deadline: 0.5, calls: 300, arrivalRate: 20, replySize: '50kB' }
    const faults = [
      '{kind: churn, role: server, up: exponential(2s), down: exponential(0.2s)}',
      '{kind: churn, role: clients, hosts: [0], up: exponential(5s), down: exponential(0.2s)}',
      '{kind: partition, role: server, every: exponential(4s), for: 0.3s}',
    ]
    const parameters = { ...own, ...narrow, 'network.packetLoss': 0.01, 'network.faults': `[${faults.join(', ')}]` }
    expect(simulate(rpc, { parameters, seed: '1', warmUp: 0, horizon: 300 }).stop).toBe('stopped')
  })
})
