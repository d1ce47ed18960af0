import { describe, expect, it } from 'vitest'
import type { Simulation } from '../../../../engine/index.ts'
import bitTorrent from '../../../p2p/bittorrent/model.ts'
import { defineModel, type ModelNetwork, simulate } from '../../index.ts'
import { system } from '../../../parts/index.ts'
import { Withdrawal } from '../sending.ts'

const levels = ['latency', 'flows', 'packets']

type Send = (at: number, bytes?: number) => void

/**
 * Host 0 sends to host 1, which is 20 ms away.
 * @returns for each message when it was delivered, ms, or why it was dropped; their order; and the result of the run
 */
function run(keys: object, script: (send: Send, network: ModelNetwork, sim: Simulation) => void, horizon = 2000) {
  const fates: (number | string)[] = []
  const order: number[] = []
  const model = defineModel({
    name: 'test/connection',
    title: 'A connection',
    source: 'our own',
    parameters: {},
    network: { roles: { a: 1, b: 1 } },
    metrics: { none: { unit: '1', doc: 'Nothing.' } },
    run: { horizon, replications: 1 },
    build(sim, _p, network) {
      let count = 0
      const send: Send = (at, bytes = 100) => {
        const i = count++
        const deliver = (): void => {
          fates[i] = Number((1000 * sim.now).toFixed(3))
          order.push(i)
        }
        sim.schedule(at, () => network.send(0, 1, bytes, deliver, (reason) => (fates[i] = reason)))
      }
      script(send, network, sim)
      return () => ({ none: undefined })
    },
  })
  const all = { transport: 'tcp', ...(!('topology' in keys) && { latency: '20ms' }), ...keys }
  const parameters = Object.fromEntries(Object.entries(all).map(([key, value]) => [`network.${key}`, value]))
  const result = simulate(model, { parameters, warmUp: 0, horizon })
  return { fates, order, ...result }
}

const times = (count: number, action: (i: number) => void): void => {
  for (let i = 0; i < count; i++) action(i)
}

const cut = (at: number, length: number | string, more = ''): string =>
  `[{kind: partition, groups: [a, b], at: ${at}, for: ${length}${more}}]`

