import { describe, expect, it } from 'vitest'
import { byDistance } from '../../../engine/index.ts'
import { readGraphml, type GraphmlOptions } from './read-graphml.ts'

/** Keys as Topology Zoo declares them, for a network of our own. */
const keys = {
  label: 'node',
  Longitude: 'node',
  Latitude: 'node',
  LinkSpeed: 'edge',
  LinkSpeedUnits: 'edge',
  LinkSpeedRaw: 'edge',
}
type Data = Partial<Record<keyof typeof keys, string | number>>

const dataOf = (data: Data): string =>
  Object.entries(data)
    .map(([name, value]) => `<data key="${name}-id">${value}</data>`)
    .join('')
const node = (id: number, data: Data): string => `<node id="${id}">${dataOf(data)}</node>\n`
const edge = (source: number, target: number, data: Data = {}): string =>
  `<edge source="${source}" target="${target}">${dataOf(data)}</edge>\n`

const declared = Object.entries(keys).map(([name, kind]) => `<key attr.name="${name}" for="${kind}" id="${name}-id" />`)
const file = `<?xml version="1.0" encoding="utf-8"?>
<graphml xmlns="http://graphml.graphdrawing.org/xmlns">
${declared.join('\n')}
<graph edgedefault="undirected">
${node(0, { label: 'Quito', Longitude: -78.5, Latitude: 0 })}
${node(1, { label: 'Macapa', Longitude: -51.5, Latitude: 0 })}
${node(2, { label: 'Quito', Longitude: -78.5, Latitude: 1 })}
${node(3, {})}
${edge(0, 1, { LinkSpeed: 2.5, LinkSpeedUnits: 'G', LinkSpeedRaw: '2500000000.0' })}
${edge(0, 1, { LinkSpeed: 155, LinkSpeedUnits: 'M', LinkSpeedRaw: '155000000.0' })}
${edge(0, 0)}
${edge(0, 2)}
</graph></graphml>`

const read = (options: Partial<GraphmlOptions> = {}): ReturnType<typeof readGraphml> =>
  readGraphml(file, {
    file: 'andes.graphml',
    attributes: { name: 'label', x: 'Longitude', y: 'Latitude', bandwidth: 'LinkSpeedRaw' },
    defaults: { latency: byDistance(5e-6), bandwidth: 1e9 },
    ...options,
  })

describe('a file of Topology Zoo', () => {
  it('tells hosts of one label apart by their ids, and calls those without one by theirs', () => {
    const topology = read()
    expect(Array.from({ length: 4 }, (_, host) => topology.name(host))).toEqual([
      'Quito (0)',
      'Macapa',
      'Quito (2)',
      '3',
    ])
    expect(() => topology.host('Quito')).toThrow('The topology has no host "Quito": it has Quito (0), Quito (2)')
  })

  it('has connections beside each other, and none from a host to itself', () => {
    expect([...read().bandwidth]).toEqual([2.5e9, 2.5e9, 155e6, 155e6, 1e9, 1e9])
  })

  it('has distances in km on the Earth', () => {
    const { latency } = read()
    // A degree of the equator, or of a meridian, is a 360th of the circumference of 40 030 km.
    const degree = 40_030.2 / 360
    expect(latency[0]! / 5e-6).toBeCloseTo(27 * degree, 0)
    expect(latency[4]! / 5e-6).toBeCloseTo(degree, 1)
  })

  it('says in another attribute which unit a speed has', () => {
    const attributes = { name: 'label', x: 'Longitude', y: 'Latitude', bandwidth: 'LinkSpeed' }
    expect([...read({ attributes }).bandwidth].slice(0, 4)).toEqual([2.5e9, 2.5e9, 155e6, 155e6])
  })

  it('may say a unit in the name of an attribute', () => {
    const named = file.replace('attr.name="LinkSpeed"', 'attr.name="bandwidth_kbit_per_s"')
    const options = { file: 'andes.graphml', defaults: { latency: 1, bandwidth: 1 } }
    expect(readGraphml(named, options).bandwidth[0]).toBe(2500)
  })

  it('is not read by a name that it almost has', () => {
    expect(() => read({ attributes: { name: 'lable' } })).toThrow(
      'andes.graphml: it declares no attribute "lable", which "name" is to be read from. Did you mean "label"?',
    )
  })
})
