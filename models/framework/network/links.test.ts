import { describe, expect, it } from 'vitest'
import { arrivals, type Simulation } from '../../../engine/index.ts'
import { defineModel } from '../model/definition.ts'
import { simulate } from '../model/simulate.ts'
import { fileValue } from '../parameters/data/input-texts.ts'

type Traffic = (sim: Simulation, send: (bytes: number, client?: number, then?: () => void) => void) => void

/** Runs for 100 s. `traffic` gets a function that sends from a client, by default the first, to the server. */
function run(network: object, traffic: Traffic, more: object = {}, observer: object = {}) {
  const model = defineModel({
    name: 'test/links',
    title: 'Traffic to a server',
    source: 'This test',
    parameters: {},
    network: { roles: { clients: 4, server: 1 } },
    metrics: { none: { unit: '1', doc: 'Nothing.' } },
    run: { horizon: 100, replications: 2 },
    build(sim, _p, carrier) {
      traffic(sim, (bytes, client = 0, then = () => {}) =>
        carrier.send(carrier.host('clients', client), carrier.host('server'), bytes, then),
      )
      sim.schedule(100, () => {})
      return () => ({ none: undefined })
    },
  })
  const parameters = Object.fromEntries(Object.entries(network).map(([key, value]) => [`network.${key}`, value]))
  const { responses, remarks = [] } = simulate(
    model,
    { parameters, seed: '1', replication: 0, warmUp: 0, horizon: 100, ...more },
    observer,
  )
  const named = (state: string) => remarks.filter(({ text }) => text.includes(` is ${state}: `))
  return { responses, remarks, overloads: named('overloaded'), saturated: named('saturated') }
}

/** Messages at equal intervals. */
const steady =
  (perSecond: number, bytes: number, { from = 0, until = 100, clients = 1 } = {}): Traffic =>
  (sim, send) => {
    for (let i = from * perSecond; i < until * perSecond; i++)
      sim.schedule(i / perSecond, () => send(bytes, i % clients))
  }

const dumbbell = {
  topology: 'dumbbell',
  linkLatency: '1ms',
  linkBandwidth: '1Mbps',
  'clients.place': 'left',
  'server.place': 'right',
}

describe.each(['latency', 'flows', 'packets'])('access links at the level %s', (level) => {
  const access = { level, latency: '1ms', 'clients.upload': '100kbps', 'server.download': '200kbps' }
  /** The payload of a packet of 1000 bytes on the wire. */
  const bytes = level === 'packets' ? 960 : 1000

  it('report their utilisation with headers by role, and that of the busiest', () => {
    const { responses, overloads } = run(access, steady(5, 960), { warmUp: 20.1 })
    expect(responses['network.uplinkUtilisation[clients]']).toBeCloseTo(0.1, 3)
    expect(responses['network.downlinkUtilisation[server]']).toBeCloseTo(0.2, 3)
    expect(responses['network.maxAccessUtilisation']).toBeCloseTo(0.4, 2)
    expect(responses).not.toHaveProperty(['network.uplinkUtilisation[server]'])
    expect(overloads).toEqual([])
  })

  it('carry an acknowledgement for each segment of a transfer', () => {
    // 10 transfers a second of 10 segments each are answered by 100 packets of 40 bytes: 32 kbit/s.
    const { responses } = run({ level, latency: '1ms', 'server.upload': '64kbps' }, steady(10, 14_600))
    expect(responses['network.maxAccessUtilisation']).toBeCloseTo(0.5, 2)
  })

  it('are named when overloaded, with the load and a bandwidth that is enough', () => {
    const { responses, overloads } = run(access, steady(20, bytes))
    expect(overloads).toMatchObject([{ kind: level === 'packets' ? 'overloaded' : 'censored' }])
    expect(overloads[0]!.text).toMatch(
      /^The busiest uplink of clients is overloaded: since t=0 it is offered 160kbps, 160 % of its 100kbps\. .* network\.clients\.upload=200kbps would keep/,
    )
    // The downlink carries only what the uplink lets through. The cheap levels add the headers of all that was sent.
    const headers = level === 'packets' ? 0 : (20 * 40 * 8) / 200_000
    expect(responses['network.downlinkUtilisation[server]']).toBeCloseTo(0.5 + headers, 2)
    expect(run({ ...access, 'clients.upload': '200kbps' }, steady(20, bytes)).overloads).toEqual([])
  })

  it('are named behind another bottleneck too, once for each role', () => {
    expect(run(access, steady(8, 10 * bytes, { clients: 4 })).overloads.map(({ subject }) => subject)).toEqual([
      'the downlink of server',
      'the busiest uplink of clients',
    ])
  })
})