describe.each(levels)('a connection at the level %s', (level) => {
  it('adds no time on a calm network', () => {
    expect(run({ level }, (send) => times(2, (i) => send(i, 1000 * i))).fates).toEqual([20, 1020])
  })

  it('keeps the order under jitter', () => {
    const { order } = run({ level, jitter: 'exponential(50ms)' }, (send) => times(200, (i) => send(i / 1000)))
    expect(order).toEqual(Array.from({ length: 200 }, (_, i) => i))
  })

  it('makes a short message wait behind long ones', () => {
    const { fates, order } = run({ level, upload: '10Mbps' }, (send) => {
      times(10, () => send(0, 125_000))
      send(0, 0)
    })
    expect(order.at(-1)).toBe(10)
    // Slow start leaves the uplink idle for 45 ms. Packets add their headers.
    if (level === 'packets') expect(fates[10]).toBeGreaterThan(1065)
    else expect([fates[0], fates[9], fates[10]]).toEqual([164.96, 1064.96, 1064.96])
  })

  it('sends a lost message again after the time-out, a round trip and 200 ms', () => {
    const faults = '[{kind: loss, probability: 1, at: 1s, for: 100ms}]'
    expect(run({ level, faults }, (send) => send(1)).fates).toEqual([1260])
  })

  it('learns of a loss from the next message, which waits for it', () => {
    const faults = '[{kind: loss, probability: 1, at: 1s, for: 25ms}]'
    const { fates } = run({ level, faults }, (send) => times(2, (i) => send(1 + i / 100)))
    // The second arrives at 1030 ms, and its acknowledgement at 1050. RACK waits a quarter of a round trip from 1040.
    const repaired = level === 'packets' ? 1070 : 1080
    expect(fates).toEqual([repaired, repaired])
  })

  it('stalls in a cut, and goes on at the first time-out after it', () => {
    const { fates, responses } = run({ level, faults: cut(1, 1) }, (send) => send(1))
    // A probe after 240 ms and the time-outs of 240, 480 and 960 ms end at 2.92 s.
    expect(fates).toEqual([2940])
    expect(responses['network.drops']).toBe(0)
  })

  it('delivers the first messages although their acknowledgements are cut off, and then stalls', () => {
    const faults = '[{kind: partition, groups: [b, a], oneWay: true, at: 1s, for: 5s}]'
    const { fates } = run({ level, faults }, (send) => times(2, (i) => send(1 + 2 * i)))
    expect(fates[0]).toBe(1020)
    expect(fates[1]).toBeGreaterThan(6000)
  })

  it('sends only its initial window while the acknowledgements are cut off', () => {
    const faults = '[{kind: partition, groups: [b, a], oneWay: true, at: 1.01s, for: 3s}]'
    expect(run({ level, faults, upload: '8Mbps' }, (send) => send(1, 20_000)).fates[0]).toBeGreaterThan(4010)
  })

  it('waits for acknowledgements that a fault delays', () => {
    const faults = '[{kind: delay, by: 100ms, from: b, to: a, at: 1.01s, for: 1s}]'
    expect(run({ level, faults }, (send) => send(1, 20_000)).fates).toEqual([1160])
  })

  it('repeats its SYN to a host that is down behind a cut', () => {
    const faults = cut(1, 2).replace(/]$/, ', {kind: crash, role: b, at: 1.1s, for: 1s}]')
    expect(run({ level, faults }, (send) => send(1.5)).fates).toEqual([3560])
  })

  it('lets each of several messages be withdrawn, in any order', () => {
    const unsent: number[] = []
    const { fates } = run({ level, upload: '8Mbps' }, (send, network, sim) => {
      const sendLong = (at: number, withdrawnAt: number): void => {
        const withdrawal = new Withdrawal()
        sim.schedule(at, () => network.sendWith({ withdrawal }, 0, 1, 1e6, () => unsent.push(NaN)))
        sim.schedule(withdrawnAt, () => unsent.push(Math.round(withdrawal.request() / 1e5)))
      }
      sendLong(0, 0.02)
      sendLong(0, 0.01)
      sendLong(1, 1.01)
      send(2)
    })
    expect([unsent, fates]).toEqual([[10, 10, 10], [expect.closeTo(2020, 0)]])
  })

  it('breaks after a cut of a quarter of an hour, and the next message opens another with a handshake', () => {
    const { fates } = run({ level, faults: cut(1, 1000) }, (send) => [2, 500, 1500].forEach((at) => send(at)))
    expect(fates).toEqual(['lost', 'lost', 1_500_060])
  })

  it('lets a long message outlast a cut of five minutes', () => {
    const { order } = run({ level, upload: '1Mbps', faults: cut(1.1, 300) }, (send) =>
      [125_000, 100].forEach((bytes) => send(1, bytes)),
    )
    expect(order).toEqual([0, 1])
  })

  it('stalls while a fault loses all acknowledgements', () => {
    const faults = '[{kind: loss, probability: 1, from: b, to: a, at: 1s, for: 20s}]'
    expect(run({ level, faults }, (send) => [1, 4].forEach((at) => send(at))).fates[1]).toBeGreaterThan(21_000)
  })

  it('warns of messages that a cut still holds up at the end', () => {
    const { remarks } = run({ level, faults: cut(1, 1000) }, (send) => send(2), 10)
    expect(remarks).toMatchObject([{ kind: 'censored', subject: 'network.faults' }])
  })

  it('sends no message to a host that is down, so none waits for it after the restart', () => {
    const faults = '[{kind: crash, role: b, at: 0.5s, for: 0.5s}]'
    const { fates } = run({ level, upload: '1Mbps', faults }, (send) => {
      send(0.6, 250_000)
      send(0.995)
      send(1.1, 0)
    })
    expect(fates).toEqual(['host down', 'host down', expect.closeTo(1160, -0.5)])
  })

  it('loses what is under way to a host that crashes, even if that restarts at once', () => {
    const faults = '[{kind: crash, role: b, at: 1.01s, for: 1ms}]'
    expect(run({ level, faults }, (send) => [1, 1.02].forEach((at) => send(at))).fates).toEqual(['host down', 1080])
  })

  it('loses what is under way in both directions if both hosts restart', () => {
    const faults = '[{kind: crash, role: a, at: 1.01s, for: 1ms}, {kind: crash, role: b, at: 1.01s, for: 1ms}]'
    expect(run({ level, faults }, (send) => send(1)).fates).toEqual(['host down'])
  })

  it('doubles its time-out up to two minutes', () => {
    // Linux takes 213.6 s at a round trip of 0.2 ms, since it rounds its timers up.
    expect(run({ level, latency: '0.1ms', faults: cut(1, 120) }, (send) => send(1)).fates[0]).toBeCloseTo(206_000, -3)
  })

  it('gives up after the brokenAfter of a protocol, and repeats its SYN every second', () => {
    const { fates } = run({ level, brokenAfter: '5s', faults: cut(1, 7) }, (send) => [1, 6.5].forEach((at) => send(at)))
    expect(fates).toEqual(['lost', 8560])
  })

  it('holds a burst of short messages back at the initial window, and then packs them', () => {
    const { fates } = run({ level }, (send) => times(100, () => send(1)))
    expect([fates[9], fates[10], fates[99]]).toEqual([1020, 1060, 1060])
  })

  it('keeps up with 600 short messages a second under a loss of 1 %', () => {
    const { fates } = run({ level, packetLoss: '1%' }, (send) => times(6000, (i) => send(i / 600)), 60)
    const delays = fates.map((fate, i) => Number(fate) - i / 0.6)
    // Linux takes 59 ms for a call and its reply.
    expect(delays.reduce((sum, delay) => sum + delay) / 6000).toBeCloseTo(29.5, -1)
  })

  it('shrinks a window that only heartbeats use', () => {
    const last = (slowStartAfterIdle: boolean) =>
      run({ level, slowStartAfterIdle }, (send) => {
        times(2, (i) => send(5 * i, 100_000))
        times(49, (i) => send((i + 1) / 10))
      }).fates[1]
    expect([last(true), last(false)]).toEqual([5100, 5020])
  })

  it('delivers what a crashed sender has sent, up to the first gap', () => {
    const faults = '[{kind: loss, probability: 1, at: 1.0205s, for: 1ms}, {kind: crash, role: a, at: 1.01s}]'
    const { fates } = run({ level, faults }, (send) => times(3, (i) => send(1 + i / 1000)))
    expect(fates).toEqual([1020, 'host down', 'host down'])
  })

  it('loses no message under packet loss', () => {
    const { order, responses } = run({ level, packetLoss: '10%' }, (send) => times(500, (i) => send(i / 50, 10 * i)))
    expect(order).toEqual(Array.from({ length: 500 }, (_, i) => i))
    expect(responses['network.drops']).toBe(0)
  })

  it('breaks after the brokenAfter of a system', () => {
    const parts = {
      clients: { part: 'open-clients', rate: 20, calls: 'server' },
      server: { part: 'station', servers: 100, work: 0.001 },
    }
    const success = (brokenAfter: string) => {
      const faults = '[{kind: partition, groups: [server, rest], at: 10s, for: 5s}]'
      const network = { latency: '1ms', transport: 'tcp', level, brokenAfter, faults }
      const model = system({ name: 'test/broken', title: 'Broken', parts, network: {} })
      const parameters = Object.fromEntries(Object.entries(network).map(([key, value]) => [`network.${key}`, value]))
      return simulate(model, { parameters, warmUp: 0, horizon: 50 }).responses['clients.success']
    }
    expect(success('1min')).toBe(1)
    // A tenth of the requests meet the cut.
    expect(success('100ms')).toBeCloseTo(0.9, 1)
  })
})

