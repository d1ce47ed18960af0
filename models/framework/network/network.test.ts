import { describe, expect, it } from 'vitest'
import { defineModel, simulate } from '../index.ts'
import { fileValue } from '../parameters/data/input-texts.ts'

/** Sends messages `[time, from, to, bytes]` between three hosts, and gives the time or the fate of each. */
function carry(network: Record<string, string | number>, messages: number[][], use = {}, horizon = 100) {
  const fates: (number | string)[] = []
  /** How long each held its sender. */
  const sent: number[] = []
  const model = defineModel({
    name: 'test/network',
    title: 'Messages',
    source: 'This test',
    parameters: {},
    network: { roles: { hosts: 3 }, ...use },
    metrics: { none: { unit: '1', doc: 'Nothing.' } },
    run: { horizon, replications: 2 },
    build(sim, _p, carrier) {
      for (const [i, [time = 0, from = 0, to = 0, bytes = 0]] of messages.entries())
        sim.schedule(time, () =>
          carrier.send(
            from,
            to,
            bytes,
            () => (fates[i] = Number((sim.now - time).toFixed(9))),
            (reason) => (fates[i] = reason),
            () => (sent[i] = Number((sim.now - time).toFixed(9))),
          ),
        )
      sim.schedule(horizon, () => {})
      return () => ({ none: undefined })
    },
  })
  const parameters = Object.fromEntries(Object.entries(network).map(([key, value]) => [`network.${key}`, value]))
  return { fates, sent, ...simulate(model, { parameters, horizon }) }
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

  it.each([1000, 10_000])('frees the sender of %i bytes when they have left, and not when they arrive', (bytes) => {
    const { sent, fates } = carry({ latency: 5, upload: '80kbps', level }, [[0, 0, 1, bytes]])
    const headers = level === 'packets' ? 40 * Math.ceil(bytes / 1460) : 0
    expect(sent[0]).toBeCloseTo((bytes + headers) / 10_000, 9)
    expect(fates[0]).toBeCloseTo(sent[0]! + 5, 9)
  })

  it.each([
    ['partition, groups', 'partitioned'],
    ['link, between', 'no route'],
  ])('holds up a transfer under way during a %s, and begins none', (kind, reason) => {
    const faults = `[{kind: ${kind}: [left, right], at: 1.001, for: 6}]`
    const { fates } = carry({ ...dumbbell, upload: '8Mbps', level, faults }, [
      [1, 0, 1, 2000],
      [2, 0, 1, 2000],
    ])
    // Before a round trip is known, TCP tries again after 1, 3 and 7 s. It then needs at most two round trips.
    expect(fates).toEqual([expect.closeTo(7.02, 1), reason])
  })

  it.each([
    ['{kind: delay, by: 2, at: 0, for: 10.5}', 3],
    ['{kind: delay, by: 2, at: 10.5}', 1],
    ['{kind: link, between: [left, right], at: 10.5}', 1],
    ['{kind: partition, groups: [left, right], at: 10.2, for: 0.5}', 1],
  ])('treats a transfer that has left by the faults of that moment: %s', (fault, time) => {
    const network = { ...dumbbell, linkLatency: 1, linkBandwidth: 'unlimited', level, faults: `[${fault}]` }
    expect(carry(network, [[10, 0, 1, 5000]]).fates).toEqual([time])
    expect(carry({ ...network, download: '100Gbps' }, [[10, 0, 1, 5000]]).fates).toEqual([expect.closeTo(time, 4)])
  })

  it('gives a transfer up at the tenth time-out in a row', () => {
    const faults = '[{kind: partition, groups: [left, right], at: 1.001}]'
    const fateBy = (horizon: number) => carry({ ...dumbbell, level, faults }, [[1, 0, 1, 2000]], {}, horizon).fates
    // 1 + 2 + 4 + 8 + 16 + 32 s, and four times 60 s.
    expect([fateBy(303.9), fateBy(304.1)]).toEqual([[], ['lost']])
  })

  it('stalls a long transfer if only its acknowledgements are cut off', () => {
    const faults = '[{kind: partition, groups: [right, left], oneWay: true, at: 1, for: 20}]'
    const { fates } = carry({ ...dumbbell, upload: '8Mbps', level, faults }, [
      [0, 0, 1, 2e6],
      [10, 0, 1, 2000],
    ])
    expect(fates[0]).toBeGreaterThan(21)
    expect(fates[1]).toBeLessThan(0.02)
  })
})