describe.each(['flows', 'packets'])('a link between sites at the level %s', (level) => {
  const network = { ...dumbbell, level }
  const overloadsOf = (traffic: Traffic, keys = {}) => run({ ...network, ...keys }, traffic).overloads

  it('is overloaded by transfers that arrive faster than it carries them', () => {
    const [remark] = overloadsOf(steady(10, 14_600))
    expect(remark).toMatchObject({ kind: 'censored', subject: 'the link from left to right' })
    expect(remark!.load).toBeCloseTo(level === 'packets' ? 1.2 : 1.168, 9)
    expect(remark!.text).toContain('network.linkBandwidth=1.5Mbps')
  })

  it('is overloaded from the time at which the load rises', () => {
    expect(overloadsOf(steady(20, 14_600, { from: 80 }))[0]!.text).toContain('since t=80s')
  })

  it('is named after it has worked a peak off, and no time is censored', () => {
    expect(overloadsOf(steady(20, 14_600, { until: 20 }))).toMatchObject([
      { kind: 'overloaded', text: expect.stringMatching(/from t=0 to \S+ it was/) },
    ])
  })

  it('is overloaded in a run that ends once it has worked its backlog off', () => {
    expect(overloadsOf(steady(13, 14_600, { until: 62 }))).toMatchObject([{ kind: 'censored' }])
  })

  it('is saturated by closed-loop clients, and not overloaded', () => {
    const { saturated, overloads } = run(network, (_sim, send) => {
      const again = (): void => send(14_600, 0, again)
      for (let i = 0; i < 100; i++) again()
    })
    expect(saturated).toMatchObject([{ kind: 'overloaded', subject: 'the link from left to right' }])
    expect(overloads).toEqual([])
  })

  it('is not overloaded by transfers that last for the whole run', () => {
    expect(overloadsOf(steady(10, 1e8, { until: 5 }))).toEqual([])
  })

  it('censors times if transfers are still stalled at the end', () => {
    const faults = '[{ kind: partition, groups: [right, left], oneWay: true, at: 80s }]'
    const { remarks } = run({ ...network, faults }, steady(1, 50_000))
    expect(remarks).toMatchObject([{ kind: 'censored', text: expect.stringContaining('holds up 20 transfers') }])
  })

  it('is not offered what is sent into a partition', () => {
    expect(overloadsOf(steady(10, 14_600), { faults: '[{ kind: partition, groups: [left, right] }]' })).toEqual([])
  })
})

it('takes the overload of a detour for over once transfers have left it', () => {
  const topology = fileValue({
    name: 'detour',
    text: JSON.stringify({
      names: ['left', 'right', 'detour'],
      links: [
        [0, 1, [0.001, 1e9], [0.001, 1e9]],
        [0, 2, [0.01, 1e5], [0.01, 1e5]],
        [2, 1, [0.01, 1e9], [0.01, 1e9]],
      ],
    }),
  })
  const { 'clients.place': a, 'server.place': b } = dumbbell
  const under = (times: string) =>
    run(
      {
        topology,
        level: 'flows',
        'clients.place': a,
        'server.place': b,
        faults: `[{ kind: link, between: [left, right], ${times} }]`,
      },
      steady(10, 14_600),
    ).overloads.map(({ text }) => text)
  expect(under('at: 40s, for: 45s')).toEqual([expect.stringContaining('worked off')])
  expect(under('at: 40s')).toEqual([expect.stringMatching(/^The link from left to detour .* a bandwidth of 1.5Mbps/)])
})

it('tells the observer of a run of a link whose queue keeps growing', () => {
  const seen = new Set<string | undefined>()
  const look = (_sim: Simulation, drowning?: { where: string }) => void seen.add(drowning?.where)
  run(dumbbell, steady(300, 1000, { until: 30 }), {}, { look })
  expect(seen).toContain('the link from left to right')
})

it('takes the excess for dropped only if the queue of the link is short', () => {
  const kindWith = (queue: number) =>
    run({ ...dumbbell, level: 'packets', packetLoss: 0.01, queue }, steady(200, 1000, { from: 80 })).overloads[0]!.kind
  expect([kindWith(100), kindWith(1e6)]).toEqual(['overloaded', 'censored'])
})

it('counts the packets that a transfer sends again', () => {
  const { overloads } = run({ ...dumbbell, level: 'packets', packetLoss: 0.2 }, steady(10, 14_600, { from: 80 }))
  expect(overloads[0]!.load).toBeCloseTo(1.2 / 0.8, 9)
})

it('names a link that acknowledgements overload', () => {
  // 10 transfers a second of 10 segments each are answered by 100 packets of 40 bytes: 32 kbit/s.
  const { overloads } = run({ latency: '1ms', level: 'packets', 'server.upload': '25kbps' }, steady(10, 14_600))
  expect(overloads).toMatchObject([{ subject: 'the uplink of server', load: expect.closeTo(32 / 25, 2) }])
})

it('censors times at the level latency if a link that it ignores is overloaded', () => {
  expect(run({ ...dumbbell, level: 'latency' }, steady(10, 14_600)).overloads).toMatchObject([{ kind: 'censored' }])
})

it('offers equal routes what each of them carries', () => {
  const ring = { ...dumbbell, topology: 'ring(4)', 'clients.place': 'site1', 'server.place': 'site3' }
  expect(run({ ...ring, routes: 'single' }, steady(12, 14_600)).overloads).toHaveLength(2)
  expect(run({ ...ring, routes: 'equal-cost' }, steady(12, 14_600)).overloads).toEqual([])
})

it.each([
  [0.9, 0, 1],
  [1.2, 39, 40],
])('at a Poisson load of %s, names a link in %s to %s of 40 runs', (load, least, most) => {
  const poisson: Traffic = (sim, send) =>
    arrivals(sim, { rate: 12.5 * load, stream: sim.stream('arrivals') }, () => send(10_000))
  const runs = Array.from({ length: 40 }, (_, replication) => run(dumbbell, poisson, { replication }))
  const named = runs.filter(({ overloads }) => overloads.length > 0).length
  expect(named).toBeGreaterThanOrEqual(least)
  expect(named).toBeLessThanOrEqual(most)
})
