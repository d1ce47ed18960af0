import { describe, expect, it } from 'vitest'
import { loadModel } from '../../models/framework/catalogue/registry.ts'
import { listenToFiles } from '../../models/framework/parameters/data/input-texts.ts'
import { resolveParameters } from '../../models/framework/model/resolve.ts'
import { coordinatesOf, withContent } from '../../models/framework/network/sites.ts'
import { readStudy } from './study.ts'
import { StudyText } from './text/text.ts'
import { resolveStudy } from './resolve.ts'

type Files = Record<string, string>

const library = (files: Files) => ({
  modelNames: async () => [],
  findModel: async (name: string) => ({ model: await loadModel(name) }),
  readText: (path: string) => files[path],
})
const source = (text: string) => new StudyText('s.yaml', `title: A network\n${text}`)
const read = (text: string, files: Files = {}, model = 'rpc/retries') =>
  readStudy('s', source(`model: ${model}\n${text}`), library(files))

async function sitesIn(key: string, text: string, words = ''): Promise<any> {
  const { model, points } = await read(`network: { ${key}: f ${words} }`, { f: text })
  return resolveParameters(model, points[0]!).resolved[`network.${key}`]
}

const matrix = 'ms,Paris,"São Paulo, SP"\nParis,,100\n"São Paulo, SP",110,2\n'.replace('ms', 'from (ms)')

it('makes each key a parameter, and vary replaces it', async () => {
  const text = `network: { matrix: m, loss: 1%, place: { clients: ['São Paulo, SP', Paris], server: Paris }, upload: { server: 1Gbps } }
faults: [{ kind: partition, groups: [['São Paulo, SP'], rest], at: 1s }]
vary: { network.loss: [0, 5%] }`
  const { points } = await read(text, { m: matrix })
  expect(points.map((point) => point['network.loss'])).toEqual([0, 0.05])
  expect(points[0]).toMatchObject({
    'network.clients.place': '["São Paulo, SP", Paris]',
    'network.server.upload': 1e9,
    'network.clients.upload': 'unlimited',
    'network.faults': '[{kind: partition, groups: [["São Paulo, SP"], rest], at: 1}]',
  })
})

it('leaves the network out of the tables of a study without one', async () => {
  const names = async (text: string) => {
    const { parameters, metrics } = (await read(text)).description
    return [...parameters, ...metrics].map(({ name }) => name).filter((name) => name.startsWith('network.'))
  }
  expect(await names('')).toEqual([])
  expect(await names('network: { latency: 1ms }')).toEqual(expect.arrayContaining(['network.loss', 'network.drops']))
})

it('lets a variant replace the source of latencies, and keep the other keys and the faults', async () => {
  const text = `network: { topology: dumbbell, linkLatency: 1ms, loss: 1% }
faults: [{ kind: delay, by: 1ms }]
variants: { a: { model: p2p/chord }, b: { model: p2p/kademlia, network: { latency: 5ms } } }`
  const { variants } = await resolveStudy({ name: 's', source: source(text), library: library({}) })
  expect(variants[1]!.study.points[0]).toMatchObject({
    'network.topology': 'none',
    'network.loss': 0.01,
    'network.faults': '[{kind: delay, by: 0.001}]',
  })
})

it('reads a file once for all variants and design points', async () => {
  let reads = 0
  const readText = (): string => (reads++, matrix)
  const text = 'model: p2p/chord\nnetwork: { matrix: m }\nvary: { nodes: [8, 9] }\nvariants: { a: {}, b: {} }'
  await resolveStudy({ name: 's', source: source(text), library: { ...library({}), readText } })
  expect(reads).toBe(1)
})

it.each([
  ['network: { latency: 1ms, los: 1% }', /s.yaml:3:26: unknown key "los" in network. Did you mean "loss"/],
  ['network: { latency: soon }', /s.yaml:3:21: network.latency is "soon"/],
  ['network: { matrix: m, place: { server: Pari } }', /s.yaml:3:40: .*Did you mean "Paris"/],
  ['network: { matrix: m, place: { servers: Paris } }', /s.yaml:3:32: the model has no role "servers"/],
  ['network: { matrix: m }\nfaults: [{ kind: delay, by: 1s, sites: Rome }]', /s.yaml:4:10: .*names the site "Rome"/],
  ['network: { latency: 1ms }\nfix: { latency: 5ms }', /s.yaml:4:8: latency has no effect on a network/],
  ['network: { matrix: absent }', /s.yaml:3:20: .*a CSV file that exists/],
])('refuses %j at its place', async (text, message) => {
  await expect(read(text, { m: matrix })).rejects.toThrow(message)
})

