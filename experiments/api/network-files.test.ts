import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it, vi } from 'vitest'
import { sweep } from './index.ts'

const folder = mkdtempSync(join(tmpdir(), 'meanwhile-network-'))
afterAll(() => rmSync(folder, { recursive: true }))

function study(text: string, network: object = {}): Parameters<typeof sweep>[0] {
  const topology = join(folder, 'links.csv')
  writeFileSync(topology, text)
  const run = { warmUp: 1, horizon: 5, replications: 2 }
  return { model: 'rpc/retries', network: { topology, ...network }, fix: { executionTime: 0 }, run }
}

it('a program is warned once of the columns that are not read', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  await sweep(study('from,to,latency,loss\na,b,1ms,1%\n'))
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/^Warning: .*and not "loss"/)]])
  warn.mockRestore()
})

it('a link without a bandwidth among links that have one needs linkBandwidth', async () => {
  const links = 'from,to,latency,bandwidth\na,b,1ms,10Mbps\nb,c,1ms,\n'
  await expect(sweep(study(links))).rejects.toThrow(
    '1 of its 2 links, such as the link between b and c: give network.linkBandwidth',
  )
  for (const linkBandwidth of ['unlimited', '1Gbps'])
    await expect(sweep(study(links, { linkBandwidth }))).resolves.toBeDefined()
})

it('a topology without equal routes keeps routes: single, and so the ids of its runs', async () => {
  const { runs } = await sweep(study('from,to,latency (ms),bandwidth (Mbps)\na,b,1,8\nb,c,4,8\na,c,9,8\n'))
  expect(runs[0]!.parameters['network.routes']).toBe('single')
})

describe.each(['flows', 'packets'])('two equal routes, at the level %s', (level) => {
  const diamond = 'from,to,latency (ms),bandwidth (Mbps)\na,b,1,10\na,c,1,10\nb,d,1,10\nc,d,1,10\n'
  async function shareOfFirst(network: object, fix: object = { arrivalRate: 100 }): Promise<number> {
    const base = study(diamond, { level, place: { clients: 'a', server: 'd' }, ...network }) as object
    const { runs } = await sweep({ ...base, fix, measure: ['network.utilisation'] } as never)
    const [first, second] = ['b', 'c'].map((via) => runs[0]!.responses[`network.utilisation[a to ${via}]`]!)
    return first! / (first! + second!)
  }

  // Four standard deviations of the share of 400 fair draws.
  it.each(['datagrams', 'tcp'])('share the flows of %s', async (transport) => {
    expect(Math.abs((await shareOfFirst({ transport })) - 0.5)).toBeLessThan(0.1)
  })

  it('leave one connection on one route, and all flows under routes: single', async () => {
    expect([0, 1]).toContain(await shareOfFirst({ routes: 'single' }))
    const one = { load: 'closed', clients: 1, think: '10ms' }
    expect([0, 1]).toContain(await shareOfFirst({ transport: 'tcp' }, one))
  })
})

it.each(['latency', 'flows', 'packets'])(
  'a loop delays only the messages within its site, at the level %s',
  async (level) => {
    const roundTrip = async (text: string, server: string): Promise<number | null> =>
      (await sweep(study(text, { level, place: { clients: 'a', server } }))).estimate('meanLatency').estimate
    expect(await roundTrip('a a 3ms\n', 'a')).toBeCloseTo(0.006, 9)
    expect(await roundTrip('a a 3ms\na b 20ms\n', 'a')).toBeCloseTo(0.006, 9)
    expect(await roundTrip('a a 3ms\na b 20ms\n', 'b')).toBeCloseTo(0.04, 9)
  },
)

describe.each(['auto', 'packets'])('the load of a link at the level %s', (level) => {
  const dumbbell = { topology: 'dumbbell', linkLatency: '50ms', linkBandwidth: '1Mbps', level }
  const run = { warmUp: 2, horizon: 12, replications: 2 }

  it('includes the headers of short messages', async () => {
    const network = { ...dumbbell, place: { clients: 'left', server: 'right' } }
    const fix = { arrivalRate: 500, replySize: 40, requestSize: 40, semantics: 'maybe', timeout: 1 }
    const { runs } = await sweep({ model: 'rpc/retries', title: 'Headers', network, fix, run } as never)
    expect(runs[0]!.responses['network.maxUtilisation']).toBeCloseTo((500 * 80 * 8) / 1e6, 1)
  })

  it('includes handshakes', async () => {
    const network = { ...dumbbell, place: { clients: 'left', server: 'right' } }
    const fix = { like: 'linux', arrivalRate: 50, requestSize: 10, replySize: 10 }
    const { runs } = await sweep({ model: 'servers/organisation', title: 'Headers', network, fix, run } as never)
    const { responses } = runs[0]!
    // Each way, a request has a packet of the handshake, a message and an acknowledgement.
    const bitsPerRequest = (1e6 * responses['network.maxUtilisation']!) / responses['throughput']!
    expect(bitsPerRequest / (8 * (40 + 50 + 40))).toBeCloseTo(1, 1)
  })

  it.each(['p2p/chord', 'p2p/kademlia'])('has the headers of %s once', async (model) => {
    const network = { ...dumbbell, place: 'in-turn' }
    const fix = { nodes: 64, protocol: 'running', lookupInterval: 1, lookups: 1e6 }
    const { runs } = await sweep({ model, title: 'Headers', network, fix, run } as never)
    const { responses } = runs[0]!
    const carried = responses['network.utilisation[left to right]']! + responses['network.utilisation[right to left]']!
    expect(carried / ((8 * responses['network.bytesBetweenSites']!) / 1e6)).toBeCloseTo(1, 1)
  })
})