describe.each(['flows', 'packets'])('at the level %s, transfers', (level) => {
  const square = { topology: 'ring(4)', linkLatency: '1ms', linkBandwidth: '8Mbps', place: '[site1, site3]', level }
  /** Headers add 2.7 %, and TCP needs a few round trips to reach the rate of a link. */
  const expectAbout = (fate: unknown, time: number) => {
    expect(fate).toBeGreaterThanOrEqual(time)
    expect(fate).toBeLessThan(time * (level === 'flows' ? 1.01 : 1.1))
  }

  it('go round a failed link, and come back when it is repaired', () => {
    const faults = '[{kind: link, between: [site1, site2], at: 2, for: 3}]'
    const { fates, responses } = carry({ ...square, place: '[site1, site2]', faults }, [[0, 0, 1, 10e6]])
    expectAbout(fates[0], 10)
    // It was busy for 3 of 100 s.
    expect(responses['network.utilisation[site1 to site4]']).toBeCloseTo(0.03, 2)
  })

  const many = Array.from({ length: 100 }, (_, i) => [0.9 * i, 0, 1, 200_000])

  it('are spread over equal routes, unless one has failed', () => {
    const used = (more = {}) => {
      const { responses } = carry({ ...square, ...more }, many)
      const [one, other] = ['site2', 'site4'].map((via) => responses[`network.utilisation[${via} to site3]`]!)
      return one! / (one! + other!)
    }
    // Three standard deviations of the share of 100 fair draws.
    expect(Math.abs(used() - 0.5)).toBeLessThan(0.15)
    expect(used({ faults: '[{kind: link, between: [site4, site3]}]' })).toBe(1)
  })
})

it.each([{ linkLatency: 0.6 }, { faults: '[{kind: delay, by: 0.6, at: 0.5}]' }])(
  'lets TCP learn a round trip that is longer than its time-out: %j',
  (far) => {
    const { fates } = carry({ ...dumbbell, ...far, level: 'packets' }, [[0, 0, 1, 1e6]], {}, 1000)
    // Even a window that grows from 1 by one segment in each round trip sends the 685 segments in 37 of them.
    expect(fates[0]).toBeLessThan(38 * 1.22)
  },
)

it('warns if a fault strikes a transfer in its uplink at the level latency', () => {
  const warns = (at: number) =>
    carry(
      {
        ...ring,
        level: 'latency',
        upload: '56kbps',
        faults: `[{kind: partition, groups: [site1, rest], at: ${at}, for: 1}]`,
      },
      [[0, 0, 1, 14_000]],
    ).remarks?.some(({ subject, text }) => subject === 'network.level' && text.includes('when a fault strikes'))
  expect([warns(1), warns(2.5) ?? false]).toEqual([true, false])
})