it.each([
  ['queueing/mmc', 'network: { latency: 1ms }', 'does not run on a network'],
  ['queueing/mmc', 'faults: [{ kind: delay, by: 1s }]', '3:1: faults apply to the parts of a system or to a network'],
  ['p2p/bittorrent', 'network: { latency: 1ms, upload: 1Mbps }', 'its peers have their own access links'],
  ['p2p/bittorrent', 'network: { latency: 1ms, loss: 1% }', 'network.loss does not apply to this model'],
  ['servers/organisation', 'fix: { replySize: 1MB }', 'replySize needs a network'],
])('%s refuses %j', async (model, text, message) => {
  await expect(read(text, {}, model)).rejects.toThrow(message)
})

describe('a matrix', () => {
  const plain = {
    names: ['a', 'b'],
    latencies: [
      [0, 0.01],
      [0.02, 0],
    ],
  }

  it.each([
    [',a,b\na,0,10ms\nb,20ms,0\n', ''],
    ['\uFEFFfrom (ms);a;b\r\nb;20;\r\na;;10\r\n', ''],
    ['\ta\tb\na\t0\t10000\nb\t20000\t0', 'us'],
    ['from/to latency (ms),a,b\na,0,10\nb,20,0\n', ''],
    ['# from-to latency\n,a,b\na,0,10\nb,20,0\n', 'ms'],
    ['avgPing (ms),a,b\na,0,20\nb,40,0\n', ''],
    ['rtt (ms),a,b\na,0,20\nb,40,0\n', ''],
    [',a,b\na,0,20\nb,40,0\n', 'ms round-trip'],
    ['# pings.csv\none way (ms),a,b\na,0,10\nb,20,0\n', ''],
  ])('is the same as %j %s', async (text, words) => {
    expect(await sitesIn('matrix', text, words)).toEqual(plain)
  })

  it('is refused with a gap, or without a unit', async () => {
    await expect(sitesIn('matrix', ',a,b\na,0,\nb,,0')).rejects.toThrow('no latency in either direction for 1 pair')
    await expect(sitesIn('matrix', ',a,b\na,0,10\nb,20,0')).rejects.toThrow('column "b": 10 has no unit')
  })

  it('warns of zeros, which may be gaps', async () => {
    const listener = listenToFiles()
    await sitesIn('matrix', ',a,b\na,0,0\nb,1ms,0')
    expect(listener.take()).toEqual([expect.stringContaining('from a to b')])
    listener.stop()
  })

  it('has the same value with its content inline, as the explorer gets it', async () => {
    const { model, points } = await read('network: { matrix: m }', { m: matrix })
    const value = String(points[0]!['network.matrix'])
    expect(model.parameters['network.matrix']!.parse(withContent(value))).toBe(value)
  })
})

