import { describe, expect, it } from 'vitest'
import type { PlainValue } from '../../framework/model/definition.ts'
import { simulate } from '../../framework/model/simulate.ts'
import model from './model.ts'

type Given = Record<string, PlainValue>

/** One caller, who calls at 1 s. The request arrives at 1.1 s, is executed until 1.3 s, and its reply arrives at 1.4 s. */
const oneCall: Given = {
  load: 'closed',
  clients: 1,
  think: 1,
  calls: 1,
  executionTime: 0.2,
  timeout: 1,
  backoff: 'none',
  'network.latency': 0.1,
}
/** Calls that take next to no time. */
const stream: Given = { semantics: 'maybe', executionTime: 0, timeout: '10ms', 'network.latency': '1ms' }

describe.each(['latency', 'flows', 'packets'])('at the level %s', (level) => {
  const result = (given: Given, faults: string, horizon = 100) => {
    const parameters = { ...given, 'network.level': level, 'network.faults': `[${faults}]` }
    return simulate(model, { parameters, seed: 'faults', replication: 0, warmUp: 0, horizon })
  }
  const run = (given: Given, faults: string, horizon?: number) => result(given, faults, horizon).responses
  const call = (given: Given, faults: string, horizon?: number) => run({ ...oneCall, ...given }, faults, horizon)
  /** Two sites with a link of 100 ms. */
  const apart = {
    'network.latency': 'none',
    'network.topology': 'dumbbell',
    'network.linkLatency': 0.1,
    'network.clients.place': 'left',
    'network.server.place': 'right',
  }
  const replyLost = '{kind: loss, from: right, probability: 1, at: 1s, for: 1s}'

  describe('a crash of the server', () => {
    it('fails the calls of its outage', () => {
      // With 4000 calls, the standard deviation of the share is 0.007.
      const { success } = run(stream, '{kind: crash, role: server, at: 10s, for: 10s}', 40)
      expect(Math.abs(success! - (1 - 10 / 40))).toBeLessThan(0.025)
    })

    it('interrupts an execution, which the retry begins again', () => {
      const responses = call({ semantics: 'at-most-once' }, '{kind: crash, role: server, at: 1.2s, for: 10ms}')
      expect(responses).toMatchObject({ transmissions: 2, executions: 1, increase: 1000, success: 1 })
      expect(responses['meanLatency']).toBeCloseTo(1.4, 9)
    })

    it('loses the queue', () => {
      const given = { semantics: 'maybe', clients: 5, calls: 5, servers: 1 }
      const responses = call(given, '{kind: crash, role: server, at: 1.4s, for: 10ms}')
      expect(responses).toMatchObject({ success: 0.2, executed: 0.2 })
      // Four wait for 0.2 s and three for 0.1 s, in a run of 2 s.
      expect(responses['queueLength']).toBeCloseTo(1.1 / 2, 9)
    })

    it.each(['at-most-once', 'exactly-once'])('loses the table, so that %s executes a call twice', (semantics) => {
      expect(call({ ...apart, semantics }, replyLost)).toMatchObject({ executions: 1, repeated: 0 })
      const responses = call({ ...apart, semantics }, `${replyLost}, {kind: crash, role: server, at: 1.5s, for: 0.1s}`)
      expect(responses).toMatchObject({ executions: 2, repeated: 1, increase: 2000, success: 1 })
    })

    it('empties the table', () => {
      const given = { semantics: 'at-most-once', calls: 'unlimited', retention: 'unlimited' }
      const { tableSize } = call(given, '{kind: crash, role: server, at: 1.5s}', 2)
      expect(tableSize).toBeCloseTo(0.4 / 2, 9)
    })

    it('loses the low-water mark', () => {
      // The first request arrives at 3.6 s. Its retry was executed at 2.3 s, and the next call arrived at 3.5 s.
      const given = { ...apart, semantics: 'at-most-once', calls: 2 }
      const late = '{kind: delay, from: left, by: 2.5s, at: 0.9s, for: 0.2s}'
      expect(call(given, late)).toMatchObject({ tooOld: 0.5, repeated: 0 })
      const crash = '{kind: crash, role: server, at: 3.52s, for: 0.01s}'
      expect(call(given, `${late}, ${crash}`)).toMatchObject({ tooOld: 0, repeated: 0.5 })
    })

    it('ends the repetition of a reply', () => {
      const given = { ...apart, semantics: 'exactly-once', acknowledging: 'server', deadline: 0.9 }
      const { responses, stop } = result({ ...oneCall, ...given }, `${replyLost}, {kind: crash, role: server, at: 2s}`)
      expect(responses).toMatchObject({ replies: 1, errorExecuted: 1 })
      expect(stop).toBe('stopped')
    })

    it('leaves the second server to answer the hedged request', () => {
      const given = { hedgeAfter: 0.3, clients: 2, calls: 2, servers: 1 }
      const responses = call(given, '{kind: crash, role: server, hosts: [0], at: 1.2s, for: 10ms}')
      expect(responses).toMatchObject({ success: 1, executions: 1, hedges: 1 })
      expect(responses['meanLatency']).toBeCloseTo((0.7 + 0.9) / 2, 9)
    })
  })

  describe('a crash of a client', () => {
    it('fails its call, which the server still executes', () => {
      const responses = call({}, '{kind: crash, role: clients, at: 1.2s, for: 0.1s}')
      expect(responses).toMatchObject({ success: 0, errorExecuted: 1, wasted: 1, lateReplies: 1, transmissions: 1 })
    })

    it.each([0.5, 1.2])('at %d s keeps it from calling until it has restarted and thought', (at) => {
      // Replies arrive 1.4 s, 2.8 s and 4.2 s after the restart.
      const { throughput } = call(
        { calls: 'unlimited' },
        `{kind: crash, role: clients, at: ${at}s, for: ${5 - at}s}`,
        10,
      )
      expect(throughput).toBeCloseTo(3 / 10, 9)
    })

    it('takes its share from an open load', () => {
      const { throughput, success } = run(stream, '{kind: crash, role: clients, pick: 500}', 40)
      // The standard deviation of 2000 calls in 40 s is 1.1 per second.
      expect(Math.abs(throughput! - 50)).toBeLessThan(4)
      expect(success).toBe(1)
    })

    it('does not use up a fixed number of calls', () => {
      expect(result({ ...stream, calls: 50 }, '{kind: crash, role: clients, pick: 500}').stop).toBe('stopped')
    })

    it('lets another call probe the breaker', () => {
      // The first call opens the breaker at 2 s, and the probe of 3 s is lost with its client. Replies come at 5.4, 6.8, 8.2 and 9.6 s.
      const given = { semantics: 'maybe', calls: 'unlimited', breakerFailures: 1, breakerPause: 0.5 }
      const faults = '{kind: crash, role: server, for: 2s}, {kind: crash, role: clients, at: 3.2s, for: 0.8s}'
      expect(call(given, faults, 10)['throughput']).toBeCloseTo(4 / 10, 9)
    })
  })

  it.each(['{kind: partition, groups: [left, right]', '{kind: link, between: [left, right]'])(
    'a call outlasts %s} by its retries',
    (fault) => {
      const responses = call(apart, `${fault}, at: 0.5s, for: 2s}`)
      expect(responses).toMatchObject({ transmissions: 3, executions: 1 })
      expect(responses['meanLatency']).toBeCloseTo(2.4, 9)
    },
  )

  it('a pause of the server stops an execution and loses nothing', () => {
    const responses = call({}, '{kind: pause, role: server, at: 1.2s, for: 0.5s}')
    expect(responses).toMatchObject({ transmissions: 1, executions: 1 })
    expect(responses['meanLatency']).toBeCloseTo(0.9, 9)
  })

  it('a pause of a client puts off its time-out', () => {
    // The first request is dropped, and the second is sent at 4.5 s.
    const responses = call({}, '{kind: crash, role: server, for: 2s}, {kind: pause, role: clients, at: 1.5s, for: 3s}')
    expect(responses['transmissions']).toBe(2)
    expect(responses['meanLatency']).toBeCloseTo(3.9, 9)
  })

  it('a reply that has come during a pause is read before the time-out', () => {
    expect(call({ attempts: 1 }, '{kind: pause, role: clients, at: 1.05s, for: 2s}')['success']).toBe(1)
  })

  it('a record outlasts a pause in which a duplicate has come before its expiry', () => {
    // The duplicate arrives at 2.1 s, and the record would expire at 2.8 s.
    const faults =
      '{kind: loss, from: server, probability: 1, for: 1.5s}, {kind: pause, role: server, at: 1.5s, for: 1.4s}'
    expect(call({ semantics: 'at-most-once', retention: 1.5 }, faults)['executions']).toBe(1)
  })

  it('slowness stretches the part of an execution that falls into it', () => {
    // 0.1 s of work before, 0.05 s in the 0.2 s of the fault, and 0.05 s after.
    const { meanLatency } = call({}, '{kind: slow, role: server, by: 4, at: 1.2s, for: 0.2s}')
    expect(meanLatency).toBeCloseTo(0.55, 9)
  })

  it.each<Given>([
    { semantics: 'at-least-once', errorShare: 0.2, layers: 2, attempts: 2, breakerFailures: 5, breakerPause: 0.1 },
    { semantics: 'at-most-once', load: 'closed', hedgeAfter: '20ms', deadline: '300ms', propagateDeadline: true },
    { semantics: 'exactly-once', load: 'closed', acknowledging: 'server', retention: '50ms', replySize: '4kB' },
  ])('every call is booked under all faults together: %j', (mode) => {
    const given = { ...mode, calls: 400, servers: 2, executionTime: 'exponential(10ms)', 'network.latency': '5ms' }
    const faults = ['server', 'clients'].flatMap((role) => [
      `{kind: churn, role: ${role}, up: exponential(1s), down: exponential(0.1s), for: 20s}`,
      `{kind: pause, role: ${role}, every: exponential(1s), for: 0.1s}`,
    ])
    expect(result({ ...given, 'network.loss': 0.05 }, faults.join(', ')).stop).toBe('stopped')
  })

  it('a call is booked once if both of its cancellations reach the same replica', () => {
    const hedging = { replicas: 2, servers: 1, hedgeAfter: '10ms', timeout: '15ms', attempts: 'unlimited' }
    const given = { ...hedging, load: 'closed', calls: 400, executionTime: 'exponential(10ms)' }
    const { increase, executions } = run({ ...given, 'network.latency': '5ms' }, '')
    // The servers count the increments, and the ledger counts the executions of each call that it books.
    expect(increase).toBeCloseTo(1000 * executions!, 6)
  })

  it('clients without think time do not loop at an open breaker', () => {
    const given = { think: 0, calls: 'unlimited', breakerFailures: 1 }
    expect(() => call(given, '{kind: crash, role: server, at: 1s}')).toThrow(/Raise think/)
  })
})