describe('lost packets', () => {
  const far = { ...dumbbell, linkLatency: '25ms', linkBandwidth: '100Mbps', level: 'packets' }

  it('slow a transfer down to about the rate of the square-root law, and it arrives', () => {
    const { fates, responses } = carry({ ...far, packetLoss: 0.01 }, [[0, 0, 1, 20e6]])
    // Mathis et al. (1997): sqrt(3 / 2p) segments in a round trip. It is a rough law, and this is one transfer.
    const expected = 20e6 / ((1460 / 0.05) * Math.sqrt(1.5 / 0.01))
    expect(Math.abs(Number(fates[0]) / expected - 1)).toBeLessThan(0.25)
    // Four standard errors of 13 700 segments.
    for (const metric of ['network.packetDrops', 'network.retransmissions'])
      expect(Math.abs(responses[metric]! - 0.01)).toBeLessThan(0.0035)
    expect(responses['network.drops']).toBe(0)
  })

  it('take a datagram with them', () => {
    const messages = Array.from({ length: 1000 }, (_, i) => [i / 20, 0, 1, 100])
    const { fates, responses } = carry({ ...far, packetLoss: 0.2 }, messages)
    const lost = fates.filter((fate) => fate === 'lost').length / 1000
    // Four standard errors.
    expect(Math.abs(lost - 0.2)).toBeLessThan(0.05)
    expect(responses).toMatchObject({ 'network.drops': lost, 'network.packetDrops': lost })
  })

  it('are counted at a full queue', () => {
    // When 10 datagrams arrive at once, one is sent and 5 wait.
    const messages = Array.from({ length: 10 }, () => [0, 0, 1, 1000])
    expect(carry({ ...dumbbell, level: 'packets', queue: 5 }, messages).responses['network.packetDrops']).toBe(0.4)
  })

  it('are proposed where loss takes whole transfers from TCP', () => {
    const subjects = (bytes: number) =>
      carry({ ...far, loss: 0.01 }, [[0, 0, 1, bytes]]).remarks?.map(({ subject }) => subject)
    expect([subjects(2000), subjects(1000)]).toEqual([['network.loss'], undefined])
  })
})

it('queues messages for an access link, and lets transfers share it', () => {
  const run = (use: object, level = 'auto') =>
    carry(
      { latency: 1, upload: '8kbps', level },
      [
        [0, 0, 1, 1000],
        [0, 0, 2, 1000],
      ],
      use,
    ).fates
  expect(run({})).toEqual([2, 3])
  expect(run({ transfers: true }, 'flows')).toEqual([3, 3])
  // Each is one packet with 40 bytes of headers, and real links send those in turn.
  expect(run({ transfers: true })).toEqual([2.04, 3.08])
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
  })
  // The 6850 + 13 699 segments have headers of 40 bytes, and acknowledgements of that size.
  const headers = (20_549 * 40) / 100e6
  expect(responses['network.utilisation[left to right]']).toBeCloseTo(0.3 + headers, 9)
  expect(responses['network.utilisation[right to left]']).toBeCloseTo(headers, 9)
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
  // Its first window is acknowledged after a round trip and one packet, and the rest then takes no time on the link.
  expect(fates).toEqual([0.02 + 0.0015 + 0.01])
  expect(remarks![0]!.text).toContain('left to right is offered 51 %')
})

describe.each(['latency', 'flows', 'packets'])('at the level %s, a transfer', (level) => {
  // Windows of 10, 20, 40 ... packets.
  it.each([
    [14_600, 0],
    [14_601, 1],
    [100_000, 2],
    [1e6, 6],
  ])('of %d bytes waits %d round trips for its window', (bytes, rounds) => {
    const { fates, sent } = carry({ latency: 1 / 16, level }, [[0, 0, 1, bytes]])
    expect([sent[0], fates[0]]).toEqual([rounds / 8, rounds / 8 + 1 / 16])
  })

  it('leaves slow start when its window fills the path', () => {
    // 30 ms of latency, three round trips for the 70 packets of the first windows, and the rest at the link's rate.
    const expected = 0.03 + 3 * 0.06 + (8 * (500_000 - 70 * 1460)) / 10e6
    const queue = level === 'packets' ? { queue: 1000 } : {}
    const [time] = carry({ latency: 0.03, upload: '10Mbps', level, ...queue }, [[0, 0, 1, 500_000]]).fates
    expect(Math.abs(Number(time) / expected - 1)).toBeLessThan(0.05)
  })

  it('is lost if its sender crashes while it waits for its window', () => {
    const faults = '[{kind: crash, hosts: [0], at: 0.5s, for: 0.1s}]'
    expect(carry({ latency: 1, level, faults }, [[0, 0, 1, 1e6]]).fates).toEqual(['host down'])
  })
})