describe('a topology', () => {
  const both = [0.01, 2e6]

  it.each([
    ['from,to,latency,bandwidth\na,b,10ms,2Mbps\n', ''],
    ['source;target;delay (ms);capacity (Mbps)\na;b;10;1\nb;a;10;1\na;b;10;1\nb;a;10;1\n', ''],
    ['a b 10 2\n', 'ms Mbps'],
    ['# from to bandwidth latency\na b 2 10\n', 'ms Mbps'],
    ['# from to rtt_ms bandwidth\na b 20 2\n', 'Mbps'],
    ['# Backbone links with latency\na b 10 2\n', 'ms Mbps'],
    ['# Links with bandwidth limits\na b 10 2\n', 'ms Mbps'],
    ['# node node bandwidth latency\na b 2 10\n', 'ms Mbps'],
    ['# u v bandwidth latency loss\na b 2 10 0\n', 'ms Mbps'],
    ['# u v bandwidth loss latency\na b 2 0.1 10\n', 'ms Mbps'],
    ['# node node loss latency bandwidth\na b 0.1 10 2\n', 'ms Mbps'],
    ['# latency = RTT/2\na b 10 2\n', 'ms Mbps'],
    ['# halve for one-way\nfrom to rtt bandwidth\na b 20 2\n', 'ms Mbps'],
    ['# round-trip times\na b 20 2\n', 'ms Mbps'],
    ['# latency first, then bandwidth\na b 10 2\n', 'ms Mbps'],
    ['from,to,avgRtt (ms),bandwidth\na,b,20,2\n', 'Mbps'],
    ["a b {'rtt': 20, 'capacity': 2}\n", 'ms Mbps'],
    ["a b {'latency': 0.01, 'bandwidth': 2000000}\n", 's bps'],
  ])('is the same as %j %s', async (text, words) => {
    expect(await sitesIn('topology', text, words)).toEqual({ names: ['a', 'b'], links: [[0, 1, both, both]] })
  })

  it.each([
    ['from,to,latency_ms\na,b,1\n', 's', ['is read in s']],
    ['from,to,latency_ms,bandwidth (Mbps)\na,b,1,1\n', 'ms Mbps', []],
    ['from,to,latency_ms,bandwidth (Mbit/s)\na,b,1,1\n', 'Mbps', []],
    ['# one other loss latency\na b 1 10\n', 'ms Mbps', ['If its comment is a header']],
    ['# RTT, not one-way\nfrom,to,latency\na,b,1\n', 'ms', ['is read as one-way']],
  ])('warns of %j %s: %j', async (text, words, warnings) => {
    const listener = listenToFiles()
    await sitesIn('topology', text, words)
    expect(listener.take()).toEqual(warnings.map((one) => expect.stringContaining(one)))
    listener.stop()
  })

  it('takes names, speeds and distances from GraphML as the Topology Zoo writes it', async () => {
    const key = (id: string, target: string) => `<key id="${id}" for="${target}" attr.name="${id}"/>`
    const data = (values: object) =>
      Object.entries(values)
        .map(([id, value]) => `<data key="${id}">${value}</data>`)
        .join('')
    const text = `<graphml>${['label', 'Latitude', 'Longitude'].map((id) => key(id, 'node')).join('')}${key('LinkSpeedRaw', 'edge')}
<graph edgedefault="undirected"><node id="0">${data({ label: 'Pole', Latitude: 90, Longitude: 0 })}</node>
<node id="1">${data({ label: 'Equator', Latitude: 0, Longitude: 0 })}</node>
<edge source="0" target="1">${data({ LinkSpeedRaw: '10000000000.0' })}</edge></graph></graphml>`
    const { names, links } = await sitesIn('topology', text)
    expect(names).toEqual(['Pole', 'Equator'])
    // A quarter of a meridian is 10 000 km.
    expect(links[0][2]).toEqual([expect.closeTo(0.05, 3), 1e10])
  })

  it('is refused in pieces', async () => {
    await expect(sitesIn('topology', 'from,to,latency\na,b,1ms\nc,d,1ms')).rejects.toThrow(
      'no route leads from "c" to "a"',
    )
  })
})

it.each([
  ['topology', 'from,to,delay (ms),loss\nA,B,1,5%', '', /and not "loss"/],
  ['topology', 'from,to,delay (ms)\nA,B,1\nB,A,1\nB,C,1', '', /such as A and B, but not all/],
  ['matrix', matrix, 's', /is read in s, .* "from \(ms\)"/],
  [
    'topology',
    '<graphml><graph edgedefault="directed"><node id="A"/><node id="B"/><edge source="A" target="B"/></graph></graphml>',
    ', linkLatency: 1ms',
    /each is taken for a link each way/,
  ],
])('says how it reads a doubtful %s: %j', async (key, text, words, message) => {
  const listener = listenToFiles()
  await sitesIn(key, text, words)
  expect(listener.take().join()).toMatch(message)
  listener.stop()
})

it('keeps the coordinates of the sites that remain, also in a value that carries its file', async () => {
  const nodes = [{ id: 'lone', pos: [1, 2] }, { id: 'a', pos: [7.5, -47] }, { id: 'b' }]
  const f = JSON.stringify({ nodes, links: [{ source: 'a', target: 'b', latency: '1ms' }] })
  const { model, points } = await read('network: { topology: f largest-component }', { f })
  const value = String(points[0]!['network.topology'])
  expect(coordinatesOf(value)).toEqual([[7.5, -47], null])
  expect(model.parameters['network.topology']!.parse(withContent(value).replace('7.5', '8'))).toBe(value)
  expect(coordinatesOf(value)).toEqual([[8, -47], null])
})

describe('a key for the links of a topology', () => {
  const files = { known: 'from,to,latency\nA,B,10ms\n', open: 'from,to,latency\nA,B,10ms\nB,C,\n' }

  it('is taken if one design point uses it', async () => {
    const { points } = await read('network: { linkLatency: 1ms }\nvary: { network.topology: [known, open] }', files)
    expect(points).toHaveLength(2)
  })

  it.each([
    ['topology: known, linkLatency: 1ms', 'network.linkLatency has no effect: the topology has a value for every link'],
    ['latency: 1s, linkBandwidth: 1Mbps', 'network.linkBandwidth has no effect: it needs network.topology'],
    ['latency: 1s, routes: equal-cost', 'network.routes has no effect: it needs network.topology'],
  ])('is refused if none does: %s', async (keys, message) => {
    await expect(read(`network: { ${keys} }`, files)).rejects.toThrow(message)
  })
})
