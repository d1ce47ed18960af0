import { describe, expect, it } from 'vitest'
import type { PlainValue } from '../../framework/model/definition.ts'
import { simulate } from '../../framework/model/simulate.ts'
import model from './model.ts'

type Given = Record<string, PlainValue>

/** All clients connect at 100 s, and the backlog holds one connection. Times below count from then. */
const together: Given = { like: 'linux', timerTick: 0, backlog: 0, poolSize: 1, think: 100, cpu: 0, blocking: 0.95 }

const runFor = (given: Given, horizon: number, warmUp = 0) =>
  simulate(model, { parameters: { ...together, ...given }, seed: 'half-open', replication: 0, warmUp, horizon })
    .responses
const run = (given: Given, time: number) => runFor(given, 100 + time)

const mean = (times: readonly number[]): number => times.reduce((sum, time) => sum + time) / times.length

describe.each<Given>([{}, { 'network.latency': 0 }])('on loopback, with %j', (loopback) => {
  // Three SYNs are repeated at 1 s, when the backlog has room for one. The fourth client enters the SYN queue, and the
  // fifth gets a cookie. Their requests are repeated at 1.2, 1.4, 1.8, 2.6 and 4.2 s, and the SYN-ACK at 2 s.
  const five = { ...loopback, clients: 5 }

  it('a repeated SYN-ACK or a repeated request completes a half-open connection', () => {
    expect(run(five, 10)['meanLatency']).toBeCloseTo(mean([0.95, 1.9, 2.85, 3.8, 4.2 + 0.95]), 9)
  })

  it('the connect time-out is over for a half-open connection', () => {
    expect(run({ ...five, connectTimeout: 1.5 }, 10)).toMatchObject({ rejection: 0, synDrops: 3 / 5 })
  })

  it('a thread that accepts a connection without its request waits for the next repeat', () => {
    // The sixth client has a thread from 2 s on, so the seventh finds none at 2.6 s.
    const latencies = [0.95, 0.95, 1.9, 1.95, 2.85, 2.6 + 0.95, 2.85 + 0.95]
    expect(run({ ...loopback, clients: 7, poolSize: 2 }, 10)['meanLatency']).toBeCloseTo(mean(latencies), 9)
  })
})

it('the first request after the end of a cookie or of the SYN-ACKs draws a reset', () => {
  // The SYN queue forgets its connection at 64 s, and the cookie expires at 80 s. The repeats come at 52.2 and 103.4 s.
  const stuck = { clients: 5, 'network.latency': 0, 'network.faults': '[{kind: pause, role: server, at: 101.1s}]' }
  expect([run(stuck, 103.3)['rejection'], run(stuck, 103.5)['rejection']]).toEqual([0, 2 / 6])
})

describe.each(['latency', 'flows', 'packets'])('at the level %s', (level) => {
  const far = { 'network.latency': 0.05, 'network.level': level, replySize: 100 }

  it('the backlog fills during the round trip of a handshake', () => {
    // All requests arrive at 0.15 s. The third is repeated after three round trips.
    const { meanLatency, synDrops } = run({ ...far, clients: 3, blocking: 0.1 }, 10)
    expect([meanLatency, synDrops]).toEqual([expect.closeTo(mean([0.3, 0.4, 0.6]), 9), 0])
  })

  it('a client whose SYNs are dropped is refused at its connect time-out', () => {
    const responses = runFor({ ...far, arrivalRate: 1, blocking: 1000, connectTimeout: 2.5 }, 220, 20)
    // Of 200 connections, a few straddle an end of the run.
    expect([responses['rejection'], responses['synDrops']]).toEqual([expect.closeTo(1, 1), expect.closeTo(3, 1)])
  })
})

it.each(model.parameters.organisation.choices)('the server %s holds nothing after all faults', (organisation) => {
  const faults = ['server', 'clients'].flatMap((role) => [
    `{kind: churn, role: ${role}, up: exponential(5s), down: exponential(0.05s), for: 20s}`,
    `{kind: pause, role: ${role}, at: 3s, for: 2s}`,
  ])
  faults.push('{kind: partition, groups: [clients, server], at: 8s, for: 2s}')
  faults.push('{kind: crash, role: clients, at: 25s, for: 1min}')
  const load = { organisation, clients: 30, backlog: 1, threadLimit: 2, think: 'exponential(0.1)', blocking: 0.1 }
  const given = { ...load, 'network.latency': 0.02, 'network.faults': `[${faults.join(', ')}]` }
  const idle = runFor({ organisation, clients: 1 }, 1)['processes']
  expect(runFor(given, 70, 60)).toMatchObject({ concurrency: 0, processes: idle })
})

it('clients on many hosts stall as in a reference that was written without this simulator', { tags: 'long' }, () => {
  const load = { arrivalRate: 120, blocking: 'exponential(10ms)', backlog: 4, connectTimeout: 2.5, timerTick: '4ms' }
  const { meanLatency, p99Latency } = runFor({ ...load, 'network.latency': 0.02, replySize: 100 }, 615, 15)
  // The reference gives 5.2 s and 64 s, and 2.8 s and 33 s if all clients share a timer wheel. The tolerances are the
  // aims against the kernel.
  expect(Math.abs(meanLatency! / 5.2 - 1)).toBeLessThan(0.15)
  expect(Math.abs(p99Latency! / 64 - 1)).toBeLessThan(0.35)
})