it.each(['datagrams', 'tcp'])(
  'visits to a server with a backlog leave nothing behind after crashes, over %s',
  (transport) => {
    const load = { arrivalRate: 30, requestsPerVisit: 4, think: '50ms', servers: 1, backlog: 2, executionTime: '8ms' }
    const faults = ['server', 'clients'].map(
      (role) => `{kind: churn, role: ${role}, up: exponential(1s), down: exponential(0.1s), for: 4s}`,
    )
    faults.push('{kind: crash, role: clients, at: 6s, for: 1min}')
    const network = { 'network.latency': '1ms', 'network.transport': transport, 'network.faults': `[${faults.join()}]` }
    const parameters = { ...load, ...network, semantics: 'at-most-once', retention: '1s' }
    const between = (warmUp: number, horizon: number) =>
      simulate(model, { parameters, seed: 'faults', replication: 0, warmUp, horizon }).responses
    const { throughput, overflows } = between(0, 6)
    expect(throughput).toBeGreaterThan(0)
    expect(overflows).toBeGreaterThan(0)
    expect(between(10, 12)).toMatchObject({ requestRate: 0, busyServers: 0, queueLength: 0, tableSize: 0 })
  },
)

describe('without a network', () => {
  const responses = (parameters: Given, horizon = 20) =>
    simulate(model, { parameters, seed: 'faults', replication: 0, warmUp: 0, horizon }).responses

  it.each<Given>([
    {},
    { latency: '50ms', timeout: 1, requestLoss: 0.2 },
    { arrivalRate: 1500, requestSize: 1000, semantics: 'maybe' },
    { like: 'grpc', deadline: 1 },
  ])('a fault too small to matter leaves the links as they are: %j', (given) => {
    const plain = responses(given)
    const struck = responses({ ...given, 'network.faults': '[{kind: delay, by: 1us, at: 5s, for: 1ms}]' })
    for (const metric of ['success', 'meanLatency', 'transmissions'])
      expect(struck[metric]! / plain[metric]!).toBeCloseTo(1, 2)
  })

  // The reply leaves at 1.3 s.
  it.each(
    ['crash, role: server', 'pause, role: server', 'partition, groups: [clients, server]'].flatMap((fault) =>
      [0.5, 1.05, 1.35].map((at) => `${fault}, at: ${at}`),
    ),
  )('a %s means the same as on a network', (fault) => {
    const { 'network.latency': latency, ...call } = oneCall
    const faults = { 'network.faults': `[{kind: ${fault}, for: 2s}]` }
    const onLinks = responses({
      ...call,
      ...faults,
      latency: latency!,
      bandwidth: 'unlimited',
      requestLoss: 0,
      replyLoss: 0,
    })
    const onNetwork = responses({ ...oneCall, ...faults })
    for (const metric of ['success', 'meanLatency', 'transmissions', 'executions'])
      expect(onLinks[metric]).toBeCloseTo(onNetwork[metric]!, 9)
  })
})
