import { describe, expect, it } from 'vitest'
import { defineModel, simulate } from '../../run-model.ts'
import { fileValue } from '../data/input-texts.ts'

/** Sends messages `[time, from, to, bytes]` between three hosts, and gives the time or the fate of each. */
function carry(network: Record<string, string | number>, messages: number[][], use = {}) {
  const fates: (number | string)[] = []
  const model = defineModel({
    name: 'test/network',
    title: 'Messages',
    source: 'This test',
    parameters: {},
    network: { roles: { hosts: 3 }, ...use },
    metrics: { none: { unit: '1', doc: 'Nothing.' } },
    run: { horizon: 100, replications: 2 },
    build(sim, _p, carrier) {
      for (const [i, [time = 0, from = 0, to = 0, bytes = 0]] of messages.entries())
        sim.schedule(time, () =>
          carrier.send(
            from,
            to,
            bytes,
            () => (fates[i] = Number((sim.now - time).toFixed(9))),
            (reason) => (fates[i] = reason),
          ),
        )
      sim.schedule(100, () => {})
      return () => ({ none: undefined })
    },
  })
  const parameters = Object.fromEntries(Object.entries(network).map(([key, value]) => [`network.${key}`, value]))
  return { fates, ...simulate(model, { parameters, horizon: 100 }) }
}

const ring = { topology: 'ring(3)', linkLatency: 1, place: 'in-turn' }
const dumbbell = { topology: 'dumbbell', linkLatency: '10ms', linkBandwidth: '8Mbps', place: '[left, right, right]' }

describe.each(['latency', 'flows', 'packets'])('at the level %s', (level) => {
  it('takes the latency of the route and of both access links', () => {
    expect(
      carry({ ...ring, level, accessLatency: 0.25 }, [
        [0, 0, 1],
        [0, 2, 2],
      ]).fates,
    ).toEqual([1.5, 0])
  })

  it('reads a matrix by row and column', () => {
    const matrix = fileValue({
      name: 'm',
      text: JSON.stringify({
        names: ['a', 'b'],
        latencies: [
          [1, 2],
          [3, 4],
        ],
      }),
    })
    expect(
      carry({ matrix, level, place: 'in-turn' }, [
        [0, 0, 1],
        [0, 1, 0],
        [0, 0, 2],
      ]).fates,
    ).toEqual([2, 3, 1])
  })

  it('routes round a failed link, and drops what has no route', () => {
    const faults =
      '[{kind: link, between: [site1, site2], at: 10, for: 20}, {kind: link, between: [site3, site1], at: 20, for: 5}]'
    const { fates, responses } = carry(
      { ...ring, level, faults },
      [5, 15, 22, 40].map((time) => [time, 0, 1, 10]),
    )
    expect(fates).toEqual([1, 2, 'no route', 1])
    expect(responses['network.drops']).toBe(0.25)
  })

  it('separates the sites of a partition, and slows down a site', () => {
    const faults =
      '[{kind: partition, groups: [site1, rest], at: 10, for: 10}, {kind: delay, sites: site3, by: 2, at: 30}]'
    const messages = [
      [12, 0, 1],
      [12, 1, 2],
      [35, 0, 1],
      [35, 2, 0],
    ]
    expect(carry({ ...ring, level, faults }, messages).fates).toEqual(['partitioned', 1, 1, 3])
  })
})

it('queues messages for an access link, and lets transfers share it', () => {
  const run = (use: object) =>
    carry(
      { latency: 1, upload: '8kbps' },
      [
        [0, 0, 1, 1000],
        [0, 0, 2, 1000],
      ],
      use,
    ).fates
  expect(run({})).toEqual([2, 3])
  expect(run({ transfers: true })).toEqual([3, 3])
})

it('shares a bottleneck equally, and counts its bytes', () => {
  const { fates, responses } = carry(dumbbell, [
    [0, 0, 1, 10e6],
    [0, 0, 2, 20e6],
    [0, 1, 2, 20e6],
  ])
  expect(fates).toEqual([20.01, 30.01, 0])
  expect(responses).toMatchObject({
    'network.bytesSent': 5e5,
    'network.bytesBetweenSites': 3e5,
    'network.utilisation[right to left]': 0,
  })
  expect(responses['network.utilisation[left to right]']).toBeCloseTo(0.3, 9)
})

it.each([1, 2])('takes within 10 % as long in packets as in flows for %i long transfers', (count) => {
  const messages = [
    [0, 0, 1, 30e6],
    [0, 0, 2, 30e6],
  ].slice(0, count)
  const [flows, packets] = ['flows', 'packets'].map((level) =>
    Math.max(...carry({ ...dumbbell, level }, messages).fates.map(Number)),
  )
  expect(packets! / flows!).toBeGreaterThan(1)
  expect(packets! / flows!).toBeLessThan(1.1)
})

it('draws a latency once for each pair, and jitter for each message', () => {
  const messages = [
    [0, 0, 1],
    [10, 1, 0],
    [20, 0, 2],
  ]
  expect(new Set(carry({ latency: 'exponential(1)' }, messages).fates).size).toBe(2)
  expect(new Set(carry({ latency: 0, jitter: 'exponential(1)' }, messages).fates).size).toBe(3)
})

it('warns of a busy link whose bandwidth the level ignores', () => {
  const { fates, remarks } = carry({ ...dumbbell, level: 'latency' }, [[0, 0, 1, 50e6]])
  expect(fates).toEqual([0.01])
  expect(remarks![0]!.text).toContain('left to right is offered 50 %')
})

it('warns of a fault at a site without hosts', () => {
  const { remarks } = carry({ ...ring, place: 'site1', faults: '[{kind: partition, groups: [site1, site2]}]' }, [])
  expect(remarks).toMatchObject([{ kind: 'ineffective' }])
})

it.each([
  [{ loss: 0.1 }, 'network.loss needs a network'],
  [{ ...ring, latency: 1 }, 'network.latency and network.topology exclude each other'],
  [{ topology: 'ring(3)' }, 'no latency for the link between site1 and site2'],
  [{ latency: 1, linkBandwidth: 1 }, 'network.linkBandwidth has no effect'],
  [{ ...ring, place: 'site4' }, 'names the site "site4", which the network does not have'],
  [
    { ...ring, topology: 'line(3)', faults: '[{kind: link, between: [site1, site3]}]' },
    'no link joins site1 and site3',
  ],
  [{ ...ring, topology: 'mesh(1000)' }, 'at most 5000 sites and routers, and 100000 links'],
  [{ ...ring, topology: 'ring(2)' }, 'at least 3 sites'],
  [{ ...ring, topology: 'fat-tree(3)' }, 'an even number of ports'],
  [{ ...ring, topology: 'dumbell' }, 'Did you mean "dumbbell"'],
])('refuses %j', (network: object, message) => {
  expect(() => carry({ ...network }, [])).toThrow(message)
})