it('gives a link a queue of one round trip, and of at least 100 packets', () => {
  const burst = Array.from({ length: 700 }, () => [0, 0, 1, 1460])
  const delivered = (network: object): number =>
    carry({ level: 'packets', upload: '120Mbps', ...network }, burst).fates.filter((fate) => fate !== 'queue full')
      .length
  // A packet takes 0.1 ms, and one more is in transmission.
  expect([{ latency: 1 / 32 }, { latency: '1ms' }, { latency: 1 / 32, queue: 50 }].map(delivered)).toEqual([
    626, 101, 51,
  ])
})

it('takes the least queue without a network, as stored runs have it', () => {
  expect(carry({ queue: 100 }, [[0, 0, 1]]).fates).toEqual([0])
})

it('drops no datagram because transfers fill a queue', () => {
  const transfers = Array.from({ length: 20 }, () => [0, 0, 1, 200_000])
  const datagrams = Array.from({ length: 300 }, (_, i) => [i / 100, 0, 2, 200])
  const { fates, responses } = carry({ latency: '0.1ms', upload: '10Mbps', level: 'packets' }, [
    ...transfers,
    ...datagrams,
  ])
  expect(responses['network.packetDrops']).toBeGreaterThan(0)
  expect(fates.filter((fate) => typeof fate !== 'number')).toEqual([])
})

describe('the level auto', () => {
  const overlapping = [0, 1].map(() => [0, 0, 1, 2e6])

  it.each([
    ['flows', { latency: 0, upload: '80Mbps' }, [0, 1].map(() => [0, 0, 1, 2e7])],
    ['packets', { latency: 0, upload: '8Mbps' }, [...overlapping, [1, 0, 2, 100]]],
    ['packets', { latency: 1, packetLoss: 0.01 }, overlapping],
  ])('gives the run of the level %s where it needs that, and says why', (level, network, messages) => {
    const { fates, detail, remarks = [] } = carry(network, messages)
    expect(detail).toEqual({ 'network.level': { value: level, reason: expect.stringMatching(/^[A-Z].*\.$/) } })
    expect(fates).toEqual(carry({ ...network, level }, messages).fates)
    expect(remarks.filter(({ subject }) => subject === 'network.level')).toEqual([])
  })

  it('gives no result if the level that it needs is beyond its limits', () => {
    const network = { latency: 0, upload: '8Mbps' }
    expect(() => carry(network, [...overlapping, [1, 0, 2, 100]], { roles: { hosts: 30_000 } })).toThrow(
      /the limit is 20000.*\nUsing network.level=packets.*$/,
    )
  })
})

it('warns of a fault at a site without hosts', () => {
  const { remarks } = carry({ ...ring, place: 'site1', faults: '[{kind: partition, groups: [site1, site2]}]' }, [])
  expect(remarks).toMatchObject([{ kind: 'ineffective' }])
})

it.each([
  [{ loss: 0.1 }, 'network.loss needs a network'],
  [{ ...ring, latency: 1 }, 'network.latency and network.topology exclude each other'],
  [{ ...ring, level: 'flows', packetLoss: 0.1 }, 'network.packetLoss needs the level packets'],
  [{ topology: 'ring(3)' }, 'no latency for the link between site1 and site2'],
  [{ ...ring, place: 'site4' }, 'names the site "site4", which the network does not have'],
  [
    { ...ring, topology: 'line(3)', faults: '[{kind: link, between: [site1, site3]}]' },
    'no link joins site1 and site3',
  ],
  [{ ...ring, topology: 'mesh(1000)' }, 'at most 16000 sites and routers, and 100000 links'],
  [{ ...ring, topology: 'ring(2)' }, 'at least 3 sites'],
  [{ ...ring, topology: 'fat-tree(3)' }, 'an even number of ports'],
  [{ ...ring, topology: 'dumbell' }, 'Did you mean "dumbbell"'],
])('refuses %j', (network: object, message) => {
  expect(() => carry({ ...network }, [])).toThrow(message)
})