it('does not overflow the queue of its own uplink', () => {
  const { fates, responses } = run({ level: 'packets', upload: '1Gbps', slowStartAfterIdle: false }, (send) =>
    times(2, (i) => send(5 * i, 1e6)),
  )
  expect(responses['network.retransmissions']).toBe(0)
  // A megabyte and its headers take 8.2 ms.
  expect(fates[1]).toBeCloseTo(5028.2, 1)
})

it('names the level packets under heavy loss, unless no window holds messages back', () => {
  const warnings = (packetLoss: string, bytes: number, every: number) =>
    run({ packetLoss, level: 'latency' }, (send) => times(500, (i) => send(i * every, bytes))).remarks ?? []
  expect(warnings('5%', 3000, 0.05)).toMatchObject([{ text: expect.stringContaining('network.level to packets') }])
  expect([warnings('5%', 100, 2), warnings('1%', 3000, 2)]).toEqual([[], []])
})

it('chooses the level packets for long messages under heavy loss, even on a short path', () => {
  const short = { latency: '0.5ms', upload: '10Mbps', packetLoss: '6%' }
  const { detail } = run(short, (send) => times(5, (i) => send(2 * i, 400_000)))
  expect(detail?.['network.level']?.reason).toMatch(/repeated time-outs/)
})

it('chooses the level packets if long messages wait for a window that a cut has closed', () => {
  const levelFor = (bytes: number) =>
    run({ faults: cut(1, 0.5) }, (send) => times(100, (i) => send(i / 20, bytes))).detail?.['network.level']?.value
  expect([levelFor(100_000), levelFor(100)]).toEqual(['packets', undefined])
})

it('refuses a message that would take too long to simulate', () => {
  expect(() => run({ packetLoss: '1%' }, (send) => send(0, 1e12))).toThrow('over TCP with loss, the limit is 50 GB')
  expect(run({ upload: '100Gbps' }, (send) => send(0, 1e12)).fates[0]).toBeCloseTo(80_700, -3)
})

it('names a sender that outruns its connection', () => {
  const flood = (_: Send, network: ModelNetwork, sim: Simulation): void =>
    void sim.schedule(2, () => times(1_000_001, () => network.send(0, 1, 100, () => {})))
  expect(() => run({ faults: cut(1, 100) }, flood)).toThrow('a[0] outruns its connection to b[0]')
})

it('is refused where it has no meaning', () => {
  const parameters = { 'network.latency': '1ms', 'network.transport': 'tcp' }
  expect(() => simulate(bitTorrent, { parameters })).toThrow('network.transport does not apply to this model')
})
